//! `expect`: each entry becomes a time form, a subject and its conditions.
//!
//! Names must exist in the cluster or the timeline. Whether a condition can ever hold is not checked here.
mod conditions;
mod objectives;
mod subjects;
mod traffic;
mod when;
mod words;

use std::ops::RangeInclusive;

use reports::analysis::sites::Site;

use super::cluster::ResolvedCluster;
use super::names::PlaceNames;
use super::reader::{HERE, Read, Reader, number, position, word};
use super::timeline::ResolvedTimeline;
use crate::Expectation;
use crate::error::{Location, Problem};
use crate::expect::{
    Bounds, ClusterCondition, ContainerCount, DataCondition, ExpectationSubject, GroupCondition, GroupCount,
    NodeCondition, Objective, ServiceCondition, TrafficCondition, When,
};
use crate::file::{self, ExpectationFile, NumberOrBounds, TextOrTable};
use crate::placement::Grouping;
use crate::yaml::Spanned;
pub(super) use words::task_name;

pub(crate) fn resolve(
    reader: &mut Reader<'_>,
    files: &[Spanned<ExpectationFile>],
    cluster: &ResolvedCluster,
    timeline: &ResolvedTimeline,
    sites: &[Site],
) -> Vec<Expectation> {
    let read = |(index, file): (usize, &Spanned<ExpectationFile>)| {
        reader.within(format!("expect/{index}"), |reader| {
            let at = reader.place(file.at, HERE);
            let (file, names) = (&file.value, &cluster.names);
            ExpectationReader { reader, file, names, timeline, sites, at, site: None, objectives: Vec::new() }
                .resolve()
        })
    };
    files.iter().enumerate().filter_map(read).collect()
}

/// A count as one that holds in each group of nodes.
fn in_each_group(condition: &ServiceCondition, per: &Grouping) -> Option<ServiceCondition> {
    let (count, bounds) = if let ServiceCondition::Running(bounds) = condition {
        (GroupCount::Running, *bounds)
    } else if let ServiceCondition::Alive(bounds) = condition {
        (GroupCount::Alive, *bounds)
    } else {
        return None;
    };
    Some(ServiceCondition::PerGroup(GroupCondition { per: per.clone(), count, bounds }))
}

/// Reads one entry of the list.
struct ExpectationReader<'a, 's> {
    reader: &'a mut Reader<'s>,
    file: &'a ExpectationFile,
    names: &'a PlaceNames,
    timeline: &'a ResolvedTimeline,
    sites: &'a [Site],
    at: Location,
    /// The name of the site, if that is the subject.
    site: Option<String>,
    /// The objectives that were read so far.
    objectives: Vec<Objective>,
}

impl ExpectationReader<'_, '_> {
    fn resolve(&mut self) -> Option<Expectation> {
        let errors = self.reader.errors.len();
        let when = self.when();
        let subject = self.subject(when);
        let alive = self.bounds("alive", &self.file.alive);
        let containers = alive.and_then(|alive| self.containers(alive));
        let per = self.grouping(when);
        let late = self.late();
        let objectives = self.take_objectives(when);
        let conditions = DataCondition::ALL.map(|condition| (condition.word(), condition));
        let data = self.reader.states(self.file.data.as_ref(), "data", word("state of data", &conditions));
        let because = self.reader.given(&self.file.because, "because", Reader::text);
        if self.reader.errors.len() > errors {
            return None;
        }

        // These conditions have the same keys for several subjects.
        let mut subject = subject?;
        match &mut subject {
            ExpectationSubject::Service { conditions, .. } => {
                conditions.extend(alive.map(ServiceCondition::Alive));
                conditions.extend(data.map(ServiceCondition::Data));
                conditions.extend(objectives.into_iter().map(ServiceCondition::Objective));
                if let Some(per) = per {
                    *conditions =
                        conditions.iter().filter_map(|condition| in_each_group(condition, &per)).collect();
                }
            }
            ExpectationSubject::Node { conditions, .. } => conditions.extend(alive.map(NodeCondition::Alive)),
            ExpectationSubject::Cluster { conditions } => {
                conditions.extend(containers.map(ClusterCondition::Containers))
            }
            ExpectationSubject::Traffic { conditions, .. } => {
                conditions.extend(late.map(TrafficCondition::Late));
                conditions.extend(objectives.into_iter().map(TrafficCondition::Objective));
            }
            ExpectationSubject::Task { .. } | ExpectationSubject::Command { .. } => {}
        }
        Some(Expectation { when: when?, subject, site: self.site.take(), because, at: self.at.clone() })
    }

