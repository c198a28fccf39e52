//! The rules of the levels. An order is blamed only if it is wrong both by the truth and by what the function could know: the
//! reports that it got, and its own earlier orders.
use sim_core::kernel::SortedSet;

use crate::call::{Action, Call, Container, Order};
use crate::history::{Counted, Delivery, Event, NodeState, SentOrder, Step, Violation};
use crate::level::{DEADLINE, FaultKind, Level, NODES, SILENCE};

/// What the function has told a node.
#[derive(Clone, Default)]
struct Ledger {
    /// The containers that it has ordered, and that no report has listed since.
    unconfirmed: SortedSet<String>,
    /// The containers that it has ordered to stop.
    dismissed: SortedSet<String>,
    /// The whole seconds since the node's last report, or since the controller has started without one.
    silence: u32,
}

impl Ledger {
    /// True if the node has not reported for so long that it may be given up.
    fn is_silent(&self) -> bool {
        self.silence >= SILENCE
    }
}

pub(crate) struct Judge {
    level: &'static Level,
    ledgers: [Ledger; NODES.len()],
    /// The first call since the controller started.
    started_at: u32,
    /// The last second in which something went wrong, or an update made progress.
    calm_since: u32,
    /// The most containers that were up to date, and the fewest of an old version, since something went wrong.
    most_up_to_date: usize,
    fewest_old: usize,
    /// The seconds that a container of the desired version takes to start.
    start_time: u32,
    /// The replicas that were desired in the previous second.
    replicas: usize,
    /// By how many containers the desired number has fallen, less those stopped since. Any container may be chosen for these stops,
    /// also if another one has just crashed.
    due_stops: usize,
}

impl Judge {
    pub(crate) fn new(level: &'static Level, first_call: u32) -> Self {
        let (started_at, calm_since) = (first_call, first_call);
        Judge {
            level,
            ledgers: Default::default(),
            started_at,
            calm_since,
            most_up_to_date: 0,
            fewest_old: 0,
            start_time: 0,
            replicas: 0,
            due_stops: 0,
        }
    }

    /// The seconds for which nothing has gone wrong.
    pub(crate) fn calm_for(&self, now: u32) -> u32 {
        now - self.calm_since
    }

    /// Takes in the beginning of a second, and judges its state. `call` is none while the controller is down.
    pub(crate) fn check_state(
        &mut self,
        step: &Step,
        call: Option<&Call>,
        orders: &[SentOrder],
    ) -> Result<(), Violation> {
        for event in &step.events {
            if *event == Event::ControllerStarted {
                (self.ledgers, self.started_at) = (Default::default(), step.now);
            } else if let Event::Updated { start_time } = event {
                self.start_time = *start_time;
            }
        }
        self.due_stops += self.replicas.saturating_sub(step.desired.replicas);
        self.replicas = step.desired.replicas;
        if let Some(call) = call {
            self.read_reports(call);
        }
        let (up_to_date, old) = (
            step.up_to_date(),
            step.reachable().filter(|container| container.version != step.desired.version).count(),
        );
        if call.is_none() || self.is_disturbed(step, orders) {
            (self.calm_since, self.most_up_to_date, self.fewest_old) = (step.now, up_to_date, old);
        } else if step.desired.version > 1 && (up_to_date > self.most_up_to_date || old < self.fewest_old) {
            self.calm_since = step.now;
            (self.most_up_to_date, self.fewest_old) =
                (self.most_up_to_date.max(up_to_date), self.fewest_old.min(old));
        }
        let seconds = self.calm_for(step.now);
        if seconds >= DEADLINE + self.start_time && !step.is_reconciled() {
            return Err(Violation::NotReconciled { seconds });
        }
        Ok(())
    }

    fn read_reports(&mut self, call: &Call) {
        for (ledger, node) in self.ledgers.iter_mut().zip(&call.observed.nodes) {
            let heard = node.reported_at.unwrap_or(self.started_at.into());
            ledger.silence = (f64::from(call.now) - heard) as u32;
            let is_silent = ledger.is_silent();
            let is_listed =
                |name: &String| listed_on(call, node.name).any(|container| container.name == *name);
            ledger.unconfirmed.retain(|name| !is_silent && !is_listed(name));
        }
    }

    /// True if something has gone wrong in the last second. A node that is gone counts up to the first call that may give it up.
    fn is_disturbed(&self, step: &Step, orders: &[SentOrder]) -> bool {
        let is_on = |node: usize| step.nodes[node].state == NodeState::On;
        let is_recent =
            |sent: &SentOrder| sent.delivery == Delivery::OnItsWay || sent.settled_in + 1 == step.now;
        !step.events.is_empty()
            || (0..NODES.len()).any(|node| !is_on(node) && self.ledgers[node].silence <= SILENCE)
            || step.lost_reports.iter().any(|node| is_on(*node))
            || orders.iter().any(|sent| is_recent(sent) && sent.is_late_or_lost() && is_on(sent.order.node))
    }

