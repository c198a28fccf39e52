//! Generates the steps of a storm: commands, and faults that end before everything is repaired.
use sim_core::kernel::{SimDuration, SimTime, Stream};

use super::plan::{Step, StormPlan};

/// The faults start after the cluster has had time for its first commands.
const FAULTS_START: SimTime = SimTime::from_secs(20);
/// The upper bounds for the duration of a fault, of which one is drawn.
const DURATIONS_MAX: [SimDuration; 3] =
    [SimDuration::from_secs(5), SimDuration::from_secs(30), SimDuration::from_secs(150)];

/// Generates all steps of a storm, in order of time.
pub(super) fn steps(plan: &StormPlan, random: &mut Stream) -> Vec<Step> {
    let mut generator = FaultGenerator::new(plan, random);
    // Some storms leave time to recover between faults, some do not.
    let gap = [15, 45, 120][generator.random.below(3) as usize];
    let mut steps = Vec::new();
    let mut at = FAULTS_START;
    while generator.advance(&mut at, SimDuration::from_secs(2 * gap)) {
        let step = generator.step(at);
        let is_fault = step.what.starts_with("fault");
        steps.push(step);
        // Commands during a fault are the hardest to handle correctly.
        if is_fault && generator.random.below(2) == 0 {
            at += generator.random.span(SimDuration::from_millis(1), SimDuration::from_secs(12));
            let at = at.min(plan.healed);
            steps.push(Step { at, what: generator.command(), loses: None });
        }
    }
    steps
}

/// Generates blocked ports and lost gossip datagrams, in order of time. They have their own random stream, so that the
/// other steps of a storm are the same with and without them.
pub(super) fn closed_ports(plan: &StormPlan, random: &mut Stream) -> Vec<Step> {
    const GAP: SimDuration = SimDuration::from_secs(150);
    let mut generator = FaultGenerator::new(plan, random);
    let mut steps = Vec::new();
    let mut at = FAULTS_START;
    while generator.advance(&mut at, GAP) {
        steps.push(Step { at, what: generator.closed_port(at), loses: None });
    }
    steps
}

/// Generates membership changes: workers leave and come back. If the swarm may fall apart, managers are also demoted,
/// continue alone and start new swarms. These steps have their own random stream too.
pub(super) fn membership(plan: &StormPlan, random: &mut Stream) -> Vec<Step> {
    const GAP: SimDuration = SimDuration::from_secs(500);
    let mut generator = FaultGenerator::new(plan, random);
    let mut steps = Vec::new();
    let mut at = FAULTS_START;
    while generator.advance(&mut at, GAP) {
        if plan.falls_apart && generator.random.below(3) > 0 {
            steps.push(Step { at, what: generator.random_membership_change(), loses: None });
        } else {
            steps.extend(generator.leave(at));
        }
    }
    steps
}

pub(super) struct FaultGenerator<'a> {
    plan: &'a StormPlan,
    hosts: Vec<String>,
    /// The number of managers that may still lose their disks: a majority keeps them.
    disks_to_lose: u32,
    /// The hosts that have lost their disks.
    lost: Vec<String>,
    pub(super) random: &'a mut Stream,
}

impl<'a> FaultGenerator<'a> {
    pub(super) fn new(plan: &'a StormPlan, random: &'a mut Stream) -> Self {
        FaultGenerator {
            plan,
            hosts: plan.hosts(),
            disks_to_lose: (plan.managers - 1) / 2,
            lost: Vec::new(),
            random,
        }
    }

    /// Moves on to the time of the next step, at most `gap` later. False if everything is healed soon after it.
    pub(super) fn advance(&mut self, at: &mut SimTime, gap: SimDuration) -> bool {
        *at += self.random.span(SimDuration::from_millis(1), gap);
        *at + SimDuration::from_secs(2) < self.plan.healed
    }

    fn closed_port(&mut self, at: SimTime) -> String {
        if self.random.below(2) == 0 {
            let port = [2377, 7946, 4789][self.random.below(3) as usize];
            return self.link_fault("block", &format!("port: {port}, "), at);
        }
        let rate = 10 + self.random.below(91);
        self.link_fault("gossip_loss", &format!("rate: {rate}%, "), at)
    }

    /// A worker leaves. It comes back after the repairs.
    fn leave(&mut self, at: SimTime) -> Option<Step> {
        let host = self.host();
        if host.starts_with("manager") {
            return None;
        }
        let leave = if self.random.below(2) == 0 { "swarm leave" } else { "swarm leave --force" };
        let what = format!("on: {host}, docker: \"{leave}\"");
        Some(Step { at, what, loses: Some(host) })
    }

    /// A random manual intervention. A demoted manager is never promoted again: if its certificate is renewed too late,
    /// it joins the Raft cluster once more and then loses its log while it is a member. The real system does not
    /// guarantee anything in that case either (spec control-plane 3.3, 8.4).
    fn random_membership_change(&mut self) -> String {
        let host = self.manager();
        let other = self.host();
        let token = ["worker", "manager"][self.random.below(2) as usize];
        let anchor = &self.plan.anchor;
        let join = format!("swarm join --token {token}-token {anchor}:2377");
        match self.random.below(7) {
            0 | 1 => format!("on: {host}, docker: \"swarm init --force-new-cluster\""),
            2 => format!("on: {host}, docker: [\"swarm leave --force\", \"swarm init\"]"),
            3 => format!("on: {other}, docker: [\"swarm leave --force\", \"{join}\"]"),
            4 => format!("on: {other}, docker: \"swarm leave --force\""),
            5 if other.starts_with("worker") => format!("on: {host}, docker: \"node promote {other}\""),
            _ => format!("on: {host}, docker: \"node demote {}\"", self.manager()),
        }
    }

