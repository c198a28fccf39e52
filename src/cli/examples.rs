//! The example files that the guides use. The program contains them, so the guides work without a checkout.
use std::path::{Component, Path, PathBuf};

/// The folder in which the guides expect the examples.
const FOLDER: &str = "examples";

macro_rules! examples {
    ($($name:literal,)*) => {
        [$(($name, include_str!(concat!("../../examples/", $name)))),*]
    };
}

/// Each path below the folder, with the text of its file.
pub(crate) const FILES: &[(&str, &str)] = &examples![
    "blog/deployed.yml",
    "blog/docker-stack.yml",
    "controller/nightly.yaml",
    "controller/repaired.sh",
    "controller/rotate.sh",
    "distributed/hyperqueue_sweep.py",
    "distributed/kubernetes.yaml",
    "distributed/ray_sweep.py",
    "distributed/slurm.sh",
    "gitlab-ci.yml",
    "one-replica.yaml",
    "pending-tasks.json",
    "replicas.yaml",
    "served/deploy.sh",
    "served/playbook.yml",
    "served/test_deploy.py",
    "served/traefik.sh",
    "shop/deployed.yml",
    "shop/docker-stack.yml",
    "shop/images.yml",
    "suite/base.yaml",
    "suite/host-crash.yaml",
    "suite/patching.yaml",
    "suite/release.yaml",
    "suite/spread.yaml",
    "suite/stack.yml",
    "suite/zone-loss.yaml",
    "update.yaml",
    "web-stack.yml",
];

/// How to get a missing file, if its path is that of an example.
pub(crate) fn hint(missing: &Path) -> Option<&'static str> {
    let path: PathBuf = missing.components().filter(|part| *part != Component::CurDir).collect();
    let name = path.strip_prefix(FOLDER).ok()?;
    let is_example = FILES.iter().any(|(known, _)| Path::new(known) == name);
    is_example.then_some("`swarm-sim new --examples` writes the example files of the manual into this folder")
}
