//! Replicas that run without their earlier data, or write to the same files.
use docker_api::Node;
use dumps::history::{ReplicaHistory, ServiceHistory, TaskRecord, is_away};
use dumps::objects::is_active;
use dumps::secrets::Secret;
use from_stack::specs::starts_first;
use from_stack::words::{distinct, grouped, list};
use scenarios::{Cluster, known_images};
use sim_core::model::setup::SecondWriter;
use sim_core::model::{DataCertainty, Storage, TaskState, unix_path};
use sim_core::record::restart_loops::LOOP_LENGTH_MIN;

use super::rollback;
use crate::doctor::case::{Case, DAY, MOVE_AGE_MAX};
use crate::doctor::commands::words;
use crate::doctor::draft::{Advice, Candidate, Draft, Kind};
use crate::doctor::group::image;
use crate::doctor::{Topic, shell};
use crate::findings::Level;

pub(super) const KIND: Kind = Kind {
    code: "data-left-behind",
    topic: Topic::Data,
    errors: &[],
    text: "{service} runs on {node} without the data that it wrote on {nodes}.",
    causes: &[(
        "Each node has its own {volume}, and a new one starts empty, unless you have shared or copied it.",
        "ssh {earlier} docker volume inspect {volume}",
    )],
    advice: Advice::Text(
        "Stop the writers, and back up both copies. Then pin the service to the node with the copy that you need.",
    ),
};

pub(super) const OTHER: Kind = Kind {
    code: "data-not-kept",
    topic: Topic::Data,
    errors: &[],
    text: "The running task of {service} has other storage for its data than the one before it.",
    causes: &[("Its data is in no named volume, or the volume has another name now.", "")],
    advice: Advice::Text(
        "If that data matters, look for it with `docker volume ls` on {node} and back it up, before any further update or prune. Then restore it into a named volume at the data path.",
    ),
};

pub(super) const WRITERS: Kind = Kind {
    code: "two-writers",
    topic: Topic::Data,
    errors: &[],
    text: "Two tasks of {services} write to the same files, which damages the data.",
    causes: &[("Both have {volume}, and the program does not notice a second one in another container.", "")],
    advice: Advice::Text(
        "Stop its clients and export the data, then leave one task. Check the data against a backup: either task may have overwritten what the other has committed.",
    ),
};

/// The folders of a container whose files a program does not need again.
const EXPENDABLE: [&str; 3] = ["/var/log", "/var/cache", "/tmp"];

/// The rows about data: files with two writers, and for each service the first sign of lost or damaged data.
pub(super) fn find(case: &Case<'_>) -> Vec<Draft> {
    let Some(copy) = &case.copy else { return Vec::new() };
    let cluster = copy.base.fork();
    let is_writer =
        |service: &&ServiceHistory<'_>| case.local_mount(service).is_none_or(|mount| !mount.read_only);
    let lost = case.services.iter().filter(is_writer).filter_map(|service| {
        service
            .replicas
            .iter()
            .find_map(|replica| moved(case, service, replica))
            .or_else(|| pushed_away(case, service))
            .or_else(|| not_kept(case, service, &cluster))
            .or_else(|| has_overlapped(case, service))
    });
    two_writers(case, &cluster).into_iter().chain(lost).collect()
}

/// A row for each volume or folder that several running tasks have open, if their program is known to damage it then.
fn two_writers(case: &Case<'_>, cluster: &Cluster) -> Vec<Draft> {
    let runs = |task| {
        cluster
            .store()
            .and_then(|store| store.task(task))
            .is_some_and(|task| task.status.state == TaskState::Running)
    };
    let open = cluster.volumes().replicas().filter(|replica| {
        replica.certainty == DataCertainty::Declared
            && runs(replica.task)
            && case.second_writer(replica.service) == Some(SecondWriter::Damages)
    });
    let mut drafts = Vec::new();
    for (copy, names) in grouped(open.map(|replica| (replica.copy, replica.service.to_owned())))
        .into_iter()
        .filter(|(_, names)| names.len() > 1)
    {
        let names = distinct(names);
        let mut draft = WRITERS
            .draft(&vec![("services", list(&names)), ("volume", Secret::new(&*copy.source).address())]);
        for service in case.services.iter().filter(|service| names.iter().any(|name| name == service.name()))
        {
            let is_there = |record: &&TaskRecord<'_>| {
                record.runs()
                    && (copy.host.is_none()
                        || copy.host
                            == case
                                .copy
                                .as_ref()
                                .and_then(|cluster_copy| cluster_copy.host(&record.task.node_id)))
            };
            draft
                .row
                .evidence
                .extend(service.tasks().filter(is_there).take(2).map(|task| case.evidence(service, task)));
        }
        draft.row.services = names;
        drafts.push(draft);
    }
    drafts
}

