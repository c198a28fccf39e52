//! Names that lead to several services, because those share a network and an alias.
use sim_core::Recording;
use sim_core::kernel::{SimTime, SortIndirect, SortedMap};
use sim_core::model::command::STACK_LABEL;
use sim_core::model::setup::by_image::find_by_image;
use sim_core::model::{Fact, NetworkId, ObjectId, ServiceSpec, TrafficId};
use sim_core::record::Existence;

use super::{Anomaly, AnomalyKind};
use crate::Run;
use crate::analysis::blame::is_client;

/// A name that several services have on the networks of a client.
#[derive(Clone, Debug)]
pub struct SharedName {
    /// The name.
    pub name: String,
    /// The network.
    pub network: NetworkId,
    /// The services that have it.
    pub services: Vec<String>,
    /// The number of requests to it that each service has answered. Empty if none were sent, or if they are not known.
    pub answers: Vec<(String, u64)>,
    /// The service of the client's own stack that has the name too, on a network that the resolver tries later.
    pub hidden: Option<String>,
}

impl SharedName {
    /// None unless several services have `name` on a network at `time`.
    pub(crate) fn at(name: &str, network: NetworkId, time: SimTime, recording: &Recording) -> Option<Self> {
        let owners = recording.specs.present(time).filter(|spec| has_name(spec, name, network));
        let services: Vec<String> = owners.map(|spec| spec.annotations.name.clone()).collect();
        (services.len() > 1).then(|| SharedName {
            name: name.to_owned(),
            network,
            services,
            answers: Vec::new(),
            hidden: None,
        })
    }

    /// The name that a source looks up, if it was shared when the source ended or began, for each service that looks it up.
    pub(crate) fn of_traffic<'a>(traffic: TrafficId, run: &Run<'a>) -> Vec<(&'a ServiceSpec, Self)> {
        let (recording, source) = (run.recording, &run.view.setup().traffic[traffic.index()]);
        let tally = &recording.tallies[traffic.index()];
        let name = source.address.strip_prefix("tasks.").unwrap_or(&source.address);
        let shared_at = |time: SimTime| {
            let clients = recording.specs.present(time).filter(|spec| is_client(spec, source));
            Vec::from_iter(
                clients.filter_map(|client| Some((client, SharedName::seen_by(client, name, time, run)?))),
            )
        };
        let mut periods = tally.periods().filter(|(_, counts)| counts.sent > 0).map(|(period, _)| period);
        let first = periods.next().unwrap_or(recording.ended..recording.ended);
        let last = periods.last().unwrap_or(first.clone());
        let mut uses = shared_at(last.start);
        if uses.is_empty() {
            uses = shared_at(first.end);
        }
        // All services with the same image share the source of their calls, so its counts are not those of any one of them.
        let clients = recording.specs.present(last.start).filter(|spec| is_client(spec, source));
        let ([(_, shared)], 0..=1) = (&mut uses[..], clients.count()) else { return uses };
        let mut answers = SortedMap::<String, u64>::new();
        for (task, count) in tally.answered_by() {
            if let Some(service) = recording.census.task(task).and_then(|task| task.service) {
                *answers.entry(recording.census.service_name(service)).or_default() += count;
            }
        }
        shared.answers = answers.into_iter().collect();
        uses
    }

    /// None unless the first network of a client that has a name has it for several services, or hides the client's own stack.
    fn seen_by(client: &ServiceSpec, name: &str, time: SimTime, run: &Run<'_>) -> Option<Self> {
        let recording = run.recording;
        let mut networks: Vec<NetworkId> =
            client.task.networks.iter().map(|attachment| attachment.network).collect();
        // The order in which Docker's resolver tries them.
        networks.sort_indirect_by_key(|id| {
            let network = run.view.store().and_then(|store| store.network(*id));
            (network.is_some_and(|network| network.spec.internal), recording.census.network_name(*id))
        });
        let has_it =
            |network: &NetworkId| recording.specs.present(time).any(|spec| has_name(spec, name, *network));
        let first = networks.iter().copied().find(has_it)?;
        SharedName::at(name, first, time, recording).or_else(|| {
            let owner = recording.specs.present(time).find(|spec| has_name(spec, name, first))?;
            let stack = |spec: &'_ ServiceSpec| spec.annotations.labels.get(STACK_LABEL).cloned();
            let client_stack = stack(client).filter(|name| stack(owner).as_ref() != Some(name))?;
            let hidden = recording.specs.present(time).find(|spec| {
                stack(spec).as_ref() == Some(&client_stack)
                    && networks.iter().any(|network| has_name(spec, name, *network))
            })?;
            Some(SharedName {
                name: name.to_owned(),
                network: first,
                services: vec![owner.annotations.name.clone()],
                answers: Vec::new(),
                hidden: Some(hidden.annotations.name.clone()),
            })
        })
    }
}

/// The shared names to which a service has sent requests, or which its program needs.
pub(super) fn cases(run: &Run<'_>) -> Vec<Anomaly> {
    let recording = run.recording;
    let mut uses = Vec::new();
    for (index, _) in recording.tallies.iter().enumerate().filter(|(_, tally)| tally.total().sent > 0) {
        uses.extend(SharedName::of_traffic(TrafficId::from_index(index), run));
    }
    let needs = &run.view.setup().needs;
    for client in recording.specs.present(recording.ended) {
        let Some(needs) = find_by_image(&client.task.container.image, |key| needs.get(key)) else { continue };
        for need in needs.start.iter().map(|start| &start.need).chain(&needs.health) {
            uses.extend(
                SharedName::seen_by(client, &need.name, recording.ended, run).map(|shared| (client, shared)),
            );
        }
    }
    uses.into_iter().map(|(client, shared)| case(client, shared, recording)).collect()
}

/// The case of a name, from the change with which a second service got it until the change with which only one had it.
fn case(client: &ServiceSpec, shared: SharedName, recording: &Recording) -> Anomaly {
    let is_shared = |time| {
        let specs = shared.services.iter().map(|service| recording.specs.at(service, time));
        let has_it = |spec: &Existence<'_>| matches!(spec, Existence::Present(spec) if has_name(spec, &shared.name, shared.network));
        specs.filter(has_it).count() + usize::from(shared.hidden.is_some()) > 1
    };
    let changes = recording.facts.iter().filter(|record| {
        matches!(
            record.fact,
            Fact::Start
                | Fact::ServiceCreated { .. }
                | Fact::ServiceUpdated { .. }
                | Fact::ServiceRemoved { .. }
        )
    });
    let mut changes = changes.skip_while(|change| !is_shared(change.time));
    let first = changes.next();
    let is_lasting = is_shared(recording.ended);
    let end = changes
        .find(|change| !is_lasting && !is_shared(change.time))
        .map_or(recording.ended, |last| last.time);
    let period = first.map_or(SimTime::ZERO, |first| first.time)..end;
    let entry = first.and_then(|first| recording.origins.nearest(first.id));
    let service = client.annotations.name.clone();
    Anomaly { is_lasting, ..Anomaly::new(AnomalyKind::SharedName(shared), service, period, entry) }
}

/// True if a service has a name on a network.
pub(crate) fn has_name(spec: &ServiceSpec, name: &str, network: NetworkId) -> bool {
    let Some(attachment) = spec.task.networks.iter().find(|attachment| attachment.network == network) else {
        return false;
    };
    attachment.aliases.iter().chain([&spec.annotations.name]).any(|known| known.eq_ignore_ascii_case(name))
}