    /// A random fault, or in one of four cases a command.
    fn step(&mut self, at: SimTime) -> Step {
        let mut loses = None;
        let what = match self.random.below(20) {
            0..=2 => self.host_fault("crash", at),
            3 => {
                let containers = ["survive", "die"][self.random.below(2) as usize];
                let host = self.host();
                format!("fault: {{ kill: {host}, containers: {containers}, for: {} }}", self.lasts(at))
            }
            4 => self.host_fault("stop", at),
            5 | 6 => self.host_fault("freeze", at),
            7 => {
                loses = self.host_without_disk();
                match &loses {
                    Some(host) => format!("fault: {{ lose_disk: {host}, for: {} }}", self.lasts(at)),
                    None => self.host_fault("crash", at),
                }
            }
            8..=10 => self.link_fault("cut", "", at),
            11 => {
                let rate = 1 + self.random.below(60);
                self.link_fault("loss", &format!("rate: {rate}%, "), at)
            }
            12 => {
                let by = self.random.below(2_500);
                self.link_fault("slow", &format!("by: {by}ms, "), at)
            }
            13 => {
                let host = self.host();
                let by = self.random.below(4_000);
                format!("fault: {{ slow_disk: {host}, by: {by}ms, for: {} }}", self.lasts(at))
            }
            14 => format!("fault: {{ kill_task: web.{} }}", 1 + self.random.below(6)),
            _ => self.command(),
        };
        Step { at, what, loses }
    }

    pub(super) fn host(&mut self) -> String {
        self.hosts[self.random.below(self.hosts.len() as u64) as usize].clone()
    }

    pub(super) fn manager(&mut self) -> String {
        format!("manager-{}", 1 + self.random.below(u64::from(self.plan.managers)))
    }

    /// A host that may lose its disk: a manager only as long as a majority keeps theirs, and never the anchor.
    fn host_without_disk(&mut self) -> Option<String> {
        let host = self.host();
        if host == self.plan.anchor || self.lost.contains(&host) {
            return None;
        }
        if host.starts_with("manager") {
            self.disks_to_lose = self.disks_to_lose.checked_sub(1)?;
        }
        self.lost.push(host.clone());
        Some(host)
    }

    fn host_fault(&mut self, fault: &str, at: SimTime) -> String {
        let host = self.host();
        format!("fault: {{ {fault}: {host}, for: {} }}", self.lasts(at))
    }

    /// A fault between two hosts, between one and all others, or between two halves of the cluster.
    pub(super) fn link_fault(&mut self, fault: &str, strength: &str, at: SimTime) -> String {
        let first = self.host();
        let second = self.host();
        if self.hosts.len() == 1 {
            return self.host_fault("freeze", at);
        }
        let sides = match self.random.below(3) {
            0 if first != second => format!("[{first}, {second}]"),
            2 if self.hosts.len() > 2 => {
                let mut hosts = self.hosts.clone();
                self.random.shuffle(&mut hosts);
                let half = 1 + self.random.below(hosts.len() as u64 - 1) as usize;
                format!("[[{}], [{}]]", hosts[..half].join(", "), hosts[half..].join(", "))
            }
            _ => format!("[{first}, all]"),
        };
        let one_way = self.random.below(3) == 0;
        format!("fault: {{ {fault}: {sides}, {strength}one_way: {one_way}, for: {} }}", self.lasts(at))
    }

    /// The duration of a fault, which ends before everything is repaired.
    pub(super) fn lasts(&mut self, at: SimTime) -> String {
        let longest = DURATIONS_MAX[self.random.below(3) as usize];
        let longest = longest.min(self.plan.healed.since(at));
        let span = self.random.span(SimDuration::from_millis(1), longest);
        format!("{}ms", (span.as_nanos() / 1_000_000).max(1))
    }

    /// Another service, with misbehaving containers. A leaving host waits up to 15 s for a container to stop, so a
    /// shorter grace period is enough if the host must come back.
    fn create_extra_service(&mut self) -> String {
        let number = self.random.below(3);
        let image = match (number, self.plan.falls_apart) {
            (0, false) => "--stop-grace-period 12s stubborn",
            (0, true) => "--stop-grace-period 60s stubborn",
            _ => "flaky",
        };
        format!("service create --name more-{number} --replicas 2 {image}")
    }

    /// A command on any manager. It may fail, but acknowledged changes must not be lost.
    fn command(&mut self) -> String {
        let manager = 1 + self.random.below(u64::from(self.plan.managers));
        let line = match self.random.below(8) {
            0..=2 => format!("service scale web={}", 1 + self.random.below(8)),
            3 => format!("service update --image app:{} web", 1 + self.random.below(3)),
            4 => "service update --force web".to_owned(),
            5 => self.create_extra_service(),
            6 => format!("service rm more-{}", self.random.below(3)),
            _ => {
                let host = self.host();
                let host = if host == self.plan.anchor { format!("manager-{manager}") } else { host };
                let availability = ["active", "drain", "pause"][self.random.below(3) as usize];
                let availability = if host == self.plan.anchor { "active" } else { availability };
                format!("node update --availability {availability} {host}")
            }
        };
        format!("on: manager-{manager}, docker: \"{line}\"")
    }
}
