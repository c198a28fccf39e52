//! Settings of a swarm that are kept and shown, but have no effect in the simulation.
//!
//! The options of [`ClusterSpec::default_log_driver`] store them under reserved names. This module is the only one that
//! knows those names.
use std::collections::BTreeMap;

use super::reserved::{PREFIX, escape_options, user_options};
use super::spec::Driver;
use super::{ClusterSpec, Labels, RootCertificate};
use crate::kernel::SimDuration;

const LABEL: &str = "label";
const OLD_SNAPSHOTS: &str = "old-snapshots";
const ELECTION_TICK: &str = "election-tick";
const HEARTBEAT_TICK: &str = "heartbeat-tick";
const SHORT_HEARTBEAT: &str = "short-heartbeat";
const FORCE_ROTATE: &str = "force-rotate";
const ROOT: &str = "root";
const ROOT_SUBJECT: &str = "root-subject";
const ROOT_KEY: &str = "root-key";
const CA_URL: &str = "ca-url";
const CA_CERTIFICATE: &str = "ca-certificate";
const CA_OPTION: &str = "ca-option";

/// The settings of a swarm that have no effect in the simulation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SwarmExtras {
    pub(crate) labels: Labels,
    pub(crate) keep_old_snapshots: u64,
    pub(crate) election_tick: u64,
    pub(crate) heartbeat_tick: u64,
    /// The heartbeat period that a client has set, if it is too short to be simulated.
    pub(crate) short_heartbeat_period: Option<SimDuration>,
    pub(crate) force_rotate: u64,
    pub(crate) root: RootCertificate,
    pub(crate) external_cas: Vec<ExternalCa>,
}

/// A certificate authority outside the swarm, with the protocol `cfssl`. It is never asked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ExternalCa {
    /// Where signing requests would go.
    pub url: String,
    /// Options of the protocol.
    pub options: Labels,
    /// Its root certificate in PEM; empty for that of the swarm.
    pub certificate: String,
}

/// The settings of a new swarm.
impl Default for SwarmExtras {
    fn default() -> Self {
        SwarmExtras {
            labels: Labels::new(),
            keep_old_snapshots: 0,
            election_tick: 10,
            heartbeat_tick: 1,
            short_heartbeat_period: None,
            force_rotate: 0,
            root: RootCertificate::default(),
            external_cas: Vec::new(),
        }
    }
}

impl ClusterSpec {
    /// The log driver of tasks that specify none, without the reserved options.
    pub(crate) fn log_driver(&self) -> Option<Driver> {
        let mut driver = self.default_log_driver.clone()?;
        driver.options = user_options(&driver.options);
        (driver != Driver::default()).then_some(driver)
    }
}

impl RootCertificate {
    /// The certificate of the swarm with these settings.
    pub(crate) fn of(spec: Option<&ClusterSpec>) -> Self {
        spec.map_or_else(RootCertificate::default, |spec| SwarmExtras::of(spec).root)
    }
}

impl SwarmExtras {
    pub(crate) fn of(spec: &ClusterSpec) -> Self {
        let mut extras = SwarmExtras::default();
        let mut cas = BTreeMap::<usize, ExternalCa>::new();
        for (name, value) in spec.default_log_driver.iter().flat_map(|driver| &driver.options) {
            let Some(name) = name.strip_prefix(PREFIX) else { continue };
            let (kind, key) = name.split_once('.').unwrap_or((name, ""));
            let (index, option) = key.split_once('.').unwrap_or((key, ""));
            let (index, number) = (index.parse().unwrap_or(0), value.parse().unwrap_or(0));
            match kind {
                LABEL => extras.labels.extend([(key.to_owned(), value.clone())]),
                OLD_SNAPSHOTS => extras.keep_old_snapshots = number,
                ELECTION_TICK => extras.election_tick = number,
                HEARTBEAT_TICK => extras.heartbeat_tick = number,
                SHORT_HEARTBEAT => extras.short_heartbeat_period = Some(SimDuration::from_nanos(number)),
                FORCE_ROTATE => extras.force_rotate = number,
                ROOT => extras.root.pem.clone_from(value),
                ROOT_SUBJECT => extras.root.subject.clone_from(value),
                ROOT_KEY => extras.root.public_key.clone_from(value),
                CA_URL => cas.entry(index).or_default().url.clone_from(value),
                CA_CERTIFICATE => cas.entry(index).or_default().certificate.clone_from(value),
                CA_OPTION => {
                    cas.entry(index).or_default().options.extend([(option.to_owned(), value.clone())])
                }
                _ => {}
            }
        }
        extras.external_cas = cas.into_values().collect();
        extras
    }

    /// Replaces the settings of a swarm. Defaults are not stored.
    pub(crate) fn store_in(&self, spec: &mut ClusterSpec) {
        self.store_with(spec.log_driver(), spec);
    }

    /// Replaces the settings of a swarm and its log driver. Defaults are not stored.
    pub(crate) fn store_with(&self, log_driver: Option<Driver>, spec: &mut ClusterSpec) {
        let (defaults, mut driver) = (SwarmExtras::default().options(), log_driver.unwrap_or_default());
        driver.options = escape_options(driver.options);
        driver
            .options
            .extend(self.options().into_iter().filter(|(name, value)| defaults.get(name) != Some(value)));
        spec.default_log_driver = (driver != Driver::default()).then_some(driver);
    }

    fn options(&self) -> Labels {
        let mut options = Labels::new();
        let mut add = |name: &str, value: &dyn ToString| {
            options.insert(format!("{PREFIX}{name}"), value.to_string());
        };
        for (name, value) in &self.labels {
            add(&format!("{LABEL}.{name}"), value);
        }
        add(OLD_SNAPSHOTS, &self.keep_old_snapshots);
        add(ELECTION_TICK, &self.election_tick);
        add(HEARTBEAT_TICK, &self.heartbeat_tick);
        if let Some(period) = self.short_heartbeat_period {
            add(SHORT_HEARTBEAT, &period.as_nanos());
        }
        add(FORCE_ROTATE, &self.force_rotate);
        add(ROOT, &self.root.pem);
        add(ROOT_SUBJECT, &self.root.subject);
        add(ROOT_KEY, &self.root.public_key);
        for (index, ca) in self.external_cas.iter().enumerate() {
            add(&format!("{CA_URL}.{index}"), &ca.url);
            add(&format!("{CA_CERTIFICATE}.{index}"), &ca.certificate);
            for (name, value) in &ca.options {
                add(&format!("{CA_OPTION}.{index}.{name}"), value);
            }
        }
        options
    }
}
