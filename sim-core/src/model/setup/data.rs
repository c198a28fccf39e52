//! Where the program of an image keeps its data, and what it tolerates there (spec volumes 3).
use shell::{Call, file_name, is_shell, outline, script_at};

use super::Exit;
use crate::kernel::{SimDuration, StateDigest};
use crate::model::ContainerSpec;
use crate::model::fact::FactPart;
use crate::model::image::ImageReference;

/// The data of an image's program. The default is an image about whose data nothing is known.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DataBehaviour {
    /// The folders in the container where the program keeps its data.
    pub paths: Vec<String>,
    /// The environment variable whose value replaces the first path, such as `PGDATA`.
    pub variable: Option<String>,
    /// True if the program keeps its data in a folder that is named after the host name of its container.
    pub per_hostname: bool,
    /// The first arguments with which a container runs the program, and not a tool of the image. Empty if all do.
    pub commands: Vec<String>,
    /// The `VOLUME` lines of the image. Each gets an anonymous volume, unless the service mounts something right there.
    pub volumes: Vec<String>,
    /// What happens if the program starts while another one has its data open. `None` if that is not known.
    pub second_writer: Option<SecondWriter>,
    /// The versions whose data the program can read.
    pub reads: Reads,
    /// The version of the program, if its tag has no number.
    pub version: Option<DataVersion>,
    /// How the program ends if it cannot use its data. Default: with code 1, after half a second.
    pub exit: Exit,
    /// The environment variables of which the program needs one to start without data. Each may also end in `_FILE`.
    pub requires: Vec<String>,
    /// How the program ends if it has started beside its predecessor, which removes their lock file when it stops.
    pub after_overlap: Option<Exit>,
}

impl Default for DataBehaviour {
    fn default() -> Self {
        DataBehaviour {
            paths: Vec::new(),
            variable: None,
            per_hostname: false,
            commands: Vec::new(),
            volumes: Vec::new(),
            second_writer: None,
            reads: Reads::Any,
            version: None,
            exit: Exit { code: 1, after: SimDuration::from_millis(500) },
            requires: Vec::new(),
            after_overlap: None,
        }
    }
}

impl DataBehaviour {
    /// The first of the [required](DataBehaviour::requires) variables, if a container runs the program and has a value for none.
    #[must_use]
    pub fn missing_variable(&self, container: &ContainerSpec) -> Option<&str> {
        let first = self.requires.first()?;
        let is_required = |(name, value): (&str, &str)| {
            !value.is_empty()
                && self.requires.iter().any(|required| required == name.trim_end_matches("_FILE"))
        };
        // The entry point of the image makes this check, and a script may set the variable.
        let is_checked = container.command.is_empty()
            && last_of_script(container).is_empty()
            && runs_program(container, &self.commands);
        (is_checked && !container.env.iter().filter_map(|variable| variable.split_once('=')).any(is_required))
            .then_some(first)
    }

    /// False if it only requires variables, and a container has them.
    pub(crate) fn applies_to(&self, container: &ContainerSpec) -> bool {
        self.requires.is_empty()
            || !self.paths.is_empty()
            || !self.volumes.is_empty()
            || self.missing_variable(container).is_some()
    }

    /// The version of an image with this behaviour: that of its tag, or else the given one.
    #[must_use]
    pub fn version_of(&self, reference: &str) -> Option<DataVersion> {
        ImageReference::parse(reference)
            .and_then(|image| DataVersion::parse(image.version()))
            .or(self.version)
    }
}