    /// The value of `per`, if it is given.
    fn grouping(&mut self, when: Option<When>) -> Option<Grouping> {
        // People mean that no group has the count, but it would only say that some group lacks it.
        if matches!(when, Some(When::Never(..))) {
            let help = "say what each group `always` has, such as `alive: { min: 1 }`";
            self.reader.forbid("per", position(&self.file.per), "with `never`, it is ambiguous", help);
        }
        self.reader.given(&self.file.per, "per", |reader, text, at| {
            Grouping::parse(text)
                .or_else(|| reader.invalid(text, at, "grouping", "write `node`, `zone` or `node.labels.KEY`"))
        })
    }

    /// The standalone containers that `alive` counts, if they are the subject.
    fn containers(&mut self, alive: Bounds) -> Option<ContainerCount> {
        let label = &self.file.containers;
        let label =
            self.reader.given(label, "containers", |reader, text, at| match text.split('=').next() {
                Some("") => {
                    reader.invalid(text, at, "label", "write `NAME` or `NAME=VALUE`, such as `app=web`")
                }
                _ => Some(text.to_owned()),
            })?;
        let hosts = self
            .file
            .node
            .as_ref()
            .map(|nodes| self.reader.hosts(self.names, nodes, "node"))
            .unwrap_or_default();
        Some(ContainerCount { label, hosts, alive })
    }

    fn fail<T>(&mut self, problem: Problem, help: &str) -> Option<T> {
        self.reader.reject(&self.at, problem, help)
    }

    fn subject(&mut self, when: Option<When>) -> Option<ExpectationSubject> {
        let file = self.file;
        let subjects = [
            ("service", file.service.is_some()),
            ("site", file.site.is_some()),
            // With a task or containers, `node` is a condition.
            ("node", file.node.is_some() && file.task.is_none() && file.containers.is_none()),
            ("task", file.task.is_some()),
            ("cluster", file.cluster.is_some()),
            ("command", file.command.is_some()),
            ("traffic", file.traffic.is_some()),
            ("containers", file.containers.is_some()),
        ];
        let subject =
            self.reader.exactly_one(&subjects, &self.at, "an expectation needs exactly one subject")?;
        self.check_conditions(subject)?;
        match subject {
            "service" => self.service(),
            "site" => self.site(),
            "task" => self.task(),
            "node" => self.node(),
            "cluster" => self.cluster(),
            "traffic" => self.traffic(when),
            "containers" if file.alive.is_none() => {
                self.fail(Problem::MissingKey("alive"), "say how many run, such as `alive: 2`")
            }
            "containers" => Some(ExpectationSubject::Cluster { conditions: Vec::new() }),
            _ => self.command(),
        }
    }

    /// Reads a number, or a table with `min` and `max`. `None` if the key is missing or invalid.
    fn bounds(&mut self, key: &str, value: &Option<NumberOrBounds>) -> Option<Bounds> {
        let range =
            self.range(key, value.as_ref(), &number("number", 1_000_000_000), 0..=u64::MAX, |exact| {
                exact..=exact
            })?;
        Some(Bounds { min: *range.start(), max: *range.end() })
    }

    /// Reads a table with `min` and `max`, whose defaults are the ends of `widest`, or a value that `single` turns into a range.
    fn range<T: Copy + Ord>(
        &mut self,
        key: &str,
        value: Option<&NumberOrBounds>,
        read: &impl Read<T>,
        widest: RangeInclusive<T>,
        single: fn(T) -> RangeInclusive<T>,
    ) -> Option<RangeInclusive<T>> {
        let table = match value? {
            TextOrTable::Text(text) => return self.reader.given(text, key, read).map(single),
            TextOrTable::Table(table) => table,
        };
        let file::BoundsFile { min, max } = &table.value;
        let min_value = self.reader.given(min, key, read).unwrap_or(*widest.start());
        let max_value = self.reader.given(max, key, read).unwrap_or(*widest.end());
        let (problem, help) = match (min, max) {
            (None, None) => ("these bounds are empty", "set `min`, `max` or both"),
            _ if min_value > max_value => ("`min` is larger than `max`", "swap them, or remove one"),
            _ => return Some(min_value..=max_value),
        };
        let at = self.reader.place(table.at, key);
        self.reader.reject(&at, Problem::Contradiction(problem), help)
    }
}
