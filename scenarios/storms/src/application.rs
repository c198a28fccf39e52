//! Generates what happens to an application during a storm: a stack whose services call each other, and secrets, configs,
//! jobs, networks and a registry that come and go.
use sim_core::kernel::{SimDuration, SimTime, Stream};

use super::fault_generator::FaultGenerator;
use super::plan::{Step, StormPlan};

/// The entries of `images`. A request to the front goes through all three services.
pub(super) const IMAGES: &str =
    "  front: { server: { takes: 5ms, calls: [{ to: \"shop_mid:80\", retries: 1, timeout: 3s }] } }
  mid: { on_stop: finish, server: { takes: { uniform: [1ms, 900ms] }, calls: [{ to: \"shop_db:80\", keep_alive: true }] } }
  db: { pull: 4s, health: { after: 3s, interval: 2s }, server: { listens_after: 2s, at_once: 2 } }
  work: { exit: { code: 0, after: 6s } }
  failing: { exit: { code: 1, after: 20s } }
";

const DEPLOY: &str = "stack deploy -c - shop";

/// What the application needs besides its stack: the commands that create and remove each object.
const OBJECTS: [(&str, &str); 6] = [
    ("secret create key-1 -", "secret rm key-1"),
    ("config create key-2 -", "config rm key-2"),
    ("network create --driver overlay net-1", "network rm net-1"),
    // It runs out of addresses.
    ("network create --driver overlay --subnet 10.9.0.0/28 net-2", "network rm net-2"),
    (
        "service create --name job-1 --mode replicated-job --replicas 4 --max-concurrent 2 --network net-1 work",
        "service rm job-1",
    ),
    ("service create --name job-2 --mode global-job --restart-max-attempts 9 failing", "service rm job-2"),
];

/// The timeline entries for the first commands and the users of the application. They are not steps, which a reduction
/// may remove, because later entries refer to them.
pub(super) fn start(plan: &StormPlan, lasts: &str) -> Vec<String> {
    let stack = "{services: {front: {image: front, ports: ['8081:80']}, mid: {image: mid}, db: {image: db}}}";
    let users = format!(
        "name: shoppers, to: \"shop_front:8081\", through: all, rate: 30/m, addresses: 1, for: {lasts}"
    );
    let inner = format!("name: inner, to: \"shop_db:80\", from: shop_mid, users: 1, think: 3s, for: {lasts}");
    let mut entries = vec![
        format!("at: 2s, {}", command(&plan.anchor, DEPLOY, stack)),
        format!("at: 2s, traffic: {{ {users} }}"),
        format!("at: 2s, traffic: {{ {inner}, keep_alive: true }}"),
    ];
    for (index, (create, _)) in OBJECTS.iter().enumerate() {
        entries.push(format!("at: {}ms, {}", 2_100 + 100 * index, command(&plan.anchor, create, "content")));
    }
    entries
}

/// Generates the commands and registry faults that disturb the application.
pub(super) fn steps(plan: &StormPlan, random: &mut Stream) -> Vec<Step> {
    let mut generator = FaultGenerator::new(plan, random);
    let gap = SimDuration::from_secs([20, 60, 150][generator.random.below(3) as usize]);
    let mut steps = Vec::new();
    let mut at = SimTime::from_secs(5);
    while generator.advance(&mut at, gap) {
        // Commands that meet each other are the hardest to handle correctly.
        for _ in 0..[1, 1, 2, 3][generator.random.below(4) as usize] {
            at += SimDuration::from_millis([0, 0, 40, 600][generator.random.below(4) as usize]);
            let (what, reverse) = generator.application_step(at);
            steps.push(Step { at, what, loses: None });
            // What is removed comes back, at once or later.
            let pause = SimDuration::from_millis([50, 1_000, 20_000][generator.random.below(3) as usize]);
            let later = at + generator.random.span(SimDuration::from_millis(1), pause);
            steps.extend(reverse.map(|what| Step { at: later.min(plan.healed), what, loses: None }));
        }
    }
    steps
}

/// The keys of a timeline entry for a command. Those with the argument `-` read `input`.
pub(super) fn command(host: &str, line: &str, input: &str) -> String {
    let reads = line.split(' ').any(|word| word == "-");
    let input = if reads { format!(", input: \"{input}\"") } else { String::new() };
    format!("on: {host}, docker: \"{line}\"{input}")
}

impl FaultGenerator<'_> {
    pub(super) fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.random.below(choices.len() as u64) as usize]
    }

    /// A step, and the one that brings back what it removes.
    fn application_step(&mut self, at: SimTime) -> (String, Option<String>) {
        let host = self.manager();
        match self.random.below(20) {
            0..=3 => {
                let flag = self.pick(&["", " --prune", " --resolve-image never"]);
                (command(&host, &format!("{DEPLOY}{flag}"), &self.stack_file()), None)
            }
            4 | 5 => {
                let remove = self.pick(&[
                    "stack rm shop",
                    "stack rm shop",
                    "service rm shop_mid",
                    "network rm shop_back",
                ]);
                (command(&host, remove, ""), Some(command(&host, DEPLOY, &self.stack_file())))
            }
            6 | 7 => {
                let state = self.pick(&["is: away", "is: closed", "is: slow, by: 3s"]);
                (format!("fault: {{ registry: docker.io, {state}, for: {} }}", self.lasts(at)), None)
            }
            8 => (format!("fault: {{ push: \"{}\" }}", self.pick(&["db:1", "front:1", "app:1"])), None),
            9..=12 => {
                let (create, remove) = self.pick(&OBJECTS);
                (command(&host, remove, ""), Some(command(&host, create, "content")))
            }
            _ => (command(&host, &self.service_command(), ""), None),
        }
    }

    /// The stack in one of its versions. It may lack a service, or need objects that do not exist.
    fn stack_file(&mut self) -> String {
        let mut services = Vec::new();
        for name in ["front", "mid", "db"] {
            let tag = 1 + self.random.below(2);
            let replicas = 1 + self.random.below(3);
            let order = self.pick(&["stop-first", "start-first"]);
            let networks = self.pick(&["default", "default", "back", "default, back"]);
            let ports = if name == "front" { ", ports: ['8081:80']" } else { "" };
            let mode = if ports.is_empty() { self.pick(&["vip", "vip", "dnsrr"]) } else { "vip" };
            let files = self.pick(&["", "", "", "", ", secrets: [key-1]", ", configs: [key-2]"]);
            let update = format!("update_config: {{order: {order}, failure_action: rollback}}");
            let deploy = format!("deploy: {{replicas: {replicas}, endpoint_mode: {mode}, {update}}}");
            if name == "front" || self.random.below(8) > 0 {
                services.push(format!(
                    "{name}: {{image: '{name}:{tag}', networks: [{networks}]{ports}{files}, {deploy}}}"
                ));
            }
        }
        let files = "secrets: {key-1: {external: true}}, configs: {key-2: {external: true}}";
        format!("{{services: {{{}}}, networks: {{back: {{}}}}, {files}}}", services.join(", "))
    }

    fn service_command(&mut self) -> String {
        let service = self.pick(&["shop_front", "shop_mid", "shop_db", "job-1", "job-2"]);
        let (network, other) =
            self.pick(&[("net-1", "net-2"), ("net-2", "net-1"), ("net-2", "shop_default")]);
        let (kind, file) = self.pick(&[("secret", "key-1"), ("config", "key-2")]);
        match self.random.below(9) {
            0 => format!("service update --network-add {network} {service}"),
            1 => format!("service update --network-rm {network} {service}"),
            2 | 3 => format!("service update --network-rm {other} --network-add {network} {service}"),
            4 => format!("service update --{kind}-add {file} {service}"),
            5 => format!("service update --{kind}-rm {file} {service}"),
            6 => format!("service rollback {service}"),
            7 => format!("service scale {service}={}", self.random.below(4)),
            _ => format!("service update --force {service}"),
        }
    }
}
