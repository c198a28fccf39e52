//! Writes the plan of a storm as a scenario file.
use std::fmt::Write as _;

use sim_core::kernel::{SimDuration, SimTime};

use super::plan::{CONVERGENCE_BOUND, RETURNS, Step, StormPlan};
use super::{application, programs, scheduling};

/// Time of the last command, after the repairs.
const LAST_COMMAND: SimDuration = SimDuration::from_secs(120);

/// Time at which hosts that must join again leave first, after the repairs. An engine whose client stopped waiting for
/// its join has to leave. If a host joins at the very moment at which it leaves, its peers can mistake it for its
/// predecessor and ignore its records (spec networking 8.4).
const LEAVES: SimDuration = SimDuration::from_secs(20);

/// How long before the end every node must answer every request.
const LAST_REQUESTS: SimDuration = SimDuration::from_secs(20);

impl StormPlan {
    /// The storm as a scenario file.
    #[must_use]
    pub fn text(&self) -> String {
        let mut text = String::new();
        self.write(&mut text).expect("a text takes everything");
        text
    }

    fn write(&self, text: &mut String) -> std::fmt::Result {
        writeln!(text, "name: {}", self.name())?;
        writeln!(text, "about: A random storm. Run it with --check.")?;
        writeln!(text, "seed: {}", self.seed)?;
        self.write_cluster(text)?;
        writeln!(text, "images:")?;
        writeln!(text, "  flaky: {{ exit: {{ code: 1, after: 40s }} }}")?;
        writeln!(text, "  stubborn: {{ ignores_stop: true }}")?;
        if self.has_application {
            text.push_str(application::IMAGES);
            text.push_str(programs::IMAGES);
        }
        if self.host_entries.is_some() {
            text.push_str(scheduling::IMAGES);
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

    fn write_cluster(&self, text: &mut String) -> std::fmt::Result {
        let StormPlan { managers, workers, settings, .. } = self;
        let Some(entries) = &self.host_entries else {
            return writeln!(
                text,
                "cluster: {{ managers: {managers}, workers: {workers}, settings: {{ {settings} }} }}"
            );
        };
        writeln!(text, "cluster:\n  settings: {{ {settings} }}\n  managers:")?;
        for (index, entry) in (0_u32..).zip(entries) {
            if index == *managers {
                writeln!(text, "  workers:")?;
            }
            writeln!(text, "    - {entry}")?;
        }
        Ok(())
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
        let end = millis(rested + self.update_delay + CONVERGENCE_BOUND);
        let replicas = self.replicas;
        let last = millis(rested + LAST_COMMAND);
        // All slots at once: one by one, it could take a minute.
        let line = format!("service update --force --update-parallelism 0 --replicas {replicas} web");
        writeln!(text, "  - {{ at: {last}, id: last, on: {}, docker: \"{line}\" }}", self.anchor)?;
        let late = millis(rested + self.update_delay + CONVERGENCE_BOUND.saturating_sub(LAST_REQUESTS));
        let lasts = millis(SimTime::ZERO + LAST_REQUESTS);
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
