//! What the services survive, as text and as JSON.
use std::collections::BTreeMap;

use reports::phrases::joined;
use reports::{Table, counted, plural};
use serde_json::{Value, json};

use super::orders::worse_at_most;
use super::{FatalLoss, Orders, Service, Survival, Unit};
use crate::format::COLUMN_GAP;
use crate::loss::Effect;
use crate::serving::{DownReason, Replicas};
use crate::shortfall::Shortfall;

impl Survival {
    /// The answer, and a table of all services.
    #[must_use]
    pub fn text(&self) -> String {
        let lacks = |(shortfall, seed): &(Shortfall, Option<u64>)| match seed {
            Some(seed) => format!("  With seed {seed}, {shortfall}\n"),
            None => format!("  {shortfall}\n"),
        };
        let lacking: String = self.shortfalls.values().map(lacks).collect();
        let mut text = if lacking.is_empty() {
            lacking
        } else {
            format!("Not all tasks run, even before any loss:\n{lacking}\n")
        };
        let Some(weakest) = self.weakest() else {
            let what =
                if self.keep == Replicas::Count(1) { "a running task" } else { "enough running tasks" };
            return format!("{text}No service has {what} at the end of the scenario.\n");
        };
        text += &self.headline(weakest, &self.counted_domains(weakest.at_once.domains.len() - 1));
        format!("{text}{}\n{}{}{}", self.table(), self.remarks(), self.what_was_tried(), self.definitions())
    }

    /// `2 hosts`, or `2 zones`.
    fn counted_domains(&self, count: usize) -> String {
        match self.unit {
            Unit::Host => counted(count as u64, "host"),
            Unit::Zone => counted(count as u64, "zone"),
        }
    }

    /// A row for each service, with the losses that it survives.
    fn table(&self) -> String {
        let domains = |count| self.counted_domains(count);
        let mut table = Table::with_header([
            "service",
            "survives at once",
            "one after the other",
            "worst order tried",
            "then",
        ])
        .gap(COLUMN_GAP);
        for Service { name, at_once, in_turn, least, .. } in &self.services {
            let (in_turn, order, then) = match in_turn {
                Some(FatalLoss { domains: lost, seed, reason }) => {
                    let then = if *reason == DownReason::TasksDown && *least > 1 {
                        "too few tasks"
                    } else {
                        reason.name()
                    };
                    (domains(lost.len() - 1), format!("{} (seed {seed})", lost.join(", ")), then)
                }
                None => (format!("all {}", domains(self.domains)), "-".to_owned(), "-"),
            };
            table.row([name.clone(), domains(at_once.domains.len() - 1), in_turn, order, then.to_owned()]);
        }
        for (shortfall, _) in self
            .shortfalls
            .values()
            .filter(|(shortfall, _)| self.services.iter().all(|other| other.name != shortfall.service))
        {
            table.row([
                &*shortfall.service,
                if shortfall.running == 0 { "no task runs" } else { "too few run" },
                "-",
                "-",
                "-",
            ]);
        }
        table.to_string()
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
                    "The figures are upper bounds: other orders and seeds may be fatal sooner.\n{} {} tried with {seeds}, \
                     and for each service one that takes the managers first and one that takes its tasks first.\nWith 95 % \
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
            "\nAt once: {enough} all the time. One after the other: the cluster has time after each loss to \
             replace the tasks,\nwhich takes a quorum of managers. A service also needs its proxy, and the data in its mounts; anonymous\nvolumes do not count.\n"
        )
    }

    /// What the smallest fatal loss does to the weakest service. `fewer` is what that survives.
    fn headline(&self, weakest: &Service, fewer: &str) -> String {
        let FatalLoss { domains, seed, reason } = &weakest.at_once;
        let name = &weakest.name;
        let lost = joined(domains, "and");
        let least = weakest.least;
        let loses = match reason {
            DownReason::ProxyDown => "loses the proxy in front of it".to_owned(),
            DownReason::TasksDown | DownReason::DataLeft if least > 1 => {
                format!("falls below {least} replicas")
            }
            DownReason::TasksDown | DownReason::DataLeft => "loses all its tasks".to_owned(),
        };
        let survives =
            if least > 1 { format!("keeps {least} replicas through") } else { "survives".to_owned() };
        let first = match domains.len() {
            1 => format!("{name} {loses} if {lost} is lost (seed {seed})."),
            _ => format!(
                "{name} {survives} the loss of any {fewer} at once, but not that of {lost} (seed {seed})."
            ),
        };
        let then = match self.effect {
            Effect::Unharmed => String::new(),
            Effect::Pause(seconds) => format!("\nIt is back after {seconds} s."),
            Effect::Unfinished(seconds) => {
                format!("\nIt was not back after {seconds} s, when the trial ended.")
            }
            Effect::Lasting(DownReason::DataLeft) => "\nIt starts elsewhere without its data.".to_owned(),
            Effect::Lasting(DownReason::TasksDown) if least > 1 => {
                "\nIt has fewer until a host is back.".to_owned()
            }
            Effect::Lasting(DownReason::ProxyDown | DownReason::TasksDown) => {
                "\nIt stays down until a host is back.".to_owned()
            }
        };
        format!("{first}{then}\n\n")
    }

    /// The services that run without their data, and those that depend on a proxy.
    fn remarks(&self) -> String {
        let data = |service: &Service| {
            let FatalLoss { domains, seed, .. } = service.without_data.as_ref()?;
            let name = &service.name;
            let lost = joined(domains, "and");
            Some(format!("{name} runs without its data after the loss of {lost} (seed {seed}).\n"))
        };
        let mut lines: String = self.services.iter().filter_map(data).collect();
        if !lines.is_empty() {
            lines += "Host paths are assumed not to be shared, unless `shared_folders` lists them.\n";
        }
        let mut behind: BTreeMap<&[String], Vec<String>> = BTreeMap::new();
        for service in self.services.iter().filter(|service| !service.proxies.is_empty()) {
            behind.entry(&service.proxies).or_default().push(service.name.clone());
        }
        for (proxies, services) in behind {
            lines += &format!(
                "Users reach {} only through {}.\n",
                joined(&services, "and"),
                joined(proxies, "or")
            );
        }
        if lines.is_empty() { lines } else { lines + "\n" }
    }

    /// The answer as a JSON object. `docs/reference/formats.md` lists the keys.
    #[doc(hidden)]
    #[must_use]
    pub fn to_json(&self) -> Value {
        let loss = |loss: &FatalLoss| {
            let then = match loss.reason {
                DownReason::ProxyDown => "no-proxy",
                DownReason::TasksDown => "too-few-tasks",
                DownReason::DataLeft => "no-data",
            };
            json!({ "survives": loss.domains.len() - 1, "fatal": loss.domains, "seed": loss.seed, "then": then })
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
            "survives": self.weakest().map(|weakest| weakest.at_once.domains.len() - 1),
            "services": self.services.iter().map(service).collect::<Value>(),
            "seeds": self.seeds,
            "all_orders": matches!(self.orders, Orders::Exhaustive),
        })
    }
}
