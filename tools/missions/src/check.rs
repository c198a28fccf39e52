//! Tries a solution with many seeds.
//!
//! Each run has two passes. The first plays the learner's lines, to find when they end. The second adds the test and the
//! checks from that time on.
use std::cell::LazyCell;

use reports::locale::Locale;
use reports::progress::{self, Unit};
use reports::say;
use scenarios::kubernetes::{self, End};
use scenarios::lab::{self, Exchange, Lab, Printed};
use scenarios::runner::Verdict;
use scenarios::runner::progress::run_for_unmet;
use scenarios::yaml::YamlValue;
use scenarios::{NameKind, Problem, Scenario, ScenarioErrors, ScenarioOptions, limits};
use sim_core::kernel::{SimDuration, SimTime, SortIndirect};
use sim_core::model::HostId;
use stacks::Client;

use super::health_checks::service_with_unknown_check;
use super::ids::Solution;
use super::resilience::Settled;
use super::stage::{Lines, Stage, node};
use super::{Claim, Mission, Probe, RUNS, Session, seen, services};

/// What became of a solution.
#[derive(Clone, Debug)]
pub struct Report {
    /// Why the solution could not be tested. `checks` is then empty.
    pub refusal: Option<String>,
    /// The result of each check of the goal.
    pub checks: Vec<CheckResult>,
    /// How the services, the nodes or the settings of the swarm differ from what the mission's own solution leaves, in sentences.
    pub differences: Vec<String>,
    /// The lines that the lab did not understand, as a whole or in part. A real cluster may know them.
    pub not_understood: Vec<String>,
    /// The first docker command of the solution that has failed, and its error.
    failed_line: Option<(String, String)>,
}

/// The result of a check.
#[derive(Clone, Debug, Default)]
pub struct CheckResult {
    /// The number of runs in which it failed.
    pub failed_runs: u64,
    /// The first run in which it failed.
    pub failure: Option<Failure>,
}

/// A run in which a check failed.
#[derive(Clone, Debug)]
pub struct Failure {
    /// Its seed.
    pub seed: u64,
    /// The values that it took from the goal's `any`.
    pub values: Vec<String>,
    /// When the learner's lines had ended.
    pub tested_from: SimTime,
    /// The moment that shows the failure.
    pub at: SimTime,
    /// What was seen, in sentences.
    pub seen: String,
    /// What the command printed that `seen` is about; otherwise empty.
    pub output: String,
    /// The run as a scenario.
    pub scenario: String,
    is_under_kubernetes: bool,
}

impl Report {
    /// True if the goal is reached.
    #[must_use]
    pub fn passed(&self) -> bool {
        self.refusal.is_none()
            && self.differences.is_empty()
            && self.checks.iter().all(|check| check.failure.is_none())
    }

    /// The report about a solution that cannot be tested, for this reason.
    #[must_use]
    pub fn refused(refusal: String) -> Self {
        Report {
            refusal: Some(refusal),
            checks: Vec::new(),
            differences: Vec::new(),
            not_understood: Vec::new(),
            failed_line: None,
        }
    }

    /// The first docker command that has failed, as a sentence. None if the goal is reached all the same.
    #[must_use]
    pub fn failed_command(&self, locale: Locale) -> Option<String> {
        let (line, error) =
            self.failed_line.as_ref().filter(|_| !self.passed() && self.not_understood.is_empty())?;
        Some(say!(locale, "mission-failed-command", line, error))
    }

    /// Why a failure may be the lab's and not the learner's, as a sentence. None if the goal is reached, or all lines have run.
    #[must_use]
    pub fn doubt(&self, locale: Locale) -> Option<String> {
        let line = self.not_understood.first().filter(|_| !self.passed())?;
        Some(say!(locale, "mission-not-understood", line, more = self.not_understood.len() - 1))
    }

