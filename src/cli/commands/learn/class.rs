//! `learn --check`: the solutions of a class.
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

use levels::Level;
use missions::{Check, CheckResult, Mission, RUNS, Report, course};
use rayon::iter::Either;
use rayon::prelude::*;
use reports::locale::Locale;
use reports::{Table, Text, Tone, say};
use scenarios::{limits, text_of};
use serde_json::{Value, json};
use sim_core::kernel::SortIndirect;

use super::level::class::{self as programs, MarkedProgram, level_in};
use super::prose;
use crate::arguments::{Format, LearnArguments};
use crate::failure::CliError;
use crate::{ExitStatus, files, output, parallel, progress};

/// A solution by the name of its file.
struct Marked<'a> {
    name: String,
    /// `None` if its path names none.
    mission: Option<&'a Mission>,
    report: Report,
}

impl Marked<'_> {
    fn checks(&self) -> &[Check] {
        self.mission.map_or(&[], |mission| &mission.goal.checks)
    }
}

/// What the solutions are for.
#[derive(Clone, Copy)]
pub(super) enum Subject<'a> {
    Mission(&'a Mission),
    Level(&'static Level),
    /// Each is for the mission or level of the course that its path names.
    NamedByPath,
}

pub(super) fn check(
    subject: Subject<'_>,
    arguments: &LearnArguments,
    locale: Locale,
) -> Result<ExitStatus, CliError> {
    let only = if let Subject::Mission(mission) = subject { Some(mission) } else { None };
    let mut paths = Vec::new();
    for given in &arguments.check {
        let before = paths.len();
        collect(given, &mut paths)?;
        if paths.len() == before {
            let help =
                "a solution is a text file with lines of the shell, or a scenario that the web UI has saved";
            return Err(CliError::refused(format!("{} has no solutions", given.display()), help));
        }
    }
    let folder = match &arguments.check[..] {
        [only] if only.is_dir() => only.as_path(),
        _ => Path::new(""),
    };
    let bar = progress::bar(paths.len() as u64, "{bar:30} {pos}/{len}");
    let course: Vec<Mission> =
        course::entries().filter(|_| only.is_none()).map(|entry| entry.mission(locale)).collect();
    let mark = |path: &PathBuf| {
        let name = path.strip_prefix(folder).unwrap_or(path).display().to_string();
        let marked = if let Some(level) = subject.level_of(path, &course) {
            Either::Right(MarkedProgram::of(name, path, level, &arguments.runners, locale))
        } else {
            let missions = only.map_or_else(|| named_by(path, &course), |mission| vec![mission]);
            let (mission, report) = mark_for(&missions, path, locale);
            Either::Left(Marked { name, mission, report })
        };
        bar.inc(1);
        marked
    };
    let (scripts, programs): (Vec<Marked<'_>>, Vec<MarkedProgram>) =
        parallel::run(None, &bar, || paths.par_iter().partition_map(mark));
    let passed =
        scripts.iter().all(|marked| marked.report.passed()) && programs.iter().all(MarkedProgram::passed);
    match arguments.format.unwrap_or(Format::Text) {
        Format::Text => {
            let mut text =
                if scripts.is_empty() { Text::new() } else { table(&scripts, only.is_none(), locale) };
            if !programs.is_empty() {
                text.plain(if scripts.is_empty() { "" } else { "\n" });
                text.append(programs::table(&programs, !arguments.runners.is_empty(), locale));
            }
            output::print(&text)?;
        }
        Format::Json => {
            let mut json = to_json(only, &scripts, passed, locale);
            json["programs"] = programs.iter().map(MarkedProgram::to_json).collect();
            output::print_plain(&format!("{json:#}\n"))?;
        }
    }
    Ok(if passed { ExitStatus::Passed } else { ExitStatus::Failed })
}

impl Subject<'_> {
    /// The level of a file, unless a mission is named in the same part of its path or in a nearer one.
    fn level_of(self, path: &Path, course: &[Mission]) -> Option<&'static Level> {
        match self {
            Subject::Mission(_) => None,
            Subject::Level(level) => Some(level),
            Subject::NamedByPath => {
                let parts = path.iter().rev().map(|part| part.to_string_lossy().to_lowercase());
                let mut nearer =
                    parts.take_while(|part| course.iter().all(|mission| !part.contains(&mission.name)));
                nearer.find_map(|part| level_in(&part))
            }
        }
    }
}