/// A database whose update of the last day has started a task on the node and the volume of one that still ran.
fn has_overlapped<'a>(case: &Case<'a>, service: &ServiceHistory<'a>) -> Option<Draft> {
    let (name, [replica], mount) = (service.name(), &service.replicas[..], case.local_mount(service)?) else {
        return None;
    };
    let began = case.age(&service.service.update_status.as_ref()?.started_at).filter(|age| *age < DAY)?;
    let position = replica.tasks.iter().position(|record| !record.is_current)?;
    let old = &replica.tasks[position];
    let new = &replica.tasks[position.checked_sub(1)?];
    let has_met = case.second_writer(name) == Some(SecondWriter::Damages)
        && starts_first(case.spec(name)?)
        && old.state == TaskState::Shutdown
        && old.age <= began
        && old.took > old.restart_delay() * 2
        && old.task.status.container_status.as_ref().is_some_and(|status| !status.container_id.is_empty())
        && new.may_have_run()
        && (!new.runs() || new.age > old.age)
        && old.task.node_id == new.task.node_id
        && old.task.spec.container_spec.mounts.iter().any(|mounted| mounted.source == mount.source);
    let mut draft = has_met.then(|| WRITERS.draft(&Vec::new()))?;
    draft.row.text = format!(
        "The last update of {name} has started a task beside the old one, which may have damaged its data."
    );
    draft.set_cause(format!(
        "Its update order is start-first, and both had {} open.",
        Secret::new(&*mount.source).address()
    ));
    "Check the data against a backup, and update the service with `--update-order stop-first`."
        .clone_into(&mut draft.advice);
    draft.row.level = Level::Warning;
    draft.row.services = vec![name.to_owned()];
    draft.row.evidence = [new, old].map(|task| case.evidence(service, task)).into();
    Some(draft)
}

/// A database whose task was replaced during the last day, and has got other storage.
fn not_kept(case: &Case<'_>, service: &ServiceHistory<'_>, cluster: &Cluster) -> Option<Draft> {
    let (name, [replica]) = (service.name(), &service.replicas[..]) else { return None };
    let now = replica.working().filter(|record| record.age < DAY)?;
    let before = replica.writers().nth(1)?;
    let container = &case.spec(name)?.task.container;
    let behaviour = case.copy.as_ref()?.setup.data_of(&container.image)?;
    let has_new_folder = behaviour.per_hostname && container.hostname.is_empty();
    known_images::of_reference(image(now)).filter(|_| {
        has_new_folder
            || case.profile(name).is_some_and(|profile| profile.data.value.matters())
                && behaviour.second_writer.is_some_and(|reaction| reaction != SecondWriter::Shares)
    })?;
    let data =
        cluster.volumes().replicas_of(name).find(|replica| replica.certainty == DataCertainty::Declared)?;
    let [new, old] = [now, before].map(|record| &record.task.spec.container_spec.mounts);
    let cause = if matches!(data.copy.storage, Storage::AnonymousVolume | Storage::Container) {
        "No named volume is mounted at its data path, so each new task starts empty.".to_owned()
    } else if has_new_folder {
        "Its data folder is named after the host name of the container, which is new for each task. Set `hostname`.".to_owned()
    } else {
        // A new version that needs its data migrated is given a new volume on purpose.
        let mount =
            new.iter().find(|mounted| *mounted.source == *data.copy.source && image(now) == image(before))?;
        let is_back = replica.writers().skip(1).any(|writer| {
            writer.task.spec.container_spec.mounts.iter().any(|mounted| mounted.source == mount.source)
        });
        let earlier = old.iter().find(|mounted| mounted.target == mount.target && !is_back)?;
        format!(
            "It has {} in place of {}. That is fine if you have copied the data.",
            mount.source, earlier.source
        )
    };
    let mut draft =
        OTHER.draft(&vec![("service", name.to_owned()), ("node", case.hostname(&before.task.node_id))]);
    draft.row.level = Level::Warning;
    draft.row.services = vec![name.to_owned()];
    draft.row.evidence = [now, before].map(|task| case.evidence(service, task)).into();
    draft.set_cause(cause);
    Some(draft)
}

