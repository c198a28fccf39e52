//! Where a released [`Setup`] keeps what it has no field for, and its translation into the [`RunInput`] of the engine.
use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::sync::Arc;

use super::faults::{ExtendedFault, ReleasedFault};
use super::notes::{Meaning, Notes, end_stimulus, fault_stimulus};
use crate::kernel::SortedMap;
use crate::model::command::ExtendedCommand;
use crate::model::initial_state::InitialState;
use crate::model::setup::image_name;
use crate::model::setup::{
    ClientNetwork, Extensions, RequestUrl, Setup, Stimulus, SwarmNetworking, TimelineEntry, Traffic,
    UserData, by_image,
};
use crate::model::{Action, CommandId, CommandOptions, FaultKind, ImageBehaviour, Place, RunInput};
use crate::run::Simulation;

/// A private field of every `IdMap`. All fields of `Setup` are public, so its extensions are stored in this field of `zones`.
pub(crate) type Hidden = Option<Arc<Extensions>>;

/// The extensions of a set-up that has none.
static NONE: Extensions = Extensions {
    host_changes: BTreeMap::new(),
    networking: SwarmNetworking::DEFAULT,
    init_networking: BTreeMap::new(),
    token_lifetimes: BTreeMap::new(),
    notes: Notes::NONE,
    tie_seed: 0,
    clients: BTreeMap::new(),
    proxies: BTreeMap::new(),
    urls: BTreeMap::new(),
    on_stop: BTreeMap::new(),
    error_rates: BTreeMap::new(),
    needs: BTreeMap::new(),
    memory: BTreeMap::new(),
    data: BTreeMap::new(),
    shared_folders: Vec::new(),
    commands: BTreeMap::new(),
    adopted_addresses: BTreeMap::new(),
    shell: None,
    annex: UserData::EMPTY,
    evaluates_checks: false,
    hosts_have_own_files: false,
    initial_state: InitialState::NONE,
    rate_curves: BTreeMap::new(),
    fast_forward: None,
    error_budgets: Vec::new(),
    has_failure_processes: false,
    generated: UserData::EMPTY,
    load_files: UserData::EMPTY,
    sites: UserData::EMPTY,
    stated_profiles: UserData::EMPTY,
    controllers: UserData::EMPTY,
    controller_programs: UserData::EMPTY,
    declared: UserData::EMPTY,
};

impl Setup {
    /// Its extensions. Clones and struct updates keep them. To replace `zones` after a call of [`Setup::extensions_mut`], or
    /// both `zones` and `hosts`, copy the extensions as well.
    #[must_use]
    pub fn extensions(&self) -> &Extensions {
        self.zones.hidden.as_deref().or(self.hosts.hidden.as_deref()).unwrap_or(&NONE)
    }

    /// See [`Extensions::evaluates_checks`].
    pub(crate) fn evaluates_checks(&self) -> bool {
        self.extensions().evaluates_checks
    }

    /// Mutable access to the extensions of the set-up.
    pub fn extensions_mut(&mut self) -> &mut Extensions {
        let copy = self.hosts.hidden.take();
        Arc::make_mut(self.zones.hidden.get_or_insert_with(|| copy.unwrap_or_default()))
    }
}

/// Lets the extensions of a finished set-up survive a program that rebuilds its `zones` or its `hosts`.
pub fn secure_extensions(setup: &mut Setup) {
    setup.hosts.hidden = setup.zones.hidden.clone().or(setup.hosts.hidden.take());
}

impl From<Arc<Setup>> for RunInput {
    fn from(setup: Arc<Setup>) -> Self {
        let extensions = setup.extensions();
        RunInput {
            timeline: (0..setup.timeline.len())
                .map(|index| (setup.timeline[index].at, action(&setup, index)))
                .collect(),
            programs: programs(&setup),
            plain_program: ImageBehaviour::default(),
            commands: commands(extensions),
            client_networks: extensions.clients.clone(),
            urls: extensions.urls.clone(),
            rate_curves: extensions.rate_curves.clone(),
            fast_forward: extensions.fast_forward.clone(),
            error_budgets: extensions.error_budgets.clone(),
            networking: extensions.networking.clone(),
            shared_folders: extensions.shared_folders.clone(),
            tie_seed: extensions.tie_seed,
            initial_state: extensions.initial_state.clone(),
            released: setup,
        }
    }
}