/// Checks a file for the missions that it may be meant for. The result is that of the first whose goal it reaches, or else
/// that of the first.
fn mark_for<'a>(missions: &[&'a Mission], path: &Path, locale: Locale) -> (Option<&'a Mission>, Report) {
    let solution = read(path, locale);
    let mut results = missions.iter().map(|mission| match &solution {
        Ok(solution) => (Some(*mission), mission.check(solution, locale)),
        Err(problem) => (Some(*mission), Report::refused(problem.clone())),
    });
    match results.next() {
        Some(first) if first.1.passed() => first,
        Some(first) => results.find(|(_, report)| report.passed()).unwrap_or(first),
        None => (None, Report::refused(say!(locale, "mission-not-named"))),
    }
}

/// The mission whose name is in the name of a file, or else in that of the nearest folder above it. If the file's folder has
/// exactly the name of another mission and the file does not, as in `a-partition/with-constraints.sh`, that one comes first.
fn named_by<'a>(path: &Path, course: &'a [Mission]) -> Vec<&'a Mission> {
    let nearest = path.iter().rev().find_map(|part| {
        let part = part.to_string_lossy().to_lowercase();
        course.iter().filter(|mission| part.contains(&mission.name)).max_by_key(|mission| mission.name.len())
    });
    let exactly = |name: Option<&OsStr>| course.iter().find(|mission| name == Some(mission.name.as_ref()));
    let exact = exactly(path.file_stem()).or_else(|| exactly(path.parent().and_then(Path::file_name)));
    let mut missions: Vec<&Mission> = exact.into_iter().chain(nearest).collect();
    missions.dedup_by(|next, first| next.name == first.name);
    missions
}

/// Adds a file, or the files of a folder and its subfolders that are not hidden, in order.
fn collect(path: &Path, paths: &mut Vec<PathBuf>) -> Result<(), CliError> {
    let unreadable = |error| CliError::file(path, "read", error);
    if !fs::metadata(path).map_err(unreadable)?.is_dir() {
        paths.push(path.to_owned());
        return Ok(());
    }
    let mut entries =
        fs::read_dir(path).and_then(Iterator::collect::<Result<Vec<_>, _>>).map_err(unreadable)?;
    entries.retain(|entry| !entry.file_name().as_encoded_bytes().starts_with(b"."));
    entries.sort_indirect_by_key(fs::DirEntry::file_name);
    for entry in entries {
        match entry.file_type().map_err(unreadable)?.is_dir() {
            true => collect(&entry.path(), paths)?,
            false => paths.push(entry.path()),
        }
        limits::SOLUTIONS.check(paths.len() as u64)?;
    }
    Ok(())
}

/// The text of a solution, or why there is none. One bad file does not keep the others from being checked.
fn read(path: &Path, locale: Locale) -> Result<String, String> {
    let bytes = files::read_regular(path, &limits::SOLUTION_FILE)
        .inspect(|bytes| crate::secrets::learn_file(bytes))
        .map_err(|error| say!(locale, "mission-unreadable", problem = error.to_string()))?;
    let text = text_of(&bytes, "").ok().or_else(|| in_legacy_encoding(&bytes));
    let text = text.filter(|text| !text.contains('\0'));
    text.map(|text| text.replace("\r\n", "\n")).ok_or_else(|| say!(locale, "mission-not-text"))
}

/// The text of a file in an encoding that extends ASCII, such as CP949 or Windows-1252. Its commands are ASCII, so the
/// other letters may be lost. None for a binary file.
pub(super) fn in_legacy_encoding(bytes: &[u8]) -> Option<String> {
    if bytes.iter().any(|byte| byte.is_ascii_control() && !byte.is_ascii_whitespace()) {
        return None;
    }
    text_of(String::from_utf8_lossy(bytes).as_bytes(), "").ok()
}

