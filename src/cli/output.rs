//! Standard output and standard error, with colours on a terminal.
//!
//! All that the program prints passes through here, where its secrets are masked.
//!
//! `anstream` removes colours in pipes and files, and if `NO_COLOR` is set. If the reader of a pipe has gone, nothing more
//! is printed, but the command goes on: it still writes its files, and its exit code is still its verdict.
use std::borrow::Cow;
use std::ffi::OsString;
use std::io::{BufWriter, IsTerminal, Write};
use std::path::Path;

use anstream::stream::{AsLockedWrite, RawStream};
use anstream::{AutoStream, ColorChoice};
use anstyle::{AnsiColor, Style};
use reports::document::{Block, terminal};
use reports::wording::text::Screen;
use reports::{Text, Tone};
use scenarios::limits::Exceeded;

use crate::failure::CliError;
use crate::secrets::{self, Masked};

/// The width of output that does not go to a terminal. Clap uses the same for its help.
const WIDTH_DEFAULT: usize = 100;

/// The columns that standard output has: `COLUMNS` if that is set, otherwise the width of the terminal.
pub(crate) fn width() -> usize {
    let variable = std::env::var("COLUMNS").ok().and_then(|columns| columns.parse().ok());
    let terminal =
        || terminal_size::terminal_size_of(std::io::stdout()).map(|(width, _)| usize::from(width.0));
    variable.filter(|columns| *columns > 0).or_else(terminal).unwrap_or(WIDTH_DEFAULT)
}

/// The size of the terminal. `None` if standard output goes to a pipe or a file.
pub(crate) fn screen() -> Option<Screen> {
    let rows =
        terminal_size::terminal_size_of(std::io::stdout()).map_or(0, |(_, height)| usize::from(height.0));
    std::io::stdout().is_terminal().then(|| Screen::new(width(), rows))
}

/// A path as an argument of a command that the user can paste into a shell.
pub(crate) fn quoted(path: impl AsRef<Path>) -> String {
    let name = path.as_ref().to_string_lossy();
    let looks_like_flag = name.starts_with('-') && name != "-";
    let prefix = if looks_like_flag { "./" } else { "" };
    scenarios::shell::quote_for_terminal(&format!("{prefix}{name}"))
}

/// A word of the command line as the user may have typed it.
pub(crate) fn quoted_word(word: OsString) -> String {
    scenarios::shell::quote_for_terminal(&word.to_string_lossy())
}

/// Prints a text with a colour for each tone.
pub(crate) fn print(text: &Text) -> Result<(), CliError> {
    ignore_closed_pipe(write_text(anstream::stdout().lock(), text)).map_err(CliError::stdout)
}

/// Prints a document to standard output, wrapped to its width.
pub(crate) fn print_blocks(blocks: &[Block]) -> Result<(), CliError> {
    print(&terminal::text_of_width(blocks, width()))
}

/// A reader may close its pipe early, as `head` does.
pub(crate) fn ignore_closed_pipe(written: std::io::Result<()>) -> std::io::Result<()> {
    match written {
        Err(error) if error.kind() == std::io::ErrorKind::BrokenPipe => Ok(()),
        written => written,
    }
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
        let part = secrets::mask(part);
        let part = escape_controls(&part);
        if style == Style::new() {
            write!(out, "{part}")?;
        } else {
            write!(out, "{style}{part}{style:#}")?;
        }
    }
    Ok(())
}

/// Escapes control characters as JSON does, except line feeds and tabs. They come from input, and a terminal would
/// take them for commands. That includes those that reverse the direction of the text after them.
pub(crate) fn escape_controls(text: &str) -> Cow<'_, str> {
    let is_escaped = |c: char| {
        c.is_control() && !matches!(c, '\n' | '\t')
            || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    if !text.contains(is_escaped) {
        return Cow::Borrowed(text);
    }
    let escape = |c: char| if is_escaped(c) { format!("\\u{:04x}", u32::from(c)) } else { c.to_string() };
    Cow::Owned(text.chars().map(escape).collect())
}

