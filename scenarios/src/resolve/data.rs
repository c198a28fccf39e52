//! `data` of an image, and the folders that hosts share.
use sim_core::model::setup::{DataBehaviour, DataVersion, Reads, SecondWriter};

use super::cluster::read_folder;
use super::images::read_exit;
use super::reader::{HERE, Reader, word};
use crate::error::{Location, Problem};
use crate::file::{DataFile, NameList};
use crate::limits;
use crate::yaml::Spanned;

const SECOND_WRITERS: [(&str, SecondWriter); 3] =
    [("fails", SecondWriter::Fails), ("damages", SecondWriter::Damages), ("shares", SecondWriter::Shares)];
const READS: [(&str, Reads); 5] = [
    ("any", Reads::Any),
    ("same_major", Reads::SameMajor),
    ("same_minor", Reads::SameMinor),
    ("previous_major", Reads::PreviousMajor),
    ("older", Reads::Older),
];

pub(super) fn of_image(reader: &mut Reader<'_>, file: &Spanned<DataFile>) -> DataBehaviour {
    let DataFile {
        paths,
        variable,
        per_hostname,
        commands,
        volumes,
        second_writer,
        reads,
        version,
        exit,
        requires,
        after_overlap,
    } = &file.value;
    let errors = reader.errors.len();
    let mut data = DataBehaviour::default();
    data.volumes = folders(reader, volumes.as_ref(), "volumes");
    data.paths = match paths {
        Some(paths) => folders(reader, Some(paths), "paths"),
        None => data.volumes.clone(),
    };
    let has_rules =
        variable.is_some() || second_writer.is_some() || reads.is_some() || after_overlap.is_some();
    if data.paths.is_empty() && has_rules && reader.errors.len() == errors {
        let problem = Problem::Contradiction("`data` does not say where the data is");
        reader.fail(reader.place(file.at, HERE), problem, "add the folder, such as `paths: [/data]`");
    }
    data.variable = reader.given(variable, "variable", Reader::plain_name);
    data.per_hostname = reader.given(per_hostname, "per_hostname", Reader::boolean).unwrap_or(false);
    let commands = commands.iter().flat_map(NameList::texts);
    data.commands.extend(reader.each(commands, "commands", Reader::plain_name));
    data.second_writer =
        reader.given(second_writer, "second_writer", word("outcome of a second writer", &SECOND_WRITERS));
    let reads = reader.given(reads, "reads", |reader, text, at| {
        let Some((oldest, newest)) = text.split_once("..") else {
            return reader.word(text, at, "rule for versions", &READS);
        };
        if newest.is_empty() {
            return read_version(reader, oldest, at).map(Reads::Since);
        }
        let (oldest, newest) = (read_version(reader, oldest, at)?, read_version(reader, newest, at)?);
        if !Reads::Older.allows(newest, oldest) {
            let problem = Problem::Invalid { what: "range of versions", text: text.to_owned() };
            reader.fail(at.clone(), problem, "write the oldest version first, such as `8.0..8.4`");
        }
        Some(Reads::Between(oldest, newest))
    });
    data.reads = reads.unwrap_or(data.reads);
    data.version = reader.given(version, "version", read_version);
    data.exit = exit.as_ref().and_then(|exit| read_exit(reader, exit)).unwrap_or(data.exit);
    data.requires.extend(reader.each(
        requires.iter().flat_map(NameList::texts),
        "requires",
        Reader::plain_name,
    ));
    data.after_overlap = after_overlap.as_ref().and_then(|exit| read_exit(reader, exit));
    data
}

/// A list of absolute paths, each of them once.
pub(super) fn folders(reader: &mut Reader<'_>, list: Option<&NameList>, key: &str) -> Vec<String> {
    let Some(list) = list else { return Vec::new() };
    if let Err(exceeded) = limits::DATA_FOLDERS.check(list.texts().len() as u64) {
        reader.exceed(reader.place(list.at(), key), exceeded);
        return Vec::new();
    }
    let mut folders = Vec::new();
    for text in list.texts() {
        let folder = reader.given(text, key, read_folder).filter(|folder| !folders.contains(folder));
        folders.extend(folder);
    }
    folders
}

fn read_version(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<DataVersion> {
    let help = "write one or two numbers, such as `17` or `8.4`";
    DataVersion::parse(text).or_else(|| reader.invalid(text, at, "version", help))
}
