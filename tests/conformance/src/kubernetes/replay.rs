//! The nodes, images and steps of a recording as the set-up of the model.
use std::collections::BTreeMap;
use std::sync::Arc;

use kubernetes::setup::{
    Action, Budget, Command, Exit, JobSpec, Kind, NodeSpec, Place, Port, Program, Requirement, Resources,
    Template, Workload, ZONE,
};
use kubernetes::{NodeId, Setup};
use sim_core::kernel::{SimDuration, SimTime};

use super::recording::{self, Create, Do, Image, Node, Recording, Restart};

/// How often a kubelet renews its lease.
pub(super) const NODE_RENEWAL: u64 = 10_000;
/// How often the leader does.
pub(super) const LEADER_RENEWAL: u64 = 2_000;

fn span(milliseconds: u32) -> SimDuration {
    SimDuration::from_millis(milliseconds.into())
}

fn resources(cpu: u32, mebibytes: u32) -> Resources {
    Resources::new(cpu.into(), u64::from(mebibytes) << 20)
}

pub(super) fn node(node: &Node) -> NodeSpec {
    let mut spec = NodeSpec::new(&node.name, resources(node.cpu, node.memory));
    spec.labels = node.labels.clone();
    spec.labels.extend(node.zone.clone().map(|zone| (ZONE.to_owned(), zone)));
    (spec.is_tainted, spec.joins_later) = (node.control_plane, node.joins_later);
    spec
}

fn program(name: &str, images: &BTreeMap<String, Image>) -> Result<Program, String> {
    let image = images.get(name).ok_or_else(|| format!("unknown image: {name}"))?;
    let mut program = Program::new(span(image.start), span(image.stop));
    program.healthy_from = image.ready_after.map(span);
    program.exit = image.exit.map(|recorded| {
        let mut exit = Exit::new(recorded.code, span(recorded.after));
        exit.only_first = recorded.first;
        exit
    });
    Ok(program)
}

pub(super) fn workload(create: &Create, images: &BTreeMap<String, Image>) -> Result<Workload, String> {
    let mut template = Template::new(&create.image, program(&create.image, images)?);
    template.requests = resources(create.cpu.unwrap_or(0), create.memory.unwrap_or(0));
    let requirement = |(label, value): (&String, &String)| Requirement::new(label, true, vec![value.clone()]);
    template.affinity = create.node_selector.iter().map(requirement).collect();
    template.host_ports.extend(create.host_port.map(|port| Port::new(port, port)));
    template.is_one_per_node = create.one_per_node;
    template.spreads_over.extend(create.spread_zones.then(|| ZONE.to_owned()));
    template.toleration = create.tolerate.map_or(template.toleration, span);
    let or_one = |count: Option<u32>| u64::from(count.unwrap_or(1));
    let kind = match create.kind {
        recording::Kind::Deployment => Kind::Deployment(or_one(create.replicas)),
        recording::Kind::DaemonSet => Kind::DaemonSet,
        recording::Kind::Job => {
            let mut job = JobSpec::new(or_one(create.completions), or_one(create.parallelism));
            job.backoff_limit = create.backoff_limit.map_or(job.backoff_limit, u64::from);
            job.restarts_in_place = create.restart == Some(Restart::OnFailure);
            Kind::Job(job)
        }
    };
    let mut workload = Workload::new(&create.name, kind, Arc::new(template));
    workload.max_surge = create.max_surge.map(|number| number.0);
    workload.max_unavailable = create.max_unavailable.map(|number| number.0);
    workload.min_ready = create.min_ready.map_or(workload.min_ready, span);
    workload.deadline = create.deadline.map_or(workload.deadline, span);
    (workload.recreates, workload.has_service) = (create.recreate, create.service);
    Ok(workload)
}

/// The template of a workload with another image.
pub(super) fn template(recording: &Recording, workload: usize, image: &str) -> Result<Arc<Template>, String> {
    let mut template = Template::clone(&recording.workloads[workload].template);
    (template.image, template.program) = (image.to_owned(), program(image, &recording.images)?);
    Ok(Arc::new(template))
}

/// The set-up in which the first step is at this time. Time stamps are cut to seconds, so that matters.
pub(super) fn setup(recording: &Recording, offset: u64) -> Result<Setup, String> {
    let mut setup = Setup::default();
    (setup.has_external_control_plane, setup.has_prompt_kubelets) = (true, true);
    setup.nodes = recording.nodes.iter().map(node).collect();
    let beat = |time: i32, period: u64| {
        SimTime::from_millis(i64::from(time).rem_euclid(period.cast_signed()).cast_unsigned() + offset)
    };
    for step in &recording.steps {
        if let Some((nodes, last_beat)) = step.what.loses() {
            for name in nodes {
                let last = last_beat.get(name).ok_or_else(|| format!("last_beat lacks {name}"))?;
                setup.nodes[recording.node(name)?].renews_at.get_or_insert(beat(*last, NODE_RENEWAL));
            }
        } else if let Do::KillLeader { last_renewal } = step.what {
            setup.leader_renews_at.get_or_insert(beat(last_renewal, LEADER_RENEWAL));
        }
        let at = SimTime::from_millis(step.at + offset);
        setup.steps.extend(actions(recording, &step.what)?.into_iter().map(|action| (at, action)));
    }
    Ok(setup)
}

fn actions(recording: &Recording, what: &Do) -> Result<Vec<Action>, String> {
    let id = |name: &String| recording.node(name).map(NodeId);
    let known = |name: &String| recording.workload(name).map(|_| name.clone());
    let command = match what {
        Do::Create(create) => Command::Apply(Arc::new(workload(create, &recording.images)?)),
        Do::Scale { name, replicas } => Command::Scale(known(name)?, (*replicas).into()),
        Do::Update { name, image } => {
            Command::SetTemplate(name.clone(), template(recording, recording.workload(name)?, image)?)
        }
        Do::Undo { name } => Command::Undo(known(name)?),
        Do::DeletePod { pod } => Command::DeletePod(pod.clone()),
        Do::Cordon { node } => Command::Cordon(id(node)?),
        Do::Uncordon { node } => Command::Uncordon(id(node)?),
        Do::Drain { node } => Command::Drain(id(node)?),
        Do::Budget { name, min_available, max_unavailable } => {
            let budget = match (min_available, max_unavailable) {
                (Some(number), None) => Budget::MinAvailable(number.0),
                (None, Some(number)) => Budget::MaxUnavailable(number.0),
                _ => return Err("a budget needs either min_available or max_unavailable".to_owned()),
            };
            Command::SetBudget(known(name)?, budget)
        }
        Do::AddNode { node: added } => {
            return Ok(vec![Action::Join(id(&added.name)?, Arc::new(node(added)))]);
        }
        Do::Crash { nodes, .. } => return nodes.iter().map(|name| id(name).map(Action::PowerOff)).collect(),
        Do::Cut { nodes, .. } => {
            return nodes
                .iter()
                .map(|name| Ok(Action::Cut(Place::Node(id(name)?), Place::ControlPlane)))
                .collect();
        }
        Do::Return { nodes } => {
            let back = |node| [Action::Heal(Place::Node(node), Place::ControlPlane), Action::Start(node)];
            return nodes
                .iter()
                .map(|name| id(name).map(back))
                .collect::<Result<Vec<_>, _>>()
                .map(|all| all.concat());
        }
        Do::KillLeader { .. } => return Ok(vec![Action::KillLeader]),
    };
    Ok(vec![Action::Kubectl(command)])
}
