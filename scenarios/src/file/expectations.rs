//! The key `expect` of a scenario file.
use super::shapes::{FromNode, Mistakes, Shape, tables};
use super::{NameList, NumberOrBounds, YamlText};
use crate::yaml::{Spanned, YamlNode, YamlPosition, YamlValue};

tables! {
    /// An expectation: a time, a subject, and conditions.
    struct ExpectationFile like "{ by: 60s, service: web, running: 3 }" {
        /// The conditions are true at this time.
        at: Option<YamlText>,
        /// The same as `at`.
        by: Option<YamlText>,
        /// The conditions become true between these two times.
        between: Option<Spanned<Vec<YamlText>>>,
        /// The conditions are true all the time between these two times.
        always: Option<Spanned<Vec<YamlText>>>,
        /// The conditions are never true between these two times.
        never: Option<Spanned<Vec<YamlText>>>,
        /// The conditions are true at least once between these two times.
        sometimes: Option<Spanned<Vec<YamlText>>>,
        /// Only the requests sent between these two times count, and only the downtime between them.
        over: Option<Spanned<Vec<YamlText>>>,
        /// Subject: a service.
        service: Option<YamlText>,
        /// Subject: a site, by its name under `sites`.
        site: Option<YamlText>,
        /// Subject: the newest task of a replica, such as `web.2` or `agent.w1`.
        task: Option<YamlText>,
        /// Subject: a node. With `task`: the host, or one of the hosts, on which the task is. With `containers`: the hosts on which they count.
        node: Option<NameList>,
        /// Subject: the standalone containers with this label, such as `app=web`.
        containers: Option<YamlText>,
        /// Subject: the command with this `id`.
        command: Option<YamlText>,
        /// Subject: the cluster, with its conditions.
        cluster: Option<Spanned<ClusterStateFile>>,
        /// Service: `running` and `alive` hold for each `node`, `zone` or value of `node.labels.KEY` that its constraints allow.
        per: Option<YamlText>,
        /// Service or node: the number of tasks that the managers list as running.
        running: Option<NumberOrBounds>,
        /// Service, node or containers: the number of containers that really run, whatever the managers know.
        alive: Option<NumberOrBounds>,
        /// Service: the column of `docker service ls`, such as `6/6`.
        replicas: Option<YamlText>,
        /// Job: the number of completed tasks.
        completed: Option<NumberOrBounds>,
        /// Service: the number of tasks without a node.
        pending: Option<NumberOrBounds>,
        /// Service: the number of all its tasks. Traffic: the number of tasks that have answered.
        tasks: Option<NumberOrBounds>,
        /// Service: the state of its update, such as `completed`, `paused` or `none`.
        update: Option<NameList>,
        /// Service: what has become of its data: `kept`, `lost`, `empty`, `older` or `damaged`.
        data: Option<NameList>,
        /// Node: `Ready`, `Down`, `Unknown`, `Disconnected` or `none`.
        status: Option<NameList>,
        /// Node: `active`, `pause` or `drain`. Service, site or traffic: the share of requests that were answered in time, or of
        /// uptime for a service without requests; `99.9%` means at least 99.9 %.
        availability: Option<AvailabilityFile>,
        /// Service: the time without a serving replica. Site: the time for which it was not available. `5s` means at most 5 s.
        downtime: Option<NumberOrBounds>,
        /// Node: `Leader`, `Reachable`, `Unreachable` or `none`.
        manager: Option<NameList>,
        /// Task: its observed state, such as `Running`.
        state: Option<NameList>,
        /// Task: its desired state.
        desired: Option<NameList>,
        /// Task: a part of its error.
        error: Option<YamlText>,
        /// Command: `true` if it must end with exit code 0.
        succeeds: Option<YamlText>,
        /// Command: it fails, and its output contains this text.
        fails: Option<YamlText>,
        /// Command: it succeeds, and its output contains this text, or all of these.
        prints: Option<NameList>,
        /// Command: `true` if it must not have ended.
        waits: Option<YamlText>,
        /// Subject: a traffic source.
        traffic: Option<YamlText>,
        /// Traffic: the number of requests.
        sent: Option<NumberOrBounds>,
        /// Traffic: the number of answered requests, or their share, such as `{ min: 99% }`.
        ok: Option<NumberOrBounds>,
        /// Traffic: the number or share of requests that were answered late. They count as `ok` too.
        late: Option<NumberOrBounds>,
        /// Traffic: the number of failed requests, or their share, such as `{ max: 0.1% }`.
        failed: Option<NumberOrBounds>,
        /// Traffic: requests that were refused.
        refused: Option<NumberOrBounds>,
        /// Traffic: requests that reached no backend and got no answer.
        black_hole: Option<NumberOrBounds>,
        /// Traffic: requests whose connection was reset.
        reset: Option<NumberOrBounds>,
        /// Traffic: requests that a backend did not answer in time.
        timeout: Option<NumberOrBounds>,
        /// Traffic: requests to a node that does not answer.
        entry_down: Option<NumberOrBounds>,
        /// Traffic: requests whose name could not be resolved.
        unresolved: Option<NumberOrBounds>,
        /// Traffic: the number of retries.
        retried: Option<NumberOrBounds>,
        /// Traffic: the median latency; `20ms` means at most 20 ms.
        p50: Option<NumberOrBounds>,
        /// Traffic: the 90th percentile of the latency.
        p90: Option<NumberOrBounds>,
        /// Traffic: the 95th percentile of the latency.
        p95: Option<NumberOrBounds>,
        /// Traffic: the 99th percentile of the latency.
        p99: Option<NumberOrBounds>,
        /// Traffic: the 99.9th percentile of the latency.
        p99_9 as "p99.9": Option<NumberOrBounds>,
        /// Traffic: the highest latency.
        max: Option<NumberOrBounds>,
        /// A remark that is printed with the result.
        because: Option<YamlText>,
    }

    /// Conditions on the cluster.
    struct ClusterStateFile like "{ leader: manager-1, ready: 3 }" {
        /// The host that leads, a list of hosts of which one does, or `none`.
        leader: Option<NameList>,
        /// The number of nodes that are `Ready`.
        ready: Option<NumberOrBounds>,
    }

    /// Bounds of a number, both included.
    struct BoundsFile {
        /// The lowest allowed value.
        min: Option<YamlText>,
        /// The highest allowed value.
        max: Option<YamlText>,
    }
}

/// The states of a node, or the bounds of a share.
#[derive(Debug)]
pub enum AvailabilityFile {
    /// One state, or a share.
    Single(NumberOrBounds),
    /// Several states.
    List(NameList),
}

impl AvailabilityFile {
    /// Where the value begins.
    pub(crate) fn at(&self) -> YamlPosition {
        match self {
            AvailabilityFile::Single(single) => single.at(),
            AvailabilityFile::List(list) => list.at(),
        }
    }
}

impl FromNode for AvailabilityFile {
    const SHAPE: Shape = Shape::Either(&NumberOrBounds::SHAPE, &Shape::List(&Shape::Scalar));

    fn read(node: YamlNode, mistakes: &mut Mistakes<'_>) -> Option<Self> {
        if matches!(node.value, YamlValue::List(_)) {
            return NameList::read(node, mistakes).map(AvailabilityFile::List);
        }
        NumberOrBounds::read(node, mistakes).map(AvailabilityFile::Single)
    }
}
