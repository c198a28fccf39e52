//! Numbers that are sampled whenever they may have changed.
use super::{Label, Metric, MetricContext, ObjectIndex, Reading, RunEnd, ServiceEntry};
use crate::kernel::{BitSet, SimTime};
use crate::model::{IdMap, ServiceId};

/// Every change of a number, with its time.
#[derive(Clone, Debug, Default)]
pub(super) struct Series(Vec<(SimTime, u64)>);

impl Series {
    pub(super) fn set(&mut self, time: SimTime, value: u64) {
        if self.0.last().is_none_or(|(_, last)| *last != value) {
            self.0.push((time, value));
        }
    }

    /// The intervals in which the number is constant: start, end and value.
    pub(super) fn steps(&self, end: SimTime) -> impl Iterator<Item = (SimTime, SimTime, u64)> {
        let ends = self.0.iter().skip(1).map(|(time, _)| *time).chain([end]);
        self.0.iter().zip(ends).map(|((start, value), end)| (*start, end, *value))
    }

    /// The integral from one time to another, in nanoseconds, of a function of the number.
    pub(super) fn integral(&self, from: SimTime, to: SimTime, weight: impl Fn(u64) -> u64) -> u64 {
        let first = self.0.partition_point(|(time, _)| *time <= from).saturating_sub(1);
        let mut sum: u64 = 0;
        for (index, (start, value)) in self.0.iter().enumerate().skip(first) {
            if *start >= to {
                break;
            }
            let end = self.0.get(index + 1).map_or(to, |(next, _)| to.min(*next));
            sum = sum.saturating_add(end.since(from.max(*start)).as_nanos().saturating_mul(weight(*value)));
        }
        sum
    }

    /// The last value, with its history.
    pub(super) fn reading(&self, service: ServiceId) -> Reading {
        let value = self.0.last().map(|(_, value)| *value);
        Reading { labels: vec![Label::Service(service)], value, history: self.0.clone() }
    }
}

/// A number that the index knows about a service.
type Sample = fn(ServiceId, &ServiceEntry, &ObjectIndex) -> u64;

/// A metric that samples one number for each service.
#[derive(Clone, Debug)]
pub(super) struct ServiceSeries {
    sample: Sample,
    /// The value of the metric for a service, at the end of the run.
    summarize: fn(&Series, ServiceId, SimTime) -> Reading,
    series: IdMap<ServiceId, Series>,
}

impl ServiceSeries {
    /// The number itself, with its history.
    pub(super) fn gauge(sample: Sample) -> Box<dyn Metric> {
        let summarize = |series: &Series, service, _| series.reading(service);
        Box::new(ServiceSeries { sample, summarize, series: IdMap::new() })
    }

    /// The integral of the number over the run, in nanoseconds.
    pub(super) fn integral(sample: Sample) -> Box<dyn Metric> {
        let summarize = |series: &Series, service, end| {
            Reading::new(vec![Label::Service(service)], series.integral(SimTime::ZERO, end, |value| value))
        };
        Box::new(ServiceSeries { sample, summarize, series: IdMap::new() })
    }
}

impl Metric for ServiceSeries {
    fn instant_over(&mut self, time: SimTime, context: MetricContext<'_>) {
        for id in context.objects.touched() {
            let Some(service) = context.objects.service(id) else { continue };
            let value = (self.sample)(id, service, context.objects);
            self.series.get_or_insert_with(id, Series::default).set(time, value);
        }
    }

    fn retain(&mut self, services: &BitSet) {
        self.series.retain_among(services);
    }

    fn read(&self, end: &RunEnd<'_>) -> Vec<Reading> {
        self.series.iter().map(|(service, series)| (self.summarize)(series, service, end.time)).collect()
    }
}
