//! `swarm-sim shell`: the lab shell in a terminal, or with the lines of a pipe.
mod saver;

use std::io::IsTerminal;
use std::path::Path;

use reports::locale::Locale;
use reports::{Text, Tone, say};
use scenarios::lab::{self, Exchange, Lab};
use scenarios::{ScenarioOptions, limits};
use stacks::Client;

use self::saver::Saver;
use crate::arguments::ShellArguments;
use crate::failure::{CliError, catch_bug};
use crate::files::STANDARD;
use crate::source::{Destination, ScenarioSource};
use crate::terminal::{self, Terminal};
use crate::{ExitStatus, editor, files, language, output};

/// What a report of an internal error needs.
const BUG_INPUTS: &str = "the lines of the session";

/// A lab, and what the program needs around it.
struct Session<'a> {
    lab: Lab,
    client: Client<'static>,
    arguments: &'a ShellArguments,
    locale: Locale,
    saver: Saver,
}

pub(crate) fn run(arguments: &ShellArguments) -> Result<ExitStatus, CliError> {
    if arguments.file.as_deref() == Some(STANDARD) {
        return Err(CliError::refused(
            "the shell reads its lines from standard input",
            "give the scenario as a file",
        ));
    }
    let mut session = Session::start(arguments)?;
    if arguments.extract {
        return session.print_script();
    }
    let status = if std::io::stdin().is_terminal() { session.interact() } else { session.read_pipe() };
    if let Some(path) = &arguments.save
        && session.saver.finish()?
    {
        session.remark_on_saved(path);
    }
    status
}

impl<'a> Session<'a> {
    fn start(arguments: &'a ShellArguments) -> Result<Self, CliError> {
        let find = |name| ScenarioSource::find(name, false, Destination::Memory);
        let source = arguments.file.as_deref().map(find).transpose()?;
        let (text, label) = match &source {
            Some(source) => (source.text()?, source.label.as_str()),
            None => (lab::PLAYGROUND.to_owned(), lab::PLAYGROUND_NAME),
        };
        let here =
            || std::env::current_dir().map_or(Client::without_files(), |folder| files::client_in(&folder));
        let client = source
            .as_ref()
            .filter(|source| source.file.is_some())
            .map_or_else(here, ScenarioSource::client_on_disk);
        let options = ScenarioOptions { seed: arguments.seed, ..ScenarioOptions::default() };
        let mut lab = Lab::new(&text, label, &options, &client)?;
        let setup = lab.cluster().simulation().view().setup();
        if !scenarios::fault_plan::takes_scripts(setup) {
            let problem = format!("the shell cannot run in {label}, which has `failures` or fast-forward");
            return Err(CliError::refused(
                problem,
                "use a copy without them; the shell has `crash HOST` and `fault`",
            ));
        }
        let has_timeline = !setup.timeline.is_empty();
        let start = arguments.at.or(has_timeline.then(|| lab.end_of_scenario())).unwrap_or_default();
        if arguments.at.is_some() && start < lab.cluster().now() {
            let problem = format!("the scripts of {label} run until {}", lab.cluster().now().in_seconds());
            return Err(CliError::refused(problem, "give a later time with --at, or leave it out"));
        }
        let locale = language::chosen(arguments.lang);
        lab.use_language(locale);
        lab.advance_to(start);
        Ok(Session { lab, client, arguments, locale, saver: Saver::start(arguments)? })
    }

    fn interact(&mut self) -> Result<ExitStatus, CliError> {
        let cluster = self.lab.cluster();
        let mut terminal = Terminal::new()?;
        let hosts = cluster.objects().names().hosts().count();
        let time = cluster.now().in_seconds();
        let mut welcome = Text::new();
        welcome.push(Tone::Faint, format!("{}\n", say!(self.locale, "shell-welcome", hosts, time)));
        output::print(&welcome)?;
        self.saver.begin_script(&self.lab, "");
        while let Some(text) = terminal.read(&self.lab)? {
            if let Some(path) = save_command(&text) {
                self.save(path).unwrap_or_else(|failure| output::print_failure(&failure));
                continue;
            }
            for (name, text) in self.enter_typed(&text)? {
                match editor::edit(&name, &text) {
                    Ok(edited) if edited == text => {}
                    Ok(edited) => {
                        self.enter_typed(&lab::writing(&name, &edited))?;
                    }
                    Err(failure) => output::print_failure(&failure),
                }
            }
            if self.lab.has_ended() {
                break;
            }
        }
        Ok(ExitStatus::Passed)
    }

    /// Prints the commands that the shell finds in standard input.
    fn print_script(&self) -> Result<ExitStatus, CliError> {
        if std::io::stdin().is_terminal() {
            let help = "give the tutorial as a file: `swarm-sim shell --extract < tutorial.md`";
            return Err(CliError::refused("--extract reads a tutorial from standard input", help));
        }
        let text =
            scenarios::text_of(&files::read_input(STANDARD, &limits::SCENARIO_FILE)?, "standard input")?;
        let commands = catch_bug(BUG_INPUTS, || self.lab.extract(&text, &self.client, self.locale))?;
        let script = lab::extraction::script_of(&commands);
        output::print_replay(&output::escape_controls(&script)).map(|()| ExitStatus::Passed)
    }

