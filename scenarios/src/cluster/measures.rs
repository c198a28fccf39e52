//! Latency, load and availability by name, for controllers, claims and assertions.
use sim_core::kernel::SimDuration;
use sim_core::metrics::Readiness;
use sim_core::metrics::impact::{ServiceImpact, WHOLE_RUN};
use sim_core::metrics::obstacles::Recovery;
use sim_core::model::{ObjectId, ServiceId, TrafficId};
use sim_core::traffic::{RECENT_MAX, RequestStats, ServiceLoad};

use super::{Cluster, QueryError, secs};

const NOT_MEASURED: &str =
    "this cluster does not measure recent traffic: call `measure_recent` before time passes";

impl Cluster {
    /// The id of the traffic source with this name, for [`Cluster::requests`] and the time series.
    ///
    /// # Errors
    /// If the cluster has no such source. Those of a scenario are known before they begin.
    pub fn traffic_source(&self, name: &str) -> Result<TrafficId, QueryError> {
        let names = || self.simulation.view().setup().traffic.iter().map(|source| source.name.as_str());
        let index = names().position(|known| known == name);
        index.map(TrafficId::from_index).ok_or_else(|| QueryError::unknown("traffic source", name, names()))
    }

    /// From now on, keeps what [`Cluster::recent_requests`] and [`Cluster::recent_load`] need. A cluster with a controller or a
    /// claim does that by itself. No hash changes.
    pub fn measure_recent(&mut self) {
        self.simulation.measure_recent();
    }

    /// The requests of a traffic source that ended in the last `span`, up to the last whole second: the latencies of the
    /// answers, and how many were late, failed or were retried.
    ///
    /// # Panics
    /// If there is no such source, if `span` is not between 1 s and 10 minutes, or without [`Cluster::measure_recent`].
    #[must_use]
    pub fn recent_requests(&self, source: &str, span: SimDuration) -> RequestStats {
        check_span(span);
        let source = self.traffic_source(source).unwrap_or_else(|error| panic!("{error}"));
        self.simulation.recent_requests(source, span).expect(NOT_MEASURED)
    }

    /// The mean queue length and utilization of a service in the last `span`, up to the last whole second. As for
    /// [`Cluster::service`], it need not exist yet.
    ///
    /// # Panics
    /// If `span` is not between 1 s and 10 minutes, or without [`Cluster::measure_recent`].
    #[must_use]
    pub fn recent_load(&self, service: &str, span: SimDuration) -> ServiceLoad {
        check_span(span);
        if !self.services().any(|known| known == service) {
            self.record_missing_service(service);
        }
        self.simulation.recent_load(service, span).expect(NOT_MEASURED)
    }

    /// The availability and the downtime of a service so far, as `swarm-sim run` reports them. Each call reads the whole
    /// history, so it suits the end of a test better than a claim.
    ///
    /// # Errors
    /// If no service has had this name.
    pub fn impact(&self, service: &str) -> Result<ServiceImpact, QueryError> {
        self.find_past_service(service)?;
        let impacts = self.recorder.impact_during(WHOLE_RUN, self.now(), self.simulation.view());
        // A service that was created at this instant has no history yet.
        Ok(impacts.into_iter().find(|impact| impact.name == service).unwrap_or_default())
    }

    /// Each time that a service has lacked replicas so far, beginning with its first start, and where that time went. Like
    /// [`Cluster::impact`], it reads the whole history.
    ///
    /// # Errors
    /// If no service has had this name.
    pub fn recoveries(&self, service: &str) -> Result<Vec<Recovery>, QueryError> {
        self.find_past_service(service)?;
        let mut recoveries = self.recording().recoveries();
        recoveries.retain(|recovery| recovery.service == service);
        Ok(recoveries)
    }

    /// For each running container, its service and whether its program serves now.
    #[doc(hidden)]
    pub fn readiness(&self) -> impl Iterator<Item = (ServiceId, Readiness)> {
        self.recorder.readiness(self.now())
    }
}

fn check_span(span: SimDuration) {
    assert!(
        (secs(1)..=RECENT_MAX).contains(&span),
        "recent traffic covers from 1s to {RECENT_MAX}, not {span}"
    );
}