/// True if a container runs the program of its image, whose [commands](DataBehaviour::commands) are given. Another entry
/// point or command is usually a tool of the image, such as a backup. Flags go to the program. A shell runs it if
/// that is the last command of its script.
#[must_use]
pub fn runs_program(container: &ContainerSpec, commands: &[String]) -> bool {
    let is_own = |first: &String| {
        let name = file_name(first);
        // A file is what the program reads, such as `redis.conf`.
        first.starts_with('-') || name.ends_with(".conf") || commands.iter().any(|command| command == name)
    };
    let is_program = |call: &Call| {
        let mut words = call.words.iter().skip_while(|word| *word == "exec" || word.contains('='));
        words.next().is_some_and(|first| commands.iter().any(|command| command == file_name(first)))
            && words.next().is_none_or(is_own)
    };
    if last_of_script(container).iter().any(is_program) {
        return true;
    }
    match container.command.first() {
        Some(entry_point) => is_own(entry_point) && container.args.first().is_none_or(is_own),
        None => commands.is_empty() || container.args.first().is_none_or(is_own),
    }
}

/// The commands after the last `;` or `&&`, if a container runs `sh -c SCRIPT`.
fn last_of_script(container: &ContainerSpec) -> Vec<Call> {
    let words: Vec<&String> = container.command.iter().chain(&container.args).collect();
    let script = script_at(&words).filter(|_| is_shell(words[0]));
    let mut calls = script.map(|place| outline(words[place])).unwrap_or_default();
    calls.split_off(calls.iter().rposition(|call| matches!(call.after, ";" | "&&")).unwrap_or_default())
}

/// What happens if a program starts while another one has its data open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, FactPart, StateDigest)]
#[non_exhaustive]
pub enum SecondWriter {
    /// It meets a lock and exits.
    Fails,
    /// Both write, which damages the data.
    Damages,
    /// Both write, and no harm is done.
    Shares,
}

/// The versions whose data a program can read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reads {
    /// Data of any version.
    Any,
    /// Data of the same major version.
    SameMajor,
    /// Data of the same major and minor version.
    SameMinor,
    /// Data of the same or the previous major version.
    PreviousMajor,
    /// Data of its own and of all older versions, compared by major and minor version.
    Older,
    /// Data of the versions in this range, compared by major and minor version.
    Between(DataVersion, DataVersion),
    /// Data of this version and of later ones, up to its own.
    Since(DataVersion),
}

impl Reads {
    /// True if a program of version `reader` can read what one of version `written` has left.
    #[must_use]
    pub fn allows(self, reader: DataVersion, written: DataVersion) -> bool {
        // A tag without a second number stands for any.
        let (own_minor, written_minor) = reader.minor.zip(written.minor).unwrap_or_default();
        match self {
            Reads::Any => true,
            Reads::SameMajor => reader.major == written.major,
            Reads::SameMinor => (reader.major, own_minor) == (written.major, written_minor),
            Reads::PreviousMajor => matches!(reader.major.checked_sub(written.major), Some(0 | 1)),
            Reads::Older => (reader.major, own_minor) >= (written.major, written_minor),
            Reads::Since(oldest) => Reads::Between(oldest, reader).allows(reader, written),
            Reads::Between(oldest, newest) => {
                Reads::Older.allows(written, oldest) && Reads::Older.allows(newest, written)
            }
        }
    }

    /// True if the rule names the versions that are readable. The others only rule out some, or none.
    #[must_use]
    pub fn is_complete(self) -> bool {
        match self {
            Reads::Any | Reads::Older | Reads::Since(_) => false,
            Reads::SameMajor | Reads::SameMinor | Reads::PreviousMajor | Reads::Between(..) => true,
        }
    }
}

/// The numbers of a version that decide about the format of data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DataVersion {
    pub(crate) major: u32,
    minor: Option<u32>,
}

impl DataVersion {
    /// The version at the beginning of a tag, such as `16`, `8.4.2-oracle` or `v3.1`. `None` for `latest` and the like.
    #[must_use]
    pub fn parse(tag: &str) -> Option<Self> {
        let numbers = tag.strip_prefix('v').unwrap_or(tag).split(['-', '_']).next()?;
        let mut numbers = numbers.split('.').map(|number| number.parse().ok());
        Some(DataVersion { major: numbers.next()??, minor: numbers.next().flatten() })
    }
}