    /// Judges the orders of a call. `earlier` are all orders before them.
    pub(crate) fn check_orders(
        &mut self,
        step: &Step,
        call: &Call,
        orders: &[Order],
        earlier: &[SentOrder],
    ) -> Result<(), Violation> {
        if orders.is_empty() {
            return Ok(());
        }
        let is_updating = self.is_updating(step, call, earlier);
        let mut views: Vec<NodeView<'_>> =
            (0..NODES.len()).map(|node| self.view(node, step, call, earlier, is_updating)).collect();
        let (mut started_on, mut stopped) = (Vec::new(), None);
        for Order { action, node, name } in orders {
            let (view, ledger) = (&mut views[*node], &mut self.ledgers[*node]);
            // Repeating an unconfirmed order is not blamed, and neither is an order for a node that may be given up.
            match action {
                Action::Start => {
                    ledger.dismissed.remove(name);
                    let is_new = view.certain.insert(name.clone()) & ledger.unconfirmed.insert(name.clone());
                    started_on.extend((is_new && !ledger.is_silent()).then_some(*node));
                }
                Action::Stop => {
                    ledger.unconfirmed.remove(name);
                    view.certain.remove(name);
                    view.possible.remove(name);
                    let serves =
                        view.actual.iter().any(|container| container.ready && container.name == *name);
                    if ledger.dismissed.insert(name.clone()) && serves && !ledger.is_silent() {
                        match self.due_stops.checked_sub(1) {
                            Some(fewer) if !is_updating => self.due_stops = fewer,
                            Some(_) | None => stopped = Some(name),
                        }
                    }
                }
            }
        }
        let left = views.iter().map(|view| view.possible.len()).sum();
        if let Some(name) = stopped.filter(|_| left < step.desired.replicas) {
            return Err(Violation::NeedlessStop { name: name.clone(), left });
        }
        self.check_starts(&views, &started_on, step.desired.replicas + usize::from(is_updating))
    }

    /// True while a container of an old version exists, is listed, or may still come.
    fn is_updating(&self, step: &Step, call: &Call, earlier: &[SentOrder]) -> bool {
        let mut containers =
            step.nodes.iter().flat_map(|node| &node.containers).chain(&call.observed.containers);
        let is_unconfirmed = |order: &Order| self.ledgers[order.node].unconfirmed.contains(&order.name);
        containers.any(|container| container.version != step.desired.version)
            || earlier.iter().any(|sent| sent.version != step.desired.version && is_unconfirmed(&sent.order))
    }

    fn check_starts(
        &self,
        views: &[NodeView<'_>],
        started_on: &[usize],
        allowed: usize,
    ) -> Result<(), Violation> {
        if started_on.is_empty() {
            return Ok(());
        }
        let trusted = || (0..NODES.len()).filter(|node| !self.ledgers[*node].is_silent());
        let count = trusted().map(|node| views[node].certain.len()).sum();
        if count > allowed {
            return Err(Violation::Surplus { count, allowed, counted: self.counted(views) });
        }
        let share = allowed.div_ceil(trusted().count());
        let crowded = started_on.iter().find(|node| views[**node].certain.len() > share);
        match crowded.filter(|_| self.level.demands_spread()) {
            Some(&node) => Err(Violation::Crowded {
                node,
                count: views[node].certain.len(),
                share,
                counted: self.counted(&views[node..=node]),
            }),
            None => Ok(()),
        }
    }

    fn counted(&self, views: &[NodeView<'_>]) -> Counted {
        let delayed =
            views.iter().flat_map(|view| view.delayed.iter().filter(|name| view.certain.contains(*name)));
        let silences = self.ledgers.iter().map(|ledger| ledger.silence).enumerate();
        let quiet = silences.filter(|(_, seconds)| (self.level.report_period()..SILENCE).contains(seconds));
        // Only the levels with lost nodes speak of giving one up.
        let quiet = quiet.max_by_key(|(_, seconds)| *seconds).filter(|_| self.level.has(FaultKind::Cut));
        Counted { delayed: delayed.cloned().collect(), quiet }
    }

    fn view<'a>(
        &self,
        node: usize,
        step: &'a Step,
        call: &Call,
        earlier: &[SentOrder],
        is_updating: bool,
    ) -> NodeView<'a> {
        let (ledger, actual) = (&self.ledgers[node], &step.nodes[node].containers[..]);
        let is_travelling = |action: Action, name: &str| {
            let is_such = |order: &Order| order.node == node && order.action == action && order.name == name;
            earlier.iter().any(|sent| sent.delivery == Delivery::OnItsWay && is_such(&sent.order))
        };
        let is_listed = |name: &String| listed_on(call, NODES[node]).any(|container| container.name == *name);
        // Before its first report, a function has to reckon with anything on a node.
        let is_unheard = call.observed.nodes[node].reported_at.is_none();
        let mut view =
            NodeView { actual, certain: SortedSet::new(), possible: SortedSet::new(), delayed: Vec::new() };
        for Container { name, ready, .. } in actual {
            if (is_unheard || is_listed(name) || ledger.unconfirmed.contains(name))
                && !ledger.dismissed.contains(name)
            {
                view.certain.insert(name.clone());
            }
            if *ready && !is_travelling(Action::Stop, name) {
                view.possible.insert(name.clone());
            }
        }
        for container in listed_on(call, NODES[node]) {
            if container.ready && !ledger.dismissed.contains(&container.name) {
                view.possible.insert(container.name.clone());
            }
        }
        for name in &ledger.unconfirmed {
            if is_travelling(Action::Start, name) && view.certain.insert(name.clone()) {
                view.delayed.push(name.clone());
            }
            // The function knows that a new version is slow to start.
            if !is_updating {
                view.possible.insert(name.clone());
            }
        }
        view
    }
}

/// The containers of a node that count for the rules.
struct NodeView<'a> {
    actual: &'a [Container],
    /// The containers that exist or are about to, and of which the function can know.
    certain: SortedSet<String>,
    /// The containers that are ready, or that the function may believe to be.
    possible: SortedSet<String>,
    /// The certain containers whose orders are still on their way.
    delayed: Vec<String>,
}

fn listed_on<'a>(call: &'a Call, node: &'a str) -> impl Iterator<Item = &'a Container> {
    call.observed.containers.iter().filter(move |container| container.node == node)
}
