//! Plays a mission in a terminal, or with lines from a pipe.
use std::collections::VecDeque;
use std::io::IsTerminal;
use std::path::Path;

use missions::course::{self, Entry};
use missions::{Failure, Mission, Opening, RUNS, Step, letter};
use reports::locale::Locale;
use reports::{Text, Tone, say, story_between_in};
use scenarios::lab::{self, Lab};
use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::{Scenario, ScenarioOptions, limits, text_of};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::record::Keep;
use stacks::Client;

use super::{class, prose};
use crate::arguments::LearnArguments;
use crate::failure::CliError;
use crate::terminal::{self, Terminal};
use crate::{ExitStatus, files, output, progress, signals};

/// How far the story of a failed run goes beyond its failure.
const AFTERMATH: SimDuration = SimDuration::from_secs(2);

/// Where the learner's lines come from.
enum Input {
    Terminal(Box<Terminal>),
    Pipe(VecDeque<String>),
}

struct Game<'a> {
    mission: &'a Mission,
    locale: Locale,
    input: Input,
}

/// What the learner has done for the goal.
struct Attempt {
    lab: Lab,
    solution: String,
    /// True if there are lines that no check has seen.
    is_unchecked: bool,
    has_failed: bool,
    failure: Option<Failure>,
}

pub(super) fn play(
    mission: &Mission,
    entry: Option<Entry>,
    arguments: &LearnArguments,
    locale: Locale,
) -> Result<ExitStatus, CliError> {
    let input = if std::io::stdin().is_terminal() {
        match std::io::stdout().is_terminal() {
            true => Input::Terminal(Box::new(Terminal::new()?)),
            // The prompts would not be seen, as in `learn 1 | less`.
            false => Input::Pipe(VecDeque::new()),
        }
    } else {
        let bytes = files::read_input(files::STANDARD, &limits::SOLUTION_FILE)?;
        let text = text_of(&bytes, "standard input")
            .or_else(|errors| class::in_legacy_encoding(&bytes).ok_or(errors));
        Input::Pipe(text?.lines().map(str::to_owned).collect())
    };
    let mut game = Game { mission, locale, input };
    let count = course::entries().count();
    let title = match entry {
        Some(entry) => {
            say!(locale, "mission-heading", number = entry.position(), count, title = mission.title)
        }
        None => mission.title.clone(),
    };
    output::print(&prose::heading(&format!("{title}\n")))?;
    if let Some(Entry { name, number, .. }) =
        entry.filter(|entry| entry.position() != usize::from(entry.number))
        && arguments.mission.as_deref() != Some(name)
    {
        output::print(&prose::paragraphs([&say!(
            locale,
            "mission-by-number",
            name,
            number = number.to_string()
        )]))?;
    }
    if !arguments.goal && !game.lesson()? {
        return Ok(ExitStatus::Passed);
    }
    let status = game.goal()?;
    if let Some(next) = entry.and_then(|entry| entry.next()).filter(|_| status == ExitStatus::Passed) {
        let mut text = Text::new();
        text.plain(format!("\n{} ", say!(locale, "mission-next-command")));
        text.push(Tone::Command, format!("{}\n", super::command(next, arguments)));
        output::print(&text)?;
    }
    Ok(status)
}

