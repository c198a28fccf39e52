//! The old and the new files of a plan, read so that there is an answer even without variables and private files.
pub mod assumed;
mod assumptions;
pub mod checks;
pub mod config_files;
mod counterpart;
pub mod data_nodes;
pub mod labels;
pub mod local;
pub mod nearby;
mod neighbours;
pub mod outline;
mod own_data;
mod prepared;
mod question;
mod reader;
pub mod refusal;
pub mod releases;
pub mod required;
pub mod shareable;
pub mod shared_folders;
pub mod shown;
pub mod sites;
mod source;
pub mod stated;

use std::collections::BTreeMap;
use std::sync::Arc;

use docker_api::ConfigSpec;
pub use docker_commands::unknown::{History, relative};
use docker_commands::unknown::{Reader, Side, Unknown, UnknownSetting};
use dumps::Dump;
use scenarios::deploy_of_objects;
use sim_core::model::command::StackDeploy;
use stacks::{ErrorDetail, Objects, Stack, StackError};

pub use self::assumptions::Assumptions;
pub(crate) use self::counterpart::provide_unknown;
use self::labels::stack_in_labels;
pub use self::neighbours::Neighbour;
pub use self::own_data::OwnData;
pub use self::prepared::{Basis, Prepared};
pub use self::question::{NAME_MAX, NODES_WITH_REQUESTS, Question, Target};
pub use self::reader::{ReadStack, has_same_refusal, read_stack};
pub use self::source::{SourceView, StackSource};
use crate::assumption::Assumption;
use crate::dump::{name_predefined_networks, recognize, take_unknown};
use crate::error::PlanError;
use crate::words::key;

/// How the files of a [`Question`] are read. By default, exactly as docker reads them.
#[derive(Clone, Debug, Default)]
pub struct Inputs {
    /// Unset variables, placeholders of scripts and missing files are unknown, and the same before and after.
    pub allows_unknown: bool,
    /// Invalid new files give the finding `refused` instead of an error, and invalid old ones a first deployment.
    pub reports_refusals: bool,
    /// If neither the files nor what they refer to have changed, nothing is simulated.
    pub skips_unchanged: bool,
    /// The old versions of env files, configs and secrets. None: they are the same as now.
    pub history: Option<Arc<dyn History>>,
    /// The folder of the old files, if the stack has moved.
    pub old_folder: Option<String>,
    /// The variables that had another value for the old files.
    pub old_variables: BTreeMap<String, String>,
    /// The variables that were unset for the old files.
    pub added_variables: Vec<String>,
    /// The stacks that are planned together, for the same cluster.
    pub neighbours: Arc<[Neighbour]>,
    /// True if the name of the stack is a guess, which its labels may correct.
    pub is_name_guessed: bool,
    /// If set, these flags and the files replace the numbers of [`Target::Nodes`].
    pub cluster: Option<stated::ClusterFlags>,
    /// The user's own key for dumps, which is tried after that of the environment.
    pub stored_dump_key: Option<dumps::secrets::Secret>,
    /// Why managers refuse the old files, once a run has shown that.
    pub old_refusal: Option<String>,
}

impl Inputs {
    /// With unknown values and reported refusals, as `swarm-sim plan` reads files.
    #[must_use]
    pub fn tolerant() -> Self {
        Inputs { allows_unknown: true, reports_refusals: true, ..Inputs::default() }
    }
}

/// Both sides of a change, as docker has read them.
pub struct Sides {
    pub stack: Stack,
    pub deploy: StackDeploy,
    pub was: Option<StackDeploy>,
    pub was_stack: Option<Stack>,
    /// The dump of the question, with the values of the new files in place of their digests.
    pub dump: Option<Dump>,
    /// The objects of the new files, and of the old ones.
    pub objects: [Objects; 2],
    pub unknown: Unknown,
    pub gaps: Gaps,
    pub assumptions: Vec<Assumption>,
}

