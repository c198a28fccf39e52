//! `swarm-sim learn`: lists missions and levels, plays one, checks solutions, or tests a mission itself.
mod answer_key;
mod class;
mod level;
mod play;
mod prose;

use std::path::Path;

use indicatif::ProgressBar;
use levels::{LEVELS, Level};
use missions::course::{self, CHAPTERS, Entry};
use missions::{Mission, is_mission};
use rayon::prelude::*;
use reports::locale::Locale;
use reports::{Text, Tone, say};
use scenarios::{limits, suggest, text_of};

use self::class::Subject;
use super::open::ESSAY;
use crate::arguments::LearnArguments;
use crate::failure::CliError;
use crate::{ExitStatus, files, language, output, parallel};

pub(crate) fn run(arguments: &LearnArguments) -> Result<ExitStatus, CliError> {
    let locale = language::chosen(arguments.lang);
    let name = arguments.mission.as_deref().or(arguments.starter.map(|_| LEVELS[0].name));
    if let Some(level) = name.and_then(Level::find) {
        return match arguments.check[..] {
            [] => level::run(level, arguments, locale),
            _ => class::check(Subject::Level(level), arguments, locale),
        };
    }
    let found = arguments.mission.as_deref().map(|name| find(name, locale)).transpose()?;
    if let Some((Mission { name, .. }, _)) = &found
        && (arguments.program.is_some() || arguments.starter.is_some() || arguments.hint.is_some())
    {
        let problem = format!("{name} is a mission, and --program, --starter and --hint take a level");
        return Err(CliError::refused(problem, format!("the first level is `{}`", LEVELS[0].name)));
    }
    let whole_course = || course::entries().map(|entry| entry.mission(locale)).collect::<Vec<_>>();
    match found {
        None if arguments.verify => verify(&whole_course(), locale),
        None if arguments.answers => answer_key::print(&whole_course(), locale),
        Some((mission, _)) if arguments.answers => answer_key::print(&[mission], locale),
        Some((_, Some(entry))) if arguments.print => {
            output::print_plain(entry.text).map(|()| ExitStatus::Passed)
        }
        Some((_, None)) if arguments.print => Err(CliError::refused(
            "--print takes a mission of the course",
            "`swarm-sim learn` lists their names",
        )),
        None if !arguments.check.is_empty() => class::check(Subject::NamedByPath, arguments, locale),
        None => output::print(&list(arguments, locale)).map(|()| ExitStatus::Passed),
        Some((mission, _)) if arguments.verify => verify(&[mission], locale),
        Some((mission, _)) if !arguments.check.is_empty() => {
            class::check(Subject::Mission(&mission), arguments, locale)
        }
        Some((mission, entry)) => play::play(&mission, entry, arguments, locale),
    }
}

/// The mission of the course with this name or number, or else the one in this file.
fn find(name: &str, locale: Locale) -> Result<(Mission, Option<Entry>), CliError> {
    if let Some(entry) = course::find(name) {
        return Ok((entry.mission(locale), Some(entry)));
    }
    if !Path::new(name).exists() && !name.contains(['.', '/', std::path::MAIN_SEPARATOR]) {
        let help = match name {
            ESSAY => format!("`swarm-sim open {ESSAY}` opens the essay of that name"),
            _ if let Some(level) = suggest::closest(name, &LEVELS.each_ref().map(|level| level.name)) => {
                format!("did you mean the level `{level}`? `swarm-sim learn` lists all missions and levels")
            }
            _ => course::help(name),
        };
        return Err(CliError::refused(format!("unknown mission `{name}`"), help));
    }
    let bytes = files::read_input(name, &limits::SCENARIO_FILE)?;
    if !is_mission(&bytes)
        && scenarios::keys(&bytes).is_some_and(|keys| keys.iter().any(|key| key == "cluster"))
    {
        let help = format!(
            "`swarm-sim shell {}` opens it; docs/reference/missions.md describes missions",
            output::quoted(name)
        );
        return Err(CliError::refused(format!("{name} is a scenario, not a mission"), help));
    }
    let mission = text_of(&bytes, name).and_then(|text| Mission::parse(&text, name));
    Ok((mission?, None))
}

/// The name and the text of a mission file, for the page. None for any other input.
pub(super) fn file_for_page(name: &str) -> Result<Option<serde_json::Value>, CliError> {
    let bytes = files::read_regular(Path::new(name), &limits::SCENARIO_FILE).unwrap_or_default();
    if !is_mission(&bytes) {
        return Ok(None);
    }
    let text = text_of(&bytes, name)?;
    Mission::parse(&text, name)?;
    Ok(Some(serde_json::json!({ "name": name, "text": text })))
}

/// The command that plays a mission, in the language that was asked for.
fn command(entry: Entry, arguments: &LearnArguments) -> String {
    format!("swarm-sim learn {}{}", entry.name, lang_option(arguments))
}

/// The command that opens the essay, in the language that was asked for.
fn essay_command(arguments: &LearnArguments) -> String {
    format!("swarm-sim open {ESSAY}{}", lang_option(arguments))
}

fn lang_option(arguments: &LearnArguments) -> String {
    arguments.lang.map(|locale| format!(" --lang {}", locale.code())).unwrap_or_default()
}

fn list(arguments: &LearnArguments, locale: Locale) -> Text {
    let width = course::entries().map(|entry| entry.name.len()).max().unwrap_or_default();
    let mut text = Text::new();
    for chapter in CHAPTERS {
        text.push(Tone::Heading, format!("{}\n", chapter.title(locale)));
        for entry in chapter.entries {
            text.push(Tone::Faint, format!("{:>3}.  ", entry.position()));
            text.push(Tone::Command, format!("{:width$}  ", entry.name));
            text.plain(format!("{}\n", entry.mission(locale).title));
        }
        text.end_line();
    }
    text.push(Tone::Heading, format!("{}\n", say!(locale, "level-course")));
    for level in &LEVELS {
        text.push(Tone::Faint, format!("{:>3}.  ", level.number));
        text.push(Tone::Command, format!("{:width$}  ", level.name));
        text.plain(format!("{}\n", level.title(locale)));
    }
    text.end_line();
    text.plain(format!("{} ", say!(locale, "mission-read-first")));
    text.push(Tone::Command, format!("{}\n", essay_command(arguments)));
    if let Some(first) = course::entries().next() {
        text.plain(format!("{} ", say!(locale, "mission-begin-with")));
        text.push(Tone::Command, format!("{}\n", command(first, arguments)));
    }
    text
}

fn verify(missions: &[Mission], locale: Locale) -> Result<ExitStatus, CliError> {
    let verify = || missions.par_iter().map(|mission| mission.verify(locale)).collect::<Vec<_>>();
    let mut text = Text::new();
    let mut status = ExitStatus::Passed;
    for (Mission { name, .. }, flaws) in
        missions.iter().zip(parallel::run(None, &ProgressBar::hidden(), verify))
    {
        let flaws = flaws?;
        if flaws.is_empty() {
            text.plain(format!("{}\n", say!(locale, "mission-sound", name)));
        }
        for flaw in flaws {
            status = ExitStatus::Failed;
            let line = if flaw.line == 0 { String::new() } else { format!(":{}", flaw.line) };
            text.push(Tone::Bad, format!("{name}{line}:"));
            text.plain(format!(" {}\n", flaw.problem));
            text.append(prose::quoted(&flaw.output, 4));
        }
    }
    output::print(&text)?;
    Ok(status)
}
