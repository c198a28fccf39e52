//! A row before its repairs are tried.
use advice::repairs::repairs_for;
use dumps::errors::ErrorClass;
use reports::locale::Locale;
use scenarios::sites::Route;
use sim_core::model::Setup;
use sim_core::model::obstacle::Obstacle;

use super::{Cause, Diagnosis, Repair, Topic, shell};
use crate::findings::Level;

/// A kind of diagnosis. Its texts have placeholders such as `{node}`, which become `NODE` if there is no value for them.
pub(super) struct Kind {
    pub(super) code: &'static str,
    pub(super) topic: Topic,
    /// The errors of docker that show it.
    pub(super) errors: &'static [ErrorClass],
    /// What is wrong, in a sentence.
    pub(super) text: &'static str,
    /// The most likely first, each with the command that checks it, or nothing. A command that begins with `ssh HOST` is
    /// written without quotes, and split at its spaces.
    pub(super) causes: &'static [(&'static str, &'static str)],
    /// What to do in general.
    pub(super) advice: Advice,
}

/// Where the general advice of a kind comes from.
pub(super) enum Advice {
    /// The table of repairs has the sentence, under this obstacle.
    Table(Obstacle),
    /// The table has no row for the kind, or its errors allow more exact advice.
    Text(&'static str),
}

/// The values of placeholders.
pub(super) type Values = Vec<(&'static str, String)>;

/// A diagnosis with the candidates for its repair, which are yet to be tried.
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
    /// The text and the assumption, and the commands that are printed but not simulated, such as `docker login`.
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
    /// True if its trial takes away the very failure that it is to repair. That trial only shows that no data comes to harm.
    pub(super) assumes_success: bool,
    /// True if it does what the last update was meant to do, and so comes before a rollback.
    pub(super) completes_update: bool,
    /// True if it returns to a spec or an image that has worked.
    pub(super) goes_back: bool,
}

/// What the dump says about a possible cause, as a clause.
#[derive(Clone, Debug, Default)]
pub(super) enum Support {
    #[default]
    Open,
    For(String),
    Against(String),
}

impl Kind {
    /// A draft with the texts of this kind and these values in their placeholders, at the level of a problem.
    pub(super) fn draft(&self, values: &Values) -> Draft {
        let cause = |(text, check): &(&str, &str)| Cause {
            text: fill_text(text, values),
            check: (!check.is_empty()).then(|| fill_command(check, values)),
        };
        let row = Diagnosis {
            code: self.code,
            obstacle: self.errors.first().and_then(|class| class.obstacle()),
            level: Level::Problem,
            text: fill_text(self.text, values),
            evidence: Vec::new(),
            causes: self.causes.iter().map(cause).collect(),
            repairs: Vec::new(),
            notes: Vec::new(),
            services: Vec::new(),
            nodes: Vec::new(),
            topic: self.topic,
            callers: Vec::new(),
            hides_failure: false,
            whole_error: None,
        };
        Draft { row, advice: self.advice.text(values), candidates: Vec::new() }
    }
}

impl Advice {
    /// The advice as sentences. A pasted text does not show whether a service has data, so they hold in either case.
    pub(super) fn text(&self, values: &Values) -> String {
        let repair = match *self {
            Advice::Text(template) => return fill_text(template, values),
            Advice::Table(obstacle) => repairs_for(obstacle).manual,
        };
        let Some(repair) = repair else { return String::new() };
        // The sentence can have a command with the name.
        let service = fill_command("{service}", values);
        let [mut text, with_data] =
            [false, true].map(|has_data| repair.text(&service, has_data, Locale::ENGLISH));
        let caution = if text == with_data { "" } else { " A service with data needs the node that has it." };
        if let Some(first) = text.get_mut(..1) {
            first.make_ascii_uppercase();
        }
        format!("{text}.{caution}")
    }
}

/// Fills the placeholders of a sentence.
fn fill_text(template: &str, values: &Values) -> String {
    fill(template, values, |value, placeholder| if value.is_empty() { placeholder } else { value }.to_owned())
}

/// Fills the placeholders of a command, so that it is safe to paste.
fn fill_command(template: &str, values: &Values) -> String {
    let Some(remote) = template.strip_prefix("ssh ") else { return fill(template, values, shell::operand) };
    let fill_word =
        |word| fill(word, values, |value, placeholder| shell::or_placeholder(value, placeholder).to_owned());
    let words: Vec<String> = remote.split(' ').map(fill_word).collect();
    shell::ssh(&words[0], &words[1..])
}

/// Replaces each `{name}` by what `write` makes of its value, which is empty if unknown, and of the general word for it.
fn fill(template: &str, values: &Values, write: fn(&str, &str) -> String) -> String {
    let mut parts = template.split('{');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let placeholder =
            part.split_once('}').filter(|(name, _)| name.bytes().all(|byte| byte.is_ascii_lowercase()));
        let Some((name, rest)) = placeholder else {
            // The brace belongs to a Go template.
            text.extend(["{", part]);
            continue;
        };
        let value = values.iter().find(|(key, _)| *key == name).map_or("", |(_, value)| value);
        let general = match name {
            "services" => "a service".to_owned(),
            "nodes" => "a node".to_owned(),
            "images" => "an image".to_owned(),
            _ => name.to_uppercase(),
        };
        text += &write(value, &general);
        text += rest;
    }
    text
}

impl Draft {
    /// Orders the possible causes by what the dump says about each, and names those that it rules out in a note. Returns the
    /// earlier index of each cause that is left.
    pub(super) fn weigh(&mut self, supports: impl IntoIterator<Item = Support>) -> Vec<usize> {
        let supports = supports.into_iter().chain(std::iter::repeat(Support::Open));
        let (mut likely, mut open) = (Vec::new(), Vec::new());
        for (index, (mut cause, support)) in
            std::mem::take(&mut self.row.causes).into_iter().zip(supports).enumerate()
        {
            match support {
                Support::Open => open.push((index, cause)),
                Support::For(fact) => {
                    cause.text += &format!(" That fits, because {fact}.");
                    likely.push((index, cause));
                }
                Support::Against(fact) => {
                    self.row.notes.push(format!("Ruled out, because {fact}: {}", cause.text))
                }
            }
        }
        let indices;
        (indices, self.row.causes) = likely.into_iter().chain(open).unzip();
        indices
    }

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

    /// Sets what the trial takes for granted, as a clause that follows "assuming".
    pub(super) fn assuming(mut self, clause: impl Into<String>) -> Self {
        self.repair.assumption = Some(clause.into());
        self
    }

    pub(super) fn also_assume(&mut self, clause: &str) {
        let others = self.repair.assumption.take().map(|earlier| earlier + ", and ");
        self.repair.assumption = Some(others.unwrap_or_default() + clause);
    }

    /// Sets the change of the set-up that stands for what the user does outside docker, such as pushing an image.
    pub(super) fn changing(self, change: impl Fn(&mut Setup) + Send + Sync + 'static) -> Self {
        Candidate { change: Some(Box::new(change)), ..self }
    }
}
