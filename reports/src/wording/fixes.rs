//! A fix as an imperative sentence, and its edits as lines.
use sim_core::kernel::SimDuration;
use sim_core::model::size_text;

use crate::analysis::fix::{
    Amount, ClientFix, Edit, EditKind, FixAction, FixStep, ProxyFix, Quantity, ServiceFix, Trend,
};
use crate::analysis::places::Place;
use crate::say;
use crate::wording::locale::Locale;

/// What an operator does, as one sentence: `Raise the memory limit of api to 384 MiB.` Empty if there are no steps.
#[must_use]
pub fn fix_sentence(steps: &[FixStep], locale: Locale) -> String {
    let mut clauses = steps.iter().map(|step| clause(&step.action, locale));
    let Some(mut first) = clauses.next() else { return String::new() };
    let last = clauses.next_back();
    for next in clauses {
        first = say!(locale, "fix-next", first, next);
    }
    if let Some(last) = last {
        first = say!(locale, "fix-last", first, last);
    }
    // A clause in English begins with its verb. In other languages it may begin with a name.
    if locale.is_english() {
        first[..1].make_ascii_uppercase();
    }
    say!(locale, "fix-sentence", clauses = first)
}

/// The lines to show below the sentence of a fix, each with its place. Unlike [`Edit::text`], they say what is to be deleted.
#[must_use]
pub fn edit_lines(steps: &[FixStep], locale: Locale) -> Vec<(String, Option<Place>)> {
    let mut lines = Vec::new();
    for (_, Edit { text, place, kind }) in Edit::of_steps(steps) {
        let text = if kind == EditKind::Removal { say!(locale, "fix-delete", text) } else { text };
        lines.push((text, place));
    }
    lines
}

fn clause(action: &FixAction, locale: Locale) -> String {
    match action {
        FixAction::Service { service, fix } => of_service(service, fix, locale),
        FixAction::Clients { service, fix } => of_clients(service, fix, locale),
        FixAction::Proxy { proxy, kind, fix } => of_proxy(proxy, kind, fix, locale),
        FixAction::OpenPorts(ports) => {
            let names: Vec<String> =
                ports.iter().map(|port| format!("{}/{}", port.number, port.protocols)).collect();
            say!(locale, "fix-open-ports", ports = locale.conjoin(&names), count = names.len())
        }
        FixAction::AllowEsp => say!(locale, "fix-allow-esp"),
        FixAction::Heartbeat(trend, period) => {
            let what = say!(locale, "fix-heartbeat");
            changed_amount(&what, *trend, &duration(*period, locale), locale)
        }
        FixAction::Subnet { network, subnet } => say!(locale, "fix-subnet", network, subnet),
        FixAction::Promote(nodes) => {
            say!(locale, "fix-promote", nodes = locale.conjoin(nodes), count = nodes.len())
        }
        FixAction::Demote(nodes) => say!(locale, "fix-demote", nodes = locale.conjoin(nodes)),
        FixAction::Wait(pause) => say!(locale, "fix-wait", time = duration(*pause, locale)),
        FixAction::Pause { pause, takes, seeds } => {
            say!(
                locale,
                "fix-pause",
                time = duration(*pause, locale),
                takes = duration(*takes, locale),
                seeds = *seeds
            )
        }
        FixAction::Activate(node) => say!(locale, "fix-activate", node),
        FixAction::LabelNode { node, label } => say!(locale, "fix-label-node", node, label),
        FixAction::Command(command) => say!(locale, "fix-command", command),
        FixAction::Other(change) => say!(locale, "fix-other", change),
    }
}

fn of_service(service: &str, fix: &ServiceFix, locale: Locale) -> String {
    match fix {
        ServiceFix::Amount(quantity, trend, amount) => of_amount(service, *quantity, *trend, *amount, locale),
        ServiceFix::UpdateOrder(order) => say!(locale, "fix-update-order", service, order),
        ServiceFix::RollbackOrder(order) => say!(locale, "fix-rollback-order", service, order),
        ServiceFix::FailureAction(action) => say!(locale, "fix-failure-action", service, action),
        ServiceFix::RestartCondition(condition) => say!(locale, "fix-restart-condition", service, condition),
        ServiceFix::Mode(mode) => say!(locale, "fix-mode", service, mode),
        ServiceFix::EndpointMode(mode) => say!(locale, "fix-endpoint-mode", service, mode),
        ServiceFix::HealthCheck => say!(locale, "fix-health-check", service),
        ServiceFix::Publish { published, target } => {
            say!(locale, "fix-publish", service, published, target, is_same = published == target)
        }
        ServiceFix::IngressMode => say!(locale, "fix-ingress-mode", service),
        ServiceFix::JoinNetwork(network) => say!(locale, "fix-join-network", service, network),
        ServiceFix::LeaveNetwork(network) => say!(locale, "fix-leave-network", service, network),
        ServiceFix::Constraint { old: Some(old), new: Some(new) } => {
            say!(locale, "fix-replace-constraint", service, old, new)
        }
        ServiceFix::Constraint { old, new: None } => say!(locale, "fix-remove-constraint", service, old),
        ServiceFix::Constraint { old: None, new } => say!(locale, "fix-add-constraint", service, new),
        ServiceFix::Spread(label) => say!(locale, "fix-spread", service, label),
        ServiceFix::TraefikNetwork(network) => say!(locale, "fix-traefik-network", service, network),
        ServiceFix::TraefikPort(port) => say!(locale, "fix-traefik-port", service, port),
        ServiceFix::Label(label) => say!(locale, "fix-label", service, label),
        ServiceFix::RegistryAuth => say!(locale, "fix-registry-auth", service),
        ServiceFix::FinishRequests => say!(locale, "fix-finish-requests", service),
        ServiceFix::ServeOn(time) => say!(locale, "fix-serve-on", service, time = duration(*time, locale)),
        ServiceFix::RunAgain => say!(locale, "fix-run-again", service),
        ServiceFix::ForceUpdate => say!(locale, "fix-force-update", service),
        ServiceFix::Pin(node) => say!(locale, "fix-pin", service, node),
        ServiceFix::MoveOff(node) => say!(locale, "fix-move-off", service, node),
    }
}

