//! Whether a need is met from inside a container now, and why not (spec programs 1.1).
//!
//! The resolver and the load balancers of the container's node decide. The services of the managers only explain.
use std::net::Ipv4Addr;

use super::Visibility;
use crate::cluster::{SimulatedCluster, View};
use crate::model::setup::Need;
use crate::model::{
    Absence, Fact, FactId, Failure, HostId, MissingNeed, NeedFact, NeedReaction, NetworkId, Service,
    ServiceId, Task, TaskId, TransportProtocol,
};
use crate::protocol::Effects;
use crate::store::Store;
use crate::traffic::ClusterView;
use crate::worker::has_health_check;

/// How many addresses of a name a client tries.
const ADDRESSES_TRIED: usize = 8;

/// A need that is not met.
#[derive(Clone, Copy, Debug)]
pub(super) struct Lack {
    pub(super) reason: Absence,
    /// The service that has the name.
    provider: Option<ServiceId>,
    /// True if the client gets no answer, and so waits for its timeout.
    pub(super) is_silent: bool,
    /// The fact that took the provider away.
    pub(super) because: Option<FactId>,
}

/// Who has a name.
#[derive(Clone, Copy)]
struct Bearer {
    service: ServiceId,
    /// Set if only one task has it, as a host name from a template.
    task: Option<TaskId>,
    shares_network: bool,
}

impl SimulatedCluster {
    /// Resolves the name of a need in the container of a task, and connects to its port.
    pub(super) fn look_for(&mut self, task: TaskId, need: &Need, effects: &Effects) -> Result<(), Lack> {
        let program = self.program(task);
        let host = program.host;
        // These two are in the container's own `/etc/hosts`.
        let hostname = View::new(self).expanded(host, &program.task, &program.task.spec.container.hostname);
        if ["localhost", &hostname].iter().any(|local_name| local_name.eq_ignore_ascii_case(&need.name)) {
            return need.port.map_or(Ok(()), |port| self.accepts(task, port, effects));
        }
        let Some((network, addresses)) = self.host(host).mesh.addresses(task, &need.name) else {
            return match self.why_unresolved(task, &need.name) {
                // A run without gossip stands for one in which all news arrives.
                (_, Some(ready)) if self.setup.without_gossip => {
                    need.port.map_or(Ok(()), |port| self.accepts(ready, port, effects))
                }
                (lack, _) => Err(lack),
            };
        };
        let Some(port) = need.port else { return Ok(()) };
        let mut outcome = Ok(());
        let in_turn = addresses.iter().cycle().skip(task.0 as usize % addresses.len());
        for address in in_turn.take(addresses.len().min(ADDRESSES_TRIED)) {
            outcome = self.connect_to(host, network, *address, port, effects);
            if outcome.is_ok() {
                break;
            }
        }
        outcome.map_err(|lack| match lack.provider {
            Some(_) => lack,
            None => {
                let Lack { provider, because, .. } = self.why_unresolved(task, &need.name).0;
                Lack { provider, because: lack.because.or(because), ..lack }
            }
        })
    }

    /// Opens a connection from a container of a host.
    fn connect_to(
        &mut self,
        from: HostId,
        network: NetworkId,
        address: Ipv4Addr,
        port: u16,
        effects: &Effects,
    ) -> Result<(), Lack> {
        let lack = |reason, is_silent, because| Lack { reason, provider: None, is_silent, because };
        let mut view = self.traffic_view(effects);
        let target = view.connect_address(from, network, address).map_err(|failure| {
            let is_refused = failure == Failure::NoBackend;
            lack(if is_refused { Absence::Stopping } else { Absence::Gone }, !is_refused, None)
        })?;
        let way = view.link_to(from, target).and_then(|_| view.link_back(target, from));
        way.map_err(|fault| lack(Absence::Unreachable, true, Some(fault)))?;
        // Another container may have got the address in the meantime.
        let holder = view.holder(target.host, target.address);
        drop(view);
        if let Some(standalone) =
            self.standalones.containers.get(&target.task).filter(|standalone| standalone.runs())
        {
            let server = self.setup.server_of(&standalone.spec.task.container, standalone.host);
            let has_port = server.has_port((TransportProtocol::Tcp, port));
            return if has_port { Ok(()) } else { Err(lack(Absence::WrongPort, false, None)) };
        }
        let runs = |task: &TaskId| self.programs().running.contains_key(task);
        let task = [target.task].into_iter().chain(holder).find(runs);
        self.accepts(task.ok_or(lack(Absence::Gone, true, None))?, port, effects)
    }

    /// Checks that a running program accepts a connection.
    fn accepts(&self, task: TaskId, port: u16, effects: &Effects) -> Result<(), Lack> {
        let program = self.program(task);
        let server = self.setup.server_of(&program.task.spec.container, program.host);
        let reason = match program.listens_at {
            None if program.start.working_since.is_some() => Absence::Stopping,
            None => Absence::NotListening,
            Some(from) if effects.now() < from => Absence::NotListening,
            Some(_) if server.has_port((TransportProtocol::Tcp, port)) => return Ok(()),
            Some(_) => Absence::WrongPort,
        };
        Err(self.lack_of(program.task.service, reason))
    }

