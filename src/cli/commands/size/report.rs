//! The answer of `swarm-sim size`, as text and as JSON.
use reports::document::Block;
use reports::phrases::{joined, list};
use reports::{Tone, counted, on_one_line, plural};
use scenarios::known_images;
use serde_json::{Value, json};
use sim_core::model::ServiceSpec;
use sim_core::model::constraint::Operator;
use sweeps::size::attempt::Attempt;
use sweeps::size::updates::UpdateEnd;
use sweeps::{Availability, Shortfall, Sizing};

use super::{Search, capacity};

impl Search<'_> {
    /// `index` is that of the answer, or else of the last attempt.
    pub(super) fn to_blocks(&self, index: usize, assumptions: &[String]) -> Vec<Block> {
        let shown = &self.attempts[index];
        let mut blocks = Vec::new();
        if self.has_nothing_to_size(index) {
            blocks.push(Block::plain(
                "There is nothing to size: no service reserves memory or CPU, so any node has room.",
            ));
        }
        blocks.push(Block::Paragraph(Tone::Heading, on_one_line(&self.headline(index))));
        let shortfalls = shown.shortfalls.iter().map(|shortfall| Block::plain(shortfall.to_string()));
        blocks.push(Block::Nested(shortfalls.collect()));
        if let Some(cause) = &shown.obstacle {
            blocks.push(Block::plain(on_one_line(&format!("The obstacle: {}.", cause.clause))));
        }
        let obstacles = self
            .single_manager(index)
            .into_iter()
            .chain(self.other_services(index).or_else(|| self.enough_room(index)))
            .chain(self.race(index));
        blocks.extend(obstacles.chain(self.updates(index)).map(Block::plain));
        blocks.extend(remarks(shown, self.arguments.count_limits));
        blocks.extend([Block::Gap, self.table(index), Block::Gap]);

        let mut notes = vec![
            "Availability is that of the weakest service: the share of the time for which its replicas serve.".to_owned(),
        ];
        if shown.placements > 1 {
            let count = shown.placements;
            notes.push(format!(
                "The last figure is the lowest of {count} deployments, which place tasks differently."
            ));
        }
        // Further deployments can only lower the figure.
        if shown.untried_deployments > 0 && self.is_enough(shown) {
            let untried = counted(shown.untried_deployments, "further deployment");
            notes.push(format!(
                "Left out to save time: {untried}. To try more, sweep the files of --scenarios."
            ));
        }
        notes.push(capacity::sentence(&shown.scenario.setup));
        let days = self.arguments.days;
        let often = if days <= 1.0 { "once a day".to_owned() } else { format!("once in {days} days") };
        notes.push(format!("Each host fails {often}, never two at once, and is back after an hour."));
        blocks.extend(notes.iter().chain(assumptions).map(Block::faint));
        blocks
    }

    /// A row for each attempt up to `index`. It has a column for updates only if one of them lacks room.
    fn table(&self, index: usize) -> Block {
        let attempts = &self.attempts[..=index];
        let has_updates = attempts.iter().any(|attempt| attempt.waiting().next().is_some());
        let columns = 2 + usize::from(has_updates);
        let mut rows = Vec::new();
        for attempt in attempts {
            let waiting: Vec<String> = attempt.waiting().map(|(name, _)| on_one_line(name)).collect();
            let updates = match waiting.is_empty() {
                true if attempt.updates.is_empty() => String::new(),
                true => "have room".to_owned(),
                false => format!("no room for {}", joined(&waiting, "and")),
            };
            let availability = attempt
                .weakest_availability()
                .map_or_else(|| format!("not all tasks run{}", placement_caveat(attempt)), percent);
            rows.push(
                [attempt.workers().to_string(), availability, updates].into_iter().take(columns).collect(),
            );
        }
        Block::table(["workers", "availability", "updates"].into_iter().take(columns), rows)
    }

    /// The verdict on an attempt. It names the weakest service if that misses the target.
    fn headline(&self, index: usize) -> String {
        let shown = &self.attempts[index];
        let target = self.arguments.keep;
        let count = shown.workers();
        let workers = counted(shown.workers(), "worker");
        let Some(Sizing { availability: Availability { weakest, weakest_part, .. }, .. }) = &shown.sizing
        else {
            return match shown.race {
                _ if shown.is_hopeless => {
                    format!("More workers do not help: not all tasks run{}.", placement_caveat(shown))
                }
                Some(_) => format!("Even with {workers}, not all tasks run{}.", placement_caveat(shown)),
                None => format!("Not even {workers} can run all tasks."),
            };
        };
        let weakest = format!("{weakest} is available only {} of the time", percent(*weakest_part));
        if self.is_enough(shown) {
            let except = if shown.waiting().next().is_some() { ", except for updates" } else { "" };
            format!("{workers} {} enough{except}.", plural(count, "is", "are"))
        } else if self.arguments.stacks.nodes.workers.is_none() && count < u64::from(self.arguments.most) {
            format!("More workers do not help: {weakest}.")
        } else {
            format!("Not even {workers} can reach {}: {weakest}.", percent(target))
        }
    }

    /// True if no service reserves anything, and the number of workers has decided nothing.
    fn has_nothing_to_size(&self, index: usize) -> bool {
        let (first, shown) = (&self.attempts[0], &self.attempts[index]);
        let target = self.arguments.keep;
        known_images::services_of(&shown.scenario.setup).iter().all(reserves_nothing)
            && first.sizing.is_some()
            && (index == 0
                || self.answer().is_none()
                    && first.below(target).map(|below| below.len())
                        <= shown.below(target).map(|below| below.len()))
    }

    /// A sentence if the target is missed, and the loss of a manager costs the weakest service most because it ends the quorum.
    fn single_manager(&self, index: usize) -> Option<String> {
        let shown = &self.attempts[index];
        let managers = shown.scenario.setup.managers().count() as u64;
        (managers <= 2 && !self.is_enough(shown) && shown.suffers_most_from_manager()).then(|| {
            format!(
                "With {}, the loss of one ends the quorum, and its tasks are not replaced. Try --managers 3.",
                counted(managers, "manager")
            )
        })
    }

    /// A sentence with the workers that the other services need, if some stay below the target with any number.
    fn other_services(&self, index: usize) -> Option<String> {
        let target = self.arguments.keep;
        let shown = &self.attempts[index];
        let all = shown.sizing.as_ref().map_or(0, |sizing| sizing.by_service.len());
        let hopeless = shown.below(target).filter(|below| (1..all).contains(&below.len()))?;
        let suffices = |attempt: &&Attempt| {
            attempt.below(target).is_some_and(|below| below.iter().all(|name| hopeless.contains(name)))
        };
        let workers = counted(self.attempts.iter().find(suffices).unwrap_or(shown).workers(), "worker");
        let names: Vec<String> = hopeless.iter().map(|name| on_one_line(name)).collect();
        Some(format!(
            "All services but {} reach the target of {} with {workers}.",
            list(names),
            percent(target)
        ))
    }

    /// A sentence with the workers that provide enough room, if another obstacle has ended the search.
    fn enough_room(&self, index: usize) -> Option<String> {
        let shown = &self.attempts[index];
        let workers = counted(shown.workers(), "worker");
        (shown.is_hopeless && shown.sizing.is_some() && !self.has_nothing_to_size(index))
            .then(|| format!("With {workers}, no task waits for room that further workers would provide."))
    }

    /// Two sentences if the order of placement has decided whether all tasks run.
    fn race(&self, index: usize) -> Option<String> {
        let last = self.attempts[..=index]
            .iter()
            .rposition(|attempt| attempt.race.is_some() && !attempt.is_hopeless)?;
        let when = if last == index { "Whether" } else { "With fewer workers, whether" };
        Some(format!(
            "{when} all tasks fit depends on which are placed first. More workers may only make that rarer: \
             keep small tasks off the nodes that large ones need."
        ))
    }

    /// A sentence for each update that does not finish.
    fn updates(&self, index: usize) -> Vec<String> {
        let most = self.attempts.last().filter(|_| self.attempts.len() > index + 1).map(Attempt::workers);
        let more = most.map_or_else(
            || " (more workers were not tried)".to_owned(),
            |most| format!(", nor with up to {most} workers"),
        );
        let line = |(name, end): &(String, UpdateEnd)| {
            let name = on_one_line(name);
            match end {
                UpdateEnd::Finishes(_) => None,
                UpdateEnd::Waits(error) => {
                    Some(format!("An update of {name} does not finish{more}: {error}."))
                }
                UpdateEnd::Fails => Some(format!("An update of {name} fails. `swarm-sim plan` says why.")),
            }
        };
        self.attempts[index].updates.iter().filter_map(line).collect()
    }

    /// The search as a JSON object. `docs/reference/formats.md` lists the keys.
    pub(super) fn to_json(&self, index: usize) -> Value {
        let update = |(service, end): &(String, UpdateEnd)| match end {
            UpdateEnd::Finishes(_) => json!({ "service": service, "end": "finishes", "error": null }),
            UpdateEnd::Waits(error) => json!({ "service": service, "end": "waits", "error": error }),
            UpdateEnd::Fails => json!({ "service": service, "end": "fails", "error": null }),
        };
        let attempt = |attempt: &Attempt| {
            let weakest = attempt.sizing.as_ref().map(|sizing| &sizing.availability);
            json!({
                "workers": attempt.workers(),
                "availability": attempt.availability(),
                "weakest": weakest.map(|overall| json!({ "service": overall.weakest, "availability": overall.weakest_part })),
                "incomplete": attempt.shortfalls.iter().map(Shortfall::to_json).collect::<Value>(),
                "race": attempt.race.map(|(failed, all)| json!({ "failed": failed, "deployments": all })),
                "untried_deployments": attempt.untried_deployments,
                "updates": attempt.updates.iter().map(update).collect::<Value>(),
            })
        };
        let obstacle = self.attempts[index].obstacle.as_ref();
        let sizing = self.attempts[index].sizing.as_ref();
        json!({
            "schema": "swarm-sim/size/1",
            "workers": self.answer().map(|index| self.attempts[index].workers()),
            "nothing_to_size": self.has_nothing_to_size(index),
            "obstacle": obstacle.map(|cause| json!({ "service": cause.service, "obstacle": cause.code, "text": cause.clause })),
            "target": (self.arguments.keep * 1e12).round() / 1e12,
            "days": self.arguments.days,
            "attempts": self.attempts.iter().map(attempt).collect::<Value>(),
            "without_data": sizing.map_or(&[][..], |sizing| &sizing.without_some_data),
            "without_proxy": sizing.map_or(&[][..], |sizing| &sizing.without_proxy),
        })
    }
}

