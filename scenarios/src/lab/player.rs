//! Plays scripts on a cluster of its own, and turns what they did into a set-up.
mod effects;
mod oversight;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr};
use std::ops::Range;
use std::sync::Arc;

use reports::ScenarioInfo;
use reports::locale::Locale;
use sim_core::Simulation;
use sim_core::kernel::{SimTime, SortIndirect};
use sim_core::model::setup::{
    Exchange, HostSetup, Printed, ScriptSource, ShellSession, Start, SwarmPart, TimelineEntry,
};
use sim_core::model::{HostId, ObjectId, Setup, ZoneId};
use sim_core::record::Keep;
use stacks::{Client, FileError};

use self::effects::KeptState;
pub use self::effects::PlayedScript;
pub(crate) use self::oversight::AppliedAction;
use self::oversight::{ActionLog, Rules};
use super::action::{Action, Performed, Workbench};
use super::draft::Progress;
use super::job::INTERRUPTED;
use super::shell::{MissingHost, PLACEHOLDERS, Shell};
use super::statements;
use crate::resolve::{Script, selected};
use crate::{Cluster, Scenario};

/// The first line of a script that does not wait for the scripts before it, but interrupts them.
const INTERRUPT: &str = "^C\n";

/// A shell with its own cluster, and everything that it has done.
#[derive(Clone)]
pub(crate) struct Player {
    /// The set-up without anything that the scripts did, but with the hosts that they added.
    base: Setup,
    source: ScriptSource,
    bench: PlayerWorkbench,
    pub(crate) shell: Shell,
    pub(crate) exchanges: Vec<Exchange>,
    /// For each exchange, the index of its script and its line there.
    pub(crate) places: Vec<(usize, usize)>,
    /// For each exchange, the indices of the entries that it has added to the timeline of the cluster.
    pub(crate) entries: Vec<Range<usize>>,
    /// For each script, whether it has done more than to look.
    has_acted: Vec<bool>,
}

#[derive(Clone)]
struct PlayerWorkbench {
    cluster: Cluster,
    wording: Wording,
    log: ActionLog,
    /// When a later script interrupts the one that runs. No time passes beyond that.
    cutoff: Option<SimTime>,
    /// True if a statement has wanted to wait for longer.
    is_cut_off: bool,
}

/// What the answers of `why` depend on, beside the cluster.
#[derive(Clone, Default)]
pub(crate) struct Wording {
    /// Has the names of the scenario's commands.
    pub(crate) info: ScenarioInfo,
    pub(crate) locale: Locale,
    rules: Rules,
}

impl Wording {
    pub(crate) fn of(scenario: &Scenario, locale: Locale) -> Self {
        Wording { info: crate::scenario::describe(scenario, &scenario.name), locale, rules: Rules::default() }
    }
}

impl Player {
    /// A player for a set-up in which no script has been played.
    pub(crate) fn new(base: Setup, seed: u64, client: &Client<'_>, wording: Wording) -> Self {
        let mut source = ScriptSource::default();
        (source.seed, source.first_host, source.first_traffic) = (seed, base.hosts.len(), base.traffic.len());
        // Sessions that were saved from an earlier playground have another head, and keep their hosts.
        let ScenarioInfo { name, about, .. } = &wording.info;
        source.has_placeholders =
            super::PLAYGROUND.lines().take(2).eq([format!("name: {name}"), format!("about: {about}")])
                && base.timeline.is_empty()
                && base.start == Start::Empty
                && base.hosts.iter().map(|(_, host)| host.name.as_str()).eq(PLACEHOLDERS);
        (source.folder, source.variables) = (client.folder.clone(), client.variables.clone());
        Player::at_start(base, source, wording)
    }

