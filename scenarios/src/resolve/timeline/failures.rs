//! `failures`: processes that add faults and repairs to the timeline.
use std::ops::RangeInclusive;

use sim_core::kernel::SimDuration;
use sim_core::model::Fault;

use super::super::faults::{self, Target};
use super::super::reader::{HERE, Read, Reader, position};
use super::Timeline;
use crate::error::{Location, Problem};
use crate::fault_plan::{Distribution, FailureProcess};
use crate::file::{DistributionFile, ProcessFile, TextOrTable};
use crate::resolve::ResolvedFaults;
use crate::yaml::Spanned;

impl Timeline<'_> {
    /// Adds a process for each target of an entry under `failures`.
    pub(super) fn add_failures(
        &mut self,
        reader: &mut Reader<'_>,
        entry: usize,
        file: &Spanned<ProcessFile>,
    ) {
        let at = reader.place(file.at, HERE);
        let ProcessFile { fault, between, repair } = &file.value;
        let errors = reader.errors.len();
        let Some(end) = self.end_of_repetitions(reader, &at) else { return };
        self.resolved.plan.end = end;
        let between = reader.within("between", |reader| distribution(reader, between));
        let time_to_repair = match repair {
            Some(repair) => reader.within("repair", |reader| distribution(reader, repair)),
            None => faults::default_duration(&fault.value).map(|span| Distribution::Fixed(as_seconds(span))),
        };
        let targets = reader.within("fault", |reader| {
            let reason = "the time to repair is a key of the process";
            reader.forbid("for", position(&fault.value.lasts), reason, "write `repair` beside `between`");
            faults::targets(reader, fault, self.names)
        });
        let Some(between) = between else { return };
        for Target { kind, name, place } in targets {
            if reader.errors.len() > errors {
                return;
            }
            let faults = reader.within("fault", |reader| self.faults_of(reader, fault, place));
            let Some(ResolvedFaults { faults, task, .. }) = faults else { return };
            if let Some((_, at)) = task {
                let problem = Problem::Contradiction("a failure process cannot follow a task");
                return reader.fail(at, problem, "name hosts, or use `kill_task`");
            }
            check_repair(reader, &file.value, &faults, &at);
            let label = format!("{kind}: {name}");
            let earlier = self.process_counts.entry(label.clone()).or_default();
            let stream = format!("{kind}/{name}/{earlier}");
            *earlier += 1;
            let entries_per_failure = faults.len() * (1 + usize::from(time_to_repair.is_some()));
            let (line, faults, repair) = (at.joined_line(), faults.into(), time_to_repair);
            let process = FailureProcess { entry, line, label, stream, faults, between, repair };
            let spent = crate::fault_plan::draw_process(&process, self.seed, end)
                .try_for_each(|_| self.repeated.spend(entries_per_failure));
            if let Err(exceeded) = spent {
                return reader.exceed(at, exceeded);
            }
            self.resolved.plan.processes.push(process);
        }
    }
}

/// Checks that a process has a time to repair if, and only if, there is something to repair.
fn check_repair(reader: &mut Reader<'_>, file: &ProcessFile, faults: &[Fault], at: &Location) {
    if faults.iter().any(Fault::is_repair) {
        let problem = Problem::Contradiction("this is a repair, and not a fault");
        let help = "write the fault, such as `crash`: the process repairs it after the time in `repair`";
        reader.fail(reader.place(file.fault.at, "fault"), problem, help);
    } else if faults.iter().all(|fault| fault.repair().is_none()) {
        let position = file.repair.as_ref().map(TextOrTable::at);
        reader.forbid("repair", position, "there is nothing to repair after this fault", "");
    } else if file.repair.is_none() && faults::default_duration(&file.fault.value).is_none() {
        let help = "write how long a failure lasts, such as `repair: 1h`";
        reader.fail(at.clone(), Problem::MissingKey("repair"), help);
    }
}

/// A fixed time, or a distribution of times.
fn distribution(reader: &mut Reader<'_>, file: &TextOrTable<DistributionFile>) -> Option<Distribution> {
    let table = match file {
        TextOrTable::Text(text) => return reader.given(text, HERE, seconds).map(Distribution::Fixed),
        TextOrTable::Table(table) => table,
    };
    let DistributionFile { uniform, exponential, weibull, lognormal } = &table.value;
    let kinds = [
        ("uniform", uniform.is_some()),
        ("exponential", exponential.is_some()),
        ("weibull", weibull.is_some()),
        ("lognormal", lognormal.is_some()),
    ];
    let help = "for a fixed time, write only the time, such as `1h`";
    reader.exactly_one(&kinds, &reader.place(table.at, HERE), help)?;
    if let Some(bounds) = uniform {
        let (min, max) = reader.durations(bounds, "uniform", "[30m, 2h]")?;
        return Some(Distribution::Uniform { min: as_seconds(min), max: as_seconds(max) });
    }
    if let Some(Spanned { value: file, .. }) = weibull {
        let mean = reader.given(&file.mean, "weibull/mean", seconds);
        let shape = reader.given(&file.shape, "weibull/shape", decimal("shape", 0.2..=20.0));
        return Some(Distribution::Weibull { mean: mean?, shape: shape? });
    }
    if let Some(Spanned { value: file, .. }) = lognormal {
        let median = reader.given(&file.median, "lognormal/median", seconds);
        let sigma = reader.given(&file.sigma, "lognormal/sigma", decimal("sigma", 0.0..=4.0));
        return Some(Distribution::LogNormal { median: median?, sigma: sigma? });
    }
    reader.given(exponential, "exponential", seconds).map(|mean| Distribution::Exponential { mean })
}

/// A duration of at least a second, in seconds.
fn seconds(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<f64> {
    let span = reader.duration(text, at)?;
    if span < SimDuration::from_secs(1) {
        let problem = Problem::Contradiction("failure processes count in whole seconds");
        return reader.reject(at, problem, "write at least `1s`");
    }
    Some(as_seconds(span))
}

fn as_seconds(span: SimDuration) -> f64 {
    span.as_nanos() as f64 / 1e9
}

/// Reads a number with decimal places.
fn decimal(what: &'static str, range: RangeInclusive<f64>) -> impl Read<f64> {
    move |reader, text, at| {
        let help = || format!("write a number from {} to {}, such as `0.7`", range.start(), range.end());
        let number = text.parse().ok().filter(|number| range.contains(number));
        number.or_else(|| reader.invalid(text, at, what, help()))
    }
}