/// What is wrong with the inputs of a plan without preventing it.
#[derive(Clone, Debug, Default)]
pub struct Gaps {
    /// Why docker refuses the old files.
    pub old_refusal: Option<String>,
    pub missing: Vec<MissingFile>,
    /// Configs and secrets that get another file under the same name, although one of the two is missing.
    pub uncompared: Vec<String>,
}

/// A file that only the new side needs for a config, and that is neither there nor ignored.
#[derive(Clone, Debug)]
pub struct MissingFile {
    pub config: String,
    /// Its path from the folder of the stack.
    pub file: String,
}

/// One side, before it becomes a deployment.
struct Draft {
    stack: Stack,
    objects: Objects,
    settings: Vec<UnknownSetting>,
}

/// Reads the files of a question.
pub fn read(question: &Question<'_>, inputs: &Inputs) -> Result<Sides, PlanError> {
    let has_dump = matches!(question.cluster, Target::Dump { .. });
    let reader = &reader::reader(question.client, inputs, [question.files, question.was], has_dump);
    let failure = |error: StackError| {
        let is_limit = matches!(error.detail, Some(ErrorDetail::Limit(_)));
        let files = [question.files, question.was].concat();
        let error = refusal::printable(error, &files, reader);
        match inputs.reports_refusals && (reader.has_unreadable_file.get() || is_limit) {
            true => refusal::unreadable(error),
            false => PlanError::Stack(error),
        }
    };
    let (stack, settings) = reader.stack(Side::New, question.files).map_err(failure)?;
    let mut name = question.name_of(&stack)?;
    let mut objects = reader.objects(Side::New, &stack, &name).map_err(failure)?;
    if !has_dump
        && (question.stack.is_none() && stated::name(&stack).is_none() || inputs.is_name_guessed)
        && let Some(other) = stack_in_labels(&name, &objects)
            .filter(|other| !reader.unknown.borrow().is_in(other) && check_name(other).is_ok())
    {
        objects = reader.objects(Side::New, &stack, &other).map_err(failure)?;
        name = other;
    }
    let mut new = Draft { stack, objects, settings };
    let mut gaps = Gaps { old_refusal: inputs.old_refusal.clone(), ..Gaps::default() };
    let mut old = None;
    if !question.was.is_empty() && gaps.old_refusal.is_none() {
        let before = reader.unknown.borrow().clone();
        match old_draft(reader, question, &name).map_err(failure) {
            Ok(draft) => old = Some(draft),
            Err(PlanError::Stack(error)) if inputs.reports_refusals => {
                let at = error.at.as_ref().map(|at| format!(" (line {} of {})", at.line, at.file));
                gaps.old_refusal = Some(refusal::message(&error, question.client) + &at.unwrap_or_default());
                reader.unknown.replace(before);
            }
            Err(error) => return Err(error),
        }
    }
    let mut unknown = reader.unknown.borrow().clone();
    gaps.missing = missing_files(question, inputs, &name, (&new, old.as_ref()), &unknown);
    let mut assumptions = Vec::new();
    if let Some(old) = &mut old {
        assumptions.extend(counterpart::align(&mut new, old, &mut unknown, &mut gaps.uncompared));
        unknown.old_settings.clone_from(&old.settings);
    }
    let images = shown::unknown_tags(&new.objects, old.as_ref().map(|old| &old.objects), &name, &unknown);
    let mut dump = None;
    if let Target::Dump { dump: given, .. } = question.cluster {
        let dump = dump.insert(given.clone());
        assumptions.extend(align_with_dump(question, inputs, &name, &mut new, dump, &mut unknown)?);
    }
    assumptions.extend(shown::unknown_replicas(&new.settings, &new.objects, &name));
    unknown.settings = new.settings;
    let has_before = old.is_some() || has_dump;
    assumptions
        .splice(0..0, shown::summary(&unknown, has_before).into_iter().chain(images.filter(|_| has_before)));
    let objects = [new.objects.clone(), old.as_ref().map(|old| old.objects.clone()).unwrap_or_default()];
    let mut deploy = deploy_of_objects(&name, &new.stack, new.objects).map_err(failure)?;
    deploy.prune = question.prune;
    let old = old.map(|old| deploy_of_objects(&name, &old.stack, old.objects).map(|was| (was, old.stack)));
    let (was, was_stack) = old.transpose().map_err(failure)?.unzip();
    Ok(Sides { stack: new.stack, deploy, was, was_stack, dump, objects, unknown, gaps, assumptions })
}

