//! Translates the input of a run under Swarm into the set-up of a run under Kubernetes.
//!
//! It follows the recording, so that both systems get each command at the same moment, also from scripts and from lists
//! whose commands wait for each other. What Swarm did by itself, such as a rollback, is never passed on.
mod commands;
mod faults;
mod gaps;
mod nodes;
mod notes;
mod open_choices;
mod template;
mod ties;
mod traffic;
mod workload;

use std::net::Ipv4Addr;
use std::sync::Arc;

use kubernetes::setup::{Action, NodeSpec};
use reports::{Tone, on_one_line, phrases};
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::model::setup::{Start, Stimulus};
use sim_core::model::{Availability, CommandId, Fact, HostId, NodeId, NodeRole, Setup};

pub(crate) use self::gaps::Gaps;
pub(crate) use self::notes::Notes;
pub(crate) use self::open_choices::EXTENSION_MAX;
use self::open_choices::OpenChoices;
use self::workload::Service;
pub(crate) use self::workload::{may_give_up, ports};
use crate::Settings;
use crate::words::{Line, Weight};

const NETWORKS: &str = "overlay networks, because all pods share one network";
/// Neither system notices a link or a disk that is faster than this.
const DELAY_MAX: SimDuration = SimDuration::from_millis(50);

/// The set-up for Kubernetes, with what a reader has to know about it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Translation {
    pub(crate) setup: kubernetes::Setup,
    /// What each step stands for: `docker service scale web=3`, `crash of w1`.
    pub(crate) reasons: Vec<Arc<str>>,
    /// The name of each source of requests that is translated.
    pub(crate) sources: Vec<String>,
    /// The commands, faults and sources that the story shows, in order.
    pub(crate) inputs: Vec<Line>,
    /// The commands that have become steps.
    pub(crate) commands: SortedSet<CommandId>,
    /// What the translation had to assume.
    pub(crate) assumed: Notes,
    /// What the scenario has and the translation lacks.
    pub(crate) left_out: Notes,
    /// What gets no figures.
    pub(crate) gaps: Gaps,
    /// The services that write to a volume or to a folder of their host.
    pub(crate) writers: SortedSet<String>,
    /// The Deployments whose data cannot simply follow a pod to another node.
    pub(crate) bound_to_node: SortedSet<String>,
    /// The services that run once, and have become Jobs.
    pub(crate) run_once: SortedSet<String>,
    /// Each host that fails or is drained: when, and its index under Swarm and under Kubernetes.
    pub(crate) disruptions: Vec<(SimTime, [usize; 2])>,
    /// True if each step has waited until both systems had settled, as for a stack file.
    pub(crate) is_paced: bool,
    /// The hosts on which the program of a service fails, unlike on the others.
    pub(crate) bad_hosts: SortedMap<String, SortedSet<usize>>,
    /// The second from which the requests of a source count, if that is after its start.
    pub(crate) counted_from: SortedMap<String, u64>,
}

/// Replays the inputs of a recording, and appends their counterparts to `output`.
struct Translator<'a> {
    swarm: &'a Setup,
    recording: &'a Recording,
    settings: Settings,
    /// The time and the reason of the steps that are added.
    now: SimTime,
    reason: Arc<str>,
    /// Each host as it is now.
    nodes: Vec<NodeSpec>,
    choices: OpenChoices,
    /// True if control-plane nodes have their taint.
    has_taints: bool,
    /// The first role and availability of each node that joins during the run.
    joiners: SortedMap<NodeId, (NodeRole, Availability)>,
    /// The hosts that have had more than one node.
    rejoined: SortedSet<HostId>,
    /// The hosts whose engine does not run.
    down: SortedSet<HostId>,
    /// The hosts that have been Down since the start. Their nodes are cordoned until they come up.
    never_up: SortedSet<HostId>,
    /// The commands with which a host adopts an address.
    adoptions: SortedMap<CommandId, Ipv4Addr>,
    /// The addresses that hosts have adopted during the run.
    addresses: SortedMap<HostId, Ipv4Addr>,
    /// The hosts that have left the swarm.
    left: SortedSet<HostId>,
    /// True once a swarm exists.
    has_swarm: bool,
    /// True if managers are locked after a restart.
    has_autolock: bool,
    services: SortedMap<String, Service>,
    /// The services with data on the disk of their node.
    has_local_data: SortedSet<String>,
    /// Where the steps up to a time have put the pods.
    placement: Option<(SimTime, kubernetes::Store)>,
    output: Translation,
}

impl Translation {
    pub(crate) fn new(swarm: &Setup, recording: &Recording) -> Self {
        OpenChoices::choose(recording, |choices| Translation::with(swarm, recording, choices))
    }

