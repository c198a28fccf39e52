//! A command writes all its outputs, or none.
use std::collections::BTreeMap;
use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::{PASSING, with_scenario, words};
use crate::common::{command, files, finish, run};

/// The contents of all files below a folder. Folders have none.
fn tree(folder: &Path) -> BTreeMap<PathBuf, Option<Vec<u8>>> {
    let mut contents = BTreeMap::new();
    for path in files(folder).iter().map(|name| folder.join(name)) {
        if path.is_dir() {
            contents.extend(tree(&path));
        }
        contents.insert(path.clone(), fs::read(path).ok());
    }
    contents
}

#[test]
fn a_full_disk_leaves_all_files_as_they_were() {
    let folder = with_scenario("full-disk", PASSING);
    for line in ["run s.yaml --report report", "sweep s.yaml --seeds 0..2 --plan shards"] {
        assert_eq!(run(&folder, &words(line)).code, 0);
    }
    let before = tree(&folder);
    // A block has 512 bytes. The first files of a report fit, but its page does not.
    for (blocks, line) in [
        (200, "run s.yaml --seed 8 --report report --trace trace"),
        (200, "run s.yaml --report new"),
        (0, "sweep s.yaml --seeds 0..3 --plan shards --force"),
        (1, "man --out man/man1"),
    ] {
        let mut limited = Command::new("sh");
        limited.arg("-c").arg(format!("trap '' XFSZ; ulimit -f {blocks}; exec \"$0\" {line}"));
        limited.arg(command(&folder, &[]).get_program()).current_dir(&folder);
        let ran = finish(limited);
        assert!(ran.code == 2 && ran.stderr.contains("cannot write"), "{line}: {ran:?}");
        assert!(tree(&folder) == before, "{line}");
    }
}

#[test]
fn a_refused_output_keeps_the_others_from_being_written() {
    let folder = with_scenario("refused-output", PASSING);
    fs::create_dir(folder.join("swarm-sim-why.1")).expect("created");
    let before = tree(&folder);
    for line in ["man --out .", "survive s.yaml --seeds 0..1 --scenarios . --out 1-holds.yaml"] {
        assert_eq!(run(&folder, &words(line)).code, 2, "{line}");
        assert!(tree(&folder) == before, "{line}");
    }
}

#[test]
fn a_private_file_stays_private_when_it_is_replaced() {
    let folder = with_scenario("private-output", PASSING);
    let path = folder.join("trace");
    fs::write(&path, "old").expect("written");
    fs::set_permissions(&path, Permissions::from_mode(0o600)).expect("changed");
    assert_eq!(run(&folder, &words("run s.yaml --trace trace --force")).code, 0);
    assert_eq!(path.metadata().expect("it exists").permissions().mode() & 0o777, 0o600);
}
