//! `docker events`: what happens to the objects of the swarm, and to the containers and volumes of a host.
use scenarios::cluster::{SimDuration, SimTime};
use serde_json::{Value, json};
use sim_core::EngineEvent;
use sim_core::model::HostId;
use sim_core::model::image::ImageReference;

use super::{Backend, Engine};
use crate::clock::Clock;
use crate::filters::{Filters, has_label};
use crate::http::{Request, Response};

/// Events that a client listens to.
#[derive(Clone, Debug)]
pub struct Events {
    host: HostId,
    filters: Filters,
    /// The number of the next event.
    next: u64,
    /// The end of the stream.
    until: Option<SimTime>,
    /// True for API versions in which events of containers also have `status`, `id` and `from`.
    has_legacy_fields: bool,
    /// The past events that the client has asked for, until they are sent.
    backlog: String,
}

impl Events {
    pub(super) fn open(engine: Engine<'_>, request: &Request) -> Result<Self, Response> {
        let since = engine.time(request, "since")?;
        let until = engine.time(request, "until")?;
        let text = |name| request.parameter(name).unwrap_or_default();
        if since.zip(until).is_some_and(|(since, until)| since > until) {
            let problem =
                format!("`since` time ({}) cannot be after `until` time ({})", text("since"), text("until"));
            return Err(Response::error(400, &problem));
        }
        let mut events = Events {
            host: engine.host,
            filters: Filters::of(request)?,
            next: engine.simulated.event_numbers().end,
            until,
            has_legacy_fields: request.predates(52),
            backlog: String::new(),
        };
        // Either parameter asks for past events. Later ones are sent whatever `since` says.
        if request.parameter("since").or(request.parameter("until")).is_some() {
            let past =
                engine.simulated.remembered_events().into_iter().filter(|event| Some(event.time) >= since);
            events.backlog = events.lines(past, engine.clock);
        }
        Ok(events)
    }

    pub(crate) fn poll(&mut self, state: &dyn Backend, real_time: SimDuration) -> Option<String> {
        // The stream ends with its engine.
        let engine = Engine::of(state, self.host).ok()?;
        let kept = engine.simulated.event_numbers();
        let mut lines = std::mem::take(&mut self.backlog);
        // It also ends instead of leaving out events that are no longer kept.
        let has_gap = self.next < kept.start;
        if !has_gap {
            lines += &self.lines(engine.simulated.events(self.next, SimTime::ZERO), engine.clock);
            // This is a lower number if the session has gone back in time.
            self.next = kept.end;
        }
        let has_ended = has_gap || self.until.is_some_and(|until| engine.clock.has_reached(until, real_time));
        (!has_ended || !lines.is_empty()).then_some(lines)
    }

    /// The end of the stream, if it has one.
    pub(crate) fn until(&self) -> Option<SimTime> {
        self.until
    }

    /// The wanted ones of some events.
    fn lines(&self, events: impl Iterator<Item = EngineEvent>, clock: Clock) -> String {
        let events = events.take_while(|event| self.until.is_none_or(|until| event.time <= until));
        let wanted = events.filter(|event| matches(event, &self.filters));
        wanted.map(|event| format!("{}\n", self.json(&event, clock))).collect()
    }

    fn json(&self, event: &EngineEvent, clock: Clock) -> Value {
        let mut json = json!({
            "Type": event.kind, "Action": event.action, "Actor": { "ID": event.id, "Attributes": event.attributes },
            "scope": event.scope, "time": clock.unix_seconds(event.time), "timeNano": clock.unix_nanos(event.time),
        });
        if self.has_legacy_fields && event.kind == "container" {
            json["status"] = json!(event.action);
            json["id"] = json!(event.id);
            json["from"] = json!(event.attributes.get("image"));
        }
        json
    }
}

fn matches(event: &EngineEvent, filters: &Filters) -> bool {
    let attribute = |name: &str| event.attributes.get(name).map_or("", String::as_str);
    filters.accept(|filter, value| match filter {
        "type" => event.kind == value,
        "event" => event.action == value || event.action.split(':').next() == Some(value),
        "scope" => event.scope == value,
        "label" => has_label(&event.attributes, value),
        "image" => attribute("image") == value || repository(attribute("image")).as_deref() == Some(value),
        // An engine does not compare the kind of the object with that of the filter.
        "config" | "container" | "daemon" | "network" | "node" | "plugin" | "secret" | "service"
        | "volume" => event.id.starts_with(value) || attribute("name").starts_with(value),
        // It ignores unknown filters.
        _ => true,
    })
}

/// The name of an image without its tag and digest, as users write it.
fn repository(image: &str) -> Option<String> {
    Some(ImageReference::parse(image)?.name().to_string())
}
