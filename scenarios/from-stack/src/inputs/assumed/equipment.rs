//! The plugins and resources of the nodes of a cluster without a dump: each has what the stack needs.
use std::net::Ipv4Addr;

use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::command::StackDeploy;
use sim_core::model::setup::HostSetup;
use sim_core::model::spec::Mount;
use sim_core::model::{GenericResource, Resources, ServiceSpec, Setup, ZoneId};

use super::nodes::eligible;
use crate::assumption::Assumption;
use crate::inputs::stated::StatedCluster;
use crate::specs::replicas;
use crate::words::{cpus, list, memory, plain};

const CPU: i64 = 1_000_000_000;
const GIB: i64 = 1 << 30;

/// True if a volume has the driver of a network or of the engine's storage.
pub fn has_wrong_driver(mount: &Mount) -> bool {
    ["bridge", "host", "ipvlan", "macvlan", "overlay", "overlay2"].contains(&mount.driver.as_str())
}

/// Installs the plugins that volumes, networks and logs ask for.
pub(super) fn install_plugins(setup: &mut Setup, deploys: &[&StackDeploy]) -> Option<Assumption> {
    let tasks = || specs(deploys).map(|spec| &spec.task);
    let mounts = tasks().flat_map(|task| &task.container.mounts).filter(|mount| !has_wrong_driver(mount));
    let volumes = mounts.map(|mount| ("Volume", mount.driver.as_str()));
    let logs = tasks().flat_map(|task| &task.log_driver).map(|driver| ("Log", driver.name.as_str()));
    let networks =
        deploys.iter().flat_map(|deploy| &deploy.networks).map(|network| ("Network", network.driver()));
    let is_missing = |plugin: &(&str, &str)| {
        !matches!(plugin.1, "" | "none") && !HostSetup::BUILT_IN_PLUGINS.contains(plugin)
    };
    let missing: SortedSet<(&str, &str)> = volumes.chain(logs).chain(networks).filter(is_missing).collect();
    for host in setup.hosts.values_mut() {
        host.plugins.extend(missing.iter().map(|(kind, name)| ((*kind).to_owned(), (*name).to_owned())));
    }
    let subjects: Vec<String> = missing.iter().map(|(_, name)| plain(name)).collect();
    let noun = reports::plural(subjects.len() as u64, "plugin", "plugins");
    let text = format!("Every node is assumed to have the {noun} {}.", list(&subjects));
    (!subjects.is_empty()).then_some(Assumption { code: "plugins", subjects, text })
}

/// Whether assumed nodes grow with the reservations of CPU and memory.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum NodeSize {
    /// Nodes do not grow with reservations, because the question is whether the stack fits.
    Usual,
    /// Nodes grow until the reservations fit, because the stack is taken to run already.
    AsNeeded,
}

/// The default resources of a host.
pub fn usual_resources() -> Resources {
    HostSetup::new("", ZoneId(0), Ipv4Addr::UNSPECIFIED).resources
}