/// Prints a text without colours or escapes.
pub(crate) fn print_plain(text: &str) -> Result<(), CliError> {
    stream(|out| out.write_all(text.as_bytes()))
}

/// Prints a scenario with the secrets that it needs to run. If it may have any and goes to a file, only its owner can read that.
pub(crate) fn print_replay(text: &str) -> Result<(), CliError> {
    if secrets::are_in(text) {
        protect_standard_output();
    }
    let mut stdout = std::io::stdout().lock();
    let written = stdout.write_all(text.as_bytes()).and_then(|()| stdout.flush());
    ignore_closed_pipe(written).map_err(CliError::stdout)
}

/// Lets only its owner read the file that standard output is redirected to, if there is one.
pub(crate) fn protect_standard_output() {
    #[cfg(unix)]
    {
        use std::os::fd::AsFd;
        use std::os::unix::fs::PermissionsExt;

        let Ok(file) = std::io::stdout().as_fd().try_clone_to_owned().map(std::fs::File::from) else {
            return;
        };
        if file.metadata().is_ok_and(|data| data.is_file()) {
            // The file may belong to somebody else, who has then decided about it.
            let _ = file.set_permissions(std::fs::Permissions::from_mode(0o600));
        }
    }
}

/// Prints what a function writes piece by piece.
pub(crate) fn stream(content: impl FnOnce(&mut dyn Write) -> std::io::Result<()>) -> Result<(), CliError> {
    let mut stdout = Masked::new(std::io::stdout().lock());
    let written = content(&mut stdout).and_then(|()| stdout.flush());
    ignore_closed_pipe(written).map_err(CliError::stdout)
}

/// Like [`stream`], to standard error. Write errors are ignored.
pub(crate) fn stream_aside(content: impl FnOnce(&mut dyn Write) -> std::io::Result<()>) {
    let mut stderr = Masked::new(std::io::stderr().lock());
    let _ = content(&mut stderr).and_then(|()| stderr.flush());
}

/// Prints a remark to standard error. Write errors are ignored.
pub(crate) fn print_remark(remark: &str) {
    let _ = writeln!(anstream::stderr().lock(), "{}", escape_controls(&secrets::mask(remark)));
}

/// Prints an error to standard error. Write errors are ignored.
pub(crate) fn print_failure(failure: &CliError) {
    let mut label = Text::new();
    label.push(Tone::Bad, "error");
    label.plain(": ");
    let (problem, help) = match failure {
        CliError::Scenarios(files) => {
            return files.iter().for_each(|errors| print_aside(&errors.to_text(&label)));
        }
        CliError::File { path, action, error } => {
            let example =
                crate::examples::hint(path).filter(|_| error.kind() == std::io::ErrorKind::NotFound);
            let folder =
                (error.kind() == std::io::ErrorKind::IsADirectory).then_some("name a file in that folder");
            let limit = Exceeded::cause_of(error).map(Exceeded::help);
            let help = example.or(folder).or(limit).unwrap_or_default();
            (format!("cannot {action} {}: {error}", path.display()), help)
        }
        CliError::Refused { problem, help } => (problem.clone(), help.as_str()),
        CliError::Bug { help } => {
            ("internal error: an assertion in the simulator failed".to_owned(), help.as_str())
        }
    };
    let mut text = label;
    text.plain(format!("{problem}\n"));
    if !help.is_empty() {
        text.push(Tone::Command, "help");
        text.plain(format!(": {help}\n"));
    }
    print_aside(&text);
}

fn style(tone: Tone) -> Style {
    match tone {
        Tone::Plain => Style::new(),
        Tone::Heading => Style::new().bold(),
        Tone::Faint => Style::new().dimmed(),
        Tone::Command => AnsiColor::Cyan.on_default(),
        Tone::Fault => AnsiColor::Yellow.on_default().bold(),
        Tone::Good => AnsiColor::Green.on_default(),
        Tone::Bad => AnsiColor::Red.on_default().bold(),
    }
}
