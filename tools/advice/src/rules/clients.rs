//! Advice on the clients of a service.
use sim_core::kernel::SimDuration;
use sim_core::model::Failure;
use sim_core::model::setup::Backoff;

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
    explanation: "Clients that wait for an unreachable task give up connecting after 250 ms, and retry three times, so that the response is still in time.",
    prevents: &[Failure::Gone, Failure::NoAddress, Failure::Unreachable, Failure::EntrySilent],
    is_for_clients: true,
    weight: 2,
    prevents_delays: true,
    ..Rule::new(DataRisk::None, quick_retry)
};

fn quick_retry(draft: &mut Draft) -> Option<Change> {
    let timeout = SimDuration::from_millis(250);
    let has_changed = draft.edit_traffic(|source| {
        let applies = source.client.connect_timeout > timeout && !source.sends_datagrams();
        if applies {
            source.client.connect_timeout = timeout;
            source.client.retries = source.client.retries.max(3);
        }
        applies
    });
    has_changed.then(|| clients("a connect timeout of 250 ms and three retries by the "))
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

pub(super) const SINGLE_RETRY: Rule = Rule {
    name: "fewer retries",
    explanation: "Clients retry only once, so that they add less load to tasks that are already too slow.",
    prevents: &[Failure::TooSlow, Failure::QueueFull],
    prevents_delays: true,
    is_for_clients: true,
    ..Rule::new(DataRisk::None, |draft| limit_retries(draft, 1).then(|| clients("only one retry by the ")))
};

pub(super) const NO_RETRIES: Rule = Rule {
    name: "no retries",
    explanation: "Clients do not retry, so that an overload ends with what has begun it.",
    edit: |draft| limit_retries(draft, 0).then(|| clients("no retries by the ")),
    ..SINGLE_RETRY
};

/// Returns true if a source had more retries than `limit`.
fn limit_retries(draft: &mut Draft, limit: u8) -> bool {
    draft.edit_traffic(|source| {
        let has_more = source.client.retries > limit;
        source.client.retries = source.client.retries.min(limit);
        has_more
    })
}

pub(super) const BACKOFF: Rule = Rule {
    name: "backoff",
    explanation: "Clients that retry at once use exponential backoff with jitter instead, so that their retries outlast a brief gap.",
    prevents: &[
        Failure::TooSlow,
        Failure::QueueFull,
        Failure::PortClosed,
        Failure::NoBackend,
        Failure::NotListening,
    ],
    is_for_clients: true,
    ..Rule::new(DataRisk::None, backoff)
};

fn backoff(draft: &mut Draft) -> Option<Change> {
    let retrying = draft.traffic().filter(|source| source.client.retries > 0);
    let names: Vec<String> = retrying.map(|source| source.name.clone()).collect();
    let mut has_changed = false;
    for name in names {
        let backoff = &mut draft.setup.client_networks.entry(name).or_default().backoff;
        has_changed |= backoff.is_none();
        backoff.get_or_insert(Backoff::new(SimDuration::from_millis(200)));
    }
    has_changed.then(|| clients("a backoff of 200 ms with jitter for the "))
}

fn clients(before: &str) -> Change {
    Change::Clients { before: before.to_owned(), after: "" }
}