    fn lack_of(&self, provider: Option<ServiceId>, reason: Absence) -> Lack {
        let because = provider.and_then(|service| self.programs().last_loss.get(&service)).copied();
        Lack { reason, provider, is_silent: false, because }
    }

    /// Why a name does not resolve for a task, and the task that it should lead to, if one is ready.
    fn why_unresolved(&self, task: TaskId, name: &str) -> (Lack, Option<TaskId>) {
        let Some(store) = View::new(self).store() else {
            return (self.lack_of(None, Absence::Unresolved), None);
        };
        let client = &self.program(task).task;
        let bearers = store.services().filter_map(|service| self.bearer(service, name, client, store));
        let with_best_program = bearers.map(|bearer| (bearer, self.best_program(bearer)));
        let nearest =
            with_best_program.min_by_key(|(bearer, best)| (!bearer.shares_network, best.is_none(), *best));
        let Some((bearer, best)) = nearest else { return (self.lack_of(None, Absence::NoService), None) };
        let (reason, ready) = match best {
            _ if !bearer.shares_network => (Absence::NoSharedNetwork, None),
            Some((Visibility::Announced, task)) => (Absence::NotAnnounced, Some(task)),
            Some((Visibility::NotYet, task)) if self.is_checked(task) => (Absence::NotHealthy, None),
            Some((Visibility::Withdrawn, _)) => (Absence::Stopping, None),
            Some((Visibility::NotYet, _)) | None => (Absence::NotRunning, None),
        };
        (self.lack_of(Some(bearer.service), reason), ready)
    }

    /// How a service has a name that a client looks up: as its own, as an alias, or as a host name.
    fn bearer(&self, service: &Service, name: &str, client: &Task, store: &Store) -> Option<Bearer> {
        let overlays = || {
            client
                .networks
                .iter()
                .map(|attachment| &attachment.network)
                .filter(|network| network.is_overlay())
        };
        let name = name.trim_end_matches('.');
        let name = name.strip_prefix("tasks.").unwrap_or(name);
        let on_network = overlays().find_map(|network| name.strip_suffix(network.name())?.strip_suffix('.'));
        let is_it = |known: &str| known.eq_ignore_ascii_case(on_network.unwrap_or(name));
        let (attachments, hostname) = (&service.spec.task.networks, &service.spec.task.container.hostname);
        let has_hostname = |task: &&std::sync::Arc<Task>| {
            let node = task.node.and_then(|node| store.node(node));
            node.is_some_and(|node| is_it(&View::new(self).expanded(node.host, task, hostname)))
        };
        let from_template = hostname.contains("{{").then(|| store.tasks_of_service(service.id));
        let task = from_template.and_then(|tasks| tasks.filter(has_hostname).map(|task| task.id).max());
        let everywhere = is_it(service.name()) || is_it(hostname) || task.is_some();
        let mut named =
            attachments.iter().filter(|on| everywhere || on.aliases.iter().any(|alias| is_it(alias)));
        let has_name = everywhere || named.clone().next().is_some();
        let shares_network = named.any(|on| overlays().any(|network| network.id == on.network));
        has_name.then_some(Bearer { service: service.id, task, shares_network })
    }

    /// The program of a bearer that is nearest to being found.
    fn best_program(&self, bearer: Bearer) -> Option<(Visibility, TaskId)> {
        let programs = self.programs();
        if let Some(task) = bearer.task {
            return programs.running.get(&task).map(|program| (program.visibility, task));
        }
        let first = programs.by_service.range((bearer.service, Visibility::Announced, TaskId(0))..).next();
        first.filter(|(service, ..)| *service == bearer.service).map(|(_, state, task)| (*state, *task))
    }

    fn is_checked(&self, task: TaskId) -> bool {
        let program = self.program(task);
        let container = &program.task.spec.container;
        has_health_check(container, self.setup.images.profile(&container.image, program.host))
    }

    /// Records that a need is not met.
    pub(super) fn record_missing(
        &self,
        task: TaskId,
        need: &Need,
        Lack { reason, provider, because, .. }: Lack,
        reaction: NeedReaction,
        effects: &mut Effects,
    ) {
        let (name, port, is_checked) =
            (need.name.as_str().into(), need.port.map(u64::from), self.is_checked(task));
        let missing = MissingNeed { task, name, port, reason, provider, reaction, is_checked };
        let cause = because.filter(|_| reason == Absence::Unreachable).unwrap_or(effects.cause());
        effects.because(cause, |effects| effects.fact(Fact::Need(NeedFact::Missing(missing))));
    }
}