/// Makes the new files of the stack `name` comparable with a dump: the dump gets their values in place of its digests, and
/// they get its values in place of what is unknown. Returns what that assumes.
/// Fails if the digests were made with a key that is missing or different.
fn align_with_dump(
    question: &Question<'_>,
    inputs: &Inputs,
    name: &str,
    new: &mut Draft,
    dump: &mut Dump,
    unknown: &mut Unknown,
) -> Result<Vec<Assumption>, PlanError> {
    let mut assumptions = Vec::new();
    let from_environment = question.client.variables.get(crate::dump::KEY_VARIABLE).map(String::as_str);
    let stored = inputs.stored_dump_key.as_ref().map(|key| key.expose());
    let keys: Vec<&str> = from_environment.into_iter().chain(stored).filter(|key| !key.is_empty()).collect();
    name_predefined_networks(dump, &new.objects);
    recognize(dump, &mut new.objects, &keys)?;
    if inputs.allows_unknown {
        assumptions.extend(counterpart::adopt(new, name, dump, unknown));
        assumptions.extend(take_unknown(dump, &mut new.objects, name, unknown));
    }
    if !unknown.is_empty() {
        // A digest covers the name of its label, which may have been unknown so far.
        recognize(dump, &mut new.objects, &keys)?;
    }
    Ok(assumptions)
}

/// The configs that the change adds, and whose files neither exist nor are ignored by Git.
fn missing_files(
    question: &Question<'_>,
    inputs: &Inputs,
    stack: &str,
    (new, old): (&Draft, Option<&Draft>),
    unknown: &Unknown,
) -> Vec<MissingFile> {
    let missing = |config: &ConfigSpec| {
        let file = unknown.file_with(&config.data)?;
        let is_old = match question.cluster {
            Target::Dump { dump, .. } => {
                dump.configs.iter().any(|old| unknown.matches(&config.name, &old.name))
            }
            Target::Nodes { .. } => {
                old.iter().flat_map(|old| &old.objects.configs).any(|old| old.data == config.data)
            }
        };
        let is_ignored = || {
            inputs.history.as_ref().is_some_and(|history| history.is_ignored(&question.client.path_of(file)))
        };
        // A path with an unknown part may lead to a file that exists.
        (!is_old && !unknown.has_word(file) && !is_ignored())
            .then(|| MissingFile { config: key(stack, &config.name).to_owned(), file: file.to_owned() })
    };
    new.objects.configs.iter().filter_map(missing).collect()
}

/// Reads the old files. Fails if the docker client would refuse to deploy them.
fn old_draft(reader: &Reader<'_>, question: &Question<'_>, name: &str) -> Result<Draft, StackError> {
    let (stack, settings) = reader.stack(Side::Old, question.was)?;
    let objects = reader.objects(Side::Old, &stack, name)?;
    deploy_of_objects(name, &stack, objects.clone())?;
    Ok(Draft { stack, objects, settings })
}

/// Refuses a name of a stack that docker refuses.
pub(crate) fn check_name(name: &str) -> Result<(), PlanError> {
    reader::check_name(name).map_err(|error| PlanError::Refused {
        problem: error.message,
        help: "give the stack a name such as `shop`".to_owned(),
    })
}

/// The name of a file or folder as the name of a stack: in lower case, and without characters that it cannot have.
#[must_use]
pub fn stack_name(text: &str) -> String {
    let is_allowed = |c: &char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
    let name: String = text.to_lowercase().chars().filter(is_allowed).collect();
    if name.is_empty() { "stack".to_owned() } else { name }
}