impl RunInput {
    pub(crate) fn shared(setup: Setup) -> Arc<Self> {
        Arc::new(Arc::new(setup).into())
    }
}

fn action(setup: &Setup, index: usize) -> Action {
    let fault = |released: ReleasedFault, ends| Action::Fault { kind: released.kind(), ends, released };
    let stimulus = &setup.timeline[index].stimulus;
    match stimulus {
        Stimulus::Commands { host, commands } => Action::Commands { host: *host, commands: commands.clone() },
        Stimulus::Fault(plain) => fault(ReleasedFault::Plain(Arc::clone(plain)), None),
        Stimulus::Healing { of, fault: plain } => fault(ReleasedFault::Plain(Arc::clone(plain)), Some(*of)),
        Stimulus::Traffic(traffic) => Action::Traffic(*traffic),
        Stimulus::Note(text) => match setup.extensions().notes.get(stimulus) {
            Some(Meaning { text, fault: Some(noted), ends }) => {
                // If the beginning was taken out of the timeline, its end ends nothing.
                let beginning =
                    |of: &Stimulus| setup.timeline[..index].iter().rposition(|entry| entry.stimulus == *of);
                let ends = ends.as_ref().map(|of| beginning(of).unwrap_or(index));
                fault(ReleasedFault::Noted(Arc::clone(text), Arc::clone(noted)), ends)
            }
            Some(Meaning { text, .. }) => Action::Note(Arc::clone(text)),
            None => Action::Note(Arc::clone(text)),
        },
    }
}

/// One entry for each reference or name that any property is given for.
pub(crate) fn programs(setup: &Setup) -> BTreeMap<String, ImageBehaviour> {
    let extensions = setup.extensions();
    let Extensions { needs, memory, data, on_stop, error_rates, proxies, token_lifetimes, .. } = extensions;
    let images = needs.keys().chain(memory.keys()).chain(data.keys()).chain(on_stop.keys());
    let behaviour = |image: &String| ImageBehaviour {
        needs: extensions.needs_of(image).clone(),
        memory: extensions.memory_of(image),
        data: extensions.data_or_variables_of(image).cloned(),
        on_stop: extensions.on_stop_of(image),
        error_rate: extensions.error_rate_of(image),
        proxy: extensions.proxy_of(image).cloned(),
        token_lifetime: by_image(token_lifetimes, image).copied(),
    };
    // As a reference, a name would mean the tag `latest`. As a key, it stands for every tag without an entry.
    let reference = |key: &String| if image_name(key) == key { format!("{key}:*") } else { key.clone() };
    images
        .chain(error_rates.keys())
        .chain(proxies.keys())
        .chain(token_lifetimes.keys())
        .map(|image| (image.clone(), behaviour(&reference(image))))
        .collect()
}

fn commands(extensions: &Extensions) -> SortedMap<CommandId, CommandOptions> {
    let Extensions { commands, host_changes, init_networking, adopted_addresses, .. } = extensions;
    let ids = commands.keys().chain(host_changes.keys()).chain(init_networking.keys());
    ids.chain(adopted_addresses.keys()).map(|id| (*id, options(extensions, *id))).collect()
}

fn options(extensions: &Extensions, id: CommandId) -> CommandOptions {
    CommandOptions {
        extended: extensions.commands.get(&id).cloned(),
        moves_to: extensions.host_changes.get(&id).copied(),
        networking: extensions.init_networking.get(&id).cloned(),
        address: extensions.adopted_addresses.get(&id).copied(),
        ..CommandOptions::default()
    }
}

/// What is added during a run also goes into the released set-up, which programs read and run again.
impl RunInput {
    /// Returns the index of the entry.
    pub(crate) fn add_entry(&mut self, entry: TimelineEntry) -> usize {
        let (index, at) = (self.timeline.len(), entry.at);
        Arc::make_mut(&mut self.released).timeline.push(entry);
        self.timeline.push((at, action(&self.released, index)));
        index
    }

    pub(crate) fn add_traffic(&mut self, traffic: Traffic) {
        Arc::make_mut(&mut self.released).traffic.push(traffic);
    }

