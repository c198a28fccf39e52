//! What only the other crates of swarm-sim use. Nothing here is promised to programs, and all enums are exhaustive.
pub use crate::client::container::has_label;
pub use crate::cluster::engine_api::engine_document;
pub use crate::cluster::view::{has_proxy_notice, standalone_containers};
pub use crate::compat::events::{event_of, is_fault_or_note};
pub use crate::compat::faults::plain_fault;
pub use crate::compat::notes::{end_stimulus, fault_of, fault_stimulus, note_stimulus};
pub use crate::compat::setup::{
    base_on_version, end_in, fault_in, mark_as_probe, probe_result, secure_extensions,
};
pub use crate::invariants::{Coverage, Exception, invariant_names, scheduling_invariants};
pub use crate::kernel::decimal::decimal;
pub use crate::kernel::sort::SortIndirect;
pub use crate::kernel::sorted::set::SetOperations;
pub use crate::manager::scheduler::failures::MAX_FAILURES;
pub use crate::metrics::conditions::Conditions;
pub use crate::metrics::counterfactual::{Counterfactual, Omitted, StepLatencies};
pub use crate::model::calendar::{formatted as formatted_date, timestamp};
pub use crate::model::command::created::created_services;
pub use crate::model::csv::{QuoteError, csv_fields};
pub use crate::model::event::{AppliedFault, Event, EventRecord, FaultLog};
pub use crate::model::fault_kind::FaultKind;
pub use crate::model::go_template::STEPS_MAX as TEMPLATE_STEPS_MAX;
pub use crate::model::hindrance::Hindrance;
pub use crate::model::initial_state::{
    FailureEnd, FailureScope, InitialIngress, InitialState, InitialTask, TaskFailure, TaskFlag, is_hostname,
};
pub use crate::model::input::{CommandOptions, ImageBehaviour, RunInput};
pub use crate::model::json::{Json, Object};
pub use crate::model::program::check::CheckVerdict;
pub use crate::model::reserved::{escape_options, user_options};
pub use crate::model::setup::by_image::{find_by_image, has_image_key, image_key};
pub use crate::model::setup::rate_curve::{RATE_UNIT, RateCurve};
pub use crate::model::setup::shell::prompt;
pub use crate::protocol::FileError;
pub use crate::protocol::usage::ImageUsage;
pub use crate::record::counterfactuals::Omission;
pub use crate::record::events::{Events, Faults};
pub use crate::record::quotations::{as_displayed, quoting_facts};
pub use crate::record::restart_loops::{
    LOOP_LENGTH_MIN, Replica, RestartLoop, own_end, replica, tasks_by_replica, uniform_loops,
};
pub use crate::run::messages::capture_messages;

/// Impact and time series. The crate `swarm_sim` exports those of them that users need.
pub mod measure {
    pub use crate::kernel::ratio::Ratio;
    pub use crate::metrics::Readiness;
    pub use crate::metrics::history::{ReplicaCounts, ServiceHistory};
    pub use crate::metrics::impact::{
        LatencyRise, RequestOutcomes, ServiceImpact, SlowPeriod, WHOLE_RUN, is_from_users, is_user_outage,
        user_outages,
    };
    pub use crate::metrics::time_series::{
        ClusterSample, JobRun, NODE_ROWS_MAX, NodeSample, STEPS_MAX, SeriesOptions, ServiceSample, StepError,
        TaskTimes, TimeSeries, TrafficSample,
    };
    pub use crate::traffic::tally::{ByLoss, SamplingError};
    pub use crate::traffic::{LatencyHistogram, RECENT_MAX, RequestStats, ServiceLoad};
}

/// What replicas and updates have waited for.
pub mod obstacles {
    pub use crate::metrics::obstacles::{
        Breakdown, Gap, GapEnd, Interval, ObstacleTime, Obstacles, QUIET_GAP, Recovery, TaskFailure, Trigger,
        UpdateFailure, UpdateOutcome, UpdateReaction, UpdateRecord,
    };
    pub use crate::model::obstacle::{Obstacle, ObstacleKind, PlacementFilter, PlacementRefusal, Rejection};
    pub use crate::node::StartFailure;
}

/// Why requests have failed or were late.
pub mod requests {
    pub use crate::model::request_reason::{
        Dropped, Ending, LocatedReason, RequestReason, RequestReasonKind,
    };
    pub use crate::record::measures::request_reasons;
    pub use crate::traffic::reasons::{RequestGroup, RequestReasons, SPAN_GAP, SentSpan};
}

/// Traefik's labels and versions.
pub mod traefik {
    pub use crate::proxy::traefik::keys::{ENABLE, PORT, ROOT, SECOND_PARTS, Section, Spelling, path};
    pub use crate::proxy::traefik::labels::TraefikLabels;
    pub use crate::proxy::traefik::version::Version;
}

/// Containers that belong to no service, bridge networks, images, and what a packet meets.
pub mod local {
    pub use crate::client::local::{ContainerDetails, ContainerEndpoint, image_fields};
    pub use crate::client::programs::{
        check_verdict, command_line, is_idle, is_known_program, is_listener, lacks_bash, lacks_stop_handler,
        usual_ports,
    };
    pub use crate::cluster::engine_local::HostView;
    pub use crate::cluster::probe::{Port, Reach, Silence, Socket};
    pub use crate::model::setup::own_images::{HostImage, tagged};
    pub use crate::model::standalone::*;
}

/// Paths inside the cluster.
pub mod unix_path {
    pub use crate::model::unix_path::{extension, is_within, relative_to};
}
