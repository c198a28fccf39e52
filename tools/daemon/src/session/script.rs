//! The log of the commands of clients: it is replayed on checkpoints, and written into the scenario with which the session began.
use std::net::Ipv4Addr;
use std::sync::Arc;

use scenarios::cluster::{Cluster, SimTime};
use scenarios::lab::{self, Performed};
use scenarios::{Scenario, ScenarioErrors, edit};
use serde_json::json;
use sim_core::model::{DockerCommand, HostId, Setup};
use sim_core::record::Keep;

use super::NANOSECOND;
use super::checkpoints::Moment;
use crate::http::merge_patch;

/// The scenario with which a session began.
pub(super) struct Origin {
    text: String,
    /// Its name in errors.
    pub(super) label: String,
    /// The time of its last entry or expectation.
    last_event: SimTime,
    setup: Setup,
    seed: u64,
}

/// Something that a client has done.
#[derive(Debug)]
pub(super) struct Entry {
    pub(super) at: SimTime,
    pub(super) action: Action,
}

#[derive(Debug)]
pub(super) enum Action {
    /// A command line with its standard input and what it means, on the host with this id, which may adopt an address first.
    Docker {
        host: HostId,
        address: Option<Ipv4Addr>,
        line: String,
        input: Option<String>,
        command: Box<DockerCommand>,
    },
    /// A valid fault, as a scenario file has it between the braces after `fault:`.
    Fault(String),
    Shell(lab::Action),
}

impl Entry {
    /// Runs up to the time of this entry, and applies it.
    pub(super) fn apply(&self, moment: &mut Moment) -> Performed {
        moment.advance_to(self.at);
        moment.entries += 1;
        let cluster = &mut moment.cluster;
        let mut performed = Performed::default();
        match &self.action {
            Action::Docker { host, address, line, command, .. } => {
                if let Some(address) = address {
                    cluster.adopt_address(*address);
                }
                performed.command =
                    Some(cluster.send_command(Some(*host), line, DockerCommand::clone(command)));
            }
            Action::Fault(text) => cluster.fault(text).expect("the script has only valid faults"),
            Action::Shell(action) => performed = action.apply(cluster),
        }
        performed
    }
}

impl Origin {
    pub(super) fn new(text: &str, label: &str, scenario: Scenario) -> Self {
        let timeline = &scenario.setup.timeline;
        let expected = scenario.expectations.iter().filter_map(|expectation| expectation.when.last());
        Origin {
            text: text.to_owned(),
            label: label.to_owned(),
            last_event: timeline.iter().map(|entry| entry.at).chain(expected).max().unwrap_or_default(),
            setup: scenario.setup,
            seed: scenario.seed,
        }
    }

    /// The cluster before anything has happened.
    pub(super) fn cluster(&self, expects_traffic: bool, keep: Keep) -> Cluster {
        // A session has no end. The engine leaves out what is due after the end, such as the renewal of certificates.
        let setup = Setup { until: SimTime::FAR_FUTURE, expects_traffic, ..self.setup.clone() };
        Cluster::new(setup.into(), self.seed, keep)
    }

    /// The first moment of the session.
    pub(super) fn start(&self, expects_traffic: bool) -> Moment {
        let mut cluster = self.cluster(expects_traffic, Keep::Facts);
        cluster.measure_recent();
        cluster.keep_engine_events();
        cluster.start_capture();
        let mut start = Moment::of(cluster);
        start.advance_to(SimTime::ZERO + NANOSECOND);
        start
    }

    /// The scenario with these entries. It ends `now`, or at its own end if some of its events are still to come.
    pub(super) fn with_script(&self, script: &[Arc<Entry>], now: SimTime) -> Result<String, ScenarioErrors> {
        let end =
            if self.last_event > now { self.setup.until.max(now) } else { now.max(SimTime::from_secs(1)) };
        let mut entries = Vec::new();
        let mut notes = String::new();
        for entry in script {
            let at = entry.at.to_string();
            match &entry.action {
                Action::Docker { host, address, line, input, .. } => {
                    let on = self.setup.hosts.get(*host).map(|host| &host.name);
                    let mut written = json!({ "at": at, "on": on, "docker": line });
                    merge_patch(&mut written, json!({ "input": input, "ip": address }));
                    entries.push(written);
                }
                Action::Fault(fault) => {
                    entries.push(json!({ "at": at, "fault": edit::value(&format!("{{ {fault} }}")) }))
                }
                Action::Shell(action) => {
                    if let Err(line) = action.write_entry(entry.at, &self.setup, &mut entries) {
                        notes += &format!(
                            "# The command at {at} has read several files of the lab shell. Put them beside this file.\n"
                        );
                        entries.push(json!({ "at": at, "docker": line }));
                    }
                }
            }
        }
        let text = edit::with_end(&self.text, &self.label, end)?;
        Ok(edit::with_entries(&text, &self.label, &entries)? + &notes)
    }
}
