//! The control API as a control loop. Each write request is a routine of its own, which ends with the answer.
//! It does not watch the store.
use std::sync::Arc;

use super::execute::{ApiContext, execute, read};
use super::prepare::{Prepared, PreparedWrite, brings_credentials, prepare};
use super::variables::{added_variables, order_variables};
use crate::kernel::{SortedMap, StateDigest};
use crate::manager::loops::{Context, ControlLoop, Step, StoreEvent, WriteError, WriteOutcome};
use crate::manager::tie_breaker::TieBreaker;
use crate::model::HostId;
use crate::protocol::{
    ApiCall, ApiError, ApiRequest, ApiResponse, Effects, MemberList, ReplyTo, Request, Response,
};
use crate::store::{Store, StoreError, Transaction};

/// Abandons the transaction of a rejected request; the caller gets the full error.
const REFUSED: StoreError = StoreError::Abandoned("the request was refused");

/// The control API of a leading manager.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct ControlApi {
    /// Orders the variables of a changed service.
    tie_break: TieBreaker,
    #[digest(value = api_context.members)]
    api_context: ApiContext,
    last_routine: u32,
    /// Calls with a write under way, by routine.
    #[digest(items)]
    calls: SortedMap<u32, Call>,
}

/// A call that waits for its write.
#[derive(Clone, Debug, StateDigest)]
struct Call {
    /// The caller that gets the answer. None once it has given up; the write continues nevertheless.
    #[digest(debug = (reply, result))]
    reply: Option<ReplyTo>,
    /// The result of the transaction, which is valid once it is committed.
    #[digest(skip = "added with `reply`")]
    result: Option<Result<ApiResponse, ApiError>>,
}

/// A prepared write, which the loop executes when it gets the store's lock.
#[derive(Clone, Debug)]
pub(crate) struct ApiStep {
    routine: u32,
    write: Arc<PreparedWrite>,
}

impl ControlApi {
    pub(crate) fn new(seed: u64, tie_break: TieBreaker) -> Self {
        let api_context = ApiContext { seed, members: MemberList::default() };
        ControlApi { api_context, tie_break, calls: SortedMap::new(), last_routine: 0 }
    }

    fn begin_write(&mut self, reply: ReplyTo, write: PreparedWrite, context: &mut Context<'_>) {
        self.last_routine += 1;
        let routine = self.last_routine;
        self.calls.insert(routine, Call { reply: Some(reply), result: None });
        context.update(routine, Step::Api(ApiStep { routine, write: Arc::new(write) }));
    }
}

impl ControlLoop for ControlApi {
    fn start(&mut self, _context: &mut Context<'_>) {}

    fn handle(&mut self, _routine: u32, event: StoreEvent<'_>, _context: &mut Context<'_>) {
        unreachable!("the control API watches nothing, but received {event:?}");
    }

    fn write(&mut self, step: &Step, transaction: &mut Transaction<'_>) -> Result<(), StoreError> {
        let Step::Api(ApiStep { routine, write }) = step else { unreachable!("the API's own step") };
        let result = execute(write, transaction, &self.api_context.members);
        let outcome = result.as_ref().map_or(Err(REFUSED), |_| Ok(()));
        self.calls.get_mut(routine).expect("a call exists until its write is done").result = Some(result);
        outcome
    }

    fn write_done(&mut self, routine: u32, outcome: WriteOutcome, context: &mut Context<'_>) {
        let Call { reply, result } = self.calls.remove(&routine).expect("a write belongs to a call");
        let result = match outcome {
            WriteOutcome::Committed
            | WriteOutcome::Unchanged
            | WriteOutcome::Failed(WriteError::Store(_)) => result.expect("the transaction was run"),
            WriteOutcome::Failed(
                error @ (WriteError::TooLarge | WriteError::Dropped | WriteError::LostLeadership),
            ) => Err(ApiError::NotCommitted(error.to_string())),
        };
        answer(reply, result, context);
    }

    fn request(&mut self, reply: ReplyTo, _from: HostId, request: Request, context: &mut Context<'_>) {
        let Request::Api(call) = request else { unreachable!("{request:?} is not an API request") };
        let ApiCall { request, based_on } = *call;
        let request = match request {
            ApiRequest::Read(request) => {
                return answer(Some(reply), read(&request, context.store, &self.api_context), context);
            }
            ApiRequest::Write(request) => request,
        };
        let (added, brings_credentials) = (added_variables(&request), brings_credentials(&request));
        let mut prepared = prepare(request, based_on, context.store, &self.api_context);
        if let Ok(Prepared::Write(
            PreparedWrite::CreateService(spec) | PreparedWrite::UpdateService { spec, .. },
        )) = &mut prepared
            && brings_credentials
        {
            let (container, now) = (&mut Arc::make_mut(&mut spec.task).container, context.now());
            context.effects.infrastructure.issue_token(container, now);
        }
        if let Ok(Prepared::Write(PreparedWrite::UpdateService { service, spec, .. })) = &mut prepared
            && !added.is_empty()
        {
            let before = context.store.service(*service).map(|service| &*service.spec);
            order_variables(before, &added, spec, &mut self.tie_break);
        }
        match prepared {
            Ok(Prepared::Write(write)) => self.begin_write(reply, write, context),
            Ok(Prepared::Done(response)) => answer(Some(reply), Ok(response), context),
            Err(error) => answer(Some(reply), Err(error), context),
        }
    }

    fn members(&mut self, members: &MemberList) {
        self.api_context.members.clone_from(members);
    }

    fn hang_up(&mut self, reply: ReplyTo, _context: &mut Context<'_>) {
        for call in self.calls.values_mut() {
            call.reply = call.reply.filter(|waiting| *waiting != reply);
        }
    }

    fn reset(&mut self, host: HostId, _context: &mut Context<'_>) {
        for call in self.calls.values_mut() {
            call.reply = call.reply.filter(|waiting| waiting.host != host);
        }
    }

    fn stop(&mut self, _context: &mut Context<'_>) {
        assert!(self.calls.is_empty(), "calls that waited for the lock must be answered first");
    }
}

/// Answers for a manager that already leads the Raft cluster but has not started its loops yet. It reads and
/// validates as usual but cannot write (spec control-plane 3.2, 4).
pub(crate) fn answer_while_starting(
    ApiCall { request, based_on }: ApiCall,
    store: &mut Store,
    members: MemberList,
    seed: u64,
    version: u64,
    effects: &mut Effects,
) -> Result<ApiResponse, ApiError> {
    let api_context = ApiContext { seed, members };
    let write = match request {
        ApiRequest::Read(request) => return read(&request, store, &api_context),
        ApiRequest::Write(request) => match prepare(request, based_on, store, &api_context)? {
            Prepared::Done(response) => return Ok(response),
            Prepared::Write(write) => write,
        },
    };
    let (now, cause) = (effects.now(), effects.cause());
    let mut transaction = Transaction::new(store, &mut effects.ids.objects, now, version, cause);
    let result = execute(&write, &mut transaction, &api_context.members);
    let changes = transaction.into_changes();
    match result {
        Ok(_) if changes.len() > 0 => Err(ApiError::NotCommitted(WriteError::LostLeadership.to_string())),
        result => result,
    }
}

fn answer(reply: Option<ReplyTo>, result: Result<ApiResponse, ApiError>, context: &mut Context<'_>) {
    if let Some(reply) = reply {
        reply.answer(Ok(Response::Api(Box::new(result))), context.effects);
    }
}