    /// A player that has played the scripts of a set-up again, with any seed. `None` if it has none.
    pub(crate) fn repeating(setup: &Setup, seed: u64, wording: Wording) -> Option<Self> {
        let mut source = setup.shell.as_ref()?.source.clone();
        let base = without_scripts(setup, &source);
        source.seed = seed;
        let play = |base| {
            let mut player = Player::at_start(base, source.clone(), wording.clone());
            player.start_again(None);
            player
        };
        Some(crate::generated::with_scripts(&base, seed, play, Player::setup))
    }

    fn at_start(base: Setup, source: ScriptSource, wording: Wording) -> Self {
        // The end is not known yet. The engine leaves out what is due after it, such as the renewal of certificates.
        let setup = Setup { until: SimTime::FAR_FUTURE, expects_traffic: true, ..base.clone() };
        let cluster = Cluster::around(Simulation::new(Arc::new(setup), source.seed), Keep::Facts);
        let placeholders = (0..).map(HostId).zip(PLACEHOLDERS).filter(|_| source.has_placeholders).collect();
        let shell = Shell { host_count: Some(source.first_host), placeholders, ..Shell::default() };
        Player {
            base,
            source,
            bench: PlayerWorkbench {
                cluster,
                wording,
                log: ActionLog::default(),
                cutoff: None,
                is_cut_off: false,
            },
            shell,
            exchanges: Vec::new(),
            places: Vec::new(),
            entries: Vec::new(),
            has_acted: Vec::new(),
        }
    }

    pub(crate) fn cluster(&self) -> &Cluster {
        &self.bench.cluster
    }

    /// The timeline of the cluster, to which each action is appended.
    pub(crate) fn timeline(&self) -> &[TimelineEntry] {
        &self.cluster().simulation().view().setup().timeline
    }

    pub(crate) fn has_read_files(&self) -> bool {
        !self.source.files.is_empty()
    }

    pub(crate) fn advance_to(&mut self, time: SimTime) {
        self.bench.advance_to(time);
    }

    pub(crate) fn use_language(&mut self, locale: Locale) {
        self.bench.wording.locale = locale;
    }

    /// Plays a script at its time, or as soon as the earlier ones have ended.
    pub(crate) fn play(&mut self, script: Script, client: &Client<'_>) {
        self.play_with_progress(script, client, &mut |_| ());
    }

    /// Plays a script, and reports each time that more of its lines have ended.
    pub(super) fn play_with_progress(
        &mut self,
        script: Script,
        client: &Client<'_>,
        on_progress: &mut dyn FnMut(Progress),
    ) {
        // After a host is added, the script begins again.
        let mut reached_row = 0;
        let mut report = |progress: Progress| {
            if progress.next_row > reached_row {
                reached_row = progress.next_row;
                on_progress(progress);
            }
        };
        let read = RefCell::new(BTreeMap::new());
        let files = |path: &str| {
            let contents = (client.files)(path);
            match &contents {
                Ok(bytes) => read.borrow_mut().insert(path.to_owned(), bytes.clone()),
                Err(FileError::NotFound) => None,
                Err(FileError::IsFolder | FileError::Other(_)) => {
                    read.borrow_mut().insert(as_folder(path), Vec::new())
                }
            };
            contents
        };
        let client = Client { files: &files, ..client.clone() };

        // The earlier scripts were played without knowing of this one.
        let interrupt = interrupt_of(&script);
        if interrupt.is_some_and(|time| time < self.cluster().now()) {
            self.start_again(interrupt);
        }
        while let Err(missing) = self.try_to_play(self.source.scripts.len(), &script, &client, &mut report) {
            self.add_host(missing);
            self.start_again(interrupt);
        }
        self.source.scripts.push(script);
        self.source.files.append(&mut read.borrow_mut());
    }

