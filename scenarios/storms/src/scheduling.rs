//! Generates work for the scheduler, the orchestrators and the updater: unequal hosts whose labels change, and services with
//! tight reservations, placement rules, restart policies, update settings and bad releases.
use sim_core::kernel::{SimDuration, SimTime, Stream};

use super::application::command;
use super::fault_generator::FaultGenerator;
use super::plan::{Step, StormPlan};

/// The entries of `images`: the releases of one program.
pub(super) const IMAGES: &str = "  \"unit:slow\": { health: { after: 4s, interval: 2s }, stop: 3s }
  \"unit:stubborn\": { ignores_stop: true }
  \"unit:amd64\": { platforms: [linux/amd64] }
  \"unit:crashes\": { exit: { code: 1, after: 2s } }
  \"unit:crashes-late\": { exit: { code: 1, after: 12s } }
  \"unit:never-healthy\": { health: { after: 9s, interval: 3s }, exit: { code: 1, after: 4s } }
  \"unit:ends\": { exit: { code: 0, after: 7s } }
";

const GOOD_RELEASES: [&str; 6] = ["1", "2", "slow", "slow", "stubborn", "amd64"];
const BAD_RELEASES: [&str; 5] = ["crashes", "crashes", "crashes-late", "never-healthy", "ends"];
const GLOBAL_SERVICE: &str = "unit-global";
const SERVICES: [&str; 4] = ["unit-1", "unit-2", "unit-3", GLOBAL_SERVICE];
const ZONES: [&str; 3] = ["a", "b", "c"];
const CONSTRAINTS: [&str; 6] = [
    "node.labels.disk==ssd",
    "node.labels.disk==SSD",
    "node.labels.zone!=a",
    "node.labels.zone!=b",
    "node.role==manager",
    "engine.labels.rack!=r1",
];
const PREFERENCES: [&str; 2] = ["spread=node.labels.zone", "spread=engine.labels.rack"];

/// Flags with their values, which `service create` and `service update` both take.
type Flags = &'static [(&'static str, &'static [&'static str])];

const TASK_FLAGS: Flags = &[
    ("reserve-cpu", &["0", "0.5", "1", "1.5"]),
    ("reserve-memory", &["0", "1G", "3G"]),
    ("restart-condition", &["any", "on-failure", "on-failure", "none"]),
    ("restart-delay", &["0s", "2s", "9s", "25s"]),
    ("restart-max-attempts", &["1", "2", "3"]),
    ("restart-window", &["10s", "40s"]),
    ("stop-grace-period", &["2s", "12s"]),
];

/// Each follows `--update-` or `--rollback-`.
const UPDATE_FLAGS: Flags = &[
    ("parallelism", &["0", "1", "2", "3"]),
    ("delay", &["0s", "2s", "7s"]),
    ("order", &["stop-first", "start-first", "start-first"]),
    ("failure-action", &["pause", "continue", "rollback", "rollback"]),
    ("monitor", &["1s", "8s", "20s"]),
    ("max-failure-ratio", &["0", "0.25", "0.5"]),
];

/// The entry of each host in `cluster`, managers first.
pub(super) fn hosts(plan: &StormPlan, random: &mut Stream) -> Vec<String> {
    let mut generator = FaultGenerator::new(plan, random);
    plan.hosts().iter().map(|name| generator.host_entry(name)).collect()
}

/// Further entries of `cluster.settings`.
pub(super) fn settings(random: &mut Stream) -> String {
    let classic = ["classic-spread", "classic-binpack", "classic-random"].get(random.below(30) as usize);
    let history = [0, 1].get(random.below(12) as usize).unwrap_or(&5);
    format!(", scheduler: {}, history: {history}", classic.unwrap_or(&"swarmkit"))
}

/// Generates the commands that create and change the services, and those that change the nodes.
pub(super) fn steps(plan: &StormPlan, random: &mut Stream) -> Vec<Step> {
    let mut generator = FaultGenerator::new(plan, random);
    let mut steps = Vec::new();
    let mut add = |at: SimTime, what| steps.push(Step { at: at.min(plan.healed), what, loses: None });
    let mut at = SimTime::from_secs(4);
    for service in SERVICES {
        at += SimDuration::from_millis(generator.pick(&[0, 300]));
        add(at, command(&plan.anchor, &generator.create(service), ""));
    }
    let gap = SimDuration::from_secs(generator.pick(&[15, 30, 60]));
    while generator.advance(&mut at, gap) {
        let service = generator.pick(&SERVICES);
        // Changes of one service that meet each other, or a new leader, are the hardest to handle correctly.
        for _ in 0..generator.pick(&[1, 1, 1, 2, 3]) {
            at += SimDuration::from_millis(generator.pick(&[0, 40, 600, 3_000]));
            let host = generator.manager();
            let (line, reverse) = generator.scheduling_command(service, &plan.anchor);
            add(at, command(&host, &line, ""));
            if let Some(line) = reverse {
                let later =
                    at + generator.random.span(SimDuration::from_millis(1), SimDuration::from_secs(70));
                add(later, command(&host, &line, ""));
            }
        }
        let soon = at + generator.random.span(SimDuration::ZERO, SimDuration::from_secs(8));
        if generator.random.below(12) == 0 && soon + SimDuration::from_secs(2) < plan.healed {
            add(soon, format!("fault: {{ kill: {}, containers: survive, for: 1s }}", generator.manager()));
        }
    }
    steps
}

