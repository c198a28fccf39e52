//! Writes advice into the files of a stack, and has the stack reader check the result.
use std::cell::OnceCell;
use std::sync::Arc;

use dumps::secrets::may_be_shown;
use from_stack::fields::differences;
use from_stack::inputs::{Prepared, Question, read_stack};
use scenarios::edit::document::ROOT;
use scenarios::edit::editor::{Edit, New, Splice, Style, apply, put, quoted};
use sim_core::model::command::{ServiceCreate, StackDeploy};
use stacks::syntax::version_needed;
use stacks::{Client, StackFile};

use super::diff;
use super::document::StackDocument;
use super::remedy::{Remedy, RemedySetting};

/// The new files of a stack.
pub(crate) struct Files<'a> {
    files: &'a [StackFile],
    client: &'a Client<'a>,
    prepared: &'a Prepared,
    /// The last file, into which advice is written. None if it cannot be edited.
    document: OnceCell<Option<StackDocument<'a>>>,
    unedited: OnceCell<Option<StackDeploy>>,
}

/// Why advice is only given in words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Unwritten {
    UnknownCheck,
    SharedAnchor,
    Layout,
    Version,
    Authored,
}

impl Unwritten {
    pub(super) fn why(self) -> &'static str {
        match self {
            Unwritten::UnknownCheck => "only you know a command that checks it",
            Unwritten::SharedAnchor => "an anchor would pass the edit on to other services",
            Unwritten::Layout => "a variable sets the value, or the layout or encoding allows no safe edit",
            Unwritten::Version => {
                "all its files would need a later `version`, and other stacks may read them"
            }
            Unwritten::Authored => "it would replace a value that you have written",
        }
    }

    pub(super) fn sentence(self, service: &str) -> String {
        format!("The settings for {service} have to be added by hand: {}.", self.why())
    }
}

/// The edits that one remedy takes.
#[derive(Clone)]
pub(super) struct Patch {
    edit: Edit,
    /// The `version` that its keys need, if the files have an earlier one.
    version: Option<String>,
}

/// Files with remedies in them.
pub(super) struct Edited {
    pub(super) files: Vec<StackFile>,
    /// The deployment that the edited files describe.
    pub(super) deploy: StackDeploy,
    pub(super) version: Option<String>,
}

impl<'a> Files<'a> {
    pub(crate) fn new(question: &Question<'a>, prepared: &'a Prepared) -> Self {
        let Question { files, client, .. } = *question;
        Files { files, client, prepared, document: OnceCell::new(), unedited: OnceCell::new() }
    }

    /// Reads files with the placeholders of the plan. None if docker refuses them.
    fn read(&self, files: &[StackFile]) -> Option<StackDeploy> {
        let stack = &self.prepared.deploy.stack;
        let mut unknown = self.prepared.unknown.clone();
        read_stack(stack, files, self.client, &mut unknown).ok().map(|read| read.deploy)
    }