/// A database that runs after one other node has filled its history with rejections. Its last good task may have been there.
fn pushed_away<'a>(case: &Case<'a>, service: &ServiceHistory<'a>) -> Option<Draft> {
    let (name, [replica], mount) = (service.name(), &service.replicas[..], case.local_mount(service)?) else {
        return None;
    };
    case.second_writer(name).filter(|reaction| *reaction != SecondWriter::Shares)?;
    let now = replica.working().filter(|record| record.age < MOVE_AGE_MAX)?;
    let last = replica.ends.last()?;
    let is_rejection =
        |record: &TaskRecord<'_>| !record.may_have_run() && record.task.node_id == last.task.node_id;
    if replica.ends.len() <= LOOP_LENGTH_MIN
        || replica.ends.len() + 1 < replica.tasks.len()
        || !replica.ends.iter().all(is_rejection)
        || now.task.node_id == last.task.node_id
    {
        return None;
    }
    let here = case.hostname(&now.task.node_id);
    let there = case.hostname(&last.task.node_id);
    let mut draft = KIND.draft(&vec![("earlier", there.clone()), ("volume", mount.source.clone())]);
    draft.row.text = format!(
        "{name} runs on {here}, after {there} has rejected its tasks. If it ran on {there} before, it lacks the data from then."
    );
    draft.row.level = Level::Warning;
    draft.row.services = vec![name.to_owned()];
    draft.row.evidence = [now, last].map(|task| case.evidence(service, task)).into();
    Some(draft)
}

