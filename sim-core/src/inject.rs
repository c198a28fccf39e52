//! Applies the timeline to a cluster: commands, faults and their repair.
use std::collections::VecDeque;
use std::sync::Arc;

use crate::cluster::{Power, SimulatedCluster, View};
use crate::kernel::SimDuration;
use crate::model::setup::{ClientCommand, Stimulus, TimelineEntry};
use crate::model::{
    AppliedFault, ContainerAction, Fact, FactId, Fault, HostId, InfrastructureEvent, NoEffect, TaskId,
    TaskState,
};
use crate::node::DockerClients;
use crate::protocol::{Effects, FullDisk};

/// Applies one entry of the timeline.
pub(crate) fn stimulate(cluster: &mut SimulatedCluster, entry: usize, effects: &mut Effects) {
    if cluster.skipped.entries.contains(&entry) {
        return;
    }
    let setup = Arc::clone(&cluster.setup);
    let TimelineEntry { at, stimulus } = &setup.timeline[entry];

    cluster.end_quiet(effects.now());
    cluster.traffic.before_change(effects.now());
    effects.set_cause(FactId::START);
    cluster.awaited.remove(&(*at, entry as u32));

    match stimulus {
        Stimulus::Commands { host, commands } => run_commands(cluster, *host, commands, effects),
        Stimulus::Fault(fault) => record_and_apply(cluster, entry, fault, None, effects),
        Stimulus::Healing { of, fault } => {
            // The start of the run is not a fault, so the end of a fault that has not begun ends nothing.
            let ends = cluster.fault_facts.get(of).copied().unwrap_or(FactId::START);
            record_and_apply(cluster, entry, fault, Some(ends), effects);
        }
        Stimulus::Note(text) => _ = effects.fact(Fact::Note { text: Arc::clone(text) }),
        Stimulus::Traffic(traffic) => cluster.begin_traffic(*traffic, effects),
    }

    cluster.machine_changed(effects);
    if cluster.fast_forward.is_some() {
        cluster.traffic.follow_timeline(cluster.net.random_loss().is_some());
    }
}

fn run_commands(
    cluster: &mut SimulatedCluster,
    host: Option<HostId>,
    commands: &[ClientCommand],
    effects: &mut Effects,
) {
    let commands: VecDeque<ClientCommand> =
        commands.iter().filter(|command| !cluster.skipped.commands.contains(&command.id)).cloned().collect();

    if let Some((host, address)) = host.zip(commands.iter().find_map(|command| command.adopts_address)) {
        effects.addresses.set_next(host, address);
        effects.addresses.take_next(host);
    }
    cluster.run_commands(host, commands, effects);
}

/// Records the fault of an entry, and applies it. `ends` is the earlier fault whose duration is over, if any.
fn record_and_apply(
    cluster: &mut SimulatedCluster,
    entry: usize,
    fault: &Arc<Fault>,
    ends: Option<FactId>,
    effects: &mut Effects,
) {
    let id = effects.fault(fault, ends, &cluster.setup);
    let time = cluster.setup.timeline[entry].at;
    cluster.fault_facts.insert(entry, id);
    cluster.faults.add(AppliedFault { id, time, kind: Arc::clone(fault), ends, entry: Some(entry) });

    apply_fault(cluster, fault, id, ends, effects);
    cluster.capture_links(fault, effects);
}