    fn extensions_mut(&mut self) -> &mut Extensions {
        Arc::make_mut(&mut self.released).extensions_mut()
    }

    fn change_command(&mut self, id: CommandId, change: impl FnOnce(&mut Extensions)) {
        change(self.extensions_mut());
        self.commands.insert(id, options(self.extensions(), id));
    }

    /// Makes a stimulus, for which the extensions may have to learn a note.
    fn stimulus<T>(&mut self, make: impl FnOnce(&mut Extensions, &dyn Fn(Place) -> String) -> T) -> T {
        let mut extensions = std::mem::take(self.extensions_mut());
        let stimulus = make(&mut extensions, &|place| self.place_name(place).to_owned());
        *self.extensions_mut() = extensions;
        stimulus
    }
}

/// The stimulus that applies a fault in a run that has begun.
pub fn fault_in(simulation: &mut Simulation, fault: FaultKind) -> Stimulus {
    simulation.input_mut().stimulus(|extensions, name| fault_stimulus(fault, extensions, name))
}

/// The stimulus that ends the fault with this index in the timeline of a run, and no other. None if nothing ends it.
pub fn end_in(simulation: &mut Simulation, of: usize) -> Option<Stimulus> {
    let input = simulation.input_mut();
    let beginning = input.released.timeline[of].stimulus.clone();
    input.stimulus(|extensions, name| end_stimulus((of, &beginning), extensions, name))
}

/// Lets the write of a command that has not begun fail unless its object still has this version. Call it after `extend_command`.
pub fn base_on_version(simulation: &mut Simulation, command: CommandId, version: u64) {
    simulation.input_mut().commands.entry(command).or_default().based_on = Some(version);
}

/// Makes a probe of a command that has not begun: it leaves no fact, and [`probe_result`] tells how it has ended.
pub fn mark_as_probe(simulation: &mut Simulation, command: CommandId) {
    simulation.input_mut().commands.entry(command).or_default().is_probe = true;
}

/// The details of a probe, once it has ended.
#[must_use]
pub fn probe_result(
    simulation: &Simulation,
    command: CommandId,
) -> Option<&crate::model::details::CommandDetails> {
    simulation.view().all_command_details().stored(command)
}

impl Simulation {
    /// Says which command really runs when a client is given the one with this id, which has not begun yet.
    pub fn extend_command(&mut self, id: CommandId, command: ExtendedCommand) {
        self.input_mut().change_command(id, |all| all.commands.extend([(id, Arc::new(command))]));
    }

    /// Gives a `docker swarm init` that has not begun its flags for networks, for which the command has no fields.
    pub fn add_init_networking(&mut self, command: CommandId, networking: SwarmNetworking) {
        self.input_mut().change_command(command, |all| all.init_networking.extend([(command, networking)]));
    }

    /// Lets the host of a command that has not begun take an address just before it. See [`Extensions::adopted_addresses`].
    pub fn adopt_address(&mut self, command: CommandId, address: Ipv4Addr) {
        self.input_mut().change_command(command, |all| all.adopted_addresses.extend([(command, address)]));
    }

    /// Returns the stimulus that applies an extended fault, and the one that ends just this fault unless it is a repair.
    pub fn add_fault(&mut self, fault: ExtendedFault) -> (Stimulus, Option<Stimulus>) {
        self.input_mut().stimulus(|extensions, name| {
            let beginning = extensions.add_fault(fault, name);
            let end = extensions.add_end_of_fault(&beginning, name);
            (beginning, end)
        })
    }

    /// Says what the requests of a source ask a proxy for, and from which network they come. Call this before the source
    /// with this name is added.
    pub fn describe_traffic(&mut self, name: &str, url: Option<RequestUrl>, network: Option<ClientNetwork>) {
        if url.is_none() && network.is_none() {
            return;
        }
        let (url, network) =
            (url.map(|url| (name.to_owned(), url)), network.map(|network| (name.to_owned(), network)));
        let input = self.input_mut();
        input.extensions_mut().urls.extend(url.clone());
        input.extensions_mut().clients.extend(network.clone());
        input.urls.extend(url);
        input.client_networks.extend(network);
        self.cluster.traffic.use_setup(&self.cluster.setup);
    }
}