/// A replica on another node, where its local volume is another one.
fn moved<'a>(case: &Case<'a>, service: &ServiceHistory<'a>, replica: &ReplicaHistory<'a>) -> Option<Draft> {
    let name = service.name();
    let mount = case.local_mount(service)?;
    let setup = &case.copy.as_ref()?.setup;
    let is_known = setup.data_of(&case.spec(name)?.task.container.image).is_some();
    // A folder is often shared, or has only logs.
    let is_volume = mount.place(setup).0 == Storage::NamedVolume;
    if !is_known && EXPENDABLE.iter().any(|folder| unix_path::is_within(&mount.target, folder)) {
        return None;
    }
    let now = replica.working().filter(|_| is_known || is_volume)?;
    let host = |record: &TaskRecord<'_>| case.hostname(&record.task.node_id);
    let in_use: Vec<String> = case.data_nodes(service).iter().map(|node| case.hostname(node)).collect();
    let mut writers: Vec<_> = replica.writers().collect();
    // Failures may have pushed the task that has written it out of the history.
    let failed = replica
        .ends
        .last()
        .filter(|end| writers.len() == 1 && replica.tasks.len() > LOOP_LENGTH_MIN + 1 && end.may_have_run());
    writers.extend(failed);
    writers.retain(|writer| {
        writer.task.spec.container_spec.mounts.iter().any(|mounted| mounted.source == mount.source)
    });
    writers
        .get(writers.iter().position(|writer| !in_use.contains(&host(writer)))?.checked_sub(1)?)
        .filter(|arrived| arrived.age < MOVE_AGE_MAX)?;
    let here = host(now);
    let left = distinct(
        writers.iter().rev().map(|writer| host(writer)).filter(|hostname| !in_use.contains(hostname)),
    );
    let is_back = host(writers.last()?) == here;
    if is_back && case.allowed[name].len() == 1 {
        return None;
    }
    let earlier = writers.iter().find(|writer| host(writer) == left[0])?;
    let mut draft = KIND.draft(&vec![
        ("service", name.to_owned()),
        ("node", here.clone()),
        ("nodes", list(&left)),
        ("earlier", left[0].clone()),
        ("volume", mount.source.clone()),
    ]);
    draft.row.services.push(name.to_owned());
    draft.row.evidence = [now, earlier]
        .map(|task| {
            case.evidence(service, task) + if task.is_on_lost_node { ", as last reported" } else { "" }
        })
        .into();
    if left.len() == 1 && case.node(&earlier.task.node_id).is_none() {
        draft.row.level = Level::Warning;
        draft.row.text = format!(
            "{name} has run on a node that was removed. Unless {here} is the same host, it lacks the data from then."
        );
        draft.row.causes[0].check = is_volume.then(|| {
            shell::ssh(
                &here,
                &["docker", "volume", "inspect", shell::or_placeholder(&mount.source, "VOLUME")],
            )
        });
        "If data is missing, export what was written since, and restore the rest from the old host or a backup.".clone_into(&mut draft.advice);
        return Some(draft);
    }
    if service.replicas.len() > 1 {
        "Stop the writers, and back up the volumes of all replicas. Do not pin the whole service, which would move the others: make each replica a service, pinned to the node with its data.".clone_into(&mut draft.advice);
    }
    if mount.source.contains("{{") {
        draft.row.causes[0].check = Some(shell::ssh(&left[0], &["docker", "volume", "ls"]));
    }
    if !is_volume {
        let path = Secret::new(mount.place(setup).1).address();
        draft.row.causes[0].check =
            Some(shell::ssh(&here, &["findmnt", "-T", shell::or_placeholder(&path, "PATH")]));
    }
    let previous = service.node_before_update(replica).and(service.service.previous_spec.as_ref());
    let may_return = case.allows(name, &earlier.task.node_id) == Some(true)
        && !is_back
        && (failed.is_none() || previous.is_some());
    if !is_volume || service.replicas.len() > 1 && !is_known || !may_return {
        draft.row.level = Level::Warning;
        draft.row.text =
            format!("{name} runs on {here}, and may lack data that it wrote on {}.", list(&left));
    }
    if let Some(node) = case.node(&earlier.task.node_id).filter(|_| may_return && service.replicas.len() == 1)
    {
        let written_by =
            &previous.map_or(&earlier.task.spec, |spec| &spec.task_template).container_spec.image;
        let mut candidate = way_back(case, service, node, written_by, &list(&[&left[1..], &[here]].concat()));
        if !is_volume {
            candidate.repair.text.insert_str(0, "Only if the nodes do not share the path: ");
        }
        draft.candidates.push(candidate);
    }
    Some(draft)
}

/// The repair that pins a service to `node`, which has its earliest data. `written_by` is the image that wrote that
/// data, and `others` names the nodes with later data.
fn way_back(
    case: &Case<'_>,
    service: &ServiceHistory<'_>,
    node: &Node,
    written_by: &str,
    others: &str,
) -> Candidate {
    let activate = (!is_active(node))
        .then(|| words(&["node", "update", "--availability", "active", &case.argument(&node.id)]));
    let (version, flags): (_, &[&str]) = match rollback::refuses_data_of(case, service, written_by) {
        Some(true) => (", with the version that can read it", &["--image", written_by]),
        _ => ("", &[]),
    };
    let update = words(
        &[&["service", "update", "--constraint-add", &case.pin(&node.id)], flags, &[service.name()]].concat(),
    );
    let first = if is_away(node) {
        format!("Once {} is Ready, pin", case.hostname(&node.id))
    } else {
        "Pin".to_owned()
    };
    let text = format!(
        "{first} it to its earliest data{version}. What it has written since stays on {others} and is not merged, so export that first."
    );
    let candidate =
        Candidate::new(text, activate.into_iter().chain([update])).assuming("that copy is intact");
    Candidate {
        returning: Vec::from_iter(is_away(node).then(|| node.id.clone())),
        moves_to_data: true,
        ..candidate
    }
}
