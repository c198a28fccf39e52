//! Volumes as objects of engines: how they are created, found and removed (spec volumes 1).
use std::fmt;

use super::{VolumeChange, VolumeSite, Volumes};
use crate::kernel::SortedSet;
use crate::model::details::{ErrorKind, ErrorReason};
use crate::model::setup::Setup;
use crate::model::spec::hex_id;
use crate::model::{
    ANONYMOUS_LABEL, DataCopy, DataEvent, HostId, LOCAL_DRIVER, Storage, TaskId, Volume, VolumeSpec,
};

/// The options of the local driver.
const LOCAL_OPTIONS: [&str; 4] = ["type", "o", "device", "size"];
/// Options of the local driver, each with one that it requires.
const REQUIRED_OPTIONS: [(&str, &str); 4] =
    [("device", "type"), ("type", "device"), ("o", "device"), ("o", "type")];

/// The name of a volume and its host.
pub(super) type VolumeKey = (String, Option<HostId>);

/// Why an engine refuses a request about a volume.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct VolumeError {
    name: String,
    problem: Problem,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Problem {
    /// The host has no such volume. Lists the other hosts that have it, as far as they are known.
    Missing(Vec<HostId>),
    /// The ids of the containers that mount it, and their tasks.
    InUse(Vec<String>, Vec<TaskId>),
    ShortName,
    InvalidName,
    InvalidOption(String),
    MissingOption(&'static str),
    NoPlugin(String),
    /// It exists with this driver.
    OtherDriver(String),
}

impl VolumeError {
    pub(crate) fn missing(name: &str) -> Self {
        VolumeError { name: name.to_owned(), problem: Problem::Missing(Vec::new()) }
    }

    pub(crate) fn reason(&self) -> Option<ErrorReason> {
        let name = self.name.clone();
        match &self.problem {
            Problem::Missing(hosts) => Some(ErrorReason::VolumeMissing { name, elsewhere: hosts.clone() }),
            Problem::InUse(_, tasks) => Some(ErrorReason::VolumeInUse { name, tasks: tasks.clone() }),
            Problem::ShortName
            | Problem::InvalidName
            | Problem::InvalidOption(_)
            | Problem::MissingOption(_)
            | Problem::NoPlugin(_)
            | Problem::OtherDriver(_) => None,
        }
    }

    pub(crate) fn kind(&self) -> ErrorKind {
        match self.problem {
            Problem::Missing(_) | Problem::NoPlugin(_) => ErrorKind::NotFound,
            Problem::InUse(..) | Problem::OtherDriver(_) => ErrorKind::Conflict,
            Problem::ShortName
            | Problem::InvalidName
            | Problem::InvalidOption(_)
            | Problem::MissingOption(_) => ErrorKind::Invalid,
        }
    }
}

/// In the words of Docker Engine.
impl fmt::Display for VolumeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = &self.name;
        match &self.problem {
            Problem::Missing(_) => write!(f, "get {name}: no such volume"),
            Problem::InUse(ids, _) => write!(f, "remove {name}: volume is in use - [{}]", ids.join(", ")),
            Problem::ShortName => write!(
                f,
                "create {name}: volume name is too short, names should be at least two alphanumeric characters"
            ),
            Problem::InvalidName => write!(
                f,
                "create {name}: {name:?} includes invalid characters for a local volume name, only \"[a-zA-Z0-9][a-zA-Z0-9_.-]\" are allowed. If you intended to pass a host directory, use absolute path"
            ),
            Problem::InvalidOption(option) => write!(f, "create {name}: invalid option: {option:?}"),
            Problem::MissingOption(option) => write!(f, "create {name}: missing required option: {option:?}"),
            Problem::NoPlugin(driver) => {
                write!(
                    f,
                    "create {name}: error looking up volume plugin {driver}: plugin {driver:?} not found"
                )
            }
            Problem::OtherDriver(driver) => {
                write!(
                    f,
                    "create {name}: driver '{driver}' already has volume '{name}': volume name must be unique"
                )
            }
        }
    }
}

impl Volumes {
    /// The volumes that the engine of a host knows, in the order of their names.
    pub(crate) fn on_host<'a>(&'a self, host: HostId, setup: &'a Setup) -> impl Iterator<Item = &'a Volume> {
        let is_known = move |((_, of), volume): &(&VolumeKey, &Volume)| {
            of.map_or_else(|| has_driver(setup, host, &volume.spec.driver), |of| of == host)
        };
        self.volumes.iter().filter(is_known).map(|(_, volume)| volume)
    }

    /// The volume with a name, if the engine knows it.
    pub(super) fn find(&self, name: &str, site: VolumeSite<'_>) -> Option<(VolumeKey, &Volume)> {
        [Some(site.host), None].into_iter().find_map(|host| {
            let key = (name.to_owned(), host);
            let volume = self.volumes.get(&key)?;
            (host.is_some() || has_driver(site.setup, site.host, &volume.spec.driver))
                .then_some((key, volume))
        })
    }

    /// `docker volume create`. Returns the name. A volume that exists stays as it is.
    pub(crate) fn create(&mut self, spec: &VolumeSpec, site: VolumeSite<'_>) -> Result<String, VolumeError> {
        self.takes_part = true;
        let spec = self.named(spec.clone(), site);
        let known = self.find(&spec.name, site).map(|(_, volume)| &volume.spec.driver);
        let problem = match known {
            Some(driver) if spec.driver.is_empty() || is_same_driver(driver, &spec.driver) => {
                return Ok(spec.name);
            }
            Some(driver) => Some(Problem::OtherDriver(driver.clone())),
            None if matches!(spec.driver.as_str(), "" | LOCAL_DRIVER) => local_problem(&spec),
            None if has_driver(site.setup, site.host, &spec.driver) => None,
            None => Some(Problem::NoPlugin(spec.driver.clone())),
        };
        match problem {
            Some(problem) => Err(VolumeError { name: spec.name, problem }),
            None => Ok(self.insert(spec, site).0),
        }
    }