    fn with(swarm: &Setup, recording: &Recording, choices: OpenChoices) -> Self {
        let mut translator = Translator {
            swarm,
            recording,
            settings: Settings::of(swarm),
            now: SimTime::ZERO,
            reason: "the cluster has it from the start".into(),
            nodes: Vec::new(),
            choices,
            has_taints: false,
            joiners: nodes::joiners(recording),
            rejoined: SortedSet::new(),
            down: SortedSet::new(),
            never_up: SortedSet::new(),
            adoptions: swarm
                .commands()
                .filter_map(|command| Some((command.id, command.adopts_address?)))
                .collect(),
            addresses: SortedMap::new(),
            left: SortedSet::new(),
            has_swarm: swarm.start != Start::Empty,
            has_autolock: swarm.settings.cluster.auto_lock,
            services: SortedMap::new(),
            has_local_data: SortedSet::new(),
            placement: None,
            output: Translation::default(),
        };
        translator.output.is_paced = translator.settings.loses_counterpart;
        translator.break_ties_like_swarm();
        translator.translate_initial_nodes();
        translator.translate_initial_faults();
        translator.translate_initial_services();
        translator.translate_facts();
        translator.note_remaining_inputs();
        translator.highlight_taints();
        translator.output.inputs.sort_indirect_by_key(|input| input.at);
        translator.output
    }
}

impl Translator<'_> {
    /// Appends a step for Kubernetes, with the current time and reason.
    fn add_step(&mut self, action: Action) {
        self.output.setup.steps.push((self.now, action));
        self.output.reasons.push(Arc::clone(&self.reason));
    }

    /// Adds a command, a fault or a source of requests to the story.
    fn add_story_input(&mut self, at: SimTime, tone: Tone, text: &str) {
        let text = on_one_line(text);
        self.output.inputs.push(Line { at, system: None, tone, text, weight: Weight::Main });
    }

    /// Notes that a host fails or is drained now, in both systems.
    fn note_disruption(&mut self, host: HostId) {
        self.output.disruptions.push((self.now, [nodes::node_of(host).0; 2]));
    }

    /// Translates the commands, faults, joins and sources of requests of the recording, in order.
    fn translate_facts(&mut self) {
        for (at, is_repair, words) in phrases::faults(self.recording) {
            let (tone, word) = if is_repair { (Tone::Good, "repair") } else { (Tone::Fault, "fault") };
            self.add_story_input(at, tone, &format!("{word}: {words}"));
        }
        for record in &self.recording.facts {
            self.now = record.time;
            if let Fact::Command { command, host, line } = &record.fact {
                self.command(*command, *host, line);
            } else if let Some(fault) = record.fact.fault() {
                self.fault(fault);
            } else if let Fact::NodeCreated { node, host } = record.fact {
                self.join(node, host);
            } else if let Fact::Traffic { traffic } = record.fact {
                self.traffic(traffic);
            }
        }
    }

    /// The highest one-way latency between two hosts, with jitter.
    fn max_latency(&self) -> SimDuration {
        let links = self.swarm.links.iter();
        let settings = &self.swarm.settings;
        links
            .map(|link| link.latency + link.jitter)
            .fold(settings.latency_same_zone.max(settings.latency_between_zones), SimDuration::max)
    }

    /// Adds notes about the inputs that the recording has no fact for: unsent commands, settings, links and disks.
    fn note_remaining_inputs(&mut self) {
        let swarm: &Setup = self.swarm;
        let listed = swarm.timeline.iter().filter(|entry| entry.at <= self.recording.ended).map(|entry| {
            if let Stimulus::Commands { commands, .. } = &entry.stimulus { commands.len() } else { 0 }
        });
        let sent = self.recording.facts.iter().filter(|record| matches!(record.fact, Fact::Command { .. }));
        if listed.sum::<usize>() > sent.count() {
            self.output.left_out.highlight("commands that Swarm's client never got to", "");
        }
        let settings = &swarm.settings;
        let defaults = sim_core::model::setup::Settings::default();
        if settings.cluster != defaults.cluster || settings.scheduler != defaults.scheduler {
            self.output.left_out.highlight("the settings of the swarm, such as its heartbeat", "");
        }
        if self.max_latency() > DELAY_MAX || swarm.links.iter().any(|link| link.loss != Default::default()) {
            self.withhold_all("slow and lossy links");
        } else if self.max_latency() > defaults.latency_between_zones || !swarm.links.is_empty() {
            self.output.left_out.add("the latency of links", "");
        }
        if settings.ties != defaults.ties {
            self.output.left_out.add("how Swarm chooses among equal nodes", "");
        }
        if settings.persist_max > DELAY_MAX {
            self.withhold_all("slow disks");
        }
        for key in self.settings.keys() {
            self.output.assumed.highlight(&format!("`{key}` for all workloads"), "");
        }
    }
}