impl FaultGenerator<'_> {
    fn host_entry(&mut self, name: &str) -> String {
        let labels = format!("zone: {}, disk: {}", self.pick(&ZONES), self.pick(&["ssd", "ssd", "hdd"]));
        let (cpus, rack) = (self.pick(&[2, 4]), self.pick(&["r1", "r2", "r3"]));
        let platform = self.pick(&["", "", ", platform: linux/arm64"]);
        let generic = self.pick(&["", ", generic: { gpu: 2 }", ", generic: { gpu: [x, y, z] }"]);
        let plugins =
            self.pick(&["", ", plugins: { volume: [nas] }", ", plugins: { volume: [nas], log: [loki] }"]);
        format!(
            "{{ name: {name}, cpus: {cpus}, labels: {{ {labels} }}, engine_labels: {{ rack: {rack} }}{platform}{generic}{plugins} }}"
        )
    }

    /// A command, and the one that takes it back later.
    fn scheduling_command(&mut self, service: &str, anchor: &str) -> (String, Option<String>) {
        let node = self.host();
        let update = |flags: String| format!("service update -d{flags} {service}");
        let change_node = |flag: &str| format!("node update {flag} {node}");
        match self.random.below(20) {
            0 | 1 => (update(self.release(&GOOD_RELEASES)), None),
            2..=5 => (update(self.release(&BAD_RELEASES)), Some(update(self.release(&GOOD_RELEASES)))),
            6 => (format!("service rollback -d {service}"), None),
            7 => (format!("service rm {service}"), Some(self.create(service))),
            8 => (update(self.flags("", TASK_FLAGS, 3)), None),
            9 | 10 => (update(self.placement_change(service)), None),
            11..=14 if service != GLOBAL_SERVICE => {
                (update(format!(" --replicas {}", self.random.below(10))), None)
            }
            15 | 16 if node != anchor => {
                let availability = self.pick(&["--availability pause", "--availability drain"]);
                (change_node(availability), Some(change_node("--availability active")))
            }
            17 => (change_node("--label-rm disk"), Some(change_node("--label-add disk=ssd"))),
            _ => (change_node(&format!("--label-add zone={}", self.pick(&ZONES))), None),
        }
    }

    fn create(&mut self, service: &str) -> String {
        let mut flags = match service {
            GLOBAL_SERVICE => " --mode global".to_owned(),
            _ => format!(" --replicas {}", 1 + self.random.below(7)),
        };
        let mut placement = vec![
            (2, format!("--constraint {}", self.pick(&CONSTRAINTS))),
            (5, format!("--constraint {}", self.pick(&CONSTRAINTS))),
            (
                5,
                format!(
                    "--publish mode=host,published=9000,target=80,protocol={}",
                    self.pick(&["tcp", "tcp", "udp"])
                ),
            ),
            (8, "--generic-resource gpu=1".to_owned()),
            (10, "--mount src=shared,dst=/data,volume-driver=nas".to_owned()),
            (12, "--log-driver loki".to_owned()),
        ];
        if service != GLOBAL_SERVICE {
            placement.push((4, format!("--replicas-max-per-node {}", self.pick(&[1, 2]))));
            placement.push((3, format!("--placement-pref {}", PREFERENCES[0])));
            placement.push((4, format!("--placement-pref {}", PREFERENCES[1])));
        }
        for (one_in, flag) in placement {
            if self.random.below(one_in) == 0 {
                flags += &format!(" {flag}");
            }
        }
        flags += &self.flags("", TASK_FLAGS, 3);
        flags += &self.update_settings(2);
        format!("service create -d --name {service}{flags} unit:{}", self.pick(&GOOD_RELEASES))
    }

    fn release(&mut self, tags: &[&str]) -> String {
        format!(" --image unit:{}{}", self.pick(tags), self.update_settings(5))
    }

    fn placement_change(&mut self, service: &str) -> String {
        let verb = self.pick(&["add", "rm"]);
        match self.random.below(6) {
            0 if service != GLOBAL_SERVICE => format!(" --replicas-max-per-node {}", self.random.below(3)),
            1 if service != GLOBAL_SERVICE => format!(" --placement-pref-{verb} {}", self.pick(&PREFERENCES)),
            2 => format!(" --publish-{verb} mode=host,published=9000,target=80"),
            _ => format!(" --constraint-{verb} {}", self.pick(&CONSTRAINTS)),
        }
    }

    fn update_settings(&mut self, one_in: u64) -> String {
        self.flags("update-", UPDATE_FLAGS, one_in) + &self.flags("rollback-", UPDATE_FLAGS, one_in)
    }

    /// Each flag with a probability of `1 / one_in`, and one of its values.
    fn flags(&mut self, prefix: &str, flags: Flags, one_in: u64) -> String {
        let mut text = String::new();
        for (flag, values) in flags {
            if self.random.below(one_in) == 0 {
                text += &format!(" --{prefix}{flag} {}", self.pick(values));
            }
        }
        text
    }
}
