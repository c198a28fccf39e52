//! `swarm-sim learn`: lessons in the terminal. Each asks for a prediction before it shows what happens.
use std::io::{IsTerminal, Write};

use scenarios::lessons::{Language, Lesson, all, wrapped};
use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::{Scenario, ScenarioOptions, library};
use sim_core::kernel::SimTime;
use sim_core::record::Keep;

use super::simulate;
use crate::arguments::{LearnArguments, LessonLanguage};
use crate::failure::CliError;
use crate::{ExitStatus, output};

/// The width of all texts.
const COLUMNS: usize = 80;
/// Where the text of a line of the story begins.
const STORY_INDENT: usize = 13;

/// The words around a lesson.
struct Words {
    lesson: &'static str,
    prediction: &'static str,
    right: &'static str,
    wrong: &'static str,
    happens: &'static str,
    why: &'static str,
    next: &'static str,
}

const ENGLISH: Words = Words {
    lesson: "Lesson",
    prediction: "What do you think?",
    right: "Yes, answer",
    wrong: "Answer",
    happens: "What happens",
    why: "Why",
    next: "Next:",
};

const KOREAN: Words = Words {
    lesson: "레슨",
    prediction: "어떻게 될까요?",
    right: "맞습니다. 정답은",
    wrong: "정답은",
    happens: "실제로 일어난 일",
    why: "이유",
    next: "다음:",
};

pub(crate) fn run(arguments: &LearnArguments) -> Result<ExitStatus, CliError> {
    let (language, words) = match arguments.lang {
        LessonLanguage::En => (Language::English, &ENGLISH),
        LessonLanguage::Ko => (Language::Korean, &KOREAN),
    };
    let lessons = all(language);
    let Some(number) = arguments.lesson else {
        let line = |(index, lesson): (usize, &Lesson)| format!("{:>2}  {}\n", index + 1, lesson.title);
        let list: String = lessons.iter().enumerate().map(line).collect();
        output::print_plain(&format!("{list}\n{} swarm-sim learn 1\n", words.next))?;
        return Ok(ExitStatus::Passed);
    };
    let number = usize::from(number);
    let Some(lesson) = number.checked_sub(1).and_then(|index| lessons.get(index)) else {
        let problem = format!("lesson {number} does not exist");
        return Err(CliError::refused(
            problem,
            format!("there are {}; `swarm-sim learn` lists them", lessons.len()),
        ));
    };
    let mut text = format!("{} {number}/{}: {}\n\n", words.lesson, lessons.len(), lesson.title);
    text.push_str(&paragraph(&lesson.question, 0));
    text.push('\n');
    for ((answer, _), letter) in lesson.answers.iter().zip('a'..) {
        text.push_str(&paragraph(&format!("  {letter}  {answer}"), 5));
    }
    output::print_plain(&format!("{text}\n"))?;
    let prediction = ask_prediction(words)?;
    let (right, letter) =
        lesson.answers.iter().zip('a'..).find(|((_, is_right), _)| *is_right).expect("one is right");
    let verdict = if prediction == Some(letter) { words.right } else { words.wrong };
    let mut text = paragraph(&format!("{verdict} {letter}: {}", right.0), 0);
    text.push_str(&format!("\n{}\n", words.happens));
    text.push_str(&story(lesson)?);
    text.push_str(&format!("\n{}\n", words.why));
    let reasons: Vec<String> = lesson.reasons.iter().map(|reason| paragraph(reason, 0)).collect();
    text.push_str(&reasons.join("\n"));
    if number < lessons.len() {
        text.push_str(&format!("\n{} swarm-sim learn {}\n", words.next, number + 1));
    }
    output::print_plain(&text)?;
    Ok(ExitStatus::Passed)
}

/// Asks for a prediction on a terminal.
fn ask_prediction(words: &Words) -> Result<Option<char>, CliError> {
    if !std::io::stdin().is_terminal() || !std::io::stdout().is_terminal() {
        return Ok(None);
    }
    output::print_plain(&format!("{} ", words.prediction))?;
    std::io::stdout().flush().map_err(CliError::stdout)?;
    let mut line = String::new();
    std::io::stdin().read_line(&mut line).map_err(CliError::stdout)?;
    output::print_plain("\n")?;
    Ok(line.trim().chars().next().map(|letter| letter.to_ascii_lowercase()))
}

/// What happens in the part of the run that matters, without the output of commands.
fn story(lesson: &Lesson) -> Result<String, CliError> {
    let text = library::text(&lesson.scenario).expect("a test looks for the scenarios of all lessons");
    let scenario = Scenario::parse(text, &lesson.scenario, &ScenarioOptions::default());
    let scenario = scenario.map_err(|errors| CliError::Scenarios(vec![errors]))?;
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    let outcome =
        simulate(&scenario, &lesson.scenario, || runner::run(&scenario, options, &mut NoRunObserver))?;
    let (from, to) = lesson.shows;
    let story =
        reports::story_between(&outcome.recording, SimTime::from_secs(from), SimTime::from_secs(to + 1));
    Ok(story.to_string().lines().map(|line| paragraph(line, STORY_INDENT)).collect())
}

fn paragraph(text: &str, indent: usize) -> String {
    wrapped(text, COLUMNS, indent).iter().map(|line| format!("{line}\n")).collect()
}