fn of_amount(service: &str, quantity: Quantity, trend: Trend, amount: Amount, locale: Locale) -> String {
    let value = amount_text(amount, locale);
    let count = if let Amount::Count(count) = amount { count } else { 0 };
    let what = match quantity {
        Quantity::Replicas => return say!(locale, "fix-replicas", service, count),
        Quantity::ReplicasPerNode => {
            return say!(locale, "fix-replicas-per-node", service, count, is_more = trend == Trend::Raise);
        }
        Quantity::RestartAttempts => return say!(locale, "fix-restart-attempts", service, count),
        Quantity::UpdateParallelism => return say!(locale, "fix-parallelism", service, count),
        Quantity::UpdateDelay => return say!(locale, "fix-update-delay", service, value),
        Quantity::UpdateMonitor => return say!(locale, "fix-update-monitor", service, value),
        Quantity::UpdateFailureRatio if amount == Amount::Billionths(0) => {
            return say!(locale, "fix-no-failure", service);
        }
        Quantity::UpdateFailureRatio => say!(locale, "fix-failure-ratio", service),
        Quantity::MemoryLimit => say!(locale, "fix-memory-limit", service),
        Quantity::MemoryReservation => say!(locale, "fix-memory-reservation", service),
        Quantity::CpuReservation => say!(locale, "fix-cpu-reservation", service),
        Quantity::StopGracePeriod => say!(locale, "fix-grace-period", service),
        Quantity::HealthInterval => say!(locale, "fix-health-interval", service),
        Quantity::HealthTimeout => say!(locale, "fix-health-timeout", service),
        Quantity::HealthStartPeriod => say!(locale, "fix-start-period", service),
        Quantity::RestartDelay => say!(locale, "fix-restart-delay", service),
    };
    changed_amount(&what, trend, &value, locale)
}

fn of_clients(service: &str, fix: &ClientFix, locale: Locale) -> String {
    match fix {
        ClientFix::NoDnsCache => say!(locale, "fix-no-dns-cache", service),
        ClientFix::Retries(Trend::Lower, count) => say!(locale, "fix-fewer-retries", service, count),
        ClientFix::Retries(Trend::Raise | Trend::Set, count) => say!(locale, "fix-retries", service, count),
        ClientFix::QuickRetries { connect_timeout, retries } => {
            say!(locale, "fix-quick-retries", service, time = duration(*connect_timeout, locale), retries)
        }
        ClientFix::Timeout(trend, timeout) => {
            let what = say!(locale, "fix-timeout", service);
            changed_amount(&what, *trend, &duration(*timeout, locale), locale)
        }
        ClientFix::Backoff(pause) => say!(locale, "fix-backoff", service, time = duration(*pause, locale)),
        ClientFix::Address(address) => say!(locale, "fix-address", service, address),
        ClientFix::Nodes(nodes) => {
            say!(locale, "fix-nodes", service, nodes = locale.enumerate(nodes.iter().cloned()).text)
        }
        ClientFix::CheckNodes(every) => {
            say!(locale, "fix-check-nodes", service, time = duration(*every, locale))
        }
        ClientFix::Balancer(every) => say!(locale, "fix-balancer", service, time = duration(*every, locale)),
    }
}

fn of_proxy(proxy: &str, kind: &str, fix: &ProxyFix, locale: Locale) -> String {
    match fix {
        ProxyFix::Poll(every) => say!(locale, "fix-proxy-poll", proxy, kind, time = duration(*every, locale)),
        ProxyFix::QuickRetries { connect_timeout, retries } => {
            say!(locale, "fix-proxy-retries", proxy, time = duration(*connect_timeout, locale), retries)
        }
        ProxyFix::Route(address) => say!(locale, "fix-proxy-route", proxy, address),
    }
}

/// `raise WHAT to VALUE`
fn changed_amount(what: &str, trend: Trend, value: &str, locale: Locale) -> String {
    match trend {
        Trend::Raise => say!(locale, "fix-raise", what, value),
        Trend::Lower => say!(locale, "fix-lower", what, value),
        Trend::Set => say!(locale, "fix-set", what, value),
    }
}

fn amount_text(amount: Amount, locale: Locale) -> String {
    const MIB: i64 = 1 << 20;
    match amount {
        Amount::Count(count) => count.to_string(),
        Amount::Time(time) => duration(time, locale),
        // A rounded size would differ from the one in the edit below it.
        Amount::Bytes(bytes) if bytes > MIB && bytes % MIB == 0 && bytes % (512 * MIB) != 0 => {
            format!("{} MiB", bytes / MIB)
        }
        Amount::Bytes(bytes) => size_text(bytes),
        Amount::Billionths(billionths) => (billionths as f64 / 1e9).to_string(),
    }
}

/// The value of a setting: `250 ms`, `30 s`.
fn duration(time: SimDuration, locale: Locale) -> String {
    let is_fraction = !time.is_zero() && time < SimDuration::from_secs(1);
    if is_fraction { locale.latency(time) } else { locale.short_span(time) }
}
