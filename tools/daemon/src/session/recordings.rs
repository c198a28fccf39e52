//! Recordings of a whole session. A session can last for ever, so it records no time series and forgets what was removed long
//! ago. Whoever asks for those gets them from a replay, which is dropped afterwards.
use reports::Run;
use reports::formats::data_tables::series_width;
use scenarios::cluster::{Cluster, SimDuration};
use sim_core::Recording;
use sim_core::metrics::time_series::{SeriesOptions, StepError};
use sim_core::record::Keep;

use super::SessionState;
use super::checkpoints::Moment;

impl<Extra: Clone + Default> SessionState<Extra> {
    /// Reads the run so far, with all services that it has ever had. It may lack facts.
    pub(crate) fn read_run<T>(&self, read: impl FnOnce(&Run<'_>) -> T) -> T {
        let replayed = self.cluster().objects().horizon().map(|_| self.replayed(None));
        let cluster = replayed.as_ref().unwrap_or(self.cluster());
        read(&Run::new(&self.info, &cluster.recording(), cluster.simulation()))
    }

    /// The run so far with its time series, at the default step unless one is given.
    pub(crate) fn recording_with_series(&self, step: Option<SimDuration>) -> Result<Recording, StepError> {
        let cluster = self.cluster();
        let setup = cluster.simulation().view().setup();
        let width =
            series_width(setup.hosts.len(), cluster.objects().services().count(), setup.traffic.len());
        let options = match step {
            Some(step) => SeriesOptions::with_step(step, Some(cluster.now()), width)?,
            None => SeriesOptions::automatic(cluster.now(), width),
        };
        Ok(self.replayed(Some(options)).recording())
    }

    /// The present, reached again from the start. It keeps no facts, so it never has to forget.
    fn replayed(&self, series: Option<SeriesOptions>) -> Cluster {
        let expects_traffic = self.cluster().simulation().view().setup().expects_traffic;
        let mut cluster = self.origin.cluster(expects_traffic, Keep::Nothing);
        if let Some(options) = series {
            cluster.record_series(options);
        }
        let mut moment = Moment::of(cluster);
        self.replay(&mut moment, self.cluster().now());
        moment.cluster
    }
}