    /// The report about a solution whose scenario has errors. A missing service is named instead of them.
    fn untestable(errors: &ScenarioErrors, locale: Locale) -> Self {
        for error in errors.iter() {
            if let Problem::UnknownName { kind: NameKind::Service, name } = &error.problem {
                return Report::refused(say!(locale, "mission-no-service", name));
            }
        }
        let problems: Vec<String> = errors.iter().map(|error| error.problem.to_string()).collect();
        Report::refused(say!(locale, "mission-untestable", problem = problems.join("; ")))
    }
}

impl Failure {
    /// True if it was seen under Kubernetes, so that only the comparison of its scenario shows it.
    #[must_use]
    pub fn is_under_kubernetes(&self) -> bool {
        self.is_under_kubernetes
    }

    /// Which run it was, as a sentence. `failed_runs` is the number of all runs that failed.
    #[must_use]
    pub fn run_in_words(&self, failed_runs: u64, locale: Locale) -> String {
        let key = if self.values.is_empty() { "mission-failed-runs" } else { "mission-failed-runs-with" };
        let seed = self.seed.to_string();
        let values = self.values.join(", ");
        let time = seen::seconds(self.at);
        say!(locale, key, failed = failed_runs, runs = RUNS, seed, values, time)
    }
}

/// One run of a solution, ready to start.
pub(super) struct Trial<'a> {
    pub(super) stage: Stage<'a>,
    /// What the learner's lines printed.
    exchanges: Vec<Exchange>,
    /// The number of hosts after the learner's lines.
    hosts: usize,
    /// The first whole second after the learner's lines.
    origin: SimTime,
    probes: Vec<ScheduledProbe<'a>>,
}

/// A probe in one run.
struct ScheduledProbe<'a> {
    /// The index of its check in the goal.
    check: usize,
    probe: &'a Probe,
    host: String,
    line: String,
}

/// When the last line of the shell ended, but not before `earliest`.
pub(super) fn end_of_lines(scenario: &Scenario, earliest: SimTime) -> SimTime {
    lab::transcript(scenario).last().map_or(earliest, |last| last.ended.max(earliest))
}

/// What a line printed, without the remarks of the lab.
pub(super) fn printed(exchange: &Exchange) -> String {
    let pieces = exchange.output.iter();
    pieces
        .filter_map(|piece| {
            if let Printed::Out(text) | Printed::Error(text) = piece { Some(text.as_str()) } else { None }
        })
        .collect()
}

/// The line and the first line of its error, if it calls docker and has failed.
fn docker_error(exchange: &Exchange) -> Option<(String, String)> {
    let has_failed = exchange.exit != 0 && exchange.line.split_whitespace().any(|word| word == "docker");
    let error = exchange
        .output
        .iter()
        .filter(|_| has_failed)
        .find_map(|piece| if let Printed::Error(text) = piece { text.lines().next() } else { None })?;
    Some((exchange.line.clone(), error.to_owned()))
}

impl Mission {
    /// Tries a solution: lines of the shell, or a scenario that the web UI has saved. It fails if one check fails in one run.
    #[must_use]
    pub fn check(&self, solution: &str, locale: Locale) -> Report {
        self.check_session(&self.session_in(solution), locale)
    }

    /// Like [`Mission::check`], for scripts with their times.
    #[must_use]
    pub fn check_session(&self, session: &Session, locale: Locale) -> Report {
        self.check_runs(session, locale, false)
    }

