//! The plan of a storm: a small cluster, disturbing steps, and expectations for the end.
use std::fmt::Write as _;

use sim_core::kernel::{SimDuration, SimTime, Stream};

use super::{application, fault_generator, programs};

/// The time within which a repaired cluster must be healthy, if it has a leader after 40 s.
///
/// An election can take several rounds of 10 to 19 s. After it, agents need new sessions, with up to 8 s between
/// attempts, nodes that lost tasks need the restart delay of 5 s, and a stop takes up to 13 s.
pub const CONVERGENCE_BOUND: SimDuration = SimDuration::from_secs(180);
/// Additional time for a storm whose managers did not elect a leader soon enough. If only one of three managers can
/// win, each round fails with a probability of two thirds.
const LONG_ELECTION: SimDuration = SimDuration::from_secs(15 * 60);

/// Time of the last command, after the repairs.
const LAST_COMMAND: SimDuration = SimDuration::from_secs(120);

/// Times at which hosts that lost their disks try to join again, after the repairs.
const RETURNS: [SimDuration; 3] =
    [SimDuration::from_secs(40), SimDuration::from_secs(80), SimDuration::from_secs(110)];

/// Time at which hosts that must join again leave first, after the repairs. An engine whose client stopped waiting for
/// its join has to leave. If a host joins at the very moment at which it leaves, its peers can mistake it for its
/// predecessor and ignore its records (spec networking 8.4).
const LEAVES: SimDuration = SimDuration::from_secs(20);

/// How long before the end every node must answer every request.
const LAST_REQUESTS: SimDuration = SimDuration::from_secs(20);

/// What a storm expects of the end, in the order in which it is listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Expected {
    /// All nodes are Ready.
    Ready,
    /// There is a leader.
    Leader,
    /// The service has as many running tasks as desired.
    Running,
    /// Every request is answered.
    Answers,
    /// The last command succeeds.
    Command,
}

impl Expected {
    pub(super) const ALL: [Expected; 5] =
        [Expected::Ready, Expected::Leader, Expected::Running, Expected::Answers, Expected::Command];
}

/// The plan of a storm.
#[derive(Clone, Debug)]
pub struct StormPlan {
    pub(super) seed: u64,
    pub(super) managers: u32,
    pub(super) workers: u32,
    /// The entries of `cluster.settings`.
    pub(super) settings: String,
    /// A host that keeps its disk and accepts tasks.
    pub(super) anchor: String,
    /// The desired replicas of the service at the end.
    pub(super) replicas: u64,
    pub(super) steps: Vec<Step>,
    /// When everything is repaired.
    pub(super) healed: SimTime,
    /// True if managers may continue alone, leave by force and start new swarms. Several swarms or none can remain, so
    /// only invariants are checked.
    pub(super) falls_apart: bool,
    /// True if the cluster also runs a stack, jobs and what they need.
    pub(super) has_application: bool,
    /// How long the repaired cluster is left alone before the final commands.
    pub(super) rest: SimDuration,
    /// The end of a reduced storm, after its failure. It has no expectations.
    pub(super) cut_short: Option<SimTime>,
}

/// One step of a storm.
#[derive(Clone, Debug)]
pub(super) struct Step {
    pub(super) at: SimTime,
    /// The action, as in its timeline entry.
    pub(super) what: String,
    /// The host that has to join again, because it loses its disk or leaves.
    pub(super) loses: Option<String>,
}

impl StormPlan {
    /// The storm of a seed, with this many minutes of faults: its [basic storm](Self::drawn), and an application with a
    /// stack, chains of calls, secrets, configs, jobs, networks that are removed and a registry that fails, and programs
    /// behind proxies, with data, needs and memory.
    #[must_use]
    pub fn with_application(seed: u64, minutes: u32) -> Self {
        let mut plan = StormPlan { has_application: true, ..Self::drawn(seed, minutes) };
        plan.steps.extend(application::steps(&plan, &mut Stream::named(seed, "storm/application")));
        plan.steps.extend(programs::steps(&plan, &mut Stream::named(seed, "storm/programs")));
        plan.steps.sort_by_key(|step| step.at);
        plan
    }

    /// The basic storm of a seed, with this many minutes of faults: single services on failing hosts and links.
    #[must_use]
    pub fn drawn(seed: u64, minutes: u32) -> Self {
        let mut random = Stream::named(seed, "storm");
        let managers = 1 + random.below(7) as u32;
        let workers = random.below(5) as u32;
        let anchor = format!("manager-{}", 1 + random.below(u64::from(managers)));
        let (interval, kept) = [(10_000, 500), (10_000, 500), (100, 50), (20, 0)][random.below(4) as usize];
        let ties = ["by-id", "seeded"][random.below(2) as usize];
        let settings = format!("ties: {ties}, snapshot_interval: {interval}, slow_follower_entries: {kept}");
        let healed = SimTime::from_secs(60 * u64::from(minutes));
        let replicas = 1 + random.below(6);
        let mut plan = StormPlan {
            seed,
            managers,
            workers,
            settings,
            anchor,
            replicas,
            steps: Vec::new(),
            healed,
            falls_apart: false,
            has_application: false,
            rest: SimDuration::ZERO,
            cut_short: None,
        };
        let mut membership = Stream::named(seed, "storm/membership");
        plan.falls_apart = membership.below(8) == 0;
        plan.steps = fault_generator::steps(&plan, &mut random);
        plan.steps.extend(fault_generator::closed_ports(&plan, &mut Stream::named(seed, "storm/ports")));
        plan.steps.extend(fault_generator::membership(&plan, &mut membership));
        plan.steps.sort_by_key(|step| step.at);
        plan
    }

    /// `storm-44`.
    #[must_use]
    pub fn name(&self) -> String {
        format!("storm-{}", self.seed)
    }

