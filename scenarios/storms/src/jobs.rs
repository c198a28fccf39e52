//! Generates work for the jobs orchestrator: jobs that fail, lose their nodes, and run again before they are done.
//!
//! Their programs are shell scripts, whose ends the engine knows, so they need no entries in `images`.
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, Stream};

use super::application::command;
use super::fault_generator::FaultGenerator;
use super::plan::{Step, StormPlan};

const GLOBAL_JOBS: [&str; 2] = ["batch-all", "batch-each"];
const JOBS: [&str; 4] = ["batch-1", "batch-2", GLOBAL_JOBS[0], GLOBAL_JOBS[1]];

/// The flags of a restart policy, with their values.
const RESTART_FLAGS: [(&str, &[&str]); 4] = [
    ("condition", &["any", "on-failure", "none"]),
    ("delay", &["0s", "2s", "9s"]),
    ("max-attempts", &["1", "2", "3"]),
    ("window", &["10s", "40s"]),
];

/// A line of the docker client, and the host on which it is typed.
type Typed = (String, String);

impl StormPlan {
    /// This storm with four more jobs, which fail, lose their nodes, and run again before they are done. Its other steps
    /// stay the same.
    #[must_use]
    pub fn with_jobs(mut self) -> Self {
        let steps = steps(&self, &mut Stream::named(self.seed, "storm/jobs"));
        self.steps.extend(steps);
        self.steps.sort_indirect_by_key(|step| step.at);
        self
    }
}

fn steps(plan: &StormPlan, random: &mut Stream) -> Vec<Step> {
    let mut generator = FaultGenerator::new(plan, random);
    let mut steps = Vec::new();
    let mut add = |at: SimTime, (host, line): Typed| {
        steps.push(Step { at: at.min(plan.healed), what: command(&host, &line, ""), loses: None });
    };
    let mut at = SimTime::from_secs(4);
    for job in JOBS {
        add(at, (plan.anchor.clone(), generator.create_job(job)));
    }
    let gap = SimDuration::from_secs(generator.pick(&[10, 25, 60]));
    while generator.advance(&mut at, gap) {
        let job = generator.pick(&JOBS);
        // A change that meets another one, or the end of a task, is the hardest to handle correctly.
        for _ in 0..generator.pick(&[1, 1, 2, 3]) {
            at += SimDuration::from_millis(generator.pick(&[0, 40, 600, 3_000]));
            if generator.random.below(5) == 0 {
                generator.kills(job, plan).into_iter().for_each(|kill| add(at, kill));
                continue;
            }
            let host = generator.manager();
            let (line, reverse) = generator.job_command(job, &plan.anchor);
            add(at, (host.clone(), line));
            if let Some(line) = reverse {
                let pause = generator.random.span(SimDuration::from_millis(1), SimDuration::from_secs(40));
                add(at + pause, (host, line));
            }
        }
    }
    steps
}

impl FaultGenerator<'_> {
    fn create_job(&mut self, job: &str) -> String {
        let mode = if GLOBAL_JOBS.contains(&job) {
            "global-job".to_owned()
        } else {
            let (total, at_once) = (self.pick(&[1, 3, 5, 8, 30]), self.pick(&[1, 2, 3, 4]));
            format!("replicated-job --replicas {total} --max-concurrent {at_once}")
        };
        let constraint = self.pick(&["", " --constraint node.labels.batch!=no"]);
        let (policy, script) = (self.restart_policy(), self.script());
        format!(
            "service create -d --name {job} --mode {mode}{constraint}{policy} --entrypoint sh batch -c '{script}'"
        )
    }

    /// A command, and the one that takes it back later. Each update of a job begins a new run.
    fn job_command(&mut self, job: &str, anchor: &str) -> (String, Option<String>) {
        let node = self.host();
        let update = |flags: String| format!("service update -d{flags} {job}");
        let change_node = |flag: &str| format!("node update {flag} {node}");
        match self.random.below(16) {
            0..=3 => (update(format!(" --args '-c \\\"{}\\\"'", self.script())), None),
            4 => (update(self.restart_policy()), None),
            5 => (format!("service rollback -d {job}"), None),
            6 => (format!("service rm {job}"), Some(self.create_job(job))),
            7 | 8 if !GLOBAL_JOBS.contains(&job) => {
                (format!("service scale -d {job}={}", self.random.below(10)), None)
            }
            9..=11 if node != anchor => {
                let availability = self.pick(&["--availability pause", "--availability drain"]);
                (change_node(availability), Some(change_node("--availability active")))
            }
            // The constraint enforcer rejects the tasks on this node.
            12 | 13 => (change_node("--label-add batch=no"), Some(change_node("--label-rm batch"))),
            _ => (update(" --force".to_owned()), None),
        }
    }

    /// Kills one task of a job, so that its retry can succeed. The node of a slot is not known, so each host tries.
    fn kills(&mut self, job: &str, plan: &StormPlan) -> Vec<Typed> {
        if GLOBAL_JOBS.contains(&job) {
            let host = self.host();
            return vec![(host.clone(), format!("kill {job}.{host}"))];
        }
        let line = format!("kill {job}.{}", 1 + self.random.below(3));
        plan.hosts().into_iter().map(|host| (host, line.clone())).collect()
    }

    fn script(&mut self) -> String {
        format!("sleep {}; exit {}", self.pick(&[2, 5, 12, 45]), self.pick(&[0, 0, 1]))
    }

    fn restart_policy(&mut self) -> String {
        let mut flags = String::new();
        for (flag, values) in RESTART_FLAGS {
            if self.random.below(2) == 0 {
                flags += &format!(" --restart-{flag} {}", self.pick(values));
            }
        }
        flags
    }
}
