//! A fault as a scenario file writes it.
use serde_json::{Value, json};
use sim_core::kernel::SimDuration;
use sim_core::model::{ContainerAction, Fault, HostId, LogOnFullDisk, Packets, Place, RegistryState, Setup};

/// The value of the key `fault`. With `lasts`, the fault ends by itself.
pub(super) fn keys(fault: &Fault, lasts: Option<SimDuration>, setup: &Setup) -> Value {
    let host = |host: &HostId| setup.hosts[*host].name.as_str();
    let place = |place: Place| match place {
        Place::Host(id) => host(&id),
        Place::Zone(zone) => setup.zones[zone].as_str(),
    };
    let hosts: Vec<&str> = fault.hosts().iter().map(host).collect();
    let hosts = if let [only] = hosts[..] { json!(only) } else { json!(hosts) };
    let links = fault.links();
    let sides = links.first().map(|(from, to, _)| [place(*from), place(*to)]);

    let mut keys = match fault {
        Fault::Crash { .. } => json!({ "crash": hosts }),
        Fault::LoseDisk { .. } => json!({ "lose_disk": hosts }),
        Fault::Kill { containers_survive: false, .. } => json!({ "kill": hosts }),
        Fault::Kill { .. } => json!({ "kill": hosts, "containers": "survive" }),
        Fault::Stop { .. } => json!({ "stop": hosts }),
        Fault::Shutdown { reboots: false, .. } => json!({ "shutdown": hosts }),
        Fault::Shutdown { .. } => json!({ "reboot": hosts }),
        Fault::Restart { .. } => json!({ "restart": hosts }),
        Fault::Readdress { address, .. } => json!({ "restart": hosts, "ip": address.to_string() }),
        Fault::Freeze { .. } => json!({ "freeze": hosts }),
        Fault::Thaw { .. } => json!({ "thaw": hosts }),
        Fault::SlowDisk { by, .. } => json!({ "slow_disk": hosts, "by": by.to_string() }),
        Fault::DiskFull { log, .. } => match log {
            LogOnFullDisk::Repairable => json!({ "disk_full": hosts }),
            LogOnFullDisk::Irreparable => json!({ "disk_full": hosts, "log": "irreparable" }),
            LogOnFullDisk::Spared => json!({ "disk_full": hosts, "log": "spared" }),
        },
        Fault::FreeDisk { .. } => json!({ "free_disk": hosts }),
        Fault::Cut { .. } => json!({ "cut": sides }),
        Fault::Heal { .. } | Fault::UnblockPackets(_) => json!({ "heal": sides }),
        Fault::Slow { by, .. } => json!({ "slow": sides, "by": by.to_string() }),
        Fault::Loss { rate, .. } => json!({ "loss": sides, "rate": rate.to_string() }),
        Fault::GossipLoss { rate, .. } => json!({ "gossip_loss": sides, "rate": rate.to_string() }),
        Fault::Block { port, .. } => json!({ "block": sides, "port": port.number() }),
        Fault::BlockPackets(rule) => match rule.packets {
            Packets::Esp => json!({ "block": sides, "port": "esp" }),
            Packets::DataPathPort(port) => json!({ "block": sides, "port": port }),
        },
        Fault::KillTask { task } => json!({ "kill_task": task }),
        Fault::ByHand { task, action } => match action {
            ContainerAction::Stop(_) => json!({ "stop_task": task }),
            ContainerAction::Restart(_) => json!({ "restart_task": task }),
            ContainerAction::Signal(signal) => json!({ "kill_task": task, "signal": signal.name() }),
        },
        Fault::Push { image } => json!({ "push": image }),
        Fault::Registry { name, state } => match state {
            RegistryState::Well => json!({ "registry": name, "is": "well" }),
            RegistryState::Slow(by) => json!({ "registry": name, "is": "slow", "by": by.to_string() }),
            RegistryState::Away => json!({ "registry": name }),
            RegistryState::Closed => json!({ "registry": name, "is": "closed" }),
        },
    };
    if links.iter().any(|(.., one_way)| *one_way) {
        keys["one_way"] = true.into();
    }
    if let Some(lasts) = lasts {
        keys["for"] = lasts.to_string().into();
    }
    keys
}