    /// When hosts that lost their disks first need a leader.
    pub(super) fn leader_needed(&self) -> SimTime {
        self.healed + self.rest + RETURNS[0]
    }

    /// The same storm with more time for an election. None if it had that time already.
    pub(super) fn with_rest(&self) -> Option<StormPlan> {
        self.rest.is_zero().then(|| StormPlan { rest: LONG_ELECTION, ..self.clone() })
    }

    /// All hosts by name, managers first.
    pub(super) fn hosts(&self) -> Vec<String> {
        let managers = (1..=self.managers).map(|number| format!("manager-{number}"));
        managers.chain((1..=self.workers).map(|number| format!("worker-{number}"))).collect()
    }

    /// The storm as a scenario file.
    #[must_use]
    pub fn text(&self) -> String {
        let mut text = String::new();
        self.write(&mut text).expect("a text takes everything");
        text
    }

    fn write(&self, text: &mut String) -> std::fmt::Result {
        let StormPlan { seed, managers, workers, settings, .. } = self;
        writeln!(text, "name: {}", self.name())?;
        writeln!(text, "about: A random storm. Run it with --check.")?;
        writeln!(text, "seed: {seed}")?;
        writeln!(
            text,
            "cluster: {{ managers: {managers}, workers: {workers}, settings: {{ {settings} }} }}"
        )?;
        writeln!(text, "images:")?;
        writeln!(text, "  flaky: {{ exit: {{ code: 1, after: 40s }} }}")?;
        writeln!(text, "  stubborn: {{ ignores_stop: true }}")?;
        if self.has_application {
            text.push_str(application::IMAGES);
            text.push_str(programs::IMAGES);
        }
        writeln!(text, "timeline:")?;
        writeln!(
            text,
            "  - {{ at: 1s, on: {}, docker: \"service create --name web --publish 8080:80 app:1\" }}",
            self.anchor
        )?;
        let lasts = millis(self.healed);
        let users =
            format!("name: users, to: \"web:8080\", through: all, rate: 5/s, retries: 1, for: {lasts}");
        writeln!(text, "  - {{ at: 2s, traffic: {{ {users} }} }}")?;
        if self.has_application {
            for entry in [application::start(self, &lasts), programs::start(self, &lasts)].concat() {
                writeln!(text, "  - {{ {entry} }}")?;
            }
        }
        for Step { at, what, .. } in &self.steps {
            writeln!(text, "  - {{ at: {}, {what} }}", millis(*at))?;
        }
        match self.cut_short {
            Some(end) => writeln!(text, "until: {}", millis(end)),
            None if self.falls_apart => writeln!(text, "until: {}", millis(self.healed + CONVERGENCE_BOUND)),
            None => self.write_end(text),
        }
    }

    /// Writes the last command and the expectations. The command replaces all tasks: otherwise, a task that found no
    /// node when its service was scaled would wait forever, as in reality (spec scheduler, a task without a suitable
    /// node).
    fn write_end(&self, text: &mut String) -> std::fmt::Result {
        let hosts = self.hosts();
        let leaders: Vec<&str> =
            hosts.iter().map(String::as_str).filter(|host| host.starts_with("manager")).collect();
        self.write_returns(text)?;
        let rested = self.healed + self.rest;
        let (end, replicas) = (millis(rested + CONVERGENCE_BOUND), self.replicas);
        let last = millis(rested + LAST_COMMAND);
        // All slots at once: one by one, it could take a minute.
        let line = format!("service update --force --update-parallelism 0 --replicas {replicas} web");
        writeln!(text, "  - {{ at: {last}, id: last, on: {}, docker: \"{line}\" }}", self.anchor)?;
        let (late, lasts) = (
            millis(rested + CONVERGENCE_BOUND.saturating_sub(LAST_REQUESTS)),
            millis(SimTime::ZERO + LAST_REQUESTS),
        );
        let after = format!("name: after, to: \"web:8080\", through: all, rate: 20/s, for: {lasts}");
        writeln!(text, "  - {{ at: {late}, traffic: {{ {after} }} }}")?;
        writeln!(text, "until: {end}")?;
        writeln!(text, "expect:")?;
        writeln!(text, "  - {{ at: {end}, cluster: {{ ready: {} }} }}", hosts.len())?;
        writeln!(text, "  - {{ at: {end}, cluster: {{ leader: [{}] }} }}", leaders.join(", "))?;
        writeln!(text, "  - {{ at: {end}, service: web, running: {replicas} }}")?;
        writeln!(text, "  - {{ at: {end}, traffic: after, failed: 0, ok: {{ min: 390 }} }}")?;
        writeln!(text, "  - {{ command: last, succeeds: true }}")
    }

    /// Hosts that lost their disks or left join again. Later attempts are for hosts that found no leader.
    fn write_returns(&self, text: &mut String) -> std::fmt::Result {
        let at = millis(self.healed + self.rest + LEAVES);
        let mut lost: Vec<&String> = Vec::new();
        for host in self.steps.iter().filter_map(|step| step.loses.as_ref()) {
            if !lost.contains(&host) {
                lost.push(host);
            }
        }
        for host in &lost {
            writeln!(text, "  - {{ at: {at}, on: {host}, docker: \"swarm leave --force\" }}")?;
        }
        for after in RETURNS {
            let at = millis(self.healed + self.rest + after);
            for host in &lost {
                let role = host.split('-').next().expect("a name begins with the role");
                let line = format!("swarm join --token {role}-token {}:2377", self.anchor);
                writeln!(text, "  - {{ at: {at}, on: {host}, docker: \"{line}\" }}")?;
            }
        }
        Ok(())
    }
}

fn millis(time: SimTime) -> String {
    format!("{}ms", time.as_nanos() / 1_000_000)
}