impl Game<'_> {
    fn print_message(&self, key: &str) -> Result<(), CliError> {
        output::print(&prose::paragraph("", &say!(self.locale, key)))
    }

    fn is_terminal(&self) -> bool {
        matches!(self.input, Input::Terminal(_))
    }

    fn lab(&self, opening: &Opening) -> Result<Lab, CliError> {
        let options = ScenarioOptions::default();
        let client = Client::without_files();
        let mut lab = Lab::new(&opening.scenario, &self.mission.name, &options, &client)?;
        lab.advance_to(opening.begins);
        lab.use_language(self.locale);
        if self.mission.hides_past {
            lab.hide_past();
        }
        Ok(lab)
    }

    /// Runs lines and prints their output. `is_typed` if the screen has the lines already. Returns when the first began.
    fn enter(&self, lab: &mut Lab, lines: &str, is_typed: bool) -> Result<Option<SimTime>, CliError> {
        let exchanges = lab.enter(lines, &Client::without_files());
        terminal::show(lab, &exchanges, is_typed, self.locale)?;
        Ok(exchanges.first().map(|first| first.at))
    }

    /// Runs the learner's lines and prints their output. Returns those that were not interrupted.
    fn enter_input<'a>(&self, lab: &mut Lab, lines: &'a str) -> Result<&'a str, CliError> {
        if !self.is_terminal() {
            return self.enter(lab, lines, false).map(|_| lines);
        }
        let entered = terminal::enter(lab, lines, &Client::without_files(), &mut |_| ());
        entered.show(lab, self.locale)?;
        Ok(entered.text)
    }

    /// The prediction, the steps and the explanation. False if the learner leaves before their end.
    fn lesson(&mut self) -> Result<bool, CliError> {
        let mission = self.mission;
        let locale = self.locale;
        let mut text = prose::paragraphs(mission.intro.iter().chain([&mission.question]));
        for (index, answer) in mission.answers.iter().enumerate() {
            text.append(prose::paragraph(&format!("  {}  ", letter(index)), answer));
        }
        text.end_line();
        output::print(&text)?;
        let chosen = self.prediction()?;
        if chosen.is_none() && self.is_terminal() {
            return Ok(false);
        }
        let opening = mission.opening();
        let mut lab = self.lab(&opening)?;
        if self.is_terminal() {
            output::print_plain("\n")?;
            output::print(&prose::paragraphs([&say!(locale, "mission-enter")]))?;
        }
        for (index, step) in mission.steps.iter().enumerate() {
            let count = mission.steps.len();
            output::print(&prose::heading(&say!(locale, "mission-step", number = index + 1, count)))?;
            if !self.step(step, &mut lab)? {
                return Ok(false);
            }
        }
        let mut text = Text::new();
        if !mission.hides_past {
            let recording = lab.cluster().recording();
            text.append(prose::heading(&say!(locale, "mission-happens")));
            text.append(prose::story(&story_between_in(
                &recording,
                opening.begins,
                SimTime::FAR_FUTURE,
                locale,
            )));
            text.end_line();
        }
        let answer = &mission.answers[mission.right];
        let verdict = match chosen {
            None => say!(locale, "mission-answer", answer),
            Some(chosen) if chosen == mission.right => say!(locale, "mission-right", answer),
            Some(chosen) => say!(locale, "mission-wrong", answer, chosen = mission.answers[chosen]),
        };
        text.append(prose::heading(&say!(locale, "mission-why")));
        text.append(prose::paragraphs([&verdict].into_iter().chain(&mission.explanation)));
        output::print(&text)?;
        Ok(true)
    }

    /// Asks until it gets the letter of an answer. None at the end of the input.
    fn prediction(&mut self) -> Result<Option<usize>, CliError> {
        let all: Vec<String> =
            (0..self.mission.answers.len()).map(|index| letter(index).to_string()).collect();
        let index_of = |line: &str| all.iter().position(|letter| letter.eq_ignore_ascii_case(line.trim()));
        let letters = all.join(", ");
        let locale = self.locale;
        match &mut self.input {
            Input::Pipe(lines) => {
                let Some(line) =
                    std::iter::from_fn(|| lines.pop_front()).find(|line| !line.trim().is_empty())
                else {
                    return Ok(None);
                };
                let help =
                    format!("begin with one of the letters {letters}, or skip the prediction with --goal");
                index_of(&line)
                    .map(Some)
                    .ok_or_else(|| CliError::refused("the first line is not an answer", help))
            }
            Input::Terminal(terminal) => loop {
                let line = terminal.ask(&format!("{} ", say!(locale, "mission-ask-letter", letters)))?;
                let Some(line) = line.filter(|line| line.trim() != "quit") else { return Ok(None) };
                match index_of(&line) {
                    Some(index) => return Ok(Some(index)),
                    None => {
                        output::print(&prose::paragraph("", &say!(locale, "mission-not-a-letter", letters)))?
                    }
                }
            },
        }
    }

    /// Takes a step. False if the learner leaves.
    fn step(&mut self, step: &Step, lab: &mut Lab) -> Result<bool, CliError> {
        output::print(&prose::paragraphs([&step.say]))?;
        let mut began = None;
        for command in &step.commands {
            let mut is_typed = false;
            if self.is_terminal() {
                let mut text = Text::new();
                command.lines().for_each(|line| text.push(Tone::Command, format!("    {line}\n")));
                output::print(&text)?;
            }
            while let Input::Terminal(terminal) = &mut self.input {
                let Some(lines) = terminal.read(lab)?.filter(|lines| lines.trim() != "quit") else {
                    return Ok(false);
                };
                is_typed = lines.split_whitespace().eq(command.split_whitespace());
                if is_typed || lines.trim().is_empty() {
                    break;
                }
                self.enter_input(lab, &lines)?;
            }
            began = began.or(self.enter(lab, command, is_typed)?);
        }
        lab.advance_to(began.unwrap_or(SimTime::ZERO) + step.wait);
        output::print_plain("\n")?;
        output::print(&prose::paragraphs(&step.see))?;
        Ok(true)
    }

    fn state_goal(&self) -> Result<(), CliError> {
        let goal = &self.mission.goal;
        let mut text = prose::heading(&say!(self.locale, "mission-goal"));
        text.append(prose::paragraphs([&goal.say]));
        goal.checks.iter().for_each(|check| text.append(prose::paragraph("  -  ", &check.say)));
        text.end_line();
        output::print(&text)
    }

    fn attempt(&self) -> Result<Attempt, CliError> {
        self.print_message("mission-fresh")?;
        let lab = self.lab(&self.mission.goal_opening())?;
        Ok(Attempt { lab, solution: String::new(), is_unchecked: false, has_failed: false, failure: None })
    }

    /// The next complete statement. None at the end of the input.
    fn read(&mut self, lab: &Lab) -> Result<Option<String>, CliError> {
        match &mut self.input {
            Input::Terminal(terminal) => terminal.read(lab),
            Input::Pipe(lines) => {
                let mut text = lines.pop_front();
                while let Some(begun) =
                    text.as_mut().filter(|begun| !lines.is_empty() && lab::is_incomplete(begun))
                {
                    begun.extend(lines.pop_front().map(|line| format!("\n{line}")));
                }
                Ok(text)
            }
        }
    }

    /// Lets the learner work on the goal, until it is reached or the input ends.
    fn goal(&mut self) -> Result<ExitStatus, CliError> {
        self.state_goal()?;
        self.print_message("mission-words")?;
        let mut attempt = self.attempt()?;
        let mut hints = self.mission.hints.iter().enumerate();
        while let Some(lines) = self.read(&attempt.lab)? {
            match lines.split_whitespace().collect::<Vec<_>>()[..] {
                [] => {}
                ["quit"] => break,
                ["goal"] => self.state_goal()?,
                ["reset"] => attempt = self.attempt()?,
                ["check"] => {
                    if self.check(&mut attempt)? {
                        return self.offer_saving(&attempt.solution);
                    }
                }
                ["show"] => signals::with_fatal_ctrl_c(|| self.show(attempt.failure.as_ref()))?,
                ["save", _, ..] if !lines.trim().contains('\n') => self.save(&lines, &attempt.solution)?,
                ["hint"] => match hints.next() {
                    None => self.print_message("mission-no-hints")?,
                    Some((index, hint)) => {
                        let count = self.mission.hints.len();
                        output::print(&prose::heading(&say!(
                            self.locale,
                            "mission-hint-number",
                            number = index + 1,
                            count
                        )))?;
                        output::print(&prose::paragraph("", hint))?;
                    }
                },
                _ => {
                    let lines = self.enter_input(&mut attempt.lab, &lines)?;
                    if lines.is_empty() {
                        continue;
                    }
                    if attempt.lab.has_ended() {
                        break;
                    }
                    attempt.solution += &format!("{}\n", lines.trim_end());
                    attempt.is_unchecked = true;
                }
            }
        }
        if attempt.is_unchecked && !self.is_terminal() {
            self.check(&mut attempt)?;
        }
        Ok(if attempt.has_failed { ExitStatus::Failed } else { ExitStatus::Passed })
    }

    /// Checks the lines so far. True if they reach the goal.
    fn check(&self, attempt: &mut Attempt) -> Result<bool, CliError> {
        let mission = self.mission;
        let locale = self.locale;
        let report = progress::counting(&say!(locale, "mission-checking"), progress::Unit::Steps, || {
            signals::with_fatal_ctrl_c(|| mission.check(&attempt.solution, locale))
        });
        let mut text = Text::new();
        text.end_line();
        for (check, result) in mission.goal.checks.iter().zip(&report.checks) {
            text.append(prose::paragraph(
                if result.failure.is_none() { "  ✓  " } else { "  ✗  " },
                &check.say,
            ));
            text.append(class::failure(result, "       ", locale));
        }
        for reason in report.refusal.iter().chain(&report.differences) {
            text.append(prose::paragraph("  ✗  ", reason));
        }
        report.doubt(locale).iter().for_each(|doubt| text.append(prose::paragraph("  ?  ", doubt)));
        text.end_line();
        (attempt.is_unchecked, attempt.has_failed) = (false, !report.passed());
        attempt.failure = report.checks.iter().find_map(|result| result.failure.clone());
        if report.passed() {
            text.push(Tone::Good, format!("{}\n", say!(locale, "mission-reached", runs = RUNS)));
            mission.goal.done.iter().for_each(|done| text.append(prose::paragraph("", done)));
        } else {
            text.push(Tone::Bad, format!("{}\n", say!(locale, "mission-not-reached")));
            if attempt.failure.is_some() {
                text.append(prose::paragraph("", &say!(locale, "mission-show-word")));
            }
        }
        output::print(&text)?;
        Ok(report.passed())
    }

    /// Tells the story of a failed run, from the learner's first line to the failure.
    fn show(&self, failure: Option<&Failure>) -> Result<(), CliError> {
        let Some(failure) = failure else { return self.print_message("mission-nothing-to-show") };
        let name = &self.mission.name;
        let scenario = Scenario::parse(&failure.scenario, name, &ScenarioOptions::default())?;
        if failure.is_under_kubernetes() {
            let compare = || scenarios::kubernetes::compare(&scenario, scenarios::kubernetes::End::AsPlanned);
            return output::print(&super::super::simulate(&scenario, name, compare)?.text(output::width()));
        }
        let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
        let outcome =
            super::super::simulate(&scenario, name, || runner::run(&scenario, options, &mut NoRunObserver))?;
        let from = self.mission.goal_opening().begins;
        let to = failure.at + AFTERMATH;
        output::print(&prose::heading(&say!(self.locale, "mission-happens")))?;
        output::print(&prose::story(&story_between_in(&outcome.recording, from, to, self.locale)))
    }

    /// Gives a learner in a terminal the chance to keep the lines that have reached the goal.
    fn offer_saving(&mut self, solution: &str) -> Result<ExitStatus, CliError> {
        let prompt = format!("{} ", say!(self.locale, "mission-ask-file"));
        while let Input::Terminal(terminal) = &mut self.input {
            let Some(file) = terminal.ask(&prompt)?.filter(|file| !file.trim().is_empty()) else { break };
            if self.write(file.trim(), solution)? {
                break;
            }
        }
        Ok(ExitStatus::Passed)
    }

    fn save(&self, line: &str, solution: &str) -> Result<(), CliError> {
        // Lines from a pipe may be a student's, and must not write to this machine.
        if !self.is_terminal() {
            return self.print_message("mission-not-saved");
        }
        self.write(line.trim().trim_start_matches("save").trim(), solution).map(drop)
    }

    /// Writes a solution to a new file. If that fails, the mission goes on.
    fn write(&self, file: &str, solution: &str) -> Result<bool, CliError> {
        let written = files::write(files::Output::work(Path::new(file)), solution);
        match &written {
            Ok(()) => output::print(&prose::paragraph("", &say!(self.locale, "mission-saved", file)))?,
            Err(error) => output::print_failure(error),
        }
        Ok(written.is_ok())
    }
}
