//! What no real cluster can do: let time pass, break things, go back.
use scenarios::cluster::SimDuration;
use scenarios::units;
use serde_json::json;
use sim_core::model::HostId;

use crate::session::{Session, SessionError};

/// The commands of [`Session::control`], one per line, for help texts.
pub const CONTROL_HELP: &str = "\
run SPAN          lets time pass, such as `run 1h`
pause             stops time; `speed N` lets it run N times as fast
crash HOST...     the hosts lose power; `restart HOST...` switches them on
cut A B           no messages pass between two hosts or zones; `heal A B` repairs it
fault FAULT       any fault of a scenario file, such as `fault kill_task: web.1`
why NAME          explains a task, service, node or host
save [FILE]       writes the session as a scenario that repeats it
fork NAME         keeps this moment; `back NAME` returns to it
back SPAN         returns to an earlier moment, such as `back 30s`
docker COMMAND    runs a docker command on the first manager, or `on HOST docker COMMAND`
status            the time, and the hosts";

impl Session {
    /// Does what one line asks for, and returns what there is to say.
    ///
    /// # Errors
    /// If the line is not understood, or cannot be done.
    pub fn control(&mut self, line: &str) -> Result<String, SessionError> {
        // A command can have an input: all that follows its line.
        let (line, input) = line.split_once('\n').map_or((line, None), |(line, input)| (line, Some(input)));
        if let Some(command) = line.strip_prefix("docker ") {
            return self.docker(HostId(0), command, input);
        }
        if let Some((host, command)) = line.strip_prefix("on ").and_then(|rest| rest.split_once(" docker ")) {
            let found = self.hosts().find(|(_, name)| *name == host.trim()).map(|(id, _)| id);
            let host = found.ok_or_else(|| SessionError(format!("unknown host `{host}`")))?;
            return self.docker(host, command, input);
        }
        let mut words = line.split_whitespace();
        let (verb, rest): (&str, Vec<&str>) = (words.next().unwrap_or("help"), words.collect());
        let span = |text: &str| {
            units::duration(text)
                .map_err(|_| SessionError(format!("`{text}` is not a time: write 30s, 5m or 1h")))
        };
        match (verb, &rest[..]) {
            ("run", [text]) => {
                self.cluster_mut().run_for(span(text)?);
                Ok(self.time())
            }
            ("crash" | "restart" | "freeze" | "thaw" | "stop" | "kill", [_, ..]) => {
                self.fault(&format!("{verb}: [{}]", rest.join(", ")))
            }
            ("cut" | "heal", [one, other]) => self.fault(&format!("{verb}: [{one}, {other}]")),
            ("fault", [_, ..]) => self.fault(&rest.join(" ")),
            ("why", [name]) => Ok(self.cluster().why(name).to_string()),
            ("save", []) => self.scenario().map_err(|errors| SessionError(errors.to_string())),
            ("fork", [name]) => {
                self.fork(name);
                Ok(format!("`back {name}` returns to {}\n", self.cluster().now()))
            }
            ("back", [name]) if self.back_to_fork(name) => Ok(self.time()),
            ("back", [text]) => {
                let (now, span) = (self.cluster().now(), span(text)?);
                let time = SimDuration::from_nanos(now.as_nanos().saturating_sub(span.as_nanos()));
                self.back_to(scenarios::cluster::SimTime::ZERO + time);
                Ok(self.time())
            }
            ("status", []) => {
                let hosts: Vec<&str> = self.hosts().map(|(_, name)| name).collect();
                Ok(format!("{}{}\n", self.time(), hosts.join(" ")))
            }
            ("help", _) => Ok(format!("{CONTROL_HELP}\n")),
            _ => Err(SessionError(format!("`{line}` is not understood. What there is:\n{CONTROL_HELP}"))),
        }
    }

    /// Runs a docker command to its answer, and returns what it prints.
    fn docker(&mut self, host: HostId, line: &str, input: Option<&str>) -> Result<String, SessionError> {
        let command = self.parse(line, input)?;
        self.note_command(host, line, input);
        let output = self.cluster_mut().run_command(Some(host), line, command);
        self.remember();
        match output {
            Ok(output) => Ok(output.stdout),
            Err(failure) => Err(SessionError(failure.to_string())),
        }
    }

    fn time(&self) -> String {
        format!("it is {} in the cluster\n", self.cluster().now().in_seconds())
    }

    fn fault(&mut self, text: &str) -> Result<String, SessionError> {
        // A wrong fault leaves no trace.
        self.cluster().fork().fault(text).map_err(|errors| SessionError(errors.to_string()))?;
        self.note(json!({ "fault": fault_value(text) }));
        self.cluster_mut().fault(text).map_err(|errors| SessionError(errors.to_string()))?;
        self.remember();
        Ok(self.time())
    }
}

/// The fault as the value of `fault`, which is written as it is.
fn fault_value(text: &str) -> serde_json::Value {
    scenarios::edit::value(&format!("{{ {text} }}")).unwrap_or_default()
}