/// Enlarges the nodes of unknown size until the largest limit of CPUs and the reservations fit.
pub(super) fn enlarge(
    setup: &mut Setup,
    deploys: &[&StackDeploy],
    stated: &StatedCluster,
    size: NodeSize,
) -> Option<Assumption> {
    let usual = usual_resources();
    let limits = specs(deploys).filter_map(|spec| spec.task.resources.as_ref()?.limits.as_ref());
    let largest = limits.map(|limits| limits.nano_cpus).max().unwrap_or(0);
    let needed = |amount: &dyn Fn(&Resources) -> i64| {
        let counted = deploys.iter().filter(|_| size == NodeSize::AsNeeded);
        counted.map(|deploy| needed_on_one_node(setup, deploy, amount)).max().unwrap_or(0)
    };
    let round_up = |amount: i64, unit: i64| amount.saturating_add(unit - 1) / unit * unit;
    let nano_cpus = round_up(needed(&|reserved| reserved.nano_cpus).max(largest), CPU).max(usual.nano_cpus);
    let memory_bytes = round_up(needed(&|reserved| reserved.memory_bytes), GIB).max(usual.memory_bytes);
    let kinds = generic_totals(deploys);
    let mut subjects: Vec<String> = Vec::new();
    if nano_cpus > usual.nano_cpus && !stated.has_size("cpus") {
        subjects.push(format!("{} CPUs", cpus(nano_cpus)));
    }
    if memory_bytes > usual.memory_bytes && !stated.has_size("memory") {
        subjects.push(format!("{} of memory", memory(memory_bytes)));
    }
    subjects.extend(kinds.keys().map(|kind| format!("enough {}", plain(kind))));
    let generic = kinds.iter().map(|(&kind, &value)| GenericResource::Discrete { kind: kind.clone(), value });
    for ((host, has_cpus), has_memory) in
        setup.hosts.values_mut().zip(stated.sizes("cpus")).zip(stated.sizes("memory"))
    {
        host.resources = Resources {
            nano_cpus: if has_cpus { host.resources.nano_cpus } else { nano_cpus },
            memory_bytes: if has_memory { host.resources.memory_bytes } else { memory_bytes },
            generic: generic.clone().collect(),
        };
    }
    let text = format!("Every node is assumed to have {}, as the stack needs.", list(&subjects));
    (!subjects.is_empty()).then_some(Assumption { code: "resources", subjects, text })
}

/// How much of each kind of generic resource, such as GPUs, all replicas of all deployments reserve together.
fn generic_totals<'a>(deploys: &'a [&'a StackDeploy]) -> SortedMap<&'a String, i64> {
    let mut kinds: SortedMap<&String, i64> = SortedMap::new();
    for spec in specs(deploys) {
        for resource in reservations(spec).into_iter().flat_map(|reserved| &reserved.generic) {
            if let GenericResource::Discrete { kind, value } = resource {
                let for_service =
                    value.saturating_mul(i64::try_from(replicas(spec).unwrap_or(1)).unwrap_or(i64::MAX));
                let sum = kinds.entry(kind).or_default();
                *sum = sum.saturating_add(for_service);
            }
        }
    }
    kinds
}

/// What the services reserve of one resource on one node.
#[derive(Default)]
struct NodeLoad {
    /// With the node's share of each service rounded up to whole tasks.
    whole: i128,
    /// With the exact shares.
    mean: i128,
    /// The reservation of the largest single task.
    largest: i128,
}

/// How much of a resource the fullest node needs if the tasks of each service are spread over the nodes that can run them.
fn needed_on_one_node(setup: &Setup, deploy: &StackDeploy, amount: &dyn Fn(&Resources) -> i64) -> i64 {
    let mut loads: SortedMap<usize, NodeLoad> = SortedMap::new();
    for spec in deploy.services.iter().map(|create| &create.spec) {
        let Some(per_task) = reservations(spec).map(amount).filter(|per_task| *per_task > 0).map(i128::from)
        else {
            continue;
        };
        let nodes = eligible(setup, spec);
        let count = nodes.len().max(1) as u64;
        let tasks = replicas(spec).unwrap_or(count);
        for node in nodes {
            let NodeLoad { whole, mean, largest } = loads.entry(node).or_default();
            *whole += per_task * i128::from(tasks.div_ceil(count));
            *mean += per_task * i128::from(tasks) / i128::from(count);
            *largest = per_task.max(*largest);
        }
    }
    let most = loads.into_values().map(|load| load.whole.min(load.mean + load.largest)).max();
    i64::try_from(most.unwrap_or(0)).unwrap_or(i64::MAX)
}

fn specs<'a>(deploys: &'a [&'a StackDeploy]) -> impl Iterator<Item = &'a ServiceSpec> {
    deploys.iter().flat_map(|deploy| &deploy.services).map(|create| &create.spec)
}

fn reservations(spec: &ServiceSpec) -> Option<&Resources> {
    spec.task.resources.as_ref()?.reservations.as_ref()
}
