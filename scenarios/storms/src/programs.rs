//! Generates what happens to programs during a storm: a proxy in front of an application that needs a database with data,
//! programs that run out of memory, volumes that are removed, disks that fill up and tokens that expire.
use sim_core::kernel::{SimDuration, SimTime, Stream};

use super::application::command;
use super::fault_generator::FaultGenerator;
use super::plan::{Step, StormPlan};

/// The entries of `images`.
pub(super) const IMAGES: &str = "  edge: { proxy: traefik }
  gate: { proxy: { kind: nginx, resolve: 10s, to: \"tasks.site:80\" } }
  site: { needs: [\"store:5432\"], memory: 100M, health: { interval: 10s, needs: [store] } }
  store: { server: { listens_after: 3s }, data: { volumes: [/data], second_writer: fails, reads: same_major } }
  files: { data: { paths: [/data], second_writer: damages }, token_lasts: 2m }
  leak: { needs: [{ to: site, else: wait, every: 5s }], memory: { start: 50M, grows: 100M/s } }
";

/// The labels of a service that the proxy routes to.
const LABELS: &str = "--label 'traefik.http.routers.site.rule=Host(`site.test`)' \
                      --label traefik.http.services.site.loadbalancer.server.port=80";

/// The timeline entries for the first commands and the users. They are not steps, which a reduction may remove, because
/// later entries refer to them.
pub(super) fn start(plan: &StormPlan, lasts: &str) -> Vec<String> {
    let create = |name: &str, rest: &str| format!("service create --name {name} --network town {rest}");
    let socket = "--mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock";
    let lines = [
        "network create --driver overlay --opt encrypted town".to_owned(),
        create(
            "edge",
            &format!("-p 8082:80 --constraint node.role==manager {socket} edge --providers.swarm"),
        ),
        create("store", "--mount src=records,dst=/data store:1"),
        create("site", &format!("--replicas 2 {LABELS} site:1")),
        create("gate", "-p 8083:80 gate"),
        create("files", "--with-registry-auth --mount type=bind,src=/srv,dst=/data files:1"),
        create("leak", "--restart-delay 30s --limit-memory 2G leak"),
    ];
    let commands = lines.iter().enumerate();
    let mut entries: Vec<String> = commands
        .map(|(index, line)| format!("at: {}ms, {}", 3_000 + 100 * index, command(&plan.anchor, line, "")))
        .collect();
    for (name, to) in [("visitors", "edge:8082"), ("guests", "gate:8083")] {
        let users =
            format!("name: {name}, to: \"{to}\", host: site.test, through: all, rate: 30/m, for: {lasts}");
        entries.push(format!("at: 4s, traffic: {{ {users} }}"));
    }
    entries
}

/// Generates the commands and faults that disturb the programs, in order of time.
pub(super) fn steps(plan: &StormPlan, random: &mut Stream) -> Vec<Step> {
    let mut generator = FaultGenerator::new(plan, random);
    let gap = SimDuration::from_secs([30, 90, 200][generator.random.below(3) as usize]);
    let mut steps = Vec::new();
    let mut at = SimTime::from_secs(5);
    while generator.advance(&mut at, gap) {
        steps.push(Step { at, what: generator.program_step(at, plan.falls_apart), loses: None });
    }
    steps
}

impl FaultGenerator<'_> {
    /// A manager with a broken log needs an operator, so only a storm that need not recover may break one.
    fn program_step(&mut self, at: SimTime, may_break_logs: bool) -> String {
        match self.random.below(10) {
            0 | 1 => {
                let log = if may_break_logs { self.pick(&["repairable", "irreparable"]) } else { "spared" };
                let host = self.host();
                let lasts = self.lasts(at);
                format!("fault: {{ disk_full: {host}, log: {log}, for: {lasts} }}")
            }
            2 => self.link_fault("block", "port: esp, ", at),
            3 => format!("fault: {{ kill_task: {}.1 }}", self.pick(&["edge", "gate", "store", "site"])),
            4 => {
                let line = self.pick(&["volume rm records", "volume create records", "volume ls"]);
                command(&self.host(), line, "")
            }
            _ => {
                let line = self.program_command();
                command(&self.manager(), &line, "")
            }
        }
    }

    fn program_command(&mut self) -> String {
        let service = self.pick(&["store", "site", "files"]);
        let order = self.pick(&["stop-first", "start-first"]);
        match self.random.below(8) {
            0..=2 => {
                let tag = 1 + self.random.below(2);
                let auth = self.pick(&["", " --with-registry-auth"]);
                format!("service update --update-order {order} --image {service}:{tag}{auth} {service}")
            }
            3 => format!("service scale {service}={}", self.random.below(3)),
            4 => format!("service update --limit-memory {} leak", self.pick(&["0", "300M", "2G"])),
            5 => format!("service update --label-add traefik.enable={} site", self.pick(&["true", "false"])),
            _ => format!("service update --force --update-order {order} {}", self.pick(&["edge", "gate"])),
        }
    }
}
