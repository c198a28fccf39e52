//! Traffic sources that sent nothing, reached another service, missed failures, or ended before their load curve did.
use reports::analysis::sites::SiteList;
use reports::analysis::untested::UntestedKind;
use reports::wording::time::time_as_written;
use sim_core::View;
use sim_core::kernel::{SimTime, SortedMap};
use sim_core::metrics::ObjectIndex;
use sim_core::model::ObjectId;
use sim_core::model::ServiceSpec;
use sim_core::model::setup::{Origin, Traffic};
use sim_core::traffic::Tally;

use super::Finished;
use crate::declared::{DeclaredTraffic, Gap, Reason};
use crate::specs::services_of;
use crate::words::{Words, words};

pub(super) fn gaps(run: &Finished<'_>) -> Vec<Gap> {
    let view = run.simulation.view();
    let sources = &view.setup().traffic;
    // The source of each service that sends last, with its end.
    let mut last_sources: SortedMap<&str, (SimTime, usize)> = SortedMap::new();
    for (index, (source, sending)) in sources.iter().zip(&run.declared.sending).enumerate() {
        let last = last_sources.entry(&source.service).or_insert((sending.end, index));
        *last = (*last).max((sending.end, index));
    }
    let mut gaps = Vec::new();
    for (id, tally) in view.tallies() {
        let index = id.index();
        let Some(DeclaredTraffic { line, expects_effect: true, .. }) = run.declared.traffic.get(&index)
        else {
            continue;
        };
        let (source, sending) = (&sources[index], &run.declared.sending[index]);
        let is_interrupted = run.scenario.is_cut_short && sending.end > run.simulation.now();
        let mut reasons = Vec::from_iter(other_service(source, tally, run.objects, view));
        if tally.total().sent == 0 && !is_interrupted {
            reasons.push(silence(source));
        } else if !is_interrupted {
            reasons.extend(unplayed_points(source, sending.start, run));
        }
        if last_sources[source.service.as_str()].1 == index {
            reasons.extend(missed_failures(source, sending.end, run));
        }
        gaps.extend(
            reasons.into_iter().map(|reason| reason.about(UntestedKind::Traffic, &source.name, *line)),
        );
    }
    gaps
}

fn silence(source: &Traffic) -> Reason {
    let fix = match &source.origin {
        Origin::Tasks { service } => words!("untested-silent.sender", service = &**service),
        Origin::Outside { .. } | Origin::Calls { .. } => words!("untested-silent.fix"),
    };
    Reason::new(words!("untested-silent", source = &*source.name), fix)
}

/// The reason if only other services have answered a source. From outside, the port decides where a request goes, and not the name.
pub(crate) fn other_service(
    source: &Traffic,
    tally: &Tally,
    objects: &ObjectIndex,
    view: View<'_>,
) -> Option<Reason> {
    let Origin::Outside { .. } = source.origin else { return None };
    let mut other = None;
    for (task, _) in tally.answered_by() {
        let service = objects.service(objects.task(task)?.service?)?;
        if service.name == source.service {
            return None;
        }
        other = Some(&*service.name);
    }
    let other = other?;
    // The answers that a proxy passes on count for its backends.
    let mut targets = objects.services().filter(|(_, service)| service.name == source.service);
    if targets.any(|(_, service)| view.setup().proxy_of(&service.image).is_some()) {
        return None;
    }
    // An update may have replaced the proxy by an image that is none.
    let is_proxy = |spec: &ServiceSpec| view.setup().proxy_of(&spec.task.container.image).is_some();
    if services_of(view.setup()).iter().any(|spec| spec.annotations.name == source.service && is_proxy(spec))
    {
        return None;
    }
    let service = &*source.service;
    let problem = words!(
        "untested-other-service",
        source = &*source.name,
        service,
        other,
        port = source.port.to_string()
    );
    Some(Reason::new(problem, words!("untested-other-service.fix", service)))
}

/// The reason if a proxy has answered requests itself, although the swarm has other services to pass them on to.
pub(crate) fn own_answers(
    source: &Traffic,
    tally: &Tally,
    objects: &ObjectIndex,
    view: View<'_>,
) -> Option<Reason> {
    // A site of the proxy itself, such as its dashboard, is meant to be answered by it.
    let sites = SiteList::of(view.setup()).map_or(&[][..], |list| &list.sites);
    let host = view.setup().urls.get(&source.name).map(|url| &url.host);
    if sites.iter().any(|site| site.service == source.service && Some(&site.name) == host) {
        return None;
    }

    let is_proxy = |image: &str| view.setup().proxy_of(image).is_some();
    let mut answering =
        tally.answered_by().filter_map(|(task, _)| objects.service(objects.task(task)?.service?));
    let proxy = answering.find(|service| service.name == source.service && is_proxy(&service.image))?;
    let problem = words!("untested-proxy-answers", source = &*source.name, proxy = &*proxy.name);
    let has_backend = objects.services().any(|(_, service)| !is_proxy(&service.image));
    has_backend.then(|| Reason::new(problem, words!("untested-proxy-answers.fix")))
}

/// The reason if a source ends before its rate is even halfway to some points of its curve.
fn unplayed_points(source: &Traffic, start: SimTime, run: &Finished<'_>) -> Option<Reason> {
    let points = run.declared.curves.get(&source.name)?;
    let played = source.lasts.min(run.simulation.now().since(start));
    let count = points.windows(2).filter(|pair| pair[0] + pair[1] > played.times(2)).count() as u64;
    let [played, last] = [played, *points.last()?].map(|span| time_as_written(SimTime::ZERO + span));
    let problem = words!("untested-curve", source = &*source.name, played, count, all = points.len() as u64);
    (count > 0).then(|| Reason::new(problem, words!("untested-curve.fix", last)))
}

/// The reason if failure processes go on after the last request to a service, whose availability counts only requests.
fn missed_failures(source: &Traffic, end: SimTime, run: &Finished<'_>) -> Option<Reason> {
    if !run.scenario.setup.has_failure_processes {
        return None;
    }
    let faults = run.objects.faults().all().iter();
    let count = faults.filter(|fault| fault.time > end && !fault.kind.is_repair()).count() as u64;
    let problem =
        words!("untested-missed-faults", service = &*source.service, at = time_as_written(end), count);
    (count > 0).then(|| Reason::new(problem, words!("untested-fix-traffic")))
}
