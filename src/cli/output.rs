//! Standard output and standard error, with colours on a terminal.
//!
//! `anstream` removes colours in pipes and files, and if `NO_COLOR` is set.
use std::io::{BufWriter, Write};

use anstream::stream::{AsLockedWrite, RawStream};
use anstream::{AutoStream, ColorChoice};
use anstyle::{AnsiColor, Style};
use reports::{Text, Tone};
use scenarios::ScenarioErrors;

use crate::failure::CliError;

const ERROR: Style = AnsiColor::Red.on_default().bold();
const HELP: Style = AnsiColor::Cyan.on_default();
const STRONG: Style = Style::new().bold();

/// The width of output that does not go to a terminal. Clap uses the same for its help.
const WIDTH_DEFAULT: usize = 100;

/// The columns that standard output has: `COLUMNS` if that is set, otherwise the width of the terminal.
pub(crate) fn width() -> usize {
    let variable = std::env::var("COLUMNS").ok().and_then(|columns| columns.parse().ok());
    let terminal =
        || terminal_size::terminal_size_of(std::io::stdout()).map(|(width, _)| usize::from(width.0));
    variable.filter(|columns| *columns > 0).or_else(terminal).unwrap_or(WIDTH_DEFAULT)
}

/// Prints a text with a colour for each tone.
pub(crate) fn print(text: &Text) -> Result<(), CliError> {
    write_text(anstream::stdout().lock(), text).map_err(CliError::stdout)
}

/// Prints a text to standard error, because standard output has another use. Write errors are ignored.
pub(crate) fn print_aside(text: &Text) {
    let _ = write_text(anstream::stderr().lock(), text);
}

fn write_text(out: AutoStream<impl RawStream + AsLockedWrite>, text: &Text) -> std::io::Result<()> {
    if out.current_choice() == ColorChoice::Never {
        // Buffered, because the stream that strips colours writes each part separately.
        let mut plain = AutoStream::never(Vec::new());
        write_spans(&mut plain, text)?;
        let mut out = out.into_inner();
        out.write_all(&plain.into_inner())?;
        return out.flush();
    }
    let mut out = BufWriter::new(out);
    write_spans(&mut out, text)?;
    out.flush()
}

fn write_spans(out: &mut impl Write, text: &Text) -> std::io::Result<()> {
    for (tone, part) in text.spans() {
        let style = style(tone);
        if style == Style::new() {
            write!(out, "{part}")?;
        } else {
            write!(out, "{style}{part}{style:#}")?;
        }
    }
    Ok(())
}

/// Prints a text without changes.
pub(crate) fn print_plain(text: &str) -> Result<(), CliError> {
    let mut stdout = std::io::stdout().lock();
    stdout.write_all(text.as_bytes()).and_then(|()| stdout.flush()).map_err(CliError::stdout)
}

/// Prints a remark to standard error. Write errors are ignored.
pub(crate) fn print_remark(remark: &str) {
    let _ = writeln!(anstream::stderr().lock(), "{remark}");
}

/// Prints an error to standard error. Write errors are ignored.
pub(crate) fn print_failure(failure: &CliError) {
    let mut stderr = anstream::stderr().lock();
    let (problem, help) = match failure {
        CliError::Scenarios(files) => {
            let _ = files.iter().try_for_each(|errors| write_errors(&mut stderr, errors));
            return;
        }
        CliError::File { path, action, error } => {
            (format!("cannot {action} {}: {error}", path.display()), "")
        }
        CliError::Refused { problem, help } => (problem.clone(), help.as_str()),
        CliError::Bug { run } => {
            ("internal error: an assertion in the simulator failed".to_owned(), run.as_str())
        }
        CliError::BrokenPipe => return,
    };
    let _ = writeln!(stderr, "{ERROR}error{ERROR:#}: {problem}");
    if !help.is_empty() {
        let _ = writeln!(stderr, "{HELP}help{HELP:#}: {help}");
    }
}

/// Prints errors in a scenario like a compiler. They are plain text; only parts of them are coloured.
fn write_errors(stderr: &mut impl Write, errors: &ScenarioErrors) -> std::io::Result<()> {
    for line in errors.to_string().lines() {
        let (margin, content) = line.split_once('|').unwrap_or(("", ""));
        let is_mark =
            margin.trim().is_empty() && !content.is_empty() && content.trim_matches([' ', '^']).is_empty();
        match line.strip_prefix("help: ") {
            Some(help) => writeln!(stderr, "{HELP}help{HELP:#}: {help}")?,
            None if is_mark => writeln!(stderr, "{margin}|{ERROR}{content}{ERROR:#}")?,
            None if line.starts_with(' ') || line.is_empty() => writeln!(stderr, "{line}")?,
            None => writeln!(stderr, "{ERROR}error{ERROR:#}: {STRONG}{line}{STRONG:#}")?,
        }
    }
    Ok(())
}

fn style(tone: Tone) -> Style {
    match tone {
        Tone::Plain => Style::new(),
        Tone::Heading => STRONG,
        Tone::Faint => Style::new().dimmed(),
        Tone::Command => AnsiColor::Cyan.on_default(),
        Tone::Fault => AnsiColor::Yellow.on_default().bold(),
        Tone::Good => AnsiColor::Green.on_default(),
        Tone::Bad => AnsiColor::Red.on_default().bold(),
    }
}
