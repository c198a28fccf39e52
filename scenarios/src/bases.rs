//! A scenario with its bases as one text and one tree, and the way back from there to each file.
use std::sync::Arc;

use sim_core::kernel::SortedMap;

use crate::error::FileText;
use crate::yaml::YamlNode;

/// For each list at the top level, the index that each of its items has in its own file.
pub(crate) type WrittenIndices = SortedMap<String, Vec<usize>>;

/// The text of a scenario, followed by those of its bases.
pub(crate) struct Joined {
    pub(crate) text: String,
    pub(crate) bases: Arc<Bases>,
}

/// The files that a scenario extends.
#[derive(Debug)]
pub(crate) struct Bases {
    /// In the order of the joined text: its own base first.
    pub(crate) files: Vec<BaseFile>,
    /// The merged tree of the scenario and its bases.
    pub(crate) root: YamlNode,
    pub(crate) written_indices: WrittenIndices,
}

/// One of the files that a scenario extends.
#[derive(Debug)]
pub(crate) struct BaseFile {
    /// Its name in messages.
    pub(crate) name: String,
    /// The number of lines before it in the joined text.
    pub(crate) lines_before: usize,
    pub(crate) text: FileText,
}

impl Bases {
    /// The base that has a line of the joined text. None for a line of the scenario itself.
    pub(crate) fn file_of(&self, line: usize) -> Option<&BaseFile> {
        self.files.iter().rfind(|file| file.lines_before < line)
    }

    /// A JSON pointer into the merged tree, with the index that its item has in its own file.
    pub(crate) fn written_pointer(&self, pointer: &str) -> Option<String> {
        let mut parts: Vec<&str> = pointer.split('/').collect();
        let merged_index: usize = parts.get(2)?.parse().ok()?;
        let written = self.written_indices.get(parts[1])?.get(merged_index)?.to_string();
        parts[2] = &written;
        Some(parts.join("/"))
    }
}
