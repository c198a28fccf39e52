//! Reads the files of a stack, with placeholders for what is unknown.
use std::cell::{Cell, RefCell};
use std::path::{Component, Path, PathBuf};

use scenarios::{deploy_of_objects, stack_deploy};
use sim_core::kernel::SortedSet;
use sim_core::model::Labels;
use sim_core::model::command::StackDeploy;
use sim_core::model::template::{self, TemplateValues};
use stacks::internal::path_text;
use stacks::{
    Client, DetailedError, ErrorKind, FileError, Objects, Placeholders, Stack, StackError, StackFile,
};

use super::fit::Fitter;
use super::{Inputs, placeholders};
use crate::unknown::{Missing, Unknown, UnknownSetting};

/// How often files are read to find variables whose default is invalid.
const PROBES_MAX: usize = 32;

/// The files of a deployment before or after the change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    Old,
    New,
}

/// Reads both sides with the same placeholders. The new one must come first.
pub(super) struct Reader<'a> {
    client: &'a Client<'a>,
    inputs: &'a Inputs,
    pub(super) fills_placeholders: bool,
    /// Variables that are unknown although they have a default.
    required: SortedSet<String>,
    pub(super) unknown: RefCell<Unknown>,
    /// The absolute paths of the files that the new side lacks.
    missing: RefCell<SortedSet<String>>,
    /// True once a file exists and cannot be read.
    pub(super) has_unreadable_file: Cell<bool>,
}

impl<'a> Reader<'a> {
    pub(super) fn new(client: &'a Client<'a>, inputs: &'a Inputs) -> Self {
        Reader {
            client,
            inputs,
            fills_placeholders: false,
            required: SortedSet::new(),
            unknown: RefCell::default(),
            missing: RefCell::default(),
            has_unreadable_file: Cell::new(false),
        }
    }

    pub(super) fn stack(
        &self,
        side: Side,
        files: &[StackFile],
    ) -> Result<(Stack, Vec<UnknownSetting>), DetailedError> {
        let filled =
            self.fills_placeholders.then(|| placeholders::filled(files, &mut self.unknown.borrow_mut()));
        let fitter = Fitter { unknown: &self.unknown, settings: RefCell::default() };
        let placeholders = self.inputs.allows_unknown.then_some(&fitter as &dyn Placeholders);
        let files = filled.as_deref().unwrap_or(files);
        let stack = self.with_client(side, |client| Stack::read_with(files, client, placeholders))?;
        Ok((stack, fitter.settings.into_inner()))
    }

    pub(super) fn objects(&self, side: Side, stack: &Stack, name: &str) -> Result<Objects, DetailedError> {
        Ok(self.with_client(side, |client| stack.objects(name, client))?)
    }

