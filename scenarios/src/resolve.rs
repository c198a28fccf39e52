//! Resolves the sections of a scenario file: names become ids, and units become integers. It is the second step after
//! reading, and the only one that can fail because of several parts of a file together.
//!
//! Errors are collected, so that an author sees all of them at once. An invalid part is replaced by its default and the
//! work continues; the result is only used if there were no errors.
mod addresses;
mod client_network;
pub(crate) mod cluster;
pub(crate) mod controllers;
mod data;
pub(crate) mod existing;
pub(crate) mod expectations;
mod faults;
pub(crate) mod images;
pub(crate) mod infrastructure;
pub(crate) mod kubernetes;
pub(crate) mod load;
mod memory;
pub(crate) mod names;
mod needs;
pub(crate) mod parameters;
mod proxy;
mod rates;
pub(crate) mod reader;
pub(crate) mod scripts;
pub(crate) mod server;
pub(crate) mod settings;
pub(crate) mod sites;
pub(crate) mod timeline;
mod traffic;

use sim_core::Simulation;
use sim_core::kernel::SimTime;
use sim_core::metrics::ObjectIndex;
use sim_core::model::Setup;
use sim_core::model::setup::{Images, Origin, Traffic};
use stacks::Client;

pub(crate) use self::cluster::FIRST_ADDRESS;
pub(crate) use self::faults::ResolvedFaults;
use self::names::PlaceNames;
use self::reader::Reader;
pub(crate) use self::scripts::{Script, ScriptEntry, Scripts};
use self::timeline::ResolvedTimeline;
pub use self::timeline::selected;
use crate::error::{NameKind, Problem, ScenarioErrors};
use crate::fault_plan::leader;
use crate::file::{RatesFile, ScenarioFile, TrafficFile};
use crate::parse;
use crate::source::SourceText;
use crate::specs::commands_of;

/// Reads only the images of a file, and adds their properties to another set-up.
pub(crate) fn only_images(
    file: &ScenarioFile,
    source: &SourceText<'_>,
    setup: &mut Setup,
) -> Result<Images, ScenarioErrors> {
    let mut reader = Reader::new(source);
    reader.parameters = parameters::resolve(&mut reader, &file.params, &[]);
    let settings = settings::resolve(
        &mut reader,
        settings::ResolvedSettings::default(),
        file.cluster.value.settings.as_ref(),
        &[],
    );
    let cluster =
        reader.within("cluster", |reader| cluster::resolve(reader, &file.cluster, &settings.settings));
    let names = PlaceNames::of(setup).accepting(cluster.names);
    reader.setup = std::mem::take(setup);
    let calls = &mut server::Calls::default();
    let mut images = images::resolve(&mut reader, &file.images, settings.image, &names, calls);
    *setup = std::mem::take(&mut reader.setup);
    images.listed.values_mut().for_each(|image| image.on.retain(|host, _| setup.hosts.get(*host).is_some()));
    reader.finish(images)
}

/// Reads a fault of a running cluster: what a timeline has between the braces after `fault:`.
pub(crate) fn fault(text: &str, simulation: &Simulation) -> Result<ResolvedFaults, ScenarioErrors> {
    let setup = simulation.view().setup();
    let text = format!("{{ {text} }}");
    let source = SourceText::typed("fault", &text);
    let file = parse::table(&text, &source)?;
    let mut reader = Reader::new(&source);
    reader.setup.networking.clone_from(&setup.networking);
    reader.data_path_ports = commands_of(&setup.timeline).filter_map(infrastructure::moved_port).collect();
    let mut faults = faults::resolve(&mut reader, &file, &PlaceNames::of(setup), None);
    if let Some(faults) = faults.as_mut().filter(|resolved| leader::is_target(&resolved.faults)) {
        let task = faults.task.as_ref().map(|(name, _)| name.as_str());
        match leader::host_in(simulation, task) {
            Some(host) => faults.faults = leader::aimed_at(&faults.faults, host),
            None => {
                let problem = if task.is_some() {
                    "this task has no container now"
                } else {
                    "no manager is the leader now"
                };
                reader.fail(
                    reader.place(file.at, reader::HERE),
                    Problem::Contradiction(problem),
                    "name a host",
                );
            }
        }
    }
    infrastructure::check_data_path_ports(&mut reader);
    faults.filter(|_| reader.errors.is_empty()).ok_or_else(|| ScenarioErrors::new(reader.errors))
}

/// Reads a traffic source of a running cluster: what a timeline has between the braces after `traffic:`. Returns it with
/// a set-up that has its URL and the network of its clients.
pub(crate) fn traffic(
    text: &str,
    setup: &Setup,
    objects: &ObjectIndex,
    service_called: impl Fn(&str, Option<&str>) -> Option<String>,
) -> Result<(Traffic, Setup), ScenarioErrors> {
    let text = format!("{{ {text} }}");
    let source = SourceText::typed("traffic", &text);
    let file = parse::table::<TrafficFile>(&text, &source)?;
    let mut reader = Reader::new(&source);
    reader.setup.proxies.clone_from(&setup.proxies);
    let rates = file.value.rates.as_ref().map(RatesFile::at);
    reader.forbid("rates", rates, "it only applies in a scenario file", "use `rate`");
    if rates.is_some() {
        return Err(ScenarioErrors::new(reader.errors));
    }
    let read = traffic::source(&mut reader, &file, &PlaceNames::of(setup), &Client::without_files(), None);
    let Some((mut traffic, target)) = read else { return Err(ScenarioErrors::new(reader.errors)) };
    let services = || objects.services().map(|(_, service)| service);
    let known = services().map(|service| service.name.clone()).collect();
    let sender = if let Origin::Tasks { service } = &traffic.origin { Some(service.as_str()) } else { None };
    traffic.service = service_called(&traffic.service, sender).unwrap_or(traffic.service);
    for name in sender.into_iter().chain([traffic.service.as_str()]) {
        timeline::service(&mut reader, &known, name, &target.at);
    }
    let image =
        services().filter(|service| service.name == traffic.service).last().map(|service| &service.image);
    proxy::check_target(&mut reader, &target, image);
    if setup.traffic.iter().any(|other| other.name == traffic.name) {
        let problem = Problem::DuplicateName { kind: NameKind::Traffic, name: traffic.name.clone() };
        reader.fail(target.at.clone(), problem, "every traffic source needs a unique name");
    }
    let traffic_starts = vec![(SimTime::ZERO, target.at)];
    let alone =
        ResolvedTimeline { traffic: vec![traffic.clone()], traffic_starts, ..ResolvedTimeline::default() };
    load::check(&mut reader, &alone, SimTime::FAR_FUTURE);
    let extensions = std::mem::take(&mut reader.setup);
    reader.finish((traffic, extensions))
}
