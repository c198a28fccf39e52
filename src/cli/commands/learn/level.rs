//! `swarm-sim learn LEVEL`: the task of a level of "Write the loop", its hints and files, and the test of a program.
pub(super) mod class;
mod failure;
mod program;

use levels::{CASES, Comparison, Language, Level, LevelTexts, Verdict};
use reports::locale::Locale;
use reports::{Table, Text, Tone, say};

use self::program::{Invocation, ProgramError};
use super::{lang_option, prose};
use crate::arguments::{LearnArguments, Starter};
use crate::failure::CliError;
use crate::{ExitStatus, output, progress};

pub(super) fn run(
    level: &'static Level,
    arguments: &LearnArguments,
    locale: Locale,
) -> Result<ExitStatus, CliError> {
    let lesson = Lesson { level, texts: level.texts(locale), arguments, locale };
    if let Some(command) = &arguments.program {
        return lesson.test(command);
    }
    let printed = match (arguments.starter, arguments.hint) {
        _ if arguments.goal || arguments.verify || arguments.print => {
            let problem =
                format!("{} is a level, and --goal, --verify and --print take a mission", level.name);
            return Err(CliError::refused(problem, "`--starter python` prints a file to begin with"));
        }
        _ if arguments.answers => output::print_plain(&Language::node_program(level.solution)),
        (Some(Starter::Python), _) => output::print_plain(&Language::Python.starter()),
        (Some(Starter::Javascript), _) => output::print_plain(&Language::JavaScript.starter()),
        (None, Some(number)) => output::print(&lesson.hint(number)?),
        (None, None) => output::print(&lesson.task()),
    };
    printed.map(|()| ExitStatus::Passed)
}

struct Lesson<'a> {
    level: &'static Level,
    texts: LevelTexts,
    arguments: &'a LearnArguments,
    locale: Locale,
}

impl Lesson<'_> {
    /// A command for a level, behind the words that lead to it.
    fn suggest(&self, lead: &str, level: &Level, options: &str) -> Text {
        let mut text = Text::new();
        text.plain(format!("{lead} "));
        text.push(
            Tone::Command,
            format!("swarm-sim learn {}{options}{}\n", level.name, lang_option(self.arguments)),
        );
        text
    }

    fn task(&self) -> Text {
        let Lesson { level, texts, locale, .. } = self;
        let mut text =
            prose::heading(&say!(locale, "level-heading", number = level.number, title = texts.title));
        text.end_line();
        text.append(prose::paragraphs(&texts.intro));
        text.append(prose::heading(&say!(locale, "level-rules")));
        texts.rules.iter().for_each(|rule| text.append(prose::paragraph("  - ", rule)));
        text.end_line();
        text.append(prose::heading(&say!(locale, "level-reference")));
        for (code, meaning) in &texts.reference {
            text.push(Tone::Command, format!("  {code}\n"));
            text.append(prose::paragraph("      ", meaning));
        }
        text.append(prose::paragraph("  ", &say!(locale, "level-in-python")));
        if level.number == 1 {
            text.plain(format!("\n{}\n", say!(locale, "level-get-starter")));
            text.append(self.suggest(" ", level, " --starter python > loop.py"));
            text.append(self.suggest(" ", level, " --starter javascript > loop.js"));
        }
        text.plain(format!("\n{}\n", say!(locale, "level-test-it")));
        text.append(self.suggest(" ", level, " --program 'python3 loop.py'"));
        text
    }

    fn hint(&self, number: usize) -> Result<Text, CliError> {
        let count = self.texts.hints.len();
        let Some(hint) = number.checked_sub(1).and_then(|index| self.texts.hints.get(index)) else {
            let help = format!("its hints are 1 to {count}, and --answers prints a solution in JavaScript");
            return Err(CliError::refused(format!("{} has no hint {number}", self.level.name), help));
        };
        let mut text = prose::heading(&say!(self.locale, "level-hint", number, count));
        text.append(prose::paragraph("", hint));
        Ok(text)
    }

    fn test(&self, command: &str) -> Result<ExitStatus, CliError> {
        let bar = progress::bar(CASES * self.level.number as u64, "{bar:30} {pos}/{len}");
        let verdict = program::test(self.level, &Invocation::Command(command), &bar);
        bar.finish_and_clear();
        match verdict.map_err(|ProgramError { problem, help }| CliError::refused(problem, help))? {
            Verdict::Passed { cases, comparison, log } => {
                output::print(&self.passed(cases, comparison, &log)).map(|()| ExitStatus::Passed)
            }
            Verdict::Failed(found) => {
                let mut text = failure::text(&found, self.locale);
                text.end_line();
                text.append(self.suggest(&say!(self.locale, "level-next-hint"), self.level, " --hint 1"));
                output::print(&text).map(|()| ExitStatus::Failed)
            }
        }
    }

    fn passed(&self, cases: u64, comparison: Option<Comparison>, log: &[(u32, String)]) -> Text {
        let (mut text, locale) = (Text::new(), self.locale);
        text.push(Tone::Good, format!("{}\n\n", say!(locale, "level-passed", cases)));
        if !log.is_empty() {
            text.plain(format!("{}\n", say!(locale, "level-passed-log")));
            for (second, line) in log {
                text.plain(format!("{second:>4} s  {}\n", reports::on_one_line(line)));
            }
            text.end_line();
        }

        if let Some(comparison) = comparison {
            let [header, rows @ ..] = comparison.table(locale);
            let mut table = Table::with_header(header).align_right(1..3);
            rows.into_iter().for_each(|row| table.row(row));
            text.append(table.to_text());
            text.append(prose::paragraphs([&comparison.method(locale)]));
        }
        let source = self.level.source();
        let source = say!(locale, "level-source", function = source.function, file = source.file);
        text.append(prose::paragraphs(self.texts.afterwards.iter().chain([&source])));
        if let Some(next) = self.level.next() {
            text.append(self.suggest(&say!(locale, "level-next"), next, ""));
        }
        text
    }
}