/// A paragraph for each thing that the number of workers does not show.
fn remarks(last: &Attempt, counts_limits: bool) -> Vec<Block> {
    let Some(Sizing { without_data, without_some_data, without_proxy, .. }) = &last.sizing else {
        return Vec::new();
    };
    let mut blocks = Vec::new();
    let mut add = |services: &[String], sentences: &dyn Fn(String) -> String| {
        if !services.is_empty() {
            blocks.push(Block::plain(sentences(on_one_line(&services.join(", ")))));
        }
    };
    add(without_data, &|names| {
        format!(
            "Data is left behind if a host fails: {names}. This counts as an hour of downtime, although the data does not \
             come back by itself. `swarm-sim audit` tries fixes."
        )
    });
    let others: Vec<String> =
        without_some_data.iter().filter(|name| !without_data.contains(name)).cloned().collect();
    add(&others, &|names| {
        format!(
            "A replica can start without its data: {names}. This does not count as downtime, because no site needs that data."
        )
    });
    add(without_proxy, &|names| format!("Unreachable whenever the host of the proxy fails: {names}."));
    let specs = known_images::services_of(&last.scenario.setup);
    let resources = |spec: &ServiceSpec| spec.task.resources.clone().unwrap_or_default();
    let unreserved: Vec<&ServiceSpec> = specs.iter().filter(|spec| reserves_nothing(spec)).collect();
    let offer = match !counts_limits && unreserved.iter().any(|spec| resources(spec).limits.is_some()) {
        true => " --count-limits reserves their limits instead.",
        false => "",
    };
    let names: Vec<String> = unreserved.iter().map(|spec| spec.annotations.name.clone()).collect();
    add(&names, &|names| {
        format!(
            "These services have no reservations, so their CPU and memory are not counted: {names}.{offer}"
        )
    });
    let is_assumed = |spec: &&ServiceSpec| {
        let is_label = |key: &str| key.starts_with("node.labels.") || key == "node.hostname";
        spec.task.constraints().iter().any(|rule| rule.operator() == Operator::Equal && is_label(rule.key()))
    };
    let names: Vec<String> =
        specs.iter().filter(is_assumed).map(|spec| spec.annotations.name.clone()).collect();
    add(&names, &|names| format!("Further workers are assumed not to meet the constraints of {names}."));
    blocks
}

/// True if the tasks of a service reserve neither memory nor CPU.
fn reserves_nothing(spec: &ServiceSpec) -> bool {
    let reservations = spec.task.resources.as_ref().and_then(|resources| resources.reservations.as_ref());
    reservations.is_none_or(|reserved| reserved.memory_bytes == 0 && reserved.nano_cpus == 0)
}

/// The end of a sentence about missing tasks, if ties decide that: ` in 3 of 30 deployments`.
fn placement_caveat(attempt: &Attempt) -> String {
    match attempt.race {
        Some((0, _)) => " if ties are broken by ID".to_owned(),
        Some((failed, all)) => format!(" in {failed} of {all} deployments"),
        None => String::new(),
    }
}

fn percent(proportion: f64) -> String {
    format!("{:.4} %", proportion * 100.0)
}