/// Applies the fault that a fact has recorded. `ended` is the earlier fault that this one repairs, if its duration is over.
fn apply_fault(
    cluster: &mut SimulatedCluster,
    fault: &Fault,
    fact: FactId,
    ended: Option<FactId>,
    effects: &mut Effects,
) {
    match fault {
        Fault::Crash { hosts } => each(cluster, hosts, fact, effects, crash),
        Fault::Kill { hosts, containers_survive } => {
            let survive = *containers_survive;
            each(cluster, hosts, fact, effects, |cluster, host, effects| {
                kill(cluster, host, survive, effects)
            });
        }
        Fault::LoseDisk { hosts } => each(cluster, hosts, fact, effects, lose_disk),
        Fault::Stop { hosts } => each(cluster, hosts, fact, effects, stop),
        Fault::Shutdown { hosts, .. } => each(cluster, hosts, fact, effects, shut_down),
        Fault::Restart { hosts } => each(cluster, hosts, fact, effects, restart),
        Fault::Readdress { host, address } => {
            let running = cluster.host_mut(*host);
            if running.power == Power::On && !running.node.engine_ends() {
                without_effect(NoEffect::EngineRuns(*host), effects);
            } else {
                effects.addresses.set_next(*host, *address);
            }
        }
        Fault::Freeze { hosts } => each(cluster, hosts, fact, effects, freeze),
        Fault::Thaw { hosts } => each(cluster, hosts, fact, effects, thaw),
        Fault::Cut { from, to, one_way }
        | Fault::Heal { from, to, one_way }
        | Fault::Slow { from, to, one_way, .. }
        | Fault::Loss { from, to, one_way, .. }
        | Fault::Block { from, to, one_way, .. }
        | Fault::GossipLoss { from, to, one_way, .. } => {
            let heals_all = fault.is_repair() && ended.is_none();
            let opens_firewall = heals_all && effects.infrastructure.heal(*from, *to, *one_way);
            if !cluster.apply_link_fault(fault, fact, ended, effects) && !opens_firewall {
                without_effect(NoEffect::SameLink { from: *from, to: *to, one_way: *one_way }, effects);
            }
        }
        Fault::Registry { .. } | Fault::Push { .. } => {
            Arc::make_mut(&mut effects.registries).apply(fault);
            effects.image_usage.add_fault(fault, fact);
        }
        Fault::KillTask { task } => kill_task(cluster, task, effects),
        Fault::ByHand { task, action } => act_on_container(cluster, task, *action, effects),
        Fault::SlowDisk { hosts, by } => each(cluster, hosts, fact, effects, |cluster, host, effects| {
            slow_disk(cluster, host, *by, ended, effects);
        }),
        Fault::DiskFull { hosts, log } => {
            hosts
                .iter()
                .for_each(|host| effects.infrastructure.fill_disk(*host, FullDisk { fact, log: *log }));
        }
        Fault::FreeDisk { hosts } => {
            for host in hosts {
                if ended.is_none() && effects.infrastructure.full_disk(*host).is_none() {
                    let event = InfrastructureEvent::DiskNotFull { host: *host };
                    effects.because(fact, |effects| effects.infrastructure_event(event));
                }
            }
            hosts.iter().for_each(|host| effects.infrastructure.free_disk(*host, ended, fact));
        }
        Fault::BlockPackets(firewall) => effects.infrastructure.close(firewall, fact),
        Fault::UnblockPackets(firewall) => effects.infrastructure.open(firewall, ended),
    }
}

fn each(
    cluster: &mut SimulatedCluster,
    hosts: &[HostId],
    fact: FactId,
    effects: &mut Effects,
    mut act: impl FnMut(&mut SimulatedCluster, HostId, &mut Effects),
) {
    for host in hosts {
        let generations = cluster.host_mut(*host).node.generations;
        effects.enter(*host, generations, fact);
        act(cluster, *host, effects);
        cluster.host_acted(*host, effects);
    }
}

/// Records that a fault changed nothing, because the author of the scenario expected something else.
fn without_effect(reason: NoEffect, effects: &mut Effects) {
    effects.fact(Fact::WithoutEffect(reason));
}

fn crash(cluster: &mut SimulatedCluster, id: HostId, effects: &mut Effects) {
    if cluster.host_mut(id).power == Power::Off {
        return without_effect(NoEffect::HasNoPower(id), effects);
    }
    cluster.cut_power(id, effects);
}

