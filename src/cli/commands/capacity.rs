//! What `survive` and `size` both say about their cluster, and the scenarios that they write.
use std::path::Path;

use from_stack::words::{cpus, memory};
use reports::counted;
use reports::formats::sites::site_json;
use scenarios::sites::SiteList;
use serde_json::{Value, json};
use sim_core::kernel::SortedSet;
use sim_core::model::Setup;
use sim_core::model::setup::SwarmPart;
use sweeps::sites::site_sentences;
use sweeps::witness::{WITNESS_MARK, Witnesses};

use super::scenario_folder;
use crate::failure::CliError;
use crate::files::{Content, InputPaths, Transaction};
use crate::output::{self, quoted};
use crate::source::ScenarioSource;

const HOLDS: &str = "1-holds.yaml";
const FAILS: &str = "2-fails.yaml";

/// `With 3 managers and 5 workers, each with 4 CPUs and 8g of memory (...).`
pub(super) fn sentence(setup: &Setup) -> String {
    let all = setup.hosts.values().count() as u64;
    let managers = setup.managers().count() as u64;
    let range = |amounts: SortedSet<i64>, text: fn(i64) -> String| {
        let ends: Vec<String> = SortedSet::from_iter(amounts.first().into_iter().chain(amounts.last()))
            .into_iter()
            .map(|end| text(*end))
            .collect();
        ends.join(" to ")
    };
    let resources = || setup.hosts.values().map(|host| &host.resources);
    let cpus = range(resources().map(|of_host| of_host.nano_cpus).collect(), cpus);
    let is_one = resources().all(|of_host| of_host.nano_cpus == 1_000_000_000);
    format!(
        "With {} and {}, each with {cpus} {} and {} of memory.",
        counted(managers, "manager"),
        counted(all - managers, "worker"),
        if is_one { "CPU" } else { "CPUs" },
        range(resources().map(|of_host| of_host.memory_bytes).collect(), memory),
    )
}

/// The model of sites in a few lines. That there is no site is only said of a stack, whose file can name one.
pub(super) fn site_lines(sites: &SiteList, source: &ScenarioSource) -> Vec<String> {
    if sites.sites.is_empty() && !source.is_stack { Vec::new() } else { site_sentences(sites) }
}

/// Adds the model of sites to an answer in JSON.
pub(super) fn with_sites(mut answer: Value, sites: &SiteList) -> Value {
    answer["sites"] = sites.sites.iter().map(site_json).collect();
    answer["left_out"] = json!(sites.left_out);
    answer
}

/// Prints an answer with its hosts and assumptions.
pub(super) fn print_json(mut answer: Value, setup: &Setup, assumptions: &[String]) -> Result<(), CliError> {
    let hosts = setup.hosts.values().map(|host| {
        let role = if host.part == SwarmPart::Manager { "manager" } else { "worker" };
        let resources = &host.resources;
        json!({ "name": host.name, "role": role, "nano_cpus": resources.nano_cpus, "memory_bytes": resources.memory_bytes })
    });
    answer["hosts"] = hosts.collect();
    answer["assumptions"] = assumptions.into();
    output::print_plain(&format!("{answer:#}\n"))
}

/// Prepares the files of the witnesses that there are. The caller commits them.
pub(super) fn stage(path: &Path, inputs: InputPaths, witnesses: &Witnesses) -> Result<Transaction, CliError> {
    let all = [(HOLDS, &witnesses.holds), (FAILS, &witnesses.fails)];
    let files: Vec<(&str, &str)> =
        all.iter().filter_map(|(name, text)| Some((*name, text.as_deref()?))).collect();
    scenario_folder::ScenarioFolder { path, inputs, mark: WITNESS_MARK, content: Content::Replay }
        .stage(&files)
}

/// Says how to run the witnesses that were written to a folder.
pub(super) fn remark_on_witnesses(folder: &Path, witnesses: &Witnesses, source: &ScenarioSource) {
    let [holds, fails] = [HOLDS, FAILS].map(|name| quoted(folder.join(name)));
    output::print_remark(&match (&witnesses.holds, &witnesses.fails) {
        (None, _) => "no scenario was written, because there is no answer".to_owned(),
        (Some(_), None) => {
            format!(
                "`swarm-sim run {holds}` shows the result; no run was found that fails with a worker fewer"
            )
        }
        (Some(_), Some(_)) => {
            format!("`swarm-sim run {holds}` shows the result, and {fails} fails one step beyond it")
        }
    });
    witnesses.holds.iter().for_each(|text| scenario_folder::remark_on_what_it_lacks(folder, text, source));
}
