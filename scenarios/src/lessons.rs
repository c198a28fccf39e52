//! Lessons about Swarm: a question, a prediction, a run of a library scenario that answers it, and the reason.
//!
//! The texts are Markdown files, one for each language, with the same lessons in the same order. Each lesson names an
//! expectation of its scenario as proof of its answer, so that it cannot become false unnoticed.
//!
//! The program and the page teach with missions, which have scenarios of their own and so cannot be
//! given as lessons. Missions 1 to 12 have the same subjects.

/// A language of the lessons.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Language {
    /// English.
    #[default]
    English,
    /// Korean.
    Korean,
}

/// A lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lesson {
    /// Its title.
    pub title: String,
    /// The scenario of the library that answers its question.
    pub scenario: String,
    /// How the expectation begins, in words, that proves the answer.
    pub proof: String,
    /// The seconds of the run that matter: the first and the last.
    pub shows: (u64, u64),
    /// What happens, and what the learner has to predict.
    pub question: String,
    /// Possible answers. True marks the right one.
    pub answers: Vec<(String, bool)>,
    /// Why it is so, and what to try next, in paragraphs.
    pub reasons: Vec<String>,
}

/// All lessons in their order.
///
/// # Panics
/// Never: a test reads all texts.
#[must_use]
pub fn all(language: Language) -> Vec<Lesson> {
    let text = match language {
        Language::English => include_str!("../lessons/en.md"),
        Language::Korean => include_str!("../lessons/ko.md"),
    };
    let text = text.trim_start_matches("# ");
    text.split("\n# ")
        .map(|text| read(text).unwrap_or_else(|| panic!("a lesson is incomplete: {text}")))
        .collect()
}

fn read(text: &str) -> Option<Lesson> {
    let mut blocks = text.split("\n\n").map(str::trim).filter(|block| !block.is_empty());
    let mut head = blocks.next()?.lines();
    let title = head.next()?.to_owned();
    let mut value = |key: &str| Some(head.next()?.strip_prefix(key)?.strip_prefix(": ")?.to_owned());
    let scenario = value("scenario")?;
    let proof = value("proof")?;
    let shows = value("shows")?;
    let (from, to) = shows.split_once(" to ")?;
    let question = blocks.next()?.to_owned();
    let answers = blocks.next()?.lines().map(|line| {
        let answer = line.strip_prefix("- ")?;
        Some(answer.strip_prefix("* ").map_or((answer.to_owned(), false), |right| (right.to_owned(), true)))
    });
    Some(Lesson {
        title,
        scenario,
        proof,
        shows: (from.parse().ok()?, to.parse().ok()?),
        question,
        answers: answers.collect::<Option<_>>()?,
        reasons: blocks.map(str::to_owned).collect(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runner::{NoRunObserver, RunOptions, Verdict, run};
    use crate::{Scenario, ScenarioOptions, library};

    #[test]
    fn all_languages_have_the_same_lessons() {
        let (english, korean) = (all(Language::English), all(Language::Korean));
        assert_eq!(english.len(), 12);
        assert_eq!(english.len(), korean.len());
        for (original, translation) in english.iter().zip(&korean) {
            assert_eq!(
                (&original.scenario, &original.proof, original.shows),
                (&translation.scenario, &translation.proof, translation.shows)
            );
            let right = |lesson: &Lesson| lesson.answers.iter().map(|(_, right)| *right).collect::<Vec<_>>();
            assert_eq!(right(original), right(translation), "{}", original.title);
            assert_eq!(right(original).iter().filter(|right| **right).count(), 1, "{}", original.title);
            assert_eq!(original.reasons.len(), translation.reasons.len(), "{}", original.title);
        }
    }

    #[test]
    fn the_run_of_each_lesson_proves_its_answer() {
        for lesson in all(Language::English) {
            let text = library::text(&lesson.scenario).expect("the library has the scenario");
            let scenario = Scenario::parse(text, &lesson.scenario, &ScenarioOptions::default());
            let scenario = scenario.unwrap_or_else(|errors| panic!("{errors}"));
            let outcome = run(&scenario, RunOptions::default(), &mut NoRunObserver);
            let mut judgements = outcome.judgements.iter();
            let proof = judgements.find(|judgement| judgement.expected.starts_with(&lesson.proof));
            let proof =
                proof.unwrap_or_else(|| panic!("{}: nothing proves `{}`", lesson.scenario, lesson.proof));
            assert_eq!(proof.verdict, Verdict::Passed, "{}", lesson.scenario);
        }
    }

    #[test]
    fn commands_in_lessons_exist() {
        for lesson in all(Language::English).iter().chain(&all(Language::Korean)) {
            for command in lesson.reasons.iter().flat_map(|text| text.split('`')) {
                let Some(name) = command.strip_prefix("swarm-sim run ") else { continue };
                let name = name.split(' ').next().unwrap_or_default();
                assert!(library::text(name).is_some(), "{name}");
            }
        }
    }
}