/// Stops the engine in an orderly way, and cuts the power once it has ended.
fn shut_down(cluster: &mut SimulatedCluster, id: HostId, effects: &mut Effects) {
    let host = cluster.host_mut(id);
    if host.power != Power::On {
        return crash(cluster, id, effects);
    }
    if host.node.engine_ends() {
        host.node.withdraw_restart();
    } else {
        stop(cluster, id, effects);
    }
    cluster.shutting_down.insert(id);
}

/// The host loses power and its disk. After a restart, its engine is not in a swarm (spec control-plane 3.1).
fn lose_disk(cluster: &mut SimulatedCluster, id: HostId, effects: &mut Effects) {
    if cluster.host_mut(id).power != Power::Off {
        crash(cluster, id, effects);
    }
    cluster.wipe_standalone(id, effects);
    cluster.host_mut(id).node.lose_disk(effects);
    effects.infrastructure.replace_disk(id);
}

/// Kills the engine process.
fn kill(cluster: &mut SimulatedCluster, id: HostId, containers_survive: bool, effects: &mut Effects) {
    if cluster.host_mut(id).power != Power::On {
        return without_effect(NoEffect::EngineDown(id), effects);
    }
    cluster.note_open_ports(id);
    cluster.end_standalone_engine(id, Some(containers_survive), effects);
    cluster.end_engine(id, effects, |agent, effects| agent.kill(containers_survive, effects));
    cluster.finish_shutdown(id, effects);
}

/// Stops the engine in an orderly way: it stops serving clients, and exits when its containers are gone. A
/// frozen engine is thawed first, as service managers do.
fn stop(cluster: &mut SimulatedCluster, id: HostId, effects: &mut Effects) {
    let host = cluster.host_mut(id);
    if host.node.withdraw_restart() {
        return;
    }
    if host.power != Power::On || host.node.engine_ends() {
        return without_effect(NoEffect::EngineDown(id), effects);
    }
    if host.frozen.is_some() {
        thaw(cluster, id, effects);
    }
    cluster.note_open_ports(id);
    cluster.end_standalone_engine(id, None, effects);
    cluster.host_mut(id).node.stop_engine(effects);
    cluster.with_clients(id, effects, |clients, site, effects| clients.cut_off(site, effects));
}

/// Starts the engine, or has it started again once the current shutdown is over.
fn restart(cluster: &mut SimulatedCluster, id: HostId, effects: &mut Effects) {
    let host = cluster.host_mut(id);
    if host.node.restart_after_end(effects) {
        return;
    }
    if host.power == Power::On {
        return without_effect(NoEffect::EngineRuns(id), effects);
    }
    effects.enter(id, host.node.generations, effects.cause());
    cluster.start_engine(id, effects);
}

fn freeze(cluster: &mut SimulatedCluster, id: HostId, effects: &mut Effects) {
    let host = cluster.host_mut(id);
    if host.power != Power::On {
        return without_effect(NoEffect::EngineDown(id), effects);
    }
    if host.frozen.is_some() {
        return without_effect(NoEffect::Frozen(id), effects);
    }
    host.frozen = Some(VecDeque::new());
    effects.outages.host_unreachable(id, effects.cause());
}

fn thaw(cluster: &mut SimulatedCluster, id: HostId, effects: &mut Effects) {
    let Some(backlog) = cluster.host_mut(id).frozen.take() else {
        return without_effect(NoEffect::NotFrozen(id), effects);
    };
    effects.outages.host_resumes(id, effects.now(), effects.cause());
    cluster.replay(backlog, effects);
    cluster.with_clients(id, effects, DockerClients::engine_goes_on);
}

/// Slows the disk of the host's manager. If the host becomes a manager later, the delay applies from then on.
fn slow_disk(
    cluster: &mut SimulatedCluster,
    id: HostId,
    by: SimDuration,
    ended: Option<FactId>,
    effects: &mut Effects,
) {
    let slow = cluster.slow_disks.entry(id).or_default();
    match ended {
        Some(ended) => slow.retain(|(fact, _)| *fact != ended),
        None if by.is_zero() => slow.clear(),
        None => slow.push((effects.cause(), by)),
    }
    let latest = slow.last().copied();
    let host = cluster.host_mut(id);
    host.node.slow_disk(latest.map_or(SimDuration::ZERO, |(_, by)| by));
    effects.outages.slow_disk(id, latest.map(|(fact, _)| fact));
    if host.node.manager.is_none() && host.node.manager_disk.is_none() {
        without_effect(NoEffect::NoManager(id), effects);
    }
}

