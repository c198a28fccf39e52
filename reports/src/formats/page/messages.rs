//! The data of the essay's drawing: every message, the deadlines for heartbeats, and what missing replicas have waited
//! for. `essay/recording.ts` of the page reads it.
use serde_json::{Value, json};
use sim_core::capture::{Transfer, TransferKind, TransferOutcome};
use sim_core::kernel::SortIndirect;
use sim_core::metrics::obstacles::{Gap, GapEnd, Interval};
use sim_core::model::ObjectId;

use super::json::{Json, Table, object};
use super::loops::state_number;
use super::{Indices, micros};
use crate::Run;

/// The data of the drawing. `None` unless the run has captured its messages.
pub(super) fn messages(run: &Run<'_>, indices: &Indices) -> Option<Json> {
    let rpc = run.view.capture()?.0.rpc.as_ref()?;
    let mut transfers: Vec<&Transfer> = rpc.messages().collect();
    transfers.sort_indirect_by_key(|transfer| transfer.sent);
    let transfers: Table = transfers.into_iter().map(|transfer| transfer_json(transfer, indices)).collect();
    let mut deadlines = Table::default();
    for (at, (leader, host), due) in rpc.deadlines.iter() {
        let due = due.copied().map(micros);
        deadlines
            .push(&json!({ "at": micros(at), "leader": leader.index(), "host": host.index(), "due": due }));
    }
    let mut gaps = Table::default();
    for (service, _) in run.recording.census.services() {
        for gap in run.recording.obstacles().gaps(service) {
            gaps.push(&gap_json(gap));
        }
    }
    Some(object! {
        "is_truncated": rpc.is_truncated(),
        "transfers": transfers,
        "deadlines": deadlines,
        "gaps": gaps,
    })
}

fn transfer_json(transfer: &Transfer, indices: &Indices) -> Value {
    let kind = match transfer.kind {
        TransferKind::Heartbeat => "heartbeat",
        TransferKind::Registration => "registration",
        TransferKind::Report => "report",
        TransferKind::Assignment => "assignment",
        TransferKind::RaftHeartbeat => "raft-heartbeat",
        TransferKind::Entries => "entries",
        TransferKind::VoteRequest => "vote-request",
        TransferKind::Vote => "vote",
        TransferKind::VoteRefusal => "vote-refusal",
    };
    let outcome = match transfer.outcome {
        TransferOutcome::InFlight => "in-flight",
        TransferOutcome::Delivered => "delivered",
        TransferOutcome::Cut => "cut",
        TransferOutcome::NoPower => "no-power",
    };
    let mut tasks = Vec::new();
    for (task, state) in &transfer.tasks {
        tasks.extend(indices.tasks.get(task).map(|index| (*index, state_number(*state))));
    }
    json!({
        "sent": micros(transfer.sent), "due": transfer.due.map(micros),
        "from": transfer.from.index(), "to": transfer.to.index(),
        "kind": kind, "outcome": outcome, "tasks": tasks,
    })
}

fn gap_json(gap: &Gap) -> Value {
    let interval = |interval: &Interval| {
        json!({
            "obstacle": interval.obstacle.kind().name(),
            "from": micros(interval.period.start), "until": micros(interval.period.end),
        })
    };
    json!({
        "slot": gap.replica, "from": micros(gap.period.start), "until": micros(gap.period.end),
        "is_healed": gap.end == GapEnd::Healed,
        "intervals": gap.intervals.iter().map(interval).collect::<Vec<_>>(),
    })
}
