//! A row before its repairs are tried.
use scenarios::dump::internal::ErrorClass;
use scenarios::shell::quote_for_terminal;
use sim_core::model::Setup;

use super::{Cause, Diagnosis, Repair, Topic};
use crate::findings::Level;
use crate::inputs::users::Route;

/// A kind of diagnosis. Its texts have placeholders such as `{node}`, which become `NODE` if there is no value for them.
pub(super) struct Kind {
    pub(super) code: &'static str,
    pub(super) topic: Topic,
    /// The errors of docker that show it.
    pub(super) errors: &'static [ErrorClass],
    /// What is wrong, in a sentence.
    pub(super) text: &'static str,
    /// The most likely first, each with the command that checks it, or nothing.
    pub(super) causes: &'static [(&'static str, &'static str)],
    /// What to do in general.
    pub(super) advice: &'static str,
}

/// The values of placeholders.
pub(super) type Values = Vec<(&'static str, String)>;

pub(super) struct Draft {
    pub(super) row: Diagnosis,
    /// What to do if no candidate has worked.
    pub(super) advice: String,
    /// In the order of preference.
    pub(super) candidates: Vec<Candidate>,
}

/// A change of the world outside the swarm.
type Change = Box<dyn Fn(&mut Setup) + Send + Sync>;

/// A repair that may work.
#[derive(Default)]
pub(super) struct Candidate {
    /// Its commands are those that are not simulated.
    pub(super) repair: Repair,
    /// Docker commands, as words.
    pub(super) commands: Vec<Vec<String>>,
    /// Commands that come before all else, and keep services with their data.
    pub(super) pins: Vec<Vec<String>>,
    /// A node in its commands that is only an example for the trial. The user has to choose the right one.
    pub(super) stand_in: Option<String>,
    pub(super) change: Option<Change>,
    /// The IDs of the nodes that come back.
    pub(super) returning: Vec<String>,
    /// True if it is meant to take a service to other data.
    pub(super) moves_to_data: bool,
    /// The route on which requests must then be answered. Their source has the name of the service.
    pub(super) route: Option<Route>,
}

impl Kind {
    pub(super) fn draft(&self, values: &Values) -> Draft {
        let cause = |(text, check): &(&str, &str)| Cause {
            text: fill(text, values, str::to_owned),
            check: (!check.is_empty()).then(|| fill(check, values, quote_for_terminal)),
        };
        let row = Diagnosis {
            code: self.code,
            level: Level::Problem,
            text: fill(self.text, values, str::to_owned),
            evidence: Vec::new(),
            causes: self.causes.iter().map(cause).collect(),
            repairs: Vec::new(),
            notes: Vec::new(),
            services: Vec::new(),
            nodes: Vec::new(),
            topic: self.topic,
            callers: Vec::new(),
            hides_failure: false,
        };
        Draft { row, advice: fill(self.advice, values, str::to_owned), candidates: Vec::new() }
    }
}

fn fill(template: &str, values: &Values, write: fn(&str) -> String) -> String {
    let mut parts = template.split('{');
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |text, part| {
        match part.split_once('}').filter(|(name, _)| name.bytes().all(|byte| byte.is_ascii_lowercase())) {
            Some((name, rest)) => {
                let value =
                    values.iter().find(|(placeholder, value)| *placeholder == name && !value.is_empty());
                let general = || match name {
                    "services" => "a service".to_owned(),
                    "nodes" => "a node".to_owned(),
                    "images" => "an image".to_owned(),
                    _ => name.to_uppercase(),
                };
                text + &value.map_or_else(general, |(_, value)| write(value)) + rest
            }
            None => text + "{" + part,
        }
    })
}

impl Draft {
    /// Replaces the possible causes by the one that is known.
    pub(super) fn set_cause(&mut self, text: impl Into<String>) {
        self.row.causes = vec![Cause { text: text.into(), check: None }];
    }
}

impl Candidate {
    pub(super) fn new(text: impl Into<String>, commands: impl IntoIterator<Item = Vec<String>>) -> Self {
        Candidate {
            repair: Repair { text: text.into(), ..Repair::default() },
            commands: commands.into_iter().collect(),
            ..Candidate::default()
        }
    }

    pub(super) fn assuming(mut self, clause: impl Into<String>) -> Self {
        self.repair.assumption = Some(clause.into());
        self
    }

    pub(super) fn also_assume(&mut self, clause: &str) {
        let others = self.repair.assumption.take().map(|earlier| earlier + ", and ");
        self.repair.assumption = Some(others.unwrap_or_default() + clause);
    }

    pub(super) fn changing(self, change: impl Fn(&mut Setup) + Send + Sync + 'static) -> Self {
        Candidate { change: Some(Box::new(change)), ..self }
    }
}