/// Ends the container of a task, given by its docker name. The managers may not know yet that it has already exited.
fn kill_task(cluster: &mut SimulatedCluster, name: &str, effects: &mut Effects) {
    let is_killed = find_container(cluster, name).is_some_and(|(task, id)| {
        let host = cluster.host_mut(id);
        effects.enter(id, host.node.generations, effects.cause());
        let is_frozen = host.frozen.is_some();
        let is_killed =
            host.node.agent.as_mut().is_some_and(|agent| agent.kill_task(task, is_frozen, effects));
        if !is_frozen {
            host.node.follow(false, effects);
            cluster.host_acted(id, effects);
        }
        is_killed
    });
    if !is_killed {
        without_effect(NoEffect::NoContainer { task: name.to_owned() }, effects);
    }
}

/// Lets the engine of its host act on the container of a task, as a docker client there does.
fn act_on_container(
    cluster: &mut SimulatedCluster,
    name: &str,
    action: ContainerAction,
    effects: &mut Effects,
) {
    let Some((task, id)) = find_container(cluster, name) else {
        return without_effect(NoEffect::NoContainer { task: name.to_owned() }, effects);
    };
    let host = cluster.host_mut(id);
    if host.frozen.is_some() {
        return without_effect(NoEffect::Frozen(id), effects);
    }
    if host.power != Power::On || host.is_silent() {
        return without_effect(NoEffect::EngineDown(id), effects);
    }
    effects.enter(id, host.node.generations, effects.cause());
    if !host.node.agent.as_mut().is_some_and(|agent| agent.act_on_container(task, action, effects)) {
        without_effect(NoEffect::NoContainer { task: name.to_owned() }, effects);
    }
    cluster.host_acted(id, effects);
}

/// The running container with this docker name, as its task and host.
pub(crate) fn find_container(cluster: &SimulatedCluster, name: &str) -> Option<(TaskId, HostId)> {
    let view = View::new(cluster);
    let (service, replica) = name.rsplit_once('.')?;
    let Some(store) = view.store() else {
        // No manager runs, so only the hosts know their containers.
        return cluster.hosts.iter().filter(|(_, host)| host.power != Power::Off).find_map(|(id, host)| {
            let mut tasks = host.node.agent.as_ref()?.executor.tasks_with_process();
            let is_meant =
                |slot: u32| slot.to_string() == replica || slot == 0 && view.host_name(id) == replica;
            tasks
                .find(|task| task.service_annotations.name == service && is_meant(task.slot.0))
                .map(|task| (task.id, id))
        });
    };
    let service = store.service_by_name(service)?;
    // The container of a task that is still Starting may run as well: it has not passed its health check yet.
    let mut containers = Vec::new();
    for state in [TaskState::Running, TaskState::Starting] {
        for task in store.tasks_of_service(service.id).filter(|task| task.status.state == state) {
            if view.task_name(task.id).as_deref() == Some(name)
                && let Some(node) = task.node.and_then(|node| store.node(node))
            {
                containers.push((task.id, node.host));
            }
        }
    }
    // A task that was lost with its host, or is cut off, stays Running in the store beside its replacement.
    containers.sort_by_key(|(task, _)| {
        store.task(*task).is_some_and(|task| task.desired_state > TaskState::Running)
    });
    let has_power =
        |(_, host): &&(TaskId, HostId)| cluster.hosts.get(*host).is_some_and(|host| host.power == Power::On);
    containers.iter().find(has_power).or(containers.first()).copied()
}
