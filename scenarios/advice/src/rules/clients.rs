//! Advice on the clients of a service.
use sim_core::kernel::SimDuration;
use sim_core::model::Failure;

use super::{DataRisk, Rule};
use crate::change::Change;
use crate::draft::{Draft, whole_seconds};

pub(super) const NO_DNS_CACHE: Rule = Rule {
    name: "no DNS cache",
    explanation: "Clients that cache addresses resolve the name for each connection.",
    prevents: &[Failure::Gone, Failure::NoAddress],
    is_for_clients: true,
    ..Rule::new(DataRisk::None, no_dns_cache)
};

fn no_dns_cache(draft: &mut Draft) -> Option<Change> {
    let has_changed = draft.edit_traffic(|source| std::mem::take(&mut source.client.keeps_addresses));
    has_changed.then(|| Change::Clients {
        before: String::new(),
        after: " that resolve the name for each connection",
    })
}

pub(super) const RETRY: Rule = Rule {
    name: "retry",
    explanation: "Clients retry a failed request once more. That suits idempotent requests.",
    prevents: &[
        Failure::PortClosed,
        Failure::EntryStopped,
        Failure::NoBackend,
        Failure::NotListening,
        Failure::Gone,
        Failure::NoAddress,
        Failure::Unreachable,
        Failure::DatagramLost,
        Failure::FlowExpired,
        Failure::Unanswered,
        Failure::Ended,
        Failure::Expired,
        Failure::Idle,
        Failure::TooSlow,
        Failure::EntrySilent,
        Failure::Hangs,
    ],
    is_for_clients: true,
    ..Rule::new(DataRisk::None, retry)
};

fn retry(draft: &mut Draft) -> Option<Change> {
    let retries_already = draft.traffic().any(|source| source.client.retries > 0);
    let has_changed = draft.edit_traffic(|source| {
        source.client.retries = source.client.retries.saturating_add(1);
        true
    });
    has_changed.then(|| clients(if retries_already { "one more retry by the " } else { "one retry by the " }))
}

pub(super) const QUICK_RETRY: Rule = Rule {
    name: "quick retries",
    explanation: "Clients that wait for an unreachable task give up connecting after 1 s, and retry twice.",
    prevents: &[Failure::Gone, Failure::NoAddress, Failure::Unreachable, Failure::EntrySilent],
    is_for_clients: true,
    weight: 2,
    ..Rule::new(DataRisk::None, quick_retry)
};

fn quick_retry(draft: &mut Draft) -> Option<Change> {
    let timeout = SimDuration::from_secs(1);
    let has_changed = draft.edit_traffic(|source| {
        let applies = source.client.connect_timeout > timeout && !source.sends_datagrams();
        if applies {
            source.client.connect_timeout = timeout;
            source.client.retries = source.client.retries.max(2);
        }
        applies
    });
    has_changed.then(|| clients("a connect timeout of 1 s and two retries by the "))
}

pub(super) const LONGER_TIMEOUT: Rule = Rule {
    name: "timeout",
    explanation: "Clients whose requests time out wait three times as long.",
    prevents: &[Failure::TooSlow, Failure::SlowWay],
    is_for_clients: true,
    ..Rule::new(DataRisk::None, longer_timeout)
};

fn longer_timeout(draft: &mut Draft) -> Option<Change> {
    let timeout = draft.traffic().map(|source| source.client.timeout).max()?.times(3);
    draft.edit_traffic(|source| {
        source.client.timeout = timeout;
        true
    });
    Some(clients(&format!("a timeout of {} s for the ", whole_seconds(timeout))))
}

fn clients(before: &str) -> Change {
    Change::Clients { before: before.to_owned(), after: "" }
}
