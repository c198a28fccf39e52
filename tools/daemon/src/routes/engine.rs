//! The running engine of a host as clients see it: the simulated one together with the stubs.
use scenarios::Cluster;
use serde_json::Value;
use sim_core::cluster::engine_api::engine_document;
use sim_core::cluster::engine_local::HostView;
use sim_core::kernel::SimTime;
use sim_core::model::HostId;
use sim_core::model::calendar::timestamp;
use sim_core::model::json::Json;
use sim_core::{EngineQuery, EngineView, NetworkSummary, View};

use super::Backend;
use crate::clock::Clock;
use crate::container::Container;
use crate::http::{Request, Response};
use crate::stubs::Stubs;

#[derive(Clone, Copy)]
pub(super) struct Engine<'a> {
    pub(super) host: HostId,
    pub(super) cluster: &'a Cluster,
    pub(super) view: View<'a>,
    pub(super) simulated: EngineView<'a>,
    pub(super) stubs: &'a Stubs,
    pub(super) clock: Clock,
}

impl<'a> Engine<'a> {
    /// Fails with status 503 while the engine is down.
    pub(super) fn of(state: &'a dyn Backend, host: HostId) -> Result<Self, Response> {
        let cluster = state.cluster();
        let view = cluster.simulation().view();
        let simulated = cluster.simulation().engine(host)?;
        Ok(Engine { host, cluster, view, simulated, stubs: state.stubs(), clock: state.clock() })
    }

    /// The response of the simulated engine.
    pub(super) fn answer(self, query: &EngineQuery) -> Result<Response, Response> {
        Ok(Response::json_text(
            200,
            self.cluster.simulation().engine_answer(self.host, query, self.clock.epoch)?,
        ))
    }

    /// The answer of the engine to a query, as a JSON value that the caller can edit.
    pub(super) fn document(self, query: &EngineQuery) -> Result<Value, Response> {
        Ok(value_of(&engine_document(self.simulated, query, self.clock.epoch)?))
    }

    /// The time in a parameter such as `since`. Absent and `0` mean no limit.
    pub(super) fn time(self, request: &Request, name: &str) -> Result<Option<SimTime>, Response> {
        let Some(text) = request.parameter(name).filter(|text| *text != "0") else { return Ok(None) };
        let problem =
            || format!("invalid value for {name:?}: {text:?} is not a Unix time such as 1767225600.25");
        self.clock.parse(text).map(Some).ok_or_else(|| Response::error(400, &problem()))
    }

    /// The containers, bridge networks and images of this host.
    pub(super) fn local(self) -> HostView<'a> {
        self.simulated.into()
    }

    /// All containers, the newest first.
    pub(super) fn containers(self) -> Vec<Container> {
        self.local()
            .containers()
            .into_iter()
            .map(|details| Container::of(details, self.host, self.view))
            .collect()
    }

    /// A container by its name, its id, or a prefix of its id. For a task, `web.1` is enough.
    pub(super) fn container(self, reference: &str) -> Result<Container, Response> {
        let missing =
            || Response::error(404, &format!("No such container: {}", reference.trim_start_matches('/')));
        Ok(Container::of(self.local().container(reference).ok_or_else(missing)?, self.host, self.view))
    }

    /// A network by its name, its id, or a prefix of its id.
    pub(super) fn network(self, reference: &str) -> Result<NetworkSummary, Response> {
        Ok(self.simulated.network(reference)?)
    }
}

fn value_of(json: &Json) -> Value {
    match json {
        Json::Null => Value::Null,
        Json::Text(text) => text.as_str().into(),
        // The engine has no floats, so it keeps numbers as decimals.
        Json::Number(decimal) => Value::Number(decimal.parse().expect("it is a number")),
        Json::Bool(value) => (*value).into(),
        Json::Time(time) => timestamp(*time).into(),
        Json::Duration(duration) => duration.as_nanos().into(),
        Json::List(items) => items.iter().map(value_of).collect(),
        Json::Object(object) => object.printed().map(|(name, value)| (name, value_of(value))).collect(),
    }
}