    /// Like [`Mission::check`]. With `stops_at_failure`, the first run with a failure is the last.
    pub(super) fn check_runs(&self, solution: &Session, locale: Locale, stops_at_failure: bool) -> Report {
        // Such a line could undo the task before it is set. To move it would mark another run than the learner has seen.
        let begins = self.goal.start.begins;
        if solution.scripts.iter().any(|(at, _)| *at < begins) {
            return Report::refused(say!(locale, "mission-too-early", time = seen::seconds(begins)));
        }

        let mut lab = match self.lab_of_goal(solution.seed) {
            Ok(lab) => lab,
            Err(errors) => return Report::untestable(&errors, locale),
        };
        let hosts = lab.cluster().simulation().view().setup().hosts.len();
        let start = lab.clone();
        let mut reference = lab.clone();
        reference.enter(&self.solution.value, &Client::without_files());
        let Some(exchanges) = lab.try_play(limits::SOLUTION_TASKS.max, &solution.scripts) else {
            return Report::refused(say!(locale, "mission-too-many-tasks", max = limits::SOLUTION_TASKS.max));
        };
        // If the mission's own solution leaves a health check that cannot be evaluated, those of learners may, too.
        let unknown_check =
            service_with_unknown_check(&lab).filter(|_| service_with_unknown_check(&reference).is_none());
        let mut report = match unknown_check {
            Some(service) => Report::refused(say!(locale, "mission-unknown-check", service)),
            None => self.try_seeds(solution, hosts, locale, stops_at_failure),
        };
        let not_understood = lab.not_understood().to_vec();
        if report.refusal.is_none() {
            report.differences = services::differences(&start, &lab, &reference, &self.goal.free, locale);
            report.differences.extend(self.differences_in_resilience(&start, lab, reference, locale));
        }
        let failed_line = exchanges.iter().find_map(docker_error);
        Report { not_understood, failed_line, ..report }
    }

    /// How the nodes, restart policies and swarm settings of the learner's lab differ from those of the `reference`. Nothing if
    /// they are like those of one of the other right solutions.
    fn differences_in_resilience(
        &self,
        start: &Lab,
        learner: Lab,
        reference: Lab,
        locale: Locale,
    ) -> Vec<String> {
        let learner = Settled::of(learner);
        let compared_with = |lab: Lab| learner.differences(start, &Settled::of(lab), &self.goal.free, locale);
        let is_like = |lines: &str| {
            let mut other = start.clone();
            other.enter(lines, &Client::without_files());
            compared_with(other).is_empty()
        };
        let differences = compared_with(reference);
        let is_right = differences.is_empty() || self.also_right.iter().any(|other| is_like(&other.value));
        if is_right { Vec::new() } else { differences }
    }

    /// Tests a solution with each seed. The goal has so many `hosts`.
    fn try_seeds(&self, session: &Session, hosts: usize, locale: Locale, stops_at_failure: bool) -> Report {
        let seen_seed = session.seed.unwrap_or(self.goal.start.seed);
        let solution = Solution::read(session.scripts.iter().map(|(_, text)| text.as_str()), seen_seed);
        let mut checks = vec![CheckResult::default(); self.goal.checks.len()];
        let mut first_exchanges = None;
        for run in 0..RUNS {
            progress::report(Unit::Steps, || (run, RUNS));

            // The first run is the one that the learner has seen.
            let seed = if run == 0 { seen_seed } else { self.goal.start.seed.wrapping_add(run) };
            let texts = solution.with_seed(seed);
            let scripts: Vec<_> = session
                .scripts
                .iter()
                .zip(&texts)
                .map(|((at, _), text)| (*at, Lines::of_learner(text)))
                .collect();
            let parsed = self
                .trial_of_scripts(&scripts, seed, run)
                .and_then(|trial| Ok((trial.stage.parse(None)?, trial)));
            let (scenario, trial) = match parsed {
                Ok(parsed) => parsed,
                Err(errors) => return Report::untestable(&errors, locale),
            };
            if trial.hosts > hosts {
                return Report::refused(say!(locale, "mission-no-new-hosts"));
            }
            let first = first_exchanges.get_or_insert_with(|| trial.exchanges.clone());
            for (result, failure) in checks.iter_mut().zip(self.failures(&trial, &scenario, locale)) {
                let Some(mut failure) = failure else { continue };
                if let Some(line) = trial.newly_failing_line(first) {
                    failure.seen = say!(locale, "mission-stumble", seen = failure.seen, line);
                }
                result.failed_runs += 1;
                result.failure.get_or_insert(failure);
            }
            if stops_at_failure && checks.iter().any(|check| check.failure.is_some()) {
                break;
            }
        }
        Report {
            refusal: None,
            checks,
            differences: Vec::new(),
            not_understood: Vec::new(),
            failed_line: None,
        }
    }

