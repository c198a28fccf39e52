//! Reads the lines of the lab shell from a terminal, with history and completion, and prints what they print.
use std::sync::atomic::Ordering;

use reports::locale::Locale;
use reports::{Text, Tone, say};
use rustyline::completion::Completer;
use rustyline::error::ReadlineError;
use rustyline::highlight::Highlighter;
use rustyline::hint::Hinter;
use rustyline::history::MemHistory;
use rustyline::validate::Validator;
use rustyline::{CompletionType, Config, Context, Editor, Helper};
use scenarios::lab::draft::Progress;
use scenarios::lab::{self, Exchange, Lab, Printed};
use sim_core::metrics::ObjectIndex;
use stacks::Client;

use crate::failure::CliError;
use crate::secrets;
use crate::{output, signals};

/// The prompt of a line that continues a statement.
const CONTINUED: &str = "> ";

/// A line editor. Its history is not saved: lines can have secrets.
pub(crate) struct Terminal(Editor<Names, MemHistory>);

/// Completes commands, and the names in a cluster.
struct Names(ObjectIndex);

impl Terminal {
    /// From now on, Ctrl-C does not end the program.
    pub(crate) fn new() -> Result<Self, CliError> {
        signals::catch_ctrl_c();
        let config = Config::builder().completion_type(CompletionType::List).auto_add_history(true).build();
        let editor = Editor::with_history(config.clone(), MemHistory::with_config(&config));
        editor.map(Terminal).map_err(unusable)
    }

    /// Reads one line, or what is pasted at once. Empty after Ctrl-C, and `None` at the end of the input.
    pub(crate) fn ask(&mut self, prompt: &str) -> Result<Option<String>, CliError> {
        match self.0.readline(prompt) {
            Ok(line) => Ok(Some(line)),
            Err(ReadlineError::Interrupted) => Ok(Some(String::new())),
            Err(ReadlineError::Eof) => Ok(None),
            Err(error) => Err(unusable(error)),
        }
    }

    /// Reads lines at the prompt of a lab until their last statement is complete. Ctrl-C drops them.
    pub(crate) fn read(&mut self, lab: &Lab) -> Result<Option<String>, CliError> {
        self.0.set_helper(Some(Names(lab.cluster().objects().clone())));
        let Some(mut text) = self.ask(&lab.prompt())? else { return Ok(None) };
        while lab::is_incomplete(&text) {
            match self.0.readline(CONTINUED) {
                Ok(line) => text = text + "\n" + &line,
                Err(ReadlineError::Interrupted) => return Ok(Some(String::new())),
                Err(ReadlineError::Eof) => break,
                Err(error) => return Err(unusable(error)),
            }
        }
        if text.trim() == "clear" {
            self.0.clear_screen().map_err(unusable)?;
        }
        Ok(Some(text))
    }
}

fn unusable(error: ReadlineError) -> CliError {
    CliError::refused(
        format!("cannot read from the terminal: {error}"),
        "give the lines through a pipe instead",
    )
}

/// What became of lines that were typed or pasted.
pub(crate) struct Entered<'a> {
    /// The lines that have taken effect: all, or those before an interrupted one.
    pub(crate) text: &'a str,
    pub(crate) exchanges: Vec<Exchange>,
    was_interrupted: bool,
}

/// Runs typed lines. Ctrl-C undoes the one that is running, and drops those after it.
pub(crate) fn enter<'a>(
    lab: &mut Lab,
    text: &'a str,
    client: &Client<'_>,
    on_progress: &mut dyn FnMut(Progress),
) -> Entered<'a> {
    signals::CTRL_C_PRESSED.store(false, Ordering::SeqCst);
    let (finished, exchanges) = lab.enter_interruptibly(text, client, &signals::CTRL_C_PRESSED, on_progress);
    Entered { text: finished, exchanges, was_interrupted: finished != text }
}

impl Entered<'_> {
    /// Prints the output of the lines, and a remark if one was interrupted.
    pub(crate) fn show(&self, lab: &Lab, locale: Locale) -> Result<(), CliError> {
        if !self.was_interrupted {
            return show(lab, &self.exchanges, true, locale);
        }
        // The terminal has echoed `^C`.
        output::print_plain("\n")?;
        show(lab, &self.exchanges, false, locale)?;
        let mut remark = Text::new();
        remark.push(Tone::Faint, format!("# {}\n", say!(locale, "shell-undone")));
        output::print(&remark)
    }
}

/// Prints lines and all their output to standard output, as a terminal shows them. A single line that `is_typed` is on the
/// screen already; others get their prompt.
pub(crate) fn show(
    lab: &Lab,
    exchanges: &[Exchange],
    is_typed: bool,
    locale: Locale,
) -> Result<(), CliError> {
    secrets::allow_printed(exchanges);
    let mut text = Text::new();
    for exchange in exchanges {
        if !is_typed || exchanges.len() > 1 {
            let host = lab.cluster().objects().names().host(exchange.host);
            let line = exchange.line.replace('\n', &format!("\n{CONTINUED}"));
            text.push(
                Tone::Command,
                sim_core::model::setup::shell::prompt(host, exchange.container.as_deref()) + &line,
            );
            text.end_line();
        }
        text.append(reports::shell::output(exchange, locale));
    }
    output::print(&text)
}

/// Prints the standard output of lines to standard output, and the rest to standard error.
pub(crate) fn pass_on(exchanges: &[Exchange], locale: Locale) -> Result<(), CliError> {
    secrets::allow_printed(exchanges);
    for piece in exchanges.iter().flat_map(|exchange| &exchange.output) {
        let text = reports::shell::printed(piece, locale);
        match matches!(piece, Printed::Out(_)) {
            true => output::print(&text)?,
            false => output::print_aside(&text),
        }
    }
    Ok(())
}

impl Completer for Names {
    type Candidate = String;

    fn complete(
        &self,
        line: &str,
        cursor: usize,
        _: &Context<'_>,
    ) -> rustyline::Result<(usize, Vec<String>)> {
        let before = &line[..cursor];
        let start = before.rfind([' ', '|', ';', '&', '(', '`']).map_or(0, |at| at + 1);
        let words = lab::completions(before, &self.0);
        Ok((start, words.into_iter().map(|word| word + " ").collect()))
    }
}

impl Hinter for Names {
    type Hint = String;
}

impl Highlighter for Names {}

impl Validator for Names {}

impl Helper for Names {}