fn table(all: &[Marked<'_>], names_missions: bool, locale: Locale) -> Text {
    let mut columns = vec!["solution", "result", "checks", "failure"];
    if names_missions {
        columns.insert(1, "mission");
    }
    let titles: Vec<String> =
        columns.iter().map(|column| say!(locale, &format!("mission-column-{column}"))).collect();
    let mut table = Table::with_header(titles);
    let mut details = Text::new();
    for marked @ Marked { name, mission, report } in all {
        let checks = marked.checks();
        let failed = checks.iter().zip(&report.checks).find(|(_, result)| result.failure.is_some());
        let first =
            failed.map(|(check, _)| &check.say).or(report.refusal.as_ref()).or(report.differences.first());
        let first = first.cloned().unwrap_or_default();
        let held = report.checks.iter().filter(|result| result.failure.is_none()).count();
        // A difference from the mission's solution is one more check that has failed.
        let all_checks = checks.len() + usize::from(!report.differences.is_empty());
        let remark = report.doubt(locale).or_else(|| report.failed_command(locale));
        let (tone, key, first) = match report.not_understood.first() {
            _ if report.passed() => (Tone::Good, "mission-passes", first),
            Some(line) => (Tone::Plain, "mission-unclear", say!(locale, "mission-unclear-line", line)),
            None => (Tone::Bad, "mission-fails", first),
        };
        let mut cells = vec![
            (Tone::Plain, reports::on_one_line(name)),
            (tone, say!(locale, key)),
            (Tone::Plain, format!("{held}/{all_checks}")),
            (Tone::Plain, reports::on_one_line(&first)),
        ];
        if names_missions {
            cells.insert(1, (Tone::Plain, mission.map_or("-", |mission| &mission.name).to_owned()));
        }
        table.toned_row(cells);
        if remark.is_some() || !report.differences.is_empty() {
            details.push(Tone::Heading, format!("\n{}\n", reports::on_one_line(name)));
        }
        for remark in remark.iter().chain(&report.differences) {
            details.append(prose::paragraph("  ", remark));
        }
        for (check, result) in
            checks.iter().zip(&report.checks).filter(|(_, result)| result.failure.is_some())
        {
            details.push(Tone::Heading, format!("\n{}: {}\n", reports::on_one_line(name), check.say));
            details.append(failure(result, "  ", locale));
        }
    }
    let mut text = table.to_text();
    text.append(details);
    let passed = all.iter().filter(|marked| marked.report.passed()).count();
    text.plain(format!("\n{}\n", say!(locale, "mission-class", passed, count = all.len(), runs = RUNS)));
    text
}

/// What a failed check saw. Empty for one that holds.
pub(super) fn failure(result: &CheckResult, indent: &str, locale: Locale) -> Text {
    let Some(failure) = &result.failure else { return Text::new() };
    let mut text = prose::paragraph(indent, &failure.run_in_words(result.failed_runs, locale));
    text.append(prose::paragraph(indent, &failure.seen));
    text.append(prose::quoted(&failure.output, indent.len() + 2));
    text
}

fn to_json(only: Option<&Mission>, all: &[Marked<'_>], passed: bool, locale: Locale) -> Value {
    let check = |(check, result): (&Check, &CheckResult)| {
        let failure = result.failure.as_ref().map(|failure| {
            json!({
                "seed": failure.seed,
                "values": failure.values,
                "at_ns": failure.at.as_nanos(),
                "seen": failure.seen,
                "output": failure.output,
                "scenario": failure.scenario,
            })
        });
        json!({ "say": check.say, "passed": failure.is_none(), "failed_runs": result.failed_runs, "failure": failure })
    };
    let solution = |marked @ Marked { name, mission, report }: &Marked<'_>| {
        let mission = mission.map(|mission| &mission.name);
        let checks: Vec<Value> = marked.checks().iter().zip(&report.checks).map(check).collect();
        json!({
            "file": name, "mission": mission, "passed": report.passed(), "refusal": report.doubt(locale).or(report.refusal.clone()),
            "not_understood": report.not_understood, "differences": report.differences, "checks": checks,
        })
    };
    json!({
        "schema": "swarm-sim/solutions/1",
        "mission": only.map(|mission| &mission.name),
        "runs": RUNS,
        "passed": passed,
        "solutions": all.iter().map(solution).collect::<Vec<_>>(),
    })
}