    /// Gives an anonymous volume its name and its label.
    pub(super) fn named(&self, mut spec: VolumeSpec, site: VolumeSite<'_>) -> VolumeSpec {
        if spec.name.is_empty() {
            spec.name = hex_id(site.seed, "volume", &[self.created]);
            spec.labels.insert(ANONYMOUS_LABEL.to_owned(), String::new());
        }
        spec
    }

    /// Adds a volume that the engine does not know yet.
    pub(super) fn insert(&mut self, mut spec: VolumeSpec, site: VolumeSite<'_>) -> VolumeKey {
        if spec.driver.is_empty() {
            LOCAL_DRIVER.clone_into(&mut spec.driver);
        }
        self.created += 1;
        self.changes.push(VolumeChange::Create { name: spec.name.clone(), driver: spec.driver.clone() });
        let copy = self.copy_of_volume(&spec, site);
        let mut key = (spec.name.clone(), None);
        // Another plugin may have a volume with this name.
        if copy.storage != Storage::Plugin || self.volumes.contains_key(&key) {
            key.1 = Some(site.host);
        }
        if copy.host.is_none() && key.1.is_some() {
            self.shared_on.insert(spec.name.clone(), site.host);
        }
        self.volumes
            .insert(key.clone(), Volume { spec, created_at: site.now, copy, containers: SortedSet::new() });
        key
    }

    /// `docker volume rm`. With `force`, a volume that does not exist is not an error.
    pub(crate) fn remove(
        &mut self,
        name: &str,
        force: bool,
        site: VolumeSite<'_>,
    ) -> Result<(), VolumeError> {
        self.takes_part = true;
        let Some((key, volume)) = self.find(name, site) else {
            let named =
                self.volumes.range((name.to_owned(), None)..).take_while(|((other, _), _)| other == name);
            let problem = Problem::Missing(named.filter_map(|((_, host), _)| *host).collect());
            return if force { Ok(()) } else { Err(VolumeError { name: name.to_owned(), problem }) };
        };
        if !volume.containers.is_empty() {
            let ids = volume.containers.iter().map(|task| task.container_id(site.seed)).collect();
            let problem = Problem::InUse(ids, volume.containers.iter().copied().collect());
            return Err(VolumeError { name: name.to_owned(), problem });
        }
        let lost = self.take(&key);
        self.destroy(lost, Some((DataEvent::Removed, site.now)));
        Ok(())
    }

    /// `docker volume prune`: removes the chosen ones among the unused local volumes without options. Returns their names.
    pub(crate) fn prune(&mut self, is_chosen: impl Fn(&Volume) -> bool, site: VolumeSite<'_>) -> Vec<String> {
        self.takes_part = true;
        let unused = self.on_host(site.host, site.setup).filter(|volume| {
            volume.containers.is_empty()
                && volume.spec.driver == LOCAL_DRIVER
                && volume.spec.options.is_empty()
        });
        let mut names: Vec<String> =
            unused.filter(|volume| is_chosen(volume)).map(|volume| volume.spec.name.clone()).collect();
        names.retain(|name| self.remove(name, false, site).is_ok());
        self.changes.push(VolumeChange::Prune);
        names
    }

    /// Removes a volume. Returns the copies that go with it: none if it only points to a folder or a share.
    pub(super) fn take(&mut self, key: &VolumeKey) -> Vec<DataCopy> {
        let Some(volume) = self.volumes.remove(key) else { return Vec::new() };
        self.changes.push(VolumeChange::Destroy { name: key.0.clone(), driver: volume.spec.driver.clone() });
        if self.shared_on.get(&key.0).copied() == key.1 {
            self.shared_on.remove(&key.0);
        }
        match volume.copy.storage {
            Storage::HostPath | Storage::NetworkShare | Storage::SharedFolder => Vec::new(),
            Storage::NamedVolume | Storage::AnonymousVolume | Storage::Container | Storage::Plugin => {
                self.copies_in(&volume.copy)
            }
        }
    }
}

/// True for two names of one driver. The name of a plugin may lack its tag.
pub(super) fn is_same_driver(left: &str, right: &str) -> bool {
    left.trim_end_matches(":latest") == right.trim_end_matches(":latest")
}

fn has_driver(setup: &Setup, host: HostId, driver: &str) -> bool {
    let mut plugins = setup.hosts.get(host).into_iter().flat_map(|host| &host.plugins);
    plugins.any(|(kind, name)| kind == "Volume" && is_same_driver(name, driver))
}

/// What the local driver objects to.
fn local_problem(spec: &VolumeSpec) -> Option<Problem> {
    let VolumeSpec { name, options, .. } = spec;
    let is_allowed = |(place, c): (usize, char)| c.is_ascii_alphanumeric() || place > 0 && "_.-".contains(c);
    if name.len() == 1 {
        return Some(Problem::ShortName);
    }
    if !name.chars().enumerate().all(is_allowed) {
        return Some(Problem::InvalidName);
    }
    if let Some(option) = options.keys().find(|option| !LOCAL_OPTIONS.contains(&option.as_str())) {
        return Some(Problem::InvalidOption(option.clone()));
    }
    let lacks =
        |(given, required): &(&str, &str)| options.contains_key(*given) && !options.contains_key(*required);
    REQUIRED_OPTIONS.into_iter().find(lacks).map(|(_, required)| Problem::MissingOption(required))
}
