//! What a finding has cost, as clauses.
use std::ops::Range;

use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap};
use sim_core::metrics::impact::WHOLE_RUN;

use super::AnswerWords;
use crate::analysis::answer::{CommandRun, Finding, RootCause};
use crate::analysis::incidents::{Outcome, RequestLoss};
use crate::analysis::leadership::last_quorum_loss;
use crate::say;
use crate::wording::anomalies;
use crate::wording::losses::rise_text;
use crate::wording::obstacles::tenths;
use crate::wording::refusals::explanation;
use crate::wording::text::on_one_line;
use crate::wording::words::command_words;

/// Requests are given as a share if at least one in so many was harmed, for at least so long.
const SHARE_ONE_IN: u64 = 10;
const SHARE_DURATION_MIN: SimDuration = SimDuration::from_secs(5);
/// Fewer requests are counted instead.
const SHARE_COUNT_MIN: u64 = 10;
/// From so many requests on, their total says nothing to a reader.
const COUNTLESS: u64 = 1_000_000;
/// The most services of a finding that get a clause of their own.
const LISTED_MAX: usize = 4;

/// Which side of the harm to requests a sentence shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Emphasis {
    /// `67 % of requests to web failed for 60 s`
    Share,
    /// `400 requests to web failed from 20 s to 80 s`, below a sentence that has the share.
    Count,
}

/// The order of the kinds of cost. The first one is the headline.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// A refused command, or a state that an expectation does not want. All else follows from it.
    Origin,
    Data,
    Cluster,
    ManyRequests,
    Anomaly,
    /// What is still wrong with a service.
    Lasting,
    Update,
    /// Requests that were harmed for longer than any service was down.
    Requests,
    Downtime,
    Failures,
    FewRequests,
    Minor,
}

