//! What the services survive, as text and as JSON.
use std::ops::Range;

use reports::document::{Block, terminal};
use reports::formats::obstacles::breakdown_json;
use reports::locale::Locale;
use reports::phrases::joined;
use reports::wording::obstacles::{breakdown_text, obstacle_label};
use reports::{Tone, counted, plural};
use serde_json::{Value, json};
use sim_core::model::obstacle::Obstacle;
use trials::whole_seconds;

use super::orders::worse_at_most;
use super::{FatalLoss, Orders, Service, Survival, Unit};
use crate::loss::Effect;
use crate::serving::{Lack, Replicas, Role};
use crate::shortfall::Shortfall;

impl Survival {
    /// The answer, and a table of all services.
    #[must_use]
    pub fn text(&self) -> String {
        terminal::text(&self.to_blocks()).to_string()
    }

    /// The content of [`Self::text`].
    #[must_use]
    pub fn to_blocks(&self) -> Vec<Block> {
        let mut blocks = Vec::new();
        if !self.shortfalls.is_empty() {
            let lacks = |(shortfall, seed): &(Shortfall, Option<u64>)| match seed {
                Some(seed) => Block::plain(format!("With seed {seed}, {shortfall}")),
                None => Block::plain(shortfall.to_string()),
            };
            blocks.push(Block::plain("Not all tasks run, even before any loss:"));
            blocks.extend([Block::Nested(self.shortfalls.values().map(lacks).collect()), Block::Gap]);
        }
        let Some(weakest) = self.weakest() else {
            let what =
                if self.keep == Replicas::Count(1) { "a running task" } else { "enough running tasks" };
            blocks.push(Block::plain(format!("No service has {what} at the end of the scenario.")));
            return blocks;
        };
        blocks.push(Block::Paragraph(Tone::Heading, self.headline(weakest)));
        blocks.extend(self.aftermath(weakest).map(Block::plain));
        blocks.extend([Block::Gap, self.table(), Block::Gap]);
        let remarks = self.remarks();
        if !remarks.is_empty() {
            blocks.extend(remarks.into_iter().map(Block::plain).chain([Block::Gap]));
        }
        if !self.untried_seeds.is_empty() {
            let Range { start, end } = self.untried_seeds;
            let untried = counted(end - start, "seed");
            blocks.push(Block::plain(format!(
                "Left out to save time: {untried}. `--seeds {start}..{end}` tries the rest."
            )));
        }
        blocks.extend([Block::faint(self.what_was_tried()), Block::faint(self.definitions())]);
        blocks
    }

    /// `2 hosts`, or `2 zones`.
    fn counted_domains(&self, count: usize) -> String {
        match self.unit {
            Unit::Host => counted(count as u64, "host"),
            Unit::Zone => counted(count as u64, "zone"),
        }
    }

    /// A row for each service, with the losses that it survives.
    fn table(&self) -> Block {
        let domains = |count| self.counted_domains(count);
        let mut rows = Vec::new();
        for Service { name, at_once, in_turn, least, .. } in &self.services {
            let (in_turn, order, then) =
                match in_turn {
                    Some(FatalLoss { domains: lost, seed, lack, missing, obstacle }) => {
                        let mut then = match missing {
                            Some(missing) if missing.role == Role::Proxy => "no proxy".to_owned(),
                            Some(missing) => format!("without {}", missing.phrase()),
                            None if *lack == Lack::Data => "no data".to_owned(),
                            None if *least > 1 => "too few tasks".to_owned(),
                            None => "no task".to_owned(),
                        };
                        then.extend(obstacle.map(|obstacle| {
                            format!(": {}", obstacle_label(obstacle.kind(), Locale::ENGLISH))
                        }));
                        (domains(lost.len() - 1), format!("{} (seed {seed})", lost.join(", ")), then)
                    }
                    None => (format!("all {}", domains(self.domains)), "-".to_owned(), "-".to_owned()),
                };
            rows.push(vec![name.clone(), domains(at_once.domains.len() - 1), in_turn, order, then]);
        }
        for (shortfall, _) in self
            .shortfalls
            .values()
            .filter(|(shortfall, _)| self.services.iter().all(|other| other.name != shortfall.service))
        {
            let state = if shortfall.running == 0 { "no task runs" } else { "too few run" };
            rows.push([&*shortfall.service, state, "-", "-", "-"].map(str::to_owned).to_vec());
        }
        Block::table(
            ["service", "survives at once", "one after the other", "worst order tried", "then"],
            rows,
        )
    }

    /// The orders and seeds that were tried, and how far the answer can be trusted.
    fn what_was_tried(&self) -> String {
        let seeds = counted(self.seeds as u64, "seed");
        match self.orders {
            Orders::Exhaustive => {
                format!("All orders were tried with {seeds}. Other seeds may place tasks less favourably.")
            }
            Orders::Sampled(orders) => {
                let samples = (orders * self.seeds) as u64;
                format!(
                    "The figures are upper bounds: other orders and seeds may be fatal sooner. {} {} tried with {seeds}, \
                     and for each service one that takes the managers first and one that takes its tasks first. With 95 % \
                     confidence, at most {:.2} % of all orders are worse.",
                    counted(samples, "random order"),
                    plural(samples, "was", "were"),
                    worse_at_most(orders * self.seeds)
                )
            }
        }
    }

    /// What "at once" and "one after the other" mean in the table.
    fn definitions(&self) -> String {
        let enough = match self.keep {
            Replicas::Count(1) => "some task runs".to_owned(),
            Replicas::Count(count) => format!("{count} replicas run (all, if there are fewer)"),
            Replicas::Percent(percent) => format!("{percent} % of the replicas run"),
        };
        format!(
            "At once: {enough} all the time. One after the other: the cluster has time after each loss to \
             replace the tasks, which takes a quorum of managers. A service also needs its data, and all that its sites need."
        )
    }