    /// Calls `work` with a client that has the folder, the variables and the files of one side.
    fn with_client<R>(&self, side: Side, work: impl FnOnce(&Client<'_>) -> R) -> R {
        let mut folder = self.client.folder.clone();
        let mut variables = self.client.variables.clone();
        if side == Side::Old {
            folder = self.inputs.old_folder.clone().unwrap_or(folder);
            variables.retain(|name, _| !self.inputs.added_variables.contains(name));
            variables.extend(self.inputs.old_variables.clone());
        }
        for name in &self.required {
            let word = self.unknown.borrow_mut().word(Missing::Variable(name.clone()));
            variables.entry(name.clone()).or_insert(word);
        }
        let files = |path: &str| self.file(side, &folder, path);
        // With the budget inside, a file beyond it counts as unreadable.
        Client { folder: folder.clone(), variables, files: &files }.with_file_budget(|client| {
            let files = |path: &str| {
                let result = (client.files)(path);
                self.has_unreadable_file
                    .set(self.has_unreadable_file.get() || matches!(result, Err(FileError::Other(_))));
                result
            };
            work(&Client { files: &files, ..client.clone() })
        })
    }

    /// The content of a referenced file on one side. If unknown values are allowed, a missing file gets a placeholder as
    /// its content, unless the change has deleted it from the repository.
    fn file(&self, side: Side, folder: &str, path: &str) -> Result<Vec<u8>, FileError> {
        let history = self.inputs.history.as_deref();
        let name = relative(folder, path);
        let found = match (side, history) {
            (Side::Old, _) if self.missing.borrow().contains(path) => Err(FileError::NotFound),
            (Side::Old, Some(history)) => {
                // If the stack has moved to another folder, its private files have moved with it.
                let now = [path.to_owned(), self.client.path_of(&name)];
                let all = std::iter::once(history.old_file(path));
                let mut all = all.chain(now.iter().map(|path| (self.client.files)(path)));
                all.find(|found| *found != Err(FileError::NotFound)).unwrap_or(Err(FileError::NotFound))
            }
            (Side::Old, None) | (Side::New, _) => (self.client.files)(path),
        };
        if found != Err(FileError::NotFound) || !self.inputs.allows_unknown {
            return found;
        }
        if side == Side::New {
            if history.is_some_and(|history| history.was_tracked(path) && !history.is_ignored(path)) {
                return found;
            }
            self.missing.borrow_mut().insert(path.to_owned());
        }
        Ok(self.unknown.borrow_mut().content(name))
    }

    /// Converts the files with a new reader, so that this one records nothing as unknown or missing.
    fn probe(
        &self,
        side: Side,
        files: &[StackFile],
        fills_placeholders: bool,
    ) -> Result<Objects, StackError> {
        let reader = Reader {
            fills_placeholders,
            required: self.required.clone(),
            ..Reader::new(self.client, self.inputs)
        };
        let (stack, _) = reader.stack(side, files)?;
        Ok(reader.objects(side, &stack, "stack")?)
    }

    /// Finds the unset variables whose empty default makes a value invalid, as in `${USER:-}/web`. They are set where the
    /// files are deployed.
    pub(super) fn require_variables(&mut self, side: Side, files: &[StackFile]) {
        let texts: Vec<_> =
            files.iter().map(|file| (&file.name, String::from_utf8_lossy(&file.contents))).collect();
        let variables = &self.client.variables;
        let unset = |line: &str| -> Vec<String> {
            let names = line.split("${").skip(1).filter_map(|rest| rest.split_once('}')?.0.strip_suffix('-'));
            let names =
                names.map(|name| name.trim_end_matches(':')).filter(|name| !variables.contains_key(*name));
            names
                .filter(|name| name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_'))
                .map(str::to_owned)
                .collect()
        };
        if !self.inputs.allows_unknown || texts.iter().all(|(_, text)| unset(text).is_empty()) {
            return;
        }
        // Only managers check constraints, and only proxies their labels.
        let is_checked_later = |line: &&str| {
            line.contains("node.") && (line.contains("==") || line.contains("!="))
                || ["traefik.", "caddy", "Host(", "HostSNI("].iter().any(|word| line.contains(word))
        };
        let lines = texts.iter().flat_map(|(_, text)| text.lines());
        self.required.extend(lines.filter(is_checked_later).flat_map(unset));
        for _ in 0..PROBES_MAX {
            let Err(StackError { at: Some(at), .. }) = self.probe(side, files, self.fills_placeholders)
            else {
                return;
            };
            let text = texts.iter().find(|(name, _)| **name == at.file);
            let line = text.and_then(|(_, text)| text.lines().nth(at.line.saturating_sub(1)));
            let count = self.required.len();
            self.required.extend(unset(line.unwrap_or_default()));
            if self.required.len() == count {
                return;
            }
        }
    }

    /// True if a script must fill in placeholders before docker accepts the files. A placeholder that only the new files
    /// have is a mistake. `is_deployed` says that the files run already.
    pub(super) fn needs_filling(&self, new: &[StackFile], old: &[StackFile], is_deployed: bool) -> bool {
        let has_any = |files: &[StackFile]| placeholders::filled(files, &mut Unknown::default()) != files;
        let mistake =
            |side, files: &[StackFile], fills_placeholders| match self.probe(side, files, fills_placeholders)
            {
                Ok(objects) if is_deployed || !old.is_empty() => invalid_template(&objects),
                Ok(_) => None,
                Err(error) => Some(error.message),
            };
        let helps = |side, files: &[StackFile]| {
            has_any(files)
                && mistake(side, files, false).is_some_and(|plain| Some(plain) != mistake(side, files, true))
        };
        let may_have_script = || old.is_empty() || has_any(old) && mistake(Side::Old, old, false).is_some();
        self.inputs.allows_unknown && (helps(Side::Old, old) || helps(Side::New, new) && may_have_script())
    }
}

/// True if the client refuses the old and the new files for the same mistake, wherever its line has moved.
pub(crate) fn has_same_refusal(
    name: &str,
    [new, old]: [&[StackFile]; 2],
    client: &Client<'_>,
    inputs: &Inputs,
) -> bool {
    let mut reader = Reader::new(client, inputs);
    reader.fills_placeholders = reader.needs_filling(new, old, false);
    reader.require_variables(Side::New, new);
    reader.require_variables(Side::Old, old);
    let mistake = |side, files: &[StackFile]| {
        let read = reader.stack(side, files);
        let read =
            read.and_then(|(stack, _)| deploy_of_objects(name, &stack, reader.objects(side, &stack, name)?));
        let StackError { kind, message, at, .. } = read.err()?.error;
        // A message about YAML has the number of a line, and does not say what is in it.
        Some((kind, at.filter(|_| kind == ErrorKind::Yaml).map_or(message, |at| at.excerpt)))
    };
    !old.is_empty() && mistake(Side::New, new).is_some_and(|new| Some(new) == mistake(Side::Old, old))
}

/// The first value that managers refuse as a template.
fn invalid_template(objects: &Objects) -> Option<String> {
    let containers = objects.services.iter().map(|service| &service.task_template.container_spec);
    let mut texts = containers.flat_map(|container| {
        let mounts = container.mounts.iter().flat_map(|mount| [&mount.source, &mount.target]);
        container.env.iter().chain([&container.hostname]).chain(mounts)
    });
    texts.find(|text| template::expand(text, &TemplateValues::same("name", &Labels::new())).is_err()).cloned()
}

/// The relative path from a folder to a file, with forward slashes. Both are given by absolute paths. A file on another
/// drive keeps its absolute path.
#[must_use]
pub fn relative(folder: &str, path: &str) -> String {
    let folder = Path::new(folder).components();
    let path = Path::new(path).components();
    let shared = folder.clone().zip(path.clone()).take_while(|(left, right)| left == right).count();
    let way: PathBuf = folder.skip(shared).map(|_| Component::ParentDir).chain(path.skip(shared)).collect();
    path_text(&way)
}

/// Refuses a name that docker refuses, before any file is read.
pub(super) fn check_name(name: &str) -> Result<(), StackError> {
    let empty = StackFile { name: String::new(), contents: b"services: {}".to_vec() };
    stack_deploy(name, &[empty], &Client::without_files()).map(drop)
}

/// A stack that is read on its own.
pub(crate) struct ReadStack {
    pub(crate) stack: Stack,
    pub(crate) objects: Objects,
    pub(crate) deploy: StackDeploy,
}

/// Reads files that are taken to be deployable, with placeholders for what is unknown. These are added to `unknown`, which
/// several stacks can share. [`Unknown::show`] turns them back into what the files have.
pub(crate) fn read_stack(
    name: &str,
    files: &[StackFile],
    client: &Client<'_>,
    unknown: &mut Unknown,
) -> Result<ReadStack, StackError> {
    check_name(name)?;
    let inputs = Inputs::tolerant();
    let mut reader = Reader::new(client, &inputs);
    reader.fills_placeholders = reader.needs_filling(files, &[], true);
    reader.require_variables(Side::New, files);
    reader.unknown = RefCell::new(std::mem::take(unknown));
    let read = reader.stack(Side::New, files).and_then(|(stack, settings)| {
        reader.unknown.borrow_mut().settings.extend(settings);
        let objects = reader.objects(Side::New, &stack, name)?;
        Ok(ReadStack { deploy: deploy_of_objects(name, &stack, objects.clone())?, objects, stack })
    });
    *unknown = reader.unknown.into_inner();
    read.map_err(|error| super::refusal::printable(error, files, client, unknown))
}
