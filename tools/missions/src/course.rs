//! The missions that are built in. Their files are in English; other languages have them as keys in `reports/locales`.
use reports::locale::Locale;

use super::{Mission, read};

/// A mission of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The number that also finds it, and never changes. A new mission gets the next one, wherever it stands. Learners see
    /// its position instead.
    pub number: u8,
    /// Its name.
    pub name: &'static str,
    /// Its file.
    pub text: &'static str,
}

/// A chapter of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chapter {
    name: &'static str,
    /// Its missions, in the order in which they build on each other.
    pub entries: &'static [Entry],
}

macro_rules! chapters {
    ($($chapter:literal: $($number:literal $name:literal),*;)*) => {
        &[$(Chapter {
            name: $chapter,
            entries: &[$(Entry { number: $number, name: $name, text: include_str!(concat!("../", $name, ".yaml")) }),*],
        }),*]
    };
}

/// The course.
pub const CHAPTERS: &[Chapter] = chapters! {
    "build": 1 "who-knows-the-swarm", 13 "form-a-swarm", 14 "a-node-leaves", 15 "three-ports";
    "heal": 27 "a-lone-container", 2 "desired-state", 3 "where-tasks-go", 16 "constraints", 17 "a-new-node",
        6 "a-container-dies", 7 "a-node-dies", 28 "a-partition", 29 "data-stays-behind", 8 "maintenance";
    "serve": 4 "published-ports", 5 "service-names", 18 "stacks", 19 "secrets", 9 "rolling-update", 10 "start-first",
        20 "a-bad-release";
    "majority": 11 "the-leader-dies", 12 "two-managers-die", 21 "sometimes-no-answer", 22 "never-starts",
        23 "no-command-works";
    "kubernetes": 24 "kubernetes-waits", 25 "a-short-life", 26 "a-disruption-budget";
};

/// All missions in the order of the course.
pub fn entries() -> impl Iterator<Item = Entry> {
    CHAPTERS.iter().flat_map(|chapter| chapter.entries).copied()
}

/// The mission with this name or number.
#[must_use]
pub fn find(name: &str) -> Option<Entry> {
    entries().find(|entry| entry.name == name || name.parse() == Ok(entry.number))
}

/// What to say about a name that no mission has.
#[must_use]
pub fn help(wrong: &str) -> String {
    let names: Vec<_> = entries().map(|entry| entry.name).collect();
    match scenarios::suggest::closest(wrong, &names) {
        Some(name) => format!("did you mean `{name}`? `swarm-sim learn` lists all missions"),
        None => format!("`swarm-sim learn` lists all {} missions", names.len()),
    }
}

impl Chapter {
    /// Its heading.
    #[must_use]
    pub fn title(&self, locale: Locale) -> String {
        locale.say(&format!("mission-chapter-{}", self.name), &[])
    }
}

impl Entry {
    /// The mission in a language. A text that the language lacks stays English.
    ///
    /// # Panics
    /// Never: a test reads all missions.
    #[must_use]
    pub fn mission(&self, locale: Locale) -> Mission {
        let read = read::mission(self.text, &format!("{}.yaml", self.name));
        let mut mission = read.unwrap_or_else(|errors| panic!("{errors}"));
        for (key, text) in texts(&mut mission) {
            if let Some(translated) = locale.find(&key) {
                *text = translated;
            }
        }
        mission
    }

    /// The keys of the texts that a language lacks.
    #[must_use]
    pub fn untranslated(&self, locale: Locale) -> Vec<String> {
        let mut mission = self.mission(Locale::ENGLISH);
        let keys = texts(&mut mission).into_iter().map(|(key, _)| key);
        keys.filter(|key| locale != Locale::ENGLISH && locale.find(key).is_none()).collect()
    }

    /// Its place in the course, from 1 on.
    #[must_use]
    pub fn position(&self) -> usize {
        entries().take_while(|entry| entry.name != self.name).count() + 1
    }

    /// The mission that follows it in the course.
    #[must_use]
    pub fn next(&self) -> Option<Entry> {
        entries().skip_while(|entry| entry.number != self.number).nth(1)
    }
}

/// All that a learner reads, each with its key: `mission-stacks.hint-2`.
fn texts(mission: &mut Mission) -> Vec<(String, &mut String)> {
    let Mission { name, title, intro, question, answers, steps, explanation, goal, hints, .. } = mission;
    let key = |part: &str| format!("mission-{name}.{part}");
    let numbered = |part: &str, index: usize| key(&format!("{part}-{}", index + 1));
    let mut texts =
        vec![(format!("mission-{name}"), title), (key("question"), question), (key("goal"), &mut goal.say)];
    texts.extend(goal.done.as_mut().map(|done| (key("done"), done)));
    for (part, list) in [("intro", intro), ("answer", answers), ("explain", explanation), ("hint", hints)] {
        texts.extend(list.iter_mut().enumerate().map(|(index, text)| (numbered(part, index), text)));
    }
    for (index, step) in steps.iter_mut().enumerate() {
        texts.push((numbered("step", index), &mut step.say));
        texts.extend(step.see.as_mut().map(|see| (numbered("see", index), see)));
    }
    texts.extend(
        goal.checks.iter_mut().enumerate().map(|(index, check)| (numbered("check", index), &mut check.say)),
    );
    texts
}