    /// The lab at the time when the learner begins with the goal.
    fn lab_of_goal(&self, seed: Option<u64>) -> Result<Lab, ScenarioErrors> {
        let opening = self.goal_opening();
        let options = ScenarioOptions { seed, ..ScenarioOptions::default() };
        let mut lab = Lab::new(&opening.scenario, &self.file.0, &options, &Client::without_files())?;
        lab.advance_to(opening.begins);
        Ok(lab)
    }

    /// The value of each name in the goal's `any` for a run. The run is read as a mixed-radix number, so each
    /// combination gets its turn.
    fn values(&self, run: u64) -> Vec<(String, String)> {
        let mut rest = run as usize;
        let value = |(name, values): &(String, Vec<String>)| {
            let value = values[rest % values.len()].clone();
            rest /= values.len();
            (name.clone(), value)
        };
        self.goal.any.iter().map(value).collect()
    }

    /// Plays a solution, and adds the test behind it.
    pub(super) fn trial(&self, solution: Lines<'_>, run: u64) -> Result<Trial<'_>, ScenarioErrors> {
        let start = &self.goal.start;
        self.trial_of_scripts(&[(start.begins, solution)], start.seed.wrapping_add(run), run)
    }

    fn trial_of_scripts(
        &self,
        scripts: &[(SimTime, Lines<'_>)],
        seed: u64,
        run: u64,
    ) -> Result<Trial<'_>, ScenarioErrors> {
        let start = &self.goal.start;
        let place = scripts.first().and_then(|(_, lines)| lines.place).unwrap_or_default();
        let mut stage = Stage::new(self, start);
        stage.seed = seed;
        stage.values = self.values(run);
        for (at, lines) in scripts.iter().filter(|(_, lines)| !lines.text.trim().is_empty()) {
            stage.script(*at, *lines, None);
        }
        let played = stage.parse(None)?;
        let ended = end_of_lines(&played, start.begins);
        if let Err(exceeded) = limits::SOLUTION_SECONDS.check(ended.since(start.begins).as_secs()) {
            return Err(stage.error(place, Problem::Refused(exceeded.to_string()), exceeded.help()).into());
        }
        let origin = SimTime::from_secs(ended.since(SimTime::ZERO).as_secs()) + SimDuration::from_secs(1);
        self.goal.test.iter().for_each(|entry| stage.entry(entry, origin));
        let hosts = &played.setup.hosts;
        let mut probes = Vec::new();
        for (check, parts) in self.goal.checks.iter().enumerate() {
            parts.expectations.iter().for_each(|expectation| stage.expect(expectation, origin));
            for probe in &parts.probes {
                let host = probe
                    .host
                    .as_ref()
                    .map_or_else(|| seen::host_name(&played, HostId(0)), |host| stage.filled(&host.value));
                let on = node(YamlValue::Text(host.clone()), probe.host.as_ref().unwrap_or(&probe.line).at);
                let line = stage.filled(&probe.line.value);
                stage.script(
                    origin + probe.after,
                    Lines { text: &line, place: Some(probe.line.at) },
                    Some(on),
                );
                probes.push(ScheduledProbe { check, probe, host, line });
            }
        }
        probes.sort_indirect_by_key(|scheduled| scheduled.probe.after);
        let exchanges = lab::transcript(&played).to_vec();
        Ok(Trial { stage, exchanges, hosts: hosts.len(), origin, probes })
    }

    /// Runs a trial. Returns the earliest failure of each check.
    fn failures(&self, trial: &Trial<'_>, scenario: &Scenario, locale: Locale) -> Vec<Option<Failure>> {
        let mut failures: Vec<Option<Failure>> = vec![None; self.goal.checks.len()];
        let mut fail = |check: usize, at: SimTime, seen: String, output: &str| {
            if failures[check].as_ref().is_none_or(|known| at < known.at) {
                failures[check] = Some(trial.failure(at, seen, output));
            }
        };
        let (outcome, unmet) = run_for_unmet(scenario, locale);
        let checks = self.goal.checks.iter().enumerate();
        let owners = checks.flat_map(|(index, check)| check.expectations.iter().map(move |_| index));
        for (index, check) in owners.enumerate() {
            if outcome.judgements[index].verdict != Verdict::Passed {
                let (at, seen) =
                    seen::of_expectation(scenario, &outcome, index, unmet[index].as_ref(), locale);
                fail(check, at, seen, "");
            }
        }
        trial.check_probes(scenario, locale, fail);
        // The comparison is costly, and only needed for checks that have passed so far.
        let comparison = LazyCell::new(|| kubernetes::compare(scenario, End::WhenSettled));
        for (failure, check) in
            failures.iter_mut().zip(&self.goal.checks).filter(|(known, _)| known.is_none())
        {
            let unmet = |claim: &Claim| {
                claim.unmet(&trial.stage.filled(&claim.subject.value), scenario, &comparison, locale)
            };
            *failure = check.claims.iter().find_map(unmet).map(|seen| {
                // The run that is shown ends with the comparison.
                let mut shown = trial.stage.clone();
                let end = comparison.ended();
                shown.script(end, Lines::of_learner("kubernetes"), None);
                Failure {
                    scenario: shown.text(Some(end)),
                    is_under_kubernetes: true,
                    ..trial.failure(end, seen, "")
                }
            });
        }
        failures
    }
}

impl Trial<'_> {
    /// Looks for each probe in the transcript of the played scenario. For a probe that did not run, failed or printed the
    /// wrong text, `fail` gets the index of its check, the time, what was seen, and its output.
    fn check_probes(
        &self,
        scenario: &Scenario,
        locale: Locale,
        mut fail: impl FnMut(usize, SimTime, String, &str),
    ) {
        let mut unread = lab::transcript(scenario).get(self.exchanges.len()..).unwrap_or_default();
        for ScheduledProbe { check, probe, host, line } in &self.probes {
            let due = self.origin + probe.after;
            let mut found = None;
            if let Some(index) =
                unread.iter().position(|exchange| exchange.at >= due && exchange.line == *line)
            {
                found = Some(&unread[index]);
                unread = &unread[index + 1..];
            }
            let Some(exchange) = found.filter(|exchange| seen::host_name(scenario, exchange.host) == *host)
            else {
                fail(*check, due, say!(locale, "mission-seen-no-shell", line, host), "");
                continue;
            };
            let output = printed(exchange);
            if exchange.exit != 0 || !probe.output.matches(&output) {
                // A negated line looks for what must not be there, and what it has found says more than the line.
                let key = match (output.is_empty(), line.starts_with('!')) {
                    (true, _) => "mission-seen-silence",
                    (false, true) => "mission-seen-unwanted",
                    (false, false) => "mission-seen-output",
                };
                fail(*check, exchange.ended, say!(locale, key, line, host), &output);
            }
        }
    }

    fn failure(&self, at: SimTime, seen: String, output: &str) -> Failure {
        Failure {
            seed: self.stage.seed,
            values: self.stage.values.iter().map(|(_, value)| value.clone()).collect(),
            tested_from: self.origin,
            at,
            seen,
            output: output.to_owned(),
            scenario: self.stage.text(None),
            is_under_kubernetes: false,
        }
    }

    /// A line that fails in this run, but not in the first. Waiting times and placements differ from seed to seed.
    fn newly_failing_line(&self, first: &[Exchange]) -> Option<&str> {
        let mut both = self.exchanges.iter().zip(first);
        both.find(|(now, first)| now.exit != 0 && first.exit == 0).map(|(now, _)| now.line.as_str())
    }
}
