//! Secrets and configs: their creation, change and removal, and the references of services to them.
use std::sync::Arc;

use super::filters::Conditions;
use super::lookup::find_file;
use crate::kernel::SortedMap;
use crate::model::{ContainerSpec, File, FileId, FileKind, FileReference, FileSpec, Labels, Service};
use crate::protocol::{ApiError, FileError, Filters};
use crate::store::{Store, StoreError, Transaction};

const SECRET_FILTERS: [&str; 4] = ["id", "label", "name", "names"];
const CONFIG_FILTERS: [&str; 3] = ["id", "label", "name"];
/// The longest name.
const NAME_LENGTH_MAX: usize = 64;

/// Checks the spec of a new secret or config. The content may come from a driver.
pub(super) fn check_file(spec: &FileSpec) -> Result<(), FileError> {
    let name = spec.annotations.name.as_bytes();
    let is_end = |byte: Option<&u8>| byte.is_some_and(u8::is_ascii_alphanumeric);
    let is_allowed = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.');
    if name.is_empty() {
        return Err(FileError::NameMissing);
    }
    if name.len() > NAME_LENGTH_MAX
        || !is_end(name.first())
        || !is_end(name.last())
        || !name.iter().all(is_allowed)
    {
        return Err(FileError::NameInvalid);
    }
    let has_size = (1..spec.kind.size_limit()).contains(&spec.data.len());
    if spec.driver.is_some() || has_size { Ok(()) } else { Err(FileError::Size(spec.kind)) }
}

/// Creates a secret or config whose spec was checked.
pub(super) fn store_new_file(transaction: &mut Transaction<'_>, spec: FileSpec) -> Result<FileId, ApiError> {
    let (kind, name) = (spec.kind, spec.annotations.name.clone());
    let id = transaction.mint_file();
    match transaction.create_file(File { id, meta: Default::default(), spec: Arc::new(spec) }) {
        Ok(()) => Ok(id),
        Err(StoreError::NameConflict) => Err(FileError::Exists(kind, name).into()),
        Err(error) => Err(error.into()),
    }
}

/// Gives a secret or config other labels. Nothing else can change.
pub(super) fn relabel_file(
    transaction: &mut Transaction<'_>,
    id: FileId,
    version: u64,
    spec: &FileSpec,
) -> Result<(), ApiError> {
    let mut file = File::clone(transaction.store().file(id).ok_or(StoreError::NotExist)?);
    // The content of one that was there from the start can be unknown, and an update need not have it.
    let has_other_data = !file.spec.data.is_empty() && !spec.data.is_empty() && file.spec.data != spec.data;
    if file.spec.annotations.name != spec.annotations.name || has_other_data {
        return Err(FileError::OnlyLabels.into());
    }
    file.meta.version = version;
    Arc::make_mut(&mut file.spec).annotations.labels.clone_from(&spec.annotations.labels);
    Ok(transaction.update_file(file)?)
}

/// Removes a secret or config that no service refers to. Specs to which a service could return do not count.
pub(super) fn remove_file(transaction: &mut Transaction<'_>, id: FileId) -> Result<(), ApiError> {
    let store = transaction.store();
    let file = store.file(id).ok_or(StoreError::NotExist)?;
    let (kind, name) = (file.spec.kind, file.name().to_owned());
    let uses = |service: &&Arc<Service>| {
        service.spec.task.container.files(kind).iter().any(|reference| reference.file == Some(id))
    };
    let services: Vec<String> =
        store.services().filter(uses).map(|service| service.name().to_owned()).collect();
    if !services.is_empty() {
        return Err(FileError::InUse { kind, name, services }.into());
    }
    Ok(transaction.delete_file(id)?)
}

/// The secrets or configs that match the filters.
pub(super) fn list_files(
    store: &Store,
    kind: FileKind,
    filters: &Filters,
    seed: u64,
) -> Result<Vec<Arc<File>>, ApiError> {
    let known: &[&str] = if kind == FileKind::Secret { &SECRET_FILTERS } else { &CONFIG_FILTERS };
    let conditions = Conditions::new(filters, known, seed)?;
    let files = store.files().filter(|file| file.spec.kind == kind && conditions.admit_file(file));
    Ok(files.cloned().collect())
}

/// Secrets or configs by id, name or prefix of an id.
pub(super) fn inspect_files(
    store: &Store,
    kind: FileKind,
    files: &[String],
    seed: u64,
) -> Vec<Result<Arc<File>, ApiError>> {
    files.iter().map(|reference| find_file(store, kind, reference, seed).cloned()).collect()
}

/// Finds the secrets and configs that a client names, as it does before it sends a spec.
pub(super) fn resolve_files(container: &mut ContainerSpec, store: &Store) -> Result<(), FileError> {
    for kind in FileKind::ALL {
        let references = container.files_mut(kind);
        let mut targets = SortedMap::new();
        for FileReference { name, target, .. } in
            references.iter().filter(|reference| reference.file.is_none())
        {
            let Some(target) = target else { continue };
            if targets.insert(target.name.clone(), ()).is_some() {
                return Err(FileError::TargetTwice(kind, name.clone()));
            }
        }
        for reference in references.iter_mut().filter(|reference| reference.file.is_none()) {
            let file = store.file_by_name(kind, &reference.name).filter(|file| file.name() == reference.name);
            let file = file.ok_or_else(|| FileError::Unknown(kind, reference.name.clone()))?;
            reference.file = Some(file.id);
        }
    }
    Ok(())
}

/// Checks that no two files of a container have the same path.
pub(super) fn check_targets(container: &ContainerSpec) -> Result<(), FileError> {
    for kind in FileKind::ALL {
        let mut known = SortedMap::new();
        for FileReference { name, target, .. } in container.files(kind) {
            let Some(target) = target else { continue };
            if let Some(earlier) = known.insert(&target.name, name) {
                let names = [earlier.clone(), name.clone()];
                return Err(FileError::SameTarget { kind, names, target: target.name.clone() });
            }
        }
    }
    Ok(())
}

/// Checks that the files of a spec still exist.
pub(super) fn check_files(store: &Store, container: &ContainerSpec) -> Result<(), FileError> {
    for kind in FileKind::ALL {
        let is_gone = |reference: &&FileReference| {
            let file = reference.file.and_then(|id| store.file(id));
            file.is_none_or(|file| file.name() != reference.name)
        };
        let gone = container.files(kind).iter().filter(is_gone);
        let gone: Vec<String> = gone.map(|reference| reference.name.clone()).collect();
        if !gone.is_empty() {
            return Err(FileError::Gone(kind, gone));
        }
    }
    Ok(())
}

impl Conditions<'_> {
    fn admit_file(&self, file: &File) -> bool {
        let labels: &Labels = &file.spec.annotations.labels;
        self.any("name", |prefix| file.name().starts_with(prefix))
            && self.any("names", |name| file.name() == name)
            && self.any("id", |prefix| file.id.text(self.seed()).starts_with(prefix))
            && self.labels("label", labels)
    }
}