    /// What the smallest fatal loss does to the weakest service.
    fn headline(&self, weakest: &Service) -> String {
        let FatalLoss { domains, seed, missing, .. } = &weakest.at_once;
        let fewer = self.counted_domains(domains.len() - 1);
        let name = &weakest.name;
        let lost = joined(domains, "and");
        let least = weakest.least;
        let loses = match missing {
            Some(missing) if missing.role == Role::Proxy => "loses the proxy in front of it".to_owned(),
            Some(missing) => format!("is without {}", missing.phrase()),
            None if least > 1 => format!("falls below {least} replicas"),
            None => "loses all its tasks".to_owned(),
        };
        let survives =
            if least > 1 { format!("keeps {least} replicas through") } else { "survives".to_owned() };
        match domains.len() {
            1 => format!("{name} {loses} if {lost} is lost (seed {seed})."),
            _ => format!(
                "{name} {survives} the loss of any {fewer} at once, but not that of {lost} (seed {seed})."
            ),
        }
    }

    /// What becomes of the weakest service after that loss. None if it stays unharmed.
    fn aftermath(&self, weakest: &Service) -> Option<String> {
        Some(match self.effect {
            Effect::Unharmed => return None,
            Effect::Pause(seconds) if whole_seconds(self.breakdown.total()) == seconds => {
                format!("It is back after {seconds} s: {}.", breakdown_text(&self.breakdown, Locale::ENGLISH))
            }
            Effect::Pause(seconds) => format!("It is back after {seconds} s."),
            Effect::Unfinished(seconds) => {
                format!("It was not back after {seconds} s, when the trial ended.")
            }
            Effect::Lasting(Lack::Data) => "It starts elsewhere without its data.".to_owned(),
            Effect::Lasting(lack) => {
                let state = match &self.missing {
                    Some(missing) => format!("stays without {}", missing.phrase()),
                    None if lack == Lack::Replicas && weakest.least > 1 => "has fewer".to_owned(),
                    None => "stays down".to_owned(),
                };
                let waits_for_host = matches!(
                    self.obstacle,
                    Some(
                        Obstacle::NoQuorum { .. }
                            | Obstacle::NoSuitableNode(_)
                            | Obstacle::NodeUnavailable { .. }
                    )
                );
                let until = if waits_for_host { " until a host is back" } else { "" };
                let why = self
                    .obstacle
                    .map(|obstacle| format!(": {}", obstacle_label(obstacle.kind(), Locale::ENGLISH)));
                format!("It {state}{until}{}.", why.unwrap_or_default())
            }
        })
    }

    /// Sentences on the services that run without their data, and on what sites lack from the start.
    fn remarks(&self) -> Vec<String> {
        let data = |service: &Service| {
            let FatalLoss { domains, seed, .. } = service.without_data.as_ref()?;
            let name = &service.name;
            let lost = joined(domains, "and");
            Some(format!("{name} runs without its data after the loss of {lost} (seed {seed})."))
        };
        let mut sentences: Vec<String> = self.services.iter().filter_map(data).collect();
        if !sentences.is_empty() {
            sentences.push(
                "Host paths are assumed not to be shared, unless `shared_folders` lists them.".to_owned(),
            );
        }
        for Service { name, unmet, .. } in &self.services {
            for requirement in unmet {
                sentences.push(format!(
                    "{name} is without {} even before any loss. Its figures leave that out.",
                    requirement.phrase()
                ));
            }
        }
        sentences
    }

    /// The answer as a JSON object. `docs/reference/formats.md` lists the keys.
    #[must_use]
    pub fn to_json(&self) -> Value {
        let loss = |loss: &FatalLoss| {
            let then = match loss.missing.as_ref().map(|missing| missing.role) {
                Some(Role::Proxy) => "no-proxy",
                Some(Role::Service) => "no-needed-service",
                None if loss.lack == Lack::Replicas => "too-few-tasks",
                Some(Role::Data) | None => "no-data",
            };
            let missing = loss
                .missing
                .as_ref()
                .map(|missing| json!({ "services": missing.services, "assumed": missing.is_assumed }));
            let obstacle = loss.obstacle.map(|obstacle| obstacle.kind().name());
            json!({ "survives": loss.domains.len() - 1, "fatal": loss.domains, "seed": loss.seed, "then": then, "missing": missing, "obstacle": obstacle })
        };
        let service = |service: &Service| {
            json!({
                "service": service.name,
                "keeps": service.least,
                "at_once": loss(&service.at_once),
                "in_turn": service.in_turn.as_ref().map(loss),
                "without_data": service.without_data.as_ref().map(loss),
                "proxies": service.proxies,
            })
        };
        json!({
            "schema": "swarm-sim/survive/1",
            "unit": if self.unit == Unit::Host { "host" } else { "zone" },
            "incomplete": self.shortfalls.values().map(|(shortfall, _)| shortfall.to_json()).collect::<Value>(),
            "weakest": self.weakest().map(|weakest| &weakest.name),
            "back_after_ns": if let Effect::Pause(seconds) = self.effect { Some(seconds * 1_000_000_000) } else { None },
            "obstacle": self.obstacle.map(|obstacle| obstacle.kind().name()),
            "breakdown": breakdown_json(&self.breakdown),
            "survives": self.weakest().map(|weakest| weakest.at_once.domains.len() - 1),
            "services": self.services.iter().map(service).collect::<Value>(),
            "seeds": self.seeds,
            "untried_seeds": self.untried_seeds.end - self.untried_seeds.start,
            "all_orders": matches!(self.orders, Orders::Exhaustive),
        })
    }
}
