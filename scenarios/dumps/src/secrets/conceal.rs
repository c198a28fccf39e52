//! Conceals the objects of a dump. A value of a variable, label or option becomes a digest unless a rule here names it.
use std::collections::BTreeMap;

use scenarios::known_images;
use sim_core::kernel::SortedSet;
use sim_core::model::command::{STACK_IMAGE_LABEL, STACK_LABEL};
use sim_core::model::unix_path;

use super::arguments::{self, NextWord};
use super::proxies::{self, LabelReaders};
use super::readable::is_place;
use super::{Kind, Place, Secret, visit_dump};
use crate::Dump;
use crate::errors::{HIDDEN, readable_error};

/// The name that the digest of a config's content covers.
pub const CONFIG: &str = "config content";

/// Readable values of the volume option `type`.
const FILE_SYSTEMS: [&str; 15] = [
    "bind",
    "btrfs",
    "ceph",
    "cifs",
    "ext4",
    "glusterfs",
    "lustre",
    "nfs",
    "nfs3",
    "nfs4",
    "none",
    "smb3",
    "smbfs",
    "tmpfs",
    "xfs",
];
/// Readable options of networks.
const NETWORK_OPTIONS: [&str; 2] =
    ["com.docker.network.driver.overlay.vxlanid_list", "com.docker.network.driver.mtu"];

/// The services that a variable names, by the ID of its service and its entry: `tcp://db:5432,`.
pub type Addresses = BTreeMap<(String, String), String>;

/// Computes the digest of a value with a name.
type Digest<'a> = &'a dyn Fn(&str, &[u8]) -> String;

struct Concealer<'a> {
    digest: Digest<'a>,
    addresses: &'a Addresses,
    readers: &'a LabelReaders,
    /// The variables with which known images move their data.
    data_variables: SortedSet<&'static str>,
    next: NextWord,
}

/// Replaces the values of a dump that may be secret by digests.
pub fn conceal(dump: &mut Dump, digest: Digest<'_>, addresses: &Addresses) {
    let readers = LabelReaders::of(dump);
    visit_dump(dump, &mut concealer(digest, addresses, &readers));
    dump.secrets.iter_mut().for_each(|secret| secret.data.clear());
    for config in dump.configs.iter_mut().filter(|config| !config.data.is_empty()) {
        config.data = digest(CONFIG, &config.data).into_bytes();
    }
    // A stack that is planned later may ask for any label of a node, so only clear credentials become digests.
    let is_credential = |name: &str, value: &str| {
        masking::is_unmistakable(name) && masking::may_be_secret(name, value)
            || !masking::find(value).is_empty() && value.contains('@')
    };
    replace_node_labels(dump, is_credential, |name, value| digest(name, value.as_bytes()));
    let nodes = dump.nodes.iter_mut().map(|node| &mut node.status.message);
    let updates = dump
        .services
        .iter_mut()
        .flat_map(|service| &mut service.update_status)
        .map(|status| &mut status.message);
    let tasks = dump.tasks.iter_mut().map(|task| &mut task.status.message);
    for message in nodes.chain(updates).chain(tasks) {
        *message = Some(readable_error(message)).filter(|readable| readable != HIDDEN).unwrap_or_default();
    }
}

/// Replaces the values of those labels of nodes that `is_secret` selects by name and value.
pub(super) fn replace_node_labels(
    dump: &mut Dump,
    is_secret: impl Fn(&str, &str) -> bool,
    replacement: impl Fn(&str, &str) -> String,
) {
    let placements = dump.services.iter().map(|service| &service.spec.task_template.placement);
    let constraints: Vec<&String> = placements.flat_map(|placement| &placement.constraints).collect();
    for node in &mut dump.nodes {
        for (name, value) in node.spec.labels.iter_mut().chain(&mut node.description.engine.labels) {
            // A value that a constraint asks for decides where tasks run, and stands in the file anyway.
            let is_asked = constraints
                .iter()
                .any(|constraint| constraint.contains(name) && constraint.contains(&*value));
            if !is_asked && is_secret(name, value) {
                *value = replacement(name, value);
            }
        }
    }
}

