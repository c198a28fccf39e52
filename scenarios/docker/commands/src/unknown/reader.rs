//! Reads the files of a stack, with placeholders for what is unknown.
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::fmt;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::path::{Component, Path, PathBuf};

use sim_core::kernel::SortedSet;
use sim_core::model::Labels;
use sim_core::model::template::{self, TemplateValues};
use stacks::paths::path_text;
use stacks::{Client, FileError, Objects, Placeholders, Stack, StackError, StackFile};

use super::fit::Fitter;
use super::scripts::{self, SecretLines};
use super::{Missing, Unknown, UnknownSetting};

/// How often files are read to find variables whose default is invalid.
const PROBES_MAX: usize = 32;
/// Shorter values of variables are no secrets, and occur in messages by chance.
const SECRET_LENGTH_MIN: usize = 4;

/// The files of a deployment before or after a change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Side {
    /// As they were deployed.
    Old,
    /// As they are to be deployed.
    New,
}

/// How files are read. By default, exactly as docker reads them.
#[derive(Clone, Copy, Default)]
pub struct ReadOptions<'a> {
    /// Unset variables, placeholders of scripts and missing files are unknown, and the same on both sides.
    pub allows_unknown: bool,
    /// Finds the lines whose placeholders must not be named. None: all lines.
    pub secret_lines: Option<SecretLines>,
    /// What the old files had in place of the folder, variables and files of the client.
    pub old: Option<OldSide<'a>>,
}

/// How the surroundings of the old files differ from those of the new ones.
#[derive(Clone, Copy)]
pub struct OldSide<'a> {
    /// The old versions of env files, configs and secrets. None: they are the same as now.
    pub history: Option<&'a dyn History>,
    /// The folder of the old files, if the stack has moved.
    pub folder: Option<&'a str>,
    /// The variables that had another value.
    pub variables: &'a BTreeMap<String, String>,
    /// The variables that were unset.
    pub added_variables: &'a [String],
}

/// What is known about the files that a stack refers to, such as by a Git repository. Paths are absolute.
pub trait History: fmt::Debug + Send + Sync + UnwindSafe + RefUnwindSafe {
    /// The content that a file had for the old deployment.
    ///
    /// # Errors
    /// If it cannot be read. With [`FileError::NotFound`], the file is taken to have been as it is now.
    fn old_file(&self, path: &str) -> Result<Vec<u8>, FileError>;

    /// True if the old version of the repository has the file.
    fn was_tracked(&self, path: &str) -> bool;

    /// True if the file is kept out of the repository on purpose.
    fn is_ignored(&self, path: &str) -> bool;
}

/// Reads both sides with the same placeholders. The new one must come first.
pub struct Reader<'a> {
    client: &'a Client<'a>,
    options: ReadOptions<'a>,
    fills_placeholders: bool,
    /// Variables that are unknown although they have a default.
    required: SortedSet<String>,
    /// The placeholders that have been used so far.
    pub unknown: RefCell<Unknown>,
    /// The absolute paths of the files that the new side lacks.
    missing: RefCell<SortedSet<String>>,
    /// True once a file exists and cannot be read.
    pub has_unreadable_file: Cell<bool>,
}

impl<'a> Reader<'a> {
    /// A reader for these files. `old` is empty for a first deployment, and `is_deployed` says that the files run already.
    #[must_use]
    pub fn new(
        client: &'a Client<'a>,
        options: ReadOptions<'a>,
        [new, old]: [&[StackFile]; 2],
        is_deployed: bool,
    ) -> Self {
        let mut reader = Reader::blank(client, options);
        reader.fills_placeholders = reader.needs_filling(new, old, is_deployed);
        reader.require_variables(Side::New, new);
        reader.require_variables(Side::Old, old);
        reader
    }

    fn blank(client: &'a Client<'a>, options: ReadOptions<'a>) -> Self {
        Reader {
            client,
            options,
            fills_placeholders: false,
            required: SortedSet::new(),
            unknown: RefCell::default(),
            missing: RefCell::default(),
            has_unreadable_file: Cell::new(false),
        }
    }

    /// Reads and merges the files of a side. With them come the settings whose value is a stand-in.
    ///
    /// # Errors
    /// If the client refuses a file.
    pub fn stack(&self, side: Side, files: &[StackFile]) -> Result<(Stack, Vec<UnknownSetting>), StackError> {
        let filled = self
            .fills_placeholders
            .then(|| scripts::filled(files, self.options.secret_lines, &mut self.unknown.borrow_mut()));
        let fitter = Fitter { unknown: &self.unknown, settings: RefCell::default() };
        let placeholders = self.options.allows_unknown.then_some(&fitter as &dyn Placeholders);
        let files = filled.as_deref().unwrap_or(files);
        let stack = self.with_client(side, |client| Stack::read_with(files, client, placeholders))?;
        Ok((stack, fitter.settings.into_inner()))
    }

    /// The objects that the client creates for a stack of this name.
    ///
    /// # Errors
    /// If the client refuses the stack.
    pub fn objects(&self, side: Side, stack: &Stack, name: &str) -> Result<Objects, StackError> {
        self.with_client(side, |client| stack.objects(name, client))
    }

    /// An error of this reader as the files have it: with the names of variables in place of their values and
    /// placeholders. `line` is the line that it is about.
    #[must_use]
    pub fn with_names(&self, mut error: StackError, line: &str) -> StackError {
        let names = line.split('$').skip(1).map(|rest| rest.trim_start_matches('{'));
        let names =
            names.filter_map(|rest| rest.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next());
        let set = names.filter_map(|name| self.client.variables.get_key_value(name));
        for (name, value) in set.filter(|(_, value)| value.len() >= SECRET_LENGTH_MIN) {
            for text in [&mut error.message, &mut error.help] {
                *text = text.replace(value, &format!("${{{name}}}"));
            }
        }
        let unknown = self.unknown.borrow();
        error.message = unknown.show(&error.message);
        error.help = unknown.show(&error.help);
        if let Some(at) = &mut error.at {
            at.excerpt = unknown.show(&at.excerpt);
        }
        error
    }

    /// Calls `work` with a client that has the folder, the variables and the files of one side.
    fn with_client<R>(&self, side: Side, work: impl FnOnce(&Client<'_>) -> R) -> R {
        let mut folder = self.client.folder.clone();
        let mut variables = self.client.variables.clone();
        if let (Side::Old, Some(old)) = (side, self.options.old) {
            folder = old.folder.map_or(folder, str::to_owned);
            variables.retain(|name, _| !old.added_variables.contains(name));
            variables.extend(old.variables.clone());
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
        let history = self.options.old.and_then(|old| old.history);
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
        if found != Err(FileError::NotFound) || !self.options.allows_unknown {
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
            ..Reader::blank(self.client, self.options)
        };
        let (stack, _) = reader.stack(side, files)?;
        reader.objects(side, &stack, "stack")
    }

    /// Finds the unset variables whose empty default makes a value invalid, as in `${USER:-}/web`. They are set where the
    /// files are deployed.
    fn require_variables(&mut self, side: Side, files: &[StackFile]) {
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
        if !self.options.allows_unknown || texts.iter().all(|(_, text)| unset(text).is_empty()) {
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
    fn needs_filling(&self, new: &[StackFile], old: &[StackFile], is_deployed: bool) -> bool {
        let has_any = |files: &[StackFile]| scripts::filled(files, None, &mut Unknown::default()) != files;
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
        self.options.allows_unknown && (helps(Side::Old, old) || helps(Side::New, new) && may_have_script())
    }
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