    fn try_to_play(
        &mut self,
        index: usize,
        (at, on, text): &Script,
        client: &Client<'_>,
        on_progress: &mut dyn FnMut(Progress),
    ) -> Result<(), MissingHost> {
        let interrupting = text.strip_prefix(INTERRUPT);
        let (text, first_row) = (interrupting.unwrap_or(text), usize::from(interrupting.is_some()));
        if interrupting.is_some() {
            self.shell.ready = self.shell.ready.min(*at);
        }

        let (kept, entries_before) = (KeptState::of(&self.shell), self.timeline().len());
        let (variables, first_exchange) = (self.shell.scope.variables.clone(), self.exchanges.len());
        self.bench.advance_to(*at);
        self.shell.begin_text();
        if let Some(host) = on.filter(|host| self.base.hosts.get(*host).is_some()) {
            self.shell.move_to(host);
        }
        for (number, statement) in statements::split(text).into_iter().enumerate() {
            let is_too_late =
                self.bench.is_cut_off || self.bench.cutoff.is_some_and(|cutoff| self.shell.ready > cutoff);
            if is_too_late || self.bench.wording.rules.is_interrupted() {
                break;
            }
            if number > 0 {
                on_progress(Progress {
                    began: *at,
                    next_row: first_row + statement.row,
                    now: self.cluster().now(),
                });
            }
            let first_entry = self.timeline().len();
            let mut exchange = self.shell.run(&statement, &mut self.bench, client)?;
            if self.bench.is_cut_off {
                exchange.exit = INTERRUPTED;
                exchange.output.push(Printed::Note("shell-interrupted-by-later", Vec::new()));
            }
            self.exchanges.push(exchange);
            self.entries.push(first_entry..self.timeline().len());
            self.places.push((index, first_row + statement.row));
            if self.shell.has_ended {
                break;
            }
        }

        // A loop that prints something has set its variable only on the way.
        let is_silent = self.exchanges[first_exchange..].iter().all(|exchange| exchange.output.is_empty());
        let has_assigned = is_silent && variables != self.shell.scope.variables;
        self.has_acted.push(
            has_assigned || kept != KeptState::of(&self.shell) || self.has_changed_cluster(entries_before),
        );
        Ok(())
    }

    /// Plays all scripts so far from the start, because hosts cannot be added to a cluster that runs, and time cannot be taken back.
    /// `next_interrupt` is that of a script which is about to follow them.
    fn start_again(&mut self, next_interrupt: Option<SimTime>) {
        let source = self.source.clone();
        let files = |path: &str| match source.files.get(path) {
            Some(bytes) => Ok(bytes.clone()),
            None if source.files.contains_key(&as_folder(path)) => Err(FileError::IsFolder),
            None => Err(FileError::NotFound),
        };
        let client =
            Client { folder: source.folder.clone(), variables: source.variables.clone(), files: &files };
        let interrupts: Vec<(usize, SimTime)> = source
            .scripts
            .iter()
            .enumerate()
            .filter_map(|(index, script)| Some((index, interrupt_of(script)?)))
            .collect();

        loop {
            *self = Player::at_start(self.base.clone(), source.clone(), self.bench.wording.clone());
            let played = source.scripts.iter().enumerate().try_for_each(|(index, script)| {
                let cutoff = interrupts.get(interrupts.partition_point(|(later, _)| *later <= index));
                (self.bench.cutoff, self.bench.is_cut_off) =
                    (cutoff.map(|(_, time)| *time).or(next_interrupt), false);
                self.try_to_play(index, script, &client, &mut |_| ())
            });

            (self.bench.cutoff, self.bench.is_cut_off) = (None, false);
            match played {
                Ok(()) => return,
                Err(missing) => self.add_host(missing),
            }
        }
    }

