//! The types of a scenario file, as written: the first of two steps.
//!
//! The structs mirror the file key by key, and every value keeps its text and its position. Only the keys and the
//! distinction between strings, lists and tables are checked here. Units, names and rules that involve several parts of
//! the file follow in the second step (`resolve`).
//!
//! The doc comments of the tables and their fields are written for users: editors show them, through the JSON Schema.
mod cluster;
mod controllers;
mod data;
mod expectations;
mod failures;
mod fault_kinds;
mod fault_targets;
mod fields;
mod images;
mod kubernetes;
mod programs;
mod proxy;
mod rates;
pub mod shapes;
mod sites;
mod subjects;
mod timeline;
mod unknown_keys;

pub(crate) use self::cluster::*;
pub(crate) use self::controllers::*;
pub(crate) use self::data::*;
pub use self::expectations::*;
pub(crate) use self::failures::*;
pub(crate) use self::fault_kinds::{FaultFile, FaultSyntax, Targets, is_name};
pub use self::fault_targets::FaultTargets;
pub(crate) use self::images::*;
pub(crate) use self::kubernetes::*;
pub(crate) use self::programs::*;
pub(crate) use self::proxy::*;
pub(crate) use self::rates::*;
use self::shapes::tables;
pub(crate) use self::shapes::{
    EXTENSION_PREFIX, FromNode, ListOrTable, Mistakes, NamedTable, Shape, TableShape, TextOrList,
    TextOrTable, YamlText,
};
pub(crate) use self::sites::*;
pub(crate) use self::subjects::{conditions_help, conditions_of};
pub(crate) use self::timeline::*;
use crate::yaml::Spanned;

/// One name or a list of names.
pub type NameList = TextOrList<YamlText>;
/// A number, or its bounds.
pub type NumberOrBounds = TextOrTable<BoundsFile>;
/// A duration that can vary.
pub(crate) type DurationOrSpread = TextOrTable<SpreadFile>;

/// What a program prints: lines when it starts, or one line again and again.
pub(crate) type LogsFile = ListOrTable<YamlText, RepeatedLineFile>;

tables! {
    /// A scenario of swarm-sim: a cluster, what happens to it, and what is expected.
    struct ScenarioFile {
        /// Another scenario, relative to this file. Mappings merge, timelines interleave by time, and expectations add up.
        extends: Option<YamlText>,
        /// The name of the scenario. With `extends`, the default is the name of the file. A base needs none.
        name: YamlText,
        /// One sentence, printed above the story.
        about: Option<YamlText>,
        /// The seed of all random numbers. Default: 0.
        seed: Option<YamlText>,
        /// Parameters with their values. Write `${name}` in any value; `--set name=value` overrides one.
        params: NamedTable<YamlText>,
        /// The hosts and settings of the cluster.
        cluster: Spanned<ClusterFile>,
        /// How the containers of each image behave, by name (`nginx`) or full reference (`nginx:1.28`).
        images: NamedTable<Spanned<ImageFile>>,
        /// Settings of all workloads under `--also kubernetes`. They have no effect on Swarm.
        kubernetes: Option<KubernetesFile>,
        /// Programs of yours that run on hosts at an interval, and use Docker's API.
        controllers: Vec<Spanned<ControllerFile>>,
        /// Commands, faults, traffic and notes, in order of time.
        timeline: Vec<Spanned<EntryFile>>,
        /// Faults that happen again and again at random times. They require `until`.
        failures: Vec<Spanned<ProcessFile>>,
        /// What users ask for, and which services and data that needs. A long run gives the availability of each site.
        sites: Option<Vec<SiteFile>>,
        /// The end of the run, such as `180s`. Default: the last time in the file plus 30 s.
        until: Option<YamlText>,
        /// What must be true. A run fails if an expectation does not hold.
        expect: Vec<Spanned<ExpectationFile>>,
        /// The texts of files that commands read, by their paths. They take precedence over the files beside the scenario.
        files: NamedTable<YamlText>,
        /// What a Rust test has found with this scenario. Such tests write this key.
        counterexample: Option<Spanned<CounterexampleFile>>,
    }
}