impl AnswerWords<'_> {
    /// A clause for each kind of cost, the most important first.
    pub(crate) fn costs(&self, finding: &Finding, emphasis: Emphasis) -> Vec<String> {
        let (locale, cost) = (self.locale, &finding.cost);
        let mut clauses = Vec::new();
        if !cost.lost_data.is_empty() {
            let (services, count) = self.list(cost.lost_data.iter().cloned());
            let key = match (cost.has_damage, count) {
                (false, _) => "incident-data-missing",
                (true, 1) => "answer-damaged",
                (true, _) => "incident-data",
            };
            clauses.push((Rank::Data, say!(locale, key, services)));
        }
        clauses.extend(self.of_cluster(finding, emphasis).map(|clause| (Rank::Cluster, clause)));
        let rank = match &finding.loss {
            Some(loss) if self.is_large_part(loss, cost.requests.harmed()) => Rank::ManyRequests,
            _ if matches!(finding.root, RootCause::Requests(..)) => Rank::ManyRequests,
            Some(loss) if loss.duration > cost.longest_outage() => Rank::Requests,
            Some(_) | None => Rank::FewRequests,
        };
        clauses.extend(self.of_requests(finding, emphasis).map(|clause| (rank, clause)));
        for anomaly in finding.anomalies.iter().take(LISTED_MAX) {
            clauses.push((Rank::Anomaly, anomalies::cost(anomaly, self.answer.run, locale)));
        }
        clauses.extend(self.of_outages(finding));
        clauses.extend(self.of_outcomes(finding));
        clauses.extend(self.of_commands(&finding.failed_commands).map(|clause| (Rank::Origin, clause)));
        clauses.extend(self.unexpected_states(finding).into_iter().map(|clause| (Rank::Origin, clause)));
        clauses.sort_indirect_by_key(|(rank, _)| *rank);
        clauses.into_iter().map(|(_, clause)| clause).collect()
    }

    /// True if so many harmed requests are a large part of all, for more than a moment.
    fn is_large_part(&self, loss: &RequestLoss, count: u64) -> bool {
        let sent = if loss.is_merged { loss.sent_in_run(self.recording) } else { loss.sent };
        loss.duration >= SHARE_DURATION_MIN && count * SHARE_ONE_IN >= sent
    }

    /// Downtime and failed starts.
    fn of_outages(&self, finding: &Finding) -> Vec<(Rank, String)> {
        let (lasting, over): (SortedMap<_, _>, SortedMap<_, _>) =
            finding.told_downtime().into_iter().partition(|(service, _)| finding.ends_down(service));
        let is_sum = lasting.iter().any(|(service, time)| self.answer.exceeds_last_outage(service, *time));
        let (in_loop, over): (SortedMap<_, _>, SortedMap<_, _>) =
            over.into_iter().partition(|(service, _)| finding.ends_in_loop(service));
        let mut clauses = Vec::new();
        for (rank, key, times) in [
            (Rank::Lasting, "answer-never-started", &finding.cost.failed_starts),
            (Rank::Lasting, if is_sum { "answer-still-down-in-all" } else { "answer-still-down" }, &lasting),
            (Rank::Downtime, "answer-down-so-far", &in_loop),
            (Rank::Downtime, "answer-down", &over),
        ] {
            if let Some(longest) = times.values().max() {
                let (services, count) = self.list(times.keys().cloned());
                clauses.push((
                    rank,
                    say!(self.locale, key, services, count, time = tenths(*longest, self.locale)),
                ));
            }
        }
        clauses
    }

    /// Troubled updates, failing tasks and missing replicas.
    fn of_outcomes(&self, finding: &Finding) -> Vec<(Rank, String)> {
        let (locale, cost) = (self.locale, &finding.cost);
        let (mut clauses, mut short) = (Vec::new(), Vec::new());
        let mut by_message = SortedMap::<(Rank, &str), Vec<String>>::new();
        for (service, outcome) in &finding.outcomes {
            let is_told = cost.failed_starts.contains_key(service)
                || cost.downtime.contains_key(service) && finding.ends_down(service)
                || finding.has_lost_work(service);
            let mut add = |rank, key| by_message.entry((rank, key)).or_default().push(service.clone());
            match outcome {
                Outcome::Update(update) => {
                    clauses.push((Rank::Update, self.obstacles().update_outcome(service, update)))
                }
                Outcome::Delayed(recovery) => clauses.push((Rank::Failures, self.shortage(recovery))),
                Outcome::QuorumGap(time) => clauses
                    .push((Rank::Cluster, say!(locale, "answer-quorum-gap", time = tenths(*time, locale)))),
                Outcome::NoQuorum | Outcome::NodesOut(_) => {}
                // A replica that ran twice says all about a needless restart.
                Outcome::NeedlessRestart if !finding.anomalies.is_empty() => {}
                Outcome::NeedlessRestart => add(Rank::Minor, "answer-needless"),
                Outcome::Failing { .. } | Outcome::LateStart | Outcome::Lacking | Outcome::Short { .. }
                    if is_told => {}
                Outcome::Rerun => add(Rank::Lasting, "answer-rerun"),
                Outcome::Failing { is_lasting: true } => add(Rank::Lasting, "answer-keeps-failing"),
                Outcome::LateStart if finding.is_lasting => add(Rank::Failures, "answer-failing"),
                Outcome::LateStart => add(Rank::Failures, "answer-late-start"),
                Outcome::Failing { is_lasting: false } => add(Rank::Failures, "answer-failing"),
                Outcome::Lacking => add(Rank::Lasting, "answer-lacking"),
                Outcome::Short { serving, desired } => short.push((service, *serving, *desired)),
            }
        }
        clauses.truncate(LISTED_MAX);
        clauses.extend(self.shortfalls(&short).map(|clause| (Rank::Lasting, clause)));
        for ((rank, key), services) in by_message {
            let (services, count) = self.list(services);
            clauses.push((rank, say!(locale, key, services, count)));
        }
        clauses
    }

    /// A lost quorum, and nodes that stay out.
    fn of_cluster(&self, finding: &Finding, emphasis: Emphasis) -> Option<String> {
        let locale = self.locale;
        if finding.root == RootCause::NoQuorum {
            let since = last_quorum_loss(self.recording)?;
            return Some(match emphasis {
                Emphasis::Share => say!(locale, "answer-no-quorum", since = self.moment(since)),
                Emphasis::Count => say!(locale, "answer-quorum-lost"),
            });
        }
        finding.outcomes.iter().find_map(|(_, outcome)| {
            let Outcome::NodesOut(hosts) = outcome else { return None };
            let (names, count) =
                self.list(hosts.iter().map(|host| self.recording.census.names().host(*host).to_owned()));
            Some(say!(locale, "incident-node-out", names, count))
        })
    }

    /// The failed and late requests, or else the rise in latency.
    fn of_requests(&self, finding: &Finding, emphasis: Emphasis) -> Option<String> {
        let (locale, requests) = (self.locale, &finding.cost.requests);
        let services = self.requested(finding, &finding.period);
        let Some(loss) = &finding.loss else {
            return finding.cost.latency.map(|rise| rise_text(rise, Some(&services), locale));
        };
        let late = requests.late + requests.overdue;
        let is_failure = requests.failed > 0;
        let count = if is_failure { requests.failed } else { late };
        let time = tenths(loss.duration_so_far(self.recording), locale);
        let is_share = self.is_large_part(loss, count)
            && loss.is_continuous()
            && finding.late_cut_off().is_none()
            && (count >= SHARE_COUNT_MIN || loss.is_total);
        let goes_on = loss.goes_on(self.recording);
        let all = loss.sent_in_run(self.recording);
        let percent = |count: u64| {
            (count * 200 / loss.sent.max(1)).div_ceil(2).min(if count < loss.sent { 99 } else { 100 })
        };
        let clause = if !is_share && all >= COUNTLESS {
            say!(locale, "answer-few-requests", count, services, is_failure)
        } else if !is_share {
            let services = self.requested(finding, &WHOLE_RUN);
            say!(locale, "answer-some-requests", count, all, services, is_failure)
        } else if emphasis == Emphasis::Count && goes_on {
            say!(
                locale,
                "answer-requests-since",
                count,
                services,
                is_failure,
                first = self.moment(loss.period.start)
            )
        } else if emphasis == Emphasis::Count {
            let [first, last] = [loss.period.start, loss.period.end].map(|time| self.moment(time));
            say!(locale, "answer-requests-between", count, services, is_failure, first, last)
        } else if is_failure && loss.is_total {
            say!(locale, "answer-all-requests", services, time, goes_on)
        } else {
            say!(
                locale,
                "answer-share-of-requests",
                percent = percent(count),
                services,
                is_failure,
                time,
                goes_on
            )
        };
        // Beside many failures, a few late answers are not worth a word.
        let also_late = if is_failure && late * SHARE_ONE_IN >= count { late } else { 0 };
        if also_late > 0 && is_share && emphasis == Emphasis::Share {
            // Late requests can lie beyond the period of the failed ones, so they are only a share of it if they fit.
            let fits = count + late <= loss.sent && !loss.is_total;
            return Some(if fits {
                let key =
                    if requests.late == 0 { "answer-also-overdue-share" } else { "answer-also-late-share" };
                say!(locale, key, clause, percent = percent(late))
            } else {
                clause
            });
        }
        if also_late > 0 && requests.late == 0 {
            return Some(say!(locale, "answer-also-overdue", clause, overdue = also_late));
        }
        Some(say!(locale, "answer-also-late", clause, late = also_late))
    }

    /// The services of its requests, and its sources too if others have sent requests to those services in a period.
    fn requested(&self, finding: &Finding, period: &Range<SimTime>) -> String {
        let names = self.recording.census.names();
        let (services, _) =
            self.list(finding.sources.iter().map(|source| names.traffic_service(*source).to_owned()));
        if !finding.spares_other_sources(period, self.recording) {
            return services;
        }
        let (sources, _) =
            self.list(finding.sources.iter().map(|source| format!("\"{}\"", names.traffic(*source))));
        say!(self.locale, "answer-of-sources", services, sources)
    }

    /// `web ends with 2 of 3 replicas`, or `replicas are missing at the end (api 2 of 5, web 3 of 5)`.
    fn shortfalls(&self, short: &[(&String, u64, u64)]) -> Option<String> {
        let locale = self.locale;
        if let [(service, 0, _)] = *short {
            return Some(say!(locale, "incident-none-left", service));
        }
        if let [(service, serving, desired)] = *short {
            return Some(say!(locale, "incident-short", service, serving, desired));
        }
        let mut items = Vec::new();
        for (service, serving, desired) in short.iter().copied().take(LISTED_MAX) {
            items.push(say!(locale, "answer-shortfall", service, serving, desired));
        }
        let list = match (short.len() - items.len()) as u64 {
            0 => items.join(", "),
            more => locale.conjoin_with_more(&items, more),
        };
        (!short.is_empty()).then(|| say!(locale, "answer-shortfalls", list))
    }

    fn of_commands(&self, commands: &[CommandRun]) -> Option<String> {
        let (first, later) = commands.split_first()?;
        let command = command_words(&first.line, first.id, self.recording.census.names());
        let place = self.answer.input.places.of_entry(first.fact).map(|place| self.place(place));
        let clause = say!(self.locale, "answer-command-failed", command, at = self.moment(first.time), place);
        Some(say!(self.locale, "answer-more-commands", clause, count = later.len()))
    }

    /// Docker's error for a command, and what lies behind it.
    pub(super) fn refusal(&self, command: &CommandRun) -> Vec<String> {
        let locale = self.locale;
        let Some(error) = self.recording.command_details(command.id).errors.first() else {
            return Vec::new();
        };
        let mut clauses = Vec::from_iter(explanation(error, command.fact, self.recording, locale));
        if let Some(event) = command.obstacle.and_then(|fault| self.dated_entry(fault)) {
            clauses.push(say!(locale, "answer-join-blocked", event));
        }
        let leaderless = || say!(locale, "answer-leaderless", lacked_quorum = command.met_no_quorum);
        let mut sentences = Vec::from_iter(command.met_no_leader.then(leaderless));
        sentences.push(on_one_line(&say!(locale, "answer-docker-says", error = error.printed.trim())));
        sentences.extend(clauses.iter().map(|clause| self.sentence(clause)));
        sentences
    }
}
