//! What proves that a command has written a file, and that nobody has edited it since.
use std::fmt;
use std::io;
use std::path::{Path, PathBuf};

use ring::digest::{Context, SHA256};

use super::paths::{canonical, parent};

/// What precedes a receipt inside of a file.
const MARK: &str = "swarm-sim receipt: ";
/// Stands for the input of a file that has none, or one without a path.
const NO_INPUT: &str = "-";
const CHECKSUM_BYTES: usize = 16;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Receipt {
    pub(super) command: String,
    /// See [`InputPaths::tag_for`].
    pub(super) input: Option<String>,
    pub(super) checksum: String,
}

/// Where a format has room for its own receipt.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Stamp {
    /// A last line that begins like this.
    Comment(&'static str),
    /// A key of the first object of a dump, after its mark.
    DumpKey,
}

/// The inputs from which a command makes its outputs, as the user has named them.
#[derive(Clone, Default)]
pub(crate) struct InputPaths(Vec<PathBuf>);

/// The checksum of what is written to it.
pub(super) struct Checksum(Context);

impl Receipt {
    /// Reads what `Display` writes, at the start of a text.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let mut words = text.splitn(3, ' ');
        let (command, input) = (words.next()?, words.next()?);
        let checksum = words.next()?.get(..2 * CHECKSUM_BYTES)?;
        let input = (input != NO_INPUT).then(|| input.to_owned());
        Some(Receipt { command: command.to_owned(), input, checksum: checksum.to_owned() })
    }

    /// The receipt inside of a file, and whether the rest of the file still matches it.
    pub(super) fn inside(text: &str) -> Option<(Self, bool)> {
        let Some(receipt) = Receipt::parse(text.split_once(MARK)?.1) else {
            return Some((Receipt { command: String::new(), input: None, checksum: String::new() }, false));
        };
        let is_intact = checksum_of_text(&text.replacen(&receipt.checksum, "", 1)) == receipt.checksum;
        Some((receipt, is_intact))
    }
}

impl fmt::Display for Receipt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} {}", self.command, self.input.as_deref().unwrap_or(NO_INPUT), self.checksum)
    }
}

impl Stamp {
    /// A text with its receipt inside.
    pub(super) fn apply(self, text: &str, command: &str, input: Option<String>) -> String {
        let with = |receipt: &Receipt| match self {
            Stamp::Comment(start) => {
                // A scenario can be made from one that was written earlier.
                let is_receipt =
                    |line: &&str| line.strip_prefix(start).is_some_and(|rest| rest.starts_with(MARK));
                let kept: String = text.split_inclusive('\n').filter(|line| !is_receipt(line)).collect();
                let line_end = if kept.ends_with('\n') { "" } else { "\n" };
                format!("{kept}{line_end}{start}{MARK}{receipt}\n")
            }
            Stamp::DumpKey => text.replacen(',', &format!(",\"Receipt\":\"{MARK}{receipt}\","), 1),
        };
        let mut receipt = Receipt { command: command.to_owned(), input, checksum: String::new() };
        receipt.checksum = checksum_of_text(&with(&receipt));
        with(&receipt)
    }
}

/// Git may change the ends of lines, which is no edit.
fn checksum_of_text(text: &str) -> String {
    let mut checksum = Checksum::default();
    text.split('\r').for_each(|part| checksum.add(part.as_bytes()));
    checksum.finish()
}

impl InputPaths {
    pub(crate) fn new<P: Into<PathBuf>>(names: impl IntoIterator<Item = P>) -> Self {
        InputPaths(names.into_iter().map(Into::into).collect())
    }

    /// Ties an output and its name to these inputs, also after their common folder has moved. `None` if an input comes from a
    /// pipe, because the next one may be anything.
    pub(super) fn tag_for(&self, output: &Path) -> Option<String> {
        let folder = canonical(parent(output));
        let mut checksum = Checksum::default();
        checksum.add(output.file_name()?.as_encoded_bytes());
        for input in &self.0 {
            let is_built_in = !input.is_file() && input.to_str().and_then(scenarios::library::text).is_some();
            let is_file =
                input.is_file() && !input.starts_with("/dev/fd") && !input.starts_with("/dev/stdin");
            let path = match (is_file, is_built_in) {
                (true, _) => relative_to(&folder, &canonical(input)),
                (false, true) => input.clone(),
                (false, false) => return None,
            };
            checksum.add(b"\0");
            for part in &path {
                checksum.add(b"/");
                checksum.add(part.as_encoded_bytes());
            }
        }
        (!self.0.is_empty()).then(|| checksum.finish()[..CHECKSUM_BYTES].to_owned())
    }
}

/// The way from a folder to a file. Both paths are canonical.
fn relative_to(folder: &Path, file: &Path) -> PathBuf {
    let shared = folder.iter().zip(file).take_while(|(first, second)| first == second).count();
    let up = folder.iter().skip(shared).map(|_| "..".as_ref());
    up.chain(file.iter().skip(shared)).collect()
}

impl Default for Checksum {
    fn default() -> Self {
        Checksum(Context::new(&SHA256))
    }
}

impl Checksum {
    pub(super) fn of_file(path: &Path) -> io::Result<String> {
        let mut checksum = Checksum::default();
        io::copy(&mut std::fs::File::open(path)?, &mut checksum)?;
        Ok(checksum.finish())
    }

    fn add(&mut self, bytes: &[u8]) {
        self.0.update(bytes);
    }

    fn finish(self) -> String {
        self.0.finish().as_ref()[..CHECKSUM_BYTES].iter().map(|byte| format!("{byte:02x}")).collect()
    }
}

impl io::Write for Checksum {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.add(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
