//! The levels and their results in words. The sentences are in `reports/locales/levels`.
use reports::locale::Locale;
use reports::say;

use crate::call::{Action, Mistake};
use crate::history::{Counted, Delivery, Event, Failure, NodeState, SentOrder, Step, Violation};
use crate::level::{DEADLINE, FaultKind, Level, NODES, SILENCE};
use crate::score::{Comparison, Score};

/// What a learner reads in a level. Code stands between backticks.
#[derive(Clone, Debug, serde::Serialize)]
pub struct LevelTexts {
    /// Its heading.
    pub title: String,
    /// The paragraphs that set the task.
    pub intro: Vec<String>,
    /// The rules by which it is judged.
    pub rules: Vec<String>,
    /// The arguments and the orders, as far as the level needs them. Each is a piece of code and its meaning.
    pub reference: Vec<(&'static str, String)>,
    /// From the vaguest to the plainest.
    pub hints: Vec<String>,
    /// The paragraphs on the same idea in Swarm and Kubernetes.
    pub afterwards: Vec<String>,
}

/// The entries of the reference: the first level that needs each, its code, and the end of its key.
const REFERENCE: [(usize, &str, &str); 12] = [
    (1, "desired.replicas", "replicas"),
    (7, "desired.version", "version"),
    (1, "observed.containers", "containers"),
    (7, "observed.containers[0].version, .ready", "ready"),
    (1, "observed.nodes", "nodes"),
    (5, "observed.nodes[0].reported_at", "reported-at"),
    (3, "memory", "memory"),
    (3, "now", "now"),
    (1, r#"{ "action": "start", "node": "node-1" }"#, "start"),
    (3, r#"{ "action": "start", "node": "node-1", "name": "web.1" }"#, "start-named"),
    (1, r#"{ "action": "stop", "node": "node-1", "name": "web.1" }"#, "stop"),
    (1, "console.log(…)", "log"),
];

impl Level {
    /// Its heading.
    #[must_use]
    pub fn title(&self, locale: Locale) -> String {
        locale.say(&format!("level-{}", self.name), &[])
    }

    /// All its texts.
    #[must_use]
    pub fn texts(&self, locale: Locale) -> LevelTexts {
        let values = [("deadline", u64::from(DEADLINE).into()), ("silence", u64::from(SILENCE).into())];
        let paragraphs = |part: &str| {
            locale.say(&format!("level-{}.{part}", self.name), &values).lines().map(str::to_owned).collect()
        };
        let rules = [
            ("reconcile", true),
            ("surplus", true),
            ("needed", true),
            ("spread", self.demands_spread()),
            ("silence", self.has(FaultKind::Cut)),
            ("restart", self.has(FaultKind::Restart)),
            ("update", self.has(FaultKind::Update)),
        ];
        let rules = rules.iter().filter(|(_, applies)| *applies);
        let reference = REFERENCE.iter().filter(|(first, ..)| *first <= self.number);
        LevelTexts {
            title: self.title(locale),
            intro: paragraphs("intro"),
            rules: rules.map(|(rule, _)| locale.say(&format!("level-rule-{rule}"), &values)).collect(),
            reference: reference
                .map(|(_, code, key)| (*code, locale.say(&format!("level-field-{key}"), &[])))
                .collect(),
            hints: paragraphs("hints"),
            afterwards: paragraphs("afterwards"),
        }
    }
}

impl Failure {
    /// What went wrong, in a sentence or two.
    #[must_use]
    pub fn summary(&self, locale: Locale) -> String {
        let step = &self.steps[self.step];
        let (now, replicas) = (u64::from(step.now), step.desired.replicas);
        match &self.violation {
            Violation::Mistake(mistake) => mistake.in_words(now, locale),
            Violation::Surplus { count, allowed, counted } => counted
                .explain(say!(locale, "level-surplus", now, count = *count, allowed = *allowed), locale),
            Violation::Crowded { node, count, share, counted } => counted.explain(
                say!(locale, "level-crowded", now, node = NODES[*node], count = *count, share = *share),
                locale,
            ),
            Violation::NeedlessStop { name, left } => {
                say!(locale, "level-needless-stop", now, name, left = *left, replicas)
            }
            Violation::NotReconciled { seconds } => {
                let (seconds, running, ready) =
                    (u64::from(*seconds), step.reachable().count(), step.up_to_date());
                let state = match step.nodes.iter().all(|node| node.state != NodeState::CutOff) {
                    _ if ready < running => say!(locale, "level-not-updated", now, running, ready, replicas),
                    true => say!(locale, "level-wrong-count", now, running, replicas),
                    false => say!(locale, "level-wrong-count-reachable", now, running, replicas),
                };
                format!("{state} {}", say!(locale, "level-overdue", seconds))
            }
        }
    }

    /// The advice for a function that does not repeat itself, if this is one.
    #[must_use]
    pub fn remark(&self, locale: Locale) -> Option<String> {
        let earlier = self.earlier_level.map(|number| say!(locale, "level-earlier-case", number));
        let remarks: Vec<String> =
            earlier.into_iter().chain(self.is_impure.then(|| say!(locale, "level-impure"))).collect();
        (!remarks.is_empty()).then(|| remarks.join(" "))
    }

    /// The line of the program that has raised an error.
    #[must_use]
    pub fn line(&self) -> Option<u64> {
        if let Violation::Mistake(Mistake::Error { line, .. }) = self.violation { line } else { None }
    }
}

impl Counted {
    /// A sentence, followed by what it has counted.
    fn explain(&self, sentence: String, locale: Locale) -> String {
        let mut sentences = vec![sentence];
        if !self.delayed.is_empty() {
            sentences.push(say!(locale, "level-counted-delayed", names = self.delayed.join(", ")));
        }
        if let Some((node, seconds)) = self.quiet {
            sentences.push(say!(
                locale,
                "level-counted-quiet",
                node = NODES[node],
                seconds = u64::from(seconds)
            ));
        }
        sentences.join(" ")
    }
}

impl Mistake {
    fn in_words(&self, now: u64, locale: Locale) -> String {
        match self {
            Mistake::Error { message, line: Some(line) } => {
                say!(locale, "level-error-in-line", line = line.to_string(), message)
            }
            Mistake::Error { message, line: None } => say!(locale, "level-error", message),
            Mistake::Timeout => say!(locale, "level-timeout", now),
            Mistake::NoResult => say!(locale, "level-no-result"),
            Mistake::NoName(value) => say!(locale, "level-no-name", value),
            Mistake::NotAList(value) => say!(locale, "level-not-a-list", value),
            Mistake::NotAnOrder(value) => say!(locale, "level-not-an-order", value),
            Mistake::UnknownNode(value) => say!(locale, "level-unknown-node", value),
            Mistake::BadName(value) => {
                say!(locale, "level-bad-name", value, max = stacks::limits::LEVEL_NAME.max)
            }
            Mistake::BadMemory => say!(locale, "level-bad-memory"),
            Mistake::TooManyOrders => {
                say!(locale, "level-too-many-orders", now, max = stacks::limits::LEVEL_ORDERS.max)
            }
            Mistake::TooMuchMemory => {
                say!(locale, "level-too-much-memory", now, max = stacks::limits::LEVEL_MEMORY.max)
            }
        }
    }
}

impl Step {
    /// What has happened since the previous step, a sentence for each thing.
    #[must_use]
    pub fn events_in_words(&self, locale: Locale) -> Vec<String> {
        let mut sentences: Vec<String> = self.events.iter().map(|event| event.in_words(locale)).collect();
        for node in self.lost_reports.iter().filter(|node| self.nodes[**node].state == NodeState::On) {
            sentences.push(say!(locale, "level-report-lost", node = NODES[*node]));
        }
        sentences
    }
}

impl Event {
    fn in_words(&self, locale: Locale) -> String {
        match self {
            Event::Crashed { name, node } => say!(locale, "level-crashed", name, node = NODES[*node]),
            Event::Scaled { replicas } => say!(locale, "level-scaled", replicas = *replicas),
            Event::Updated { start_time } => say!(locale, "level-updated", seconds = u64::from(*start_time)),
            Event::LostPower { node } => say!(locale, "level-lost-power", node = NODES[*node]),
            Event::CutOff { node } => say!(locale, "level-cut-off", node = NODES[*node]),
            Event::CameBack { node } => say!(locale, "level-came-back", node = NODES[*node]),
            Event::ControllerDied => say!(locale, "level-controller-died"),
            Event::ControllerStarted => say!(locale, "level-controller-started"),
        }
    }
}

impl SentOrder {
    /// The order, and its outcome unless it was carried out at once.
    #[must_use]
    pub fn in_words(&self, locale: Locale) -> String {
        let (name, node, is_start) =
            (&self.order.name, NODES[self.order.node], self.order.action == Action::Start);
        let order = if is_start {
            say!(locale, "level-start", name, node)
        } else {
            say!(locale, "level-stop", name, node)
        };
        let outcome = match self.delivery {
            Delivery::Lost => say!(locale, "level-order-lost"),
            Delivery::OnItsWay => say!(locale, "level-order-delayed"),
            Delivery::Done | Delivery::NoEffect if self.is_late_or_lost() => {
                say!(locale, "level-order-late", now = u64::from(self.settled_in))
            }
            Delivery::NoEffect if is_start => say!(locale, "level-order-exists"),
            Delivery::NoEffect => say!(locale, "level-order-gone"),
            Delivery::Done => return order,
        };
        format!("{order} ({outcome})")
    }
}

impl Comparison {
    /// A table of three columns, beginning with its header.
    #[must_use]
    pub fn table(&self, locale: Locale) -> [[String; 3]; 4] {
        let row = |key: &str, cell: &dyn Fn(&Score) -> String| {
            [locale.say(key, &[]), cell(&self.learner), cell(&self.swarm)]
        };
        [
            [String::new(), say!(locale, "level-column-learner"), "Swarm".to_owned()],
            row("level-time-to-heal", &|score| {
                say!(locale, "level-seconds", seconds = format!("{:.1}", score.time_to_heal))
            }),
            row("level-surplus-containers", &|score| score.surplus.to_string()),
            row("level-orders", &|score| format!("{:.1}", score.orders)),
        ]
    }

    /// How the figures were measured.
    #[must_use]
    pub fn method(&self, locale: Locale) -> String {
        say!(locale, "level-comparison", cases = self.cases)
    }
}