    /// Runs all lines of standard input. Only the whole text shows which of its lines are pasted output.
    fn read_pipe(&mut self) -> Result<ExitStatus, CliError> {
        let bytes = files::read_input(STANDARD, &limits::SCENARIO_FILE)?;
        let text = scenarios::text_of(&bytes, "standard input")?;
        let mut all = Vec::new();
        let mut pending = String::new();
        // The prose of a page must not write a file.
        let is_page = text.lines().any(|line| save_command(line).is_some()) && lab::is_page(&text);
        let last = text.trim_end().lines().count();
        // The lines up to each `save`, and up to the end (`None`), run as one script.
        for (number, line) in (1..).zip(text.lines().map(Some).chain([None])) {
            let is_meant = |line: &&str| !is_page || number == last && line.split_whitespace().count() == 2;
            let path = line.filter(is_meant).and_then(save_command).filter(|_| !lab::is_incomplete(&pending));
            if let (Some(line), None) = (line, path) {
                pending.extend([line, "\n"]);
                continue;
            }
            let exchanges = self.enter_piped(&std::mem::take(&mut pending))?;
            if self.arguments.echo {
                terminal::show(&self.lab, &exchanges, false, self.locale)?;
            } else {
                terminal::pass_on(&exchanges, self.locale)?;
            }
            all.extend(exchanges);
            if self.lab.has_ended() {
                break;
            }
            path.map_or(Ok(()), |path| self.save(path))?;
        }
        status_of_script(&all)
    }

    /// Runs typed lines, saves the session, and prints their output. Returns the name and text of each file to edit.
    fn enter_typed(&mut self, text: &str) -> Result<Vec<(String, String)>, CliError> {
        crate::secrets::learn(text);
        self.saver.begin_script(&self.lab, text);
        let on_progress = &mut |progress| self.saver.note_progress(progress);
        let mut entered =
            catch_bug(BUG_INPUTS, || terminal::enter(&mut self.lab, text, &self.client, on_progress))?;
        self.saver.note_session(&self.lab);
        if !self.arguments.save.as_deref().is_some_and(files::is_stream) {
            // The session goes on, so that `save FILE` can still write it elsewhere.
            self.saver.flush().unwrap_or_else(|failure| output::print_failure(&failure));
        }
        let files_to_edit = editor::take_requests(&mut entered.exchanges);
        entered.show(&self.lab, self.locale)?;
        Ok(files_to_edit)
    }

    fn enter_piped(&mut self, text: &str) -> Result<Vec<Exchange>, CliError> {
        self.saver.begin_script(&self.lab, text);
        let on_progress = &mut |progress| self.saver.note_progress(progress);
        let exchanges =
            catch_bug(BUG_INPUTS, || self.lab.enter_with_progress(text, &self.client, on_progress))?;
        self.saver.note_session(&self.lab);
        Ok(exchanges)
    }

    fn save(&self, path: &Path) -> Result<(), CliError> {
        self.saver.save_as(path, &self.lab)?;
        self.remark_on_saved(path);
        Ok(())
    }

    fn remark_on_saved(&self, path: &Path) {
        if files::is_standard_output(path) {
            return;
        }
        output::print_remark(&say!(self.locale, "shell-saved", file = path.display().to_string()));
        if self.lab.has_read_files()
            && !files::is_in_same_folder(path, &Path::new(&self.client.folder).join("file"))
        {
            output::print_remark(&say!(self.locale, "shell-saved-elsewhere", folder = self.client.folder));
        }
    }
}

/// An error if any line was not understood, and otherwise the status of the last line.
fn status_of_script(exchanges: &[Exchange]) -> Result<ExitStatus, CliError> {
    if let Some(mistake) = exchanges.iter().find(|exchange| exchange.is_mistake) {
        let line = mistake.line.lines().next().unwrap_or_default();
        let problem = format!("the shell did not understand `{line}`");
        return Err(CliError::refused(problem, "see the error above; all other lines have run"));
    }
    let has_failed = exchanges.last().is_some_and(|last| last.exit != 0);
    Ok(if has_failed { ExitStatus::Failed } else { ExitStatus::Passed })
}

/// The file of `save FILE`: the one command that reaches this machine, and therefore no part of the lab shell.
fn save_command(line: &str) -> Option<&Path> {
    // The help of docker has a row for `save`, with a gap before its description.
    let is_row = |rest: &str| rest.starts_with(' ') && rest.trim().contains(' ');
    let name = line.trim().strip_prefix("save ").filter(|name| !name.contains('\n') && !is_row(name))?;
    Some(Path::new(name.trim().trim_matches(['"', '\''])))
}