    /// Adds or renames the host that the shell asks for. Later ones, from a run with another seed, are dropped.
    fn add_host(&mut self, MissingHost { name, address, renames }: MissingHost) {
        if let Some(host) = renames.and_then(|host| self.base.hosts.get_mut(host)) {
            host.name = name;
            return;
        }
        let kept = self.base.hosts.iter().take(self.shell.host_count.unwrap_or(usize::MAX));
        let mut hosts = sim_core::model::IdMap::new();
        for (id, host) in kept {
            hosts.insert(id, host.clone());
        }
        let has = |host: &HostSetup, address: &Ipv4Addr| {
            host.address == *address || host.other_addresses.contains(address)
        };
        let now = |id| self.cluster().simulation().address_of(id);
        let is_free = |address: &Ipv4Addr| {
            hosts.iter().all(|(id, host)| !has(host, address) && now(id) != IpAddr::V4(*address))
        };
        let mut addresses = (u32::from(crate::resolve::FIRST_ADDRESS)..).map(Ipv4Addr::from);
        let address = address.or_else(|| addresses.find(is_free)).expect("more addresses than hosts");
        let host = HostSetup { part: SwarmPart::None, ..HostSetup::new(&name, ZoneId(0), address) };
        hosts.insert(HostId::from_index(hosts.len()), host);
        self.base.hosts = hosts;
    }

    /// The set-up whose timeline repeats all that has happened. It keeps the end that it had.
    pub(crate) fn setup(&self) -> Setup {
        let mut setup =
            Setup { until: self.base.until, ..self.cluster().simulation().view().setup().clone() };
        let mut order: Vec<usize> = (0..setup.timeline.len()).collect();
        order.sort_indirect_by_key(|index| setup.timeline[*index].at);
        setup.timeline = selected(&setup.timeline, &order);
        let mut session = ShellSession::default();
        (session.exchanges, session.host, session.source) =
            (self.exchanges.clone(), Some(self.shell.host), self.source.clone());
        session.container = self.shell.container();
        session.source.entries =
            (0..order.len()).filter(|place| order[*place] >= self.base.timeline.len()).collect();
        setup.shell = Some(Arc::new(session));
        setup
    }
}

/// The time of a script, if it interrupts the earlier ones.
fn interrupt_of((at, _, text): &Script) -> Option<SimTime> {
    text.starts_with(INTERRUPT).then_some(*at)
}

/// The name under which a replay remembers that a path exists, but has no contents that can be read.
fn as_folder(path: &str) -> String {
    format!("{path}/.")
}

/// A set-up as it was before its scripts were played, but with the hosts that they added.
fn without_scripts(setup: &Setup, source: &ScriptSource) -> Setup {
    let is_original = |index: &usize| source.entries.binary_search(index).is_err();
    let original: Vec<usize> = (0..setup.timeline.len()).filter(is_original).collect();
    let mut base = Setup { timeline: selected(&setup.timeline, &original), shell: None, ..setup.clone() };

    for source in base.traffic.split_off(source.first_traffic.min(base.traffic.len())) {
        base.urls.remove(&source.name);
        base.client_networks.remove(&source.name);
    }
    base
}

impl Workbench for PlayerWorkbench {
    fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    fn advance_to(&mut self, time: SimTime) {
        let end = self.cutoff.map_or(time, |cutoff| time.min(cutoff));
        self.is_cut_off |= end < time;
        self.wording.rules.advance(&mut self.cluster, end);
    }

    fn perform(&mut self, action: Action) -> Option<Performed> {
        self.apply_and_log(action)
    }

    fn has_whole_past(&self) -> bool {
        true
    }

    fn why(&self, name: &str) -> Result<String, String> {
        self.may_explain()?;
        let view = self.cluster.simulation().view();
        let answer =
            self.cluster.try_why_in(name, &self.wording.info, self.wording.locale, |span, prepare| {
                let simulation = Simulation::new(Arc::new(view.setup().clone()), view.seed());
                let mut copy = Cluster::around(simulation, Keep::Nothing);
                self.wording.rules.advance(&mut copy, *span.start());
                prepare(&mut copy);
                self.wording.rules.advance(&mut copy, *span.end());
                (!self.wording.rules.is_interrupted()).then_some(copy)
            });
        answer.map(|text| text.to_string()).map_err(|error| error.to_string())
    }
}