/// The visitor that gives each place what may be shown of its value.
pub(super) fn concealer<'a>(
    digest: Digest<'a>,
    addresses: &'a Addresses,
    readers: &'a LabelReaders,
) -> impl FnMut(Place<'_>, Secret) -> String {
    let data_variables = known_images::all().iter().flat_map(|image| image.data_values("variable")).collect();
    let mut concealer = Concealer { digest, addresses, readers, data_variables, next: NextWord::Anything };
    move |place, value| concealer.value(place, value)
}

impl Concealer<'_> {
    fn value(&mut self, place: Place<'_>, secret: Secret) -> String {
        let name = place.name;
        let value = secret.expose();
        let digest = self.digest;
        let digest = || digest(name, value.as_bytes());
        let pair = |shown: &dyn Fn(&str) -> Option<String>| {
            let digest = digest();
            shown(&digest).unwrap_or(digest)
        };
        match place.kind {
            Kind::Variable => self.variable(place, value),
            Kind::Label if [STACK_LABEL, STACK_IMAGE_LABEL].contains(&name) => {
                pair(&|_| Some(value.to_owned()))
            }
            Kind::Label => pair(&|digest| self.readers.label(name, value, digest)),
            Kind::NetworkOption => pair(&|_| NETWORK_OPTIONS.contains(&name).then(|| value.to_owned())),
            Kind::VolumeOption => pair(&|digest| volume_option(name, value, digest)),
            Kind::Sysctl | Kind::DriverOption | Kind::CredentialSpec | Kind::RestOfName => digest(),
            Kind::TaskError => secret.task_error(),
            Kind::Check(0) if ["CMD-SHELL", "CMD", "NONE"].contains(&value) => {
                self.next = if value == "CMD-SHELL" { NextWord::Script } else { NextWord::Program };
                value.to_owned()
            }
            Kind::Entrypoint(_) | Kind::Command(_) | Kind::Check(_) => {
                if place.begins_line || place.kind == Kind::Command(0) && self.next == NextWord::Anything {
                    self.next =
                        if place.kind == Kind::Check(0) { NextWord::Anything } else { NextWord::Program };
                }
                arguments::conceal(value, digest(), &mut self.next)
            }
        }
    }

    fn variable(&self, Place { name, service, mounts, .. }: Place<'_>, value: &str) -> String {
        let is_readable = value.is_empty()
            || self.data_variables.contains(name) && value.starts_with('/') && is_place(value)
            || proxies::flag_of(name).is_some_and(|flag| proxies::is_readable_flag(&flag, value));
        if is_readable {
            return value.to_owned();
        }
        // A program may keep its data in a mount that a variable points into.
        let mount = mounts.iter().map(|target| target.trim_end_matches('/'));
        let mount = mount.filter(|target| unix_path::is_within(value, target) && !target.is_empty());
        let addresses = self.addresses.get(&(service.to_owned(), format!("{name}={value}")));
        let known = addresses.cloned().or(mount.max().map(|target| format!("{target}/"))).unwrap_or_default();
        known + &(self.digest)(name, value.as_bytes())
    }
}

/// Of the options of a volume, those that say where its files are stay readable.
fn volume_option(name: &str, value: &str, digest: &str) -> Option<String> {
    match name {
        "type" if FILE_SYSTEMS.contains(&value) => Some(value.to_owned()),
        "device" | "mountpoint" if value.contains('/') && is_place(value) => Some(value.to_owned()),
        "device" => {
            Some(format!("{digest}@{}", value.rsplit_once('@').filter(|(_, share)| is_place(share))?.1))
        }
        "o" if value == "bind" => Some(value.to_owned()),
        "o" => {
            let address = value.split(',').find_map(|option| option.strip_prefix("addr="));
            Some(format!("addr={},{digest}", address.filter(|address| is_place(address))?))
        }
        _ => None,
    }
}
