//! Properties that text tests cannot show: panics, and statistics over thousands of cases.
use std::sync::Arc;

use super::harness::{AgentHarness, ManagerBehaviour};
use crate::kernel::{SimTime, SortedMap, Stream};
use crate::model::{FactId, HostId, NodeId, TaskId, TaskState, TaskStatus};
use crate::protocol::{
    CallError, CallId, Component, DispatcherRequest, Effects, Request, Response, RpcMessage, SessionId,
    Status, StatusCode, StatusUpdate,
};
use crate::worker::reporter::{Delivery, Reporter, Route};

/// AGT-001
#[test]
#[should_panic(expected = "the agent is already running")]
fn a_running_agent_cannot_be_started() {
    let mut harness = AgentHarness::new();
    harness.agent.start(&mut harness.effects);
    harness.agent.start(&mut harness.effects);
}

/// AGT-020: the back-off grows with each failure in a row, and delays are spread over its whole range.
#[test]
fn delays_are_spread_over_a_back_off_that_grows_to_eight_seconds() {
    let tenths = [1, 3, 7, 15, 31, 63, 80, 80, 80];
    let mut longest = [0; 9];
    for seed in 0..400 {
        let mut harness = AgentHarness::with_seed(seed);
        harness.sessions = ManagerBehaviour::Fails(CallError::Refused);
        harness.agent.start(&mut harness.effects);
        harness.fail_sessions(9);
        for (place, (backoff, delay)) in harness.failures.iter().enumerate() {
            assert_eq!(backoff.as_millis(), tenths[place] * 100);
            assert!(delay < backoff);
            longest[place] = longest[place].max(delay.as_nanos() * 100 / backoff.as_nanos());
        }
    }
    assert!(longest.iter().all(|percent| *percent >= 98), "{longest:?}");
}

/// In two of five recorded cases, the end of an open session counts as two failures.
#[test]
fn the_end_of_an_open_session_may_count_twice() {
    let mut twice = 0;
    for seed in 0..1_000 {
        let mut harness = AgentHarness::with_seed(seed);
        harness.agent.start(&mut harness.effects);
        harness.work();
        harness.advance(SimTime::ZERO);
        harness.agent.reset(HostId(1), &mut harness.effects);
        harness.work();
        twice += match harness.failures[..] {
            [(backoff, _)] if backoff.as_millis() == 100 => 0,
            [(backoff, _)] if backoff.as_millis() == 300 => 1,
            _ => panic!("{:?}", harness.failures),
        };
    }
    assert!((360..470).contains(&twice), "{twice}");
}

/// AGT-008: although a tenth of the calls fail, the last status of every task arrives, and the states of a task never
/// arrive out of order.
#[test]
fn final_status_is_never_lost_and_arrives_in_order() {
    const STATES: [TaskState; 6] = [
        TaskState::Accepted,
        TaskState::Preparing,
        TaskState::Ready,
        TaskState::Starting,
        TaskState::Running,
        TaskState::Complete,
    ];
    let mut stream = Stream::named(1, "test/reporter");
    let mut effects = Effects::new();
    let mut reporter = Reporter::new(NodeId(1));
    let mut arrived: SortedMap<TaskId, Vec<TaskState>> = SortedMap::new();
    let mut next = [0; 100];
    let mut opening = 0;
    while next.iter().any(|next| *next < STATES.len()) || reporter_is_busy(&mut reporter, &mut effects) {
        let task = stream.below(100) as usize;
        if let Some(state) = STATES.get(next[task]) {
            next[task] += 1;
            let status = TaskStatus { state: *state, ..TaskStatus::default() };
            reporter.report(TaskId(task as u32), &status.into(), FactId(0));
        }
        opening += 1;
        let opening = CallId { caller: Component::Client, number: opening / 10 };
        let route = Route { peer: HostId(1), session: SessionId(1), opening };
        reporter.follow(Some(route));
        reporter.flush(&mut effects);
        for (call, updates) in sent(&mut effects) {
            if stream.below(10) == 0 {
                let failed = CallError::Status(Status::new(StatusCode::Unavailable, "no"));
                assert_eq!(reporter.answered(call, &Err(failed.clone())), Delivery::Failed(failed));
                continue;
            }
            for update in updates.iter() {
                arrived.entry(update.task).or_default().push(update.status.state);
            }
            assert_eq!(reporter.answered(call, &Ok(Response::Done)), Delivery::Delivered);
        }
    }
    assert_eq!(arrived.len(), 100);
    for (task, states) in arrived {
        assert!(states.is_sorted_by(|previous, next| previous < next), "{task:?}: {states:?}");
        assert_eq!(states.last(), Some(&TaskState::Complete));
    }
}

/// True if reports are pending. It sends them to find out, then lets the call fail.
fn reporter_is_busy(reporter: &mut Reporter, effects: &mut Effects) -> bool {
    reporter.flush(effects);
    let calls = sent(effects);
    for (call, _) in &calls {
        reporter.answered(*call, &Err(CallError::TimedOut));
    }
    !calls.is_empty()
}

fn sent(effects: &mut Effects) -> Vec<(CallId, Arc<[StatusUpdate]>)> {
    let mut outbox = Vec::new();
    effects.swap_outbox(&mut outbox);
    let updates = outbox.into_iter().map(|(_, _, _, message)| {
        let RpcMessage::Request { call, request: Request::Dispatcher(request) } = message else {
            panic!("a reporter does not send {message:?}")
        };
        let DispatcherRequest::UpdateTaskStatus { updates, .. } = request else {
            panic!("a reporter does not ask for {request:?}")
        };
        (call, updates)
    });
    updates.collect()
}

/// An agent with a session and no tasks does nothing but send one heartbeat per period.
#[test]
fn an_idle_agent_costs_one_call_per_period() {
    let mut harness = AgentHarness::new();
    harness.agent.start(&mut harness.effects);
    harness.work();
    harness.advance(SimTime::from_secs(1));
    let events = harness.count_events(SimTime::from_secs(101));
    // The timer and the answer, every 5 s. The timeout of each call is cancelled in time.
    assert_eq!(events, 20 * 2);
}

/// Runs with the same seed end in the same state; a different seed gives different delays.
#[test]
fn equal_seeds_give_equal_states() {
    let hash = |seed| {
        let mut harness = AgentHarness::with_seed(seed);
        harness.sessions = ManagerBehaviour::Fails(CallError::Refused);
        harness.agent.start(&mut harness.effects);
        harness.work();
        harness.advance(SimTime::from_secs(30));
        harness.state_hash()
    };
    assert_eq!(hash(5), hash(5));
    assert_ne!(hash(5), hash(6));
}