    fn document(&self) -> Option<&StackDocument<'a>> {
        self.document.get_or_init(|| StackDocument::of(self.files.last()?)).as_ref()
    }

    /// The deployment of the files as they are.
    pub(super) fn unedited(&self) -> Option<&StackDeploy> {
        self.unedited.get_or_init(|| self.read(self.files)).as_ref()
    }

    /// Writes as many remedies as it can. Returns a patch or a reason for each, and the files with all patches.
    pub(super) fn write(&self, remedies: &[&Remedy]) -> (Vec<Result<Patch, Unwritten>>, Option<Edited>) {
        let check_alone = |remedy: &Remedy, patch: Patch| match self.apply(&[(remedy, &patch)]) {
            Some(_) => Ok(patch),
            None if patch.edit.is_shared => Err(Unwritten::SharedAnchor),
            None => Err(Unwritten::Layout),
        };
        let together = |patches: &[Result<Patch, Unwritten>]| {
            let pairs = remedies.iter().zip(patches);
            let pairs: Vec<(&Remedy, &Patch)> =
                pairs.filter_map(|(remedy, patch)| Some((*remedy, patch.as_ref().ok()?))).collect();
            self.apply(&pairs)
        };
        // Only through an anchor can one edit hide what another does, so the others need a single reading.
        let patch = |remedy: &&Remedy| {
            let patch = self.patch(remedy)?;
            if patch.edit.is_shared { check_alone(remedy, patch) } else { Ok(patch) }
        };
        let patches: Vec<Result<Patch, Unwritten>> = remedies.iter().map(patch).collect();
        if let Some(edited) = together(&patches) {
            return (patches, Some(edited));
        }
        let pairs = remedies.iter().zip(patches);
        let patches: Vec<_> = pairs.map(|(remedy, patch)| check_alone(remedy, patch?)).collect();
        match together(&patches) {
            Some(edited) => (patches, Some(edited)),
            None => (patches.into_iter().map(|patch| patch.and(Err(Unwritten::Layout))).collect(), None),
        }
    }

    /// The edit that writes a remedy, or why it cannot be written.
    fn patch(&self, remedy: &Remedy) -> Result<Patch, Unwritten> {
        if !remedy.is_complete() {
            return Err(Unwritten::UnknownCheck);
        }
        if self.files.len() > 1 && self.version_for(remedy).is_some() {
            return Err(Unwritten::Version);
        }
        let is_unknown = remedy
            .steps
            .iter()
            .any(|step| self.prepared.unknown.is_setting(&remedy.name, &step.setting.path));
        self.place(remedy).filter(|_| !is_unknown).ok_or(Unwritten::Layout)
    }

    /// True if the files have a value for a setting of a remedy. Its reason may be one that no run can see.
    pub(super) fn is_authored(&self, remedy: &Remedy) -> bool {
        remedy.steps.iter().any(|step| self.prepared.stack.has_value(&path(remedy, step)))
    }

    /// The `version` that the keys of a remedy need, if the files have an earlier one.
    pub(super) fn version_for(&self, remedy: &Remedy) -> Option<String> {
        let document = self.document()?;
        let written = document.scalar(document.get(ROOT, "version")?)?;
        let raise = |version: Option<String>, step: &RemedySetting| {
            version_needed(version.as_deref().unwrap_or(written), &path(remedy, step)).or(version)
        };
        remedy.steps.iter().fold(None, raise)
    }

    /// The edit that puts the settings of a remedy into the last file: that one decides, and the others may serve
    /// further stacks.
    fn place(&self, remedy: &Remedy) -> Option<Patch> {
        let document = self.document()?;
        let mut wanted = Vec::new();
        remedy.steps.iter().for_each(|step| put(&mut wanted, &path(remedy, step), value(step)));
        let style = Style::Stack {
            is_json: document.name.ends_with(".json"),
            may_show: &|line| document.may_show(line),
        };
        Some(Patch { edit: Edit::of(document, style, &wanted)?, version: self.version_for(remedy) })
    }

    /// The files with these patches. None unless they then differ in exactly the settings of the remedies.
    fn apply(&self, patches: &[(&Remedy, &Patch)]) -> Option<Edited> {
        if patches.is_empty() {
            return None;
        }
        let versions = patches.iter().filter_map(|(_, patch)| patch.version.as_deref());
        let version = versions.max_by_key(|version| (version.len(), *version));
        let document = self.document()?;
        let mut files = self.files.to_vec();
        let raised = raise_version(document, version)?;
        let splices = patches.iter().flat_map(|(_, patch)| &patch.edit.splices);
        files.last_mut()?.contents =
            apply(document.text, 0, &splices.chain(&raised).collect::<Vec<_>>())?.into_bytes();
        let before = self.unedited()?;
        let deploy = self.read(&files)?;
        let is_intended = |(old, new): (&ServiceCreate, &ServiceCreate)| match patches
            .iter()
            .find(|(remedy, _)| remedy.service == old.spec.annotations.name)
        {
            Some((remedy, _)) => differs_by(remedy, old, new),
            None => old == new,
        };
        let apart_from_services = |deploy: &StackDeploy| {
            (deploy.services.len(), StackDeploy { services: Vec::new(), ..deploy.clone() })
        };
        let is_exact = apart_from_services(before) == apart_from_services(&deploy)
            && before.services.iter().zip(&deploy.services).all(is_intended);
        is_exact.then(|| Edited { files, deploy, version: version.map(str::to_owned) })
    }

    /// A patch as a unified diff. None if the diff would show a value that may be secret.
    pub(super) fn diff(&self, patch: &Patch) -> Option<String> {
        let mut copied = patch.edit.copied.iter();
        if copied.any(|keys| !may_be_shown(&keys.iter().map(String::as_str).collect::<Vec<_>>())) {
            return None;
        }
        let raised = raise_version(self.document()?, patch.version.as_deref())?;
        diff::unified(self.document()?, &patch.edit.splices.iter().chain(&raised).collect::<Vec<_>>())
    }
}

/// The keys of a setting from the top of a file.
fn path<'a>(remedy: &'a Remedy, step: &'a RemedySetting) -> Vec<&'a str> {
    [vec!["services", remedy.name.as_str()], step.setting.keys()].concat()
}

fn value(step: &RemedySetting) -> New {
    match step.command {
        Some(command) => New::Words(vec!["CMD-SHELL".to_owned(), quoted(&command.replace('$', "$$"))]),
        None if step.setting.is_label() => New::Value(quoted(&step.setting.value)),
        None => New::Value(step.setting.value.clone()),
    }
}

/// The splice that replaces the number after `version`, and keeps its quotes. Empty if no version is needed, and None
/// if the file has none.
fn raise_version(document: &StackDocument<'_>, version: Option<&str>) -> Option<Vec<Splice>> {
    let Some(version) = version else { return Some(Vec::new()) };
    let node = document.get(ROOT, "version")?;
    let old = document.scalar(node)?;
    let start = document.head(node).start + document.source(node).rfind(old)?;
    Some(vec![Splice { range: start..start + old.len(), text: version.to_owned() }])
}

/// True if a service has the settings of a remedy, and is otherwise as it was.
fn differs_by(remedy: &Remedy, old: &ServiceCreate, new: &ServiceCreate) -> bool {
    let mut expected = old.spec.clone();
    remedy.apply_to(&mut expected);
    // The parts that advice sets are compared by their meaning, since the reader writes out defaults.
    let mut undone = new.clone();
    undone.spec.update = old.spec.update;
    undone.spec.mode = old.spec.mode;
    undone.spec.annotations.labels.clone_from(&old.spec.annotations.labels);
    let task = Arc::make_mut(&mut undone.spec.task);
    task.container.health.clone_from(&old.spec.task.container.health);
    task.resources.clone_from(&old.spec.task.resources);
    undone == *old && differences(&expected, &new.spec, &|_| String::new()).is_empty()
}
