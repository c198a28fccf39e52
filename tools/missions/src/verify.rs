//! Tests a mission itself: its steps show what they claim, its solution passes, and doing nothing fails.
use std::cell::LazyCell;

use reports::locale::Locale;
use reports::say;
use scenarios::kubernetes::{self, End};
use scenarios::runner::{self, NoRunObserver, RunOptions, Verdict};
use scenarios::{Problem, Scenario, ScenarioErrors, lab};
use sim_core::kernel::SimTime;

use super::check::{end_of_lines, printed};
use super::stage::{Lines, Stage};
use super::{Mission, RUNS, Report};

/// Something that is wrong with a mission, although its file is valid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flaw {
    /// The line of the file; 0 for the whole mission.
    pub line: usize,
    /// What is wrong.
    pub problem: String,
    /// What a command printed, if the problem is about that.
    pub output: String,
}

/// A step that has been taken.
struct PlayedStep {
    output: String,
    /// The session up to its end.
    session: Scenario,
}

impl Mission {
    /// Reads every kind of scenario that is made of this mission.
    pub(super) fn validate(&self) -> Result<(), ScenarioErrors> {
        for start in [&self.start, &self.goal.start] {
            let stage = Stage::new(self, start);
            if end_of_lines(&stage.parse(Some(start.begins))?, start.begins) > start.begins {
                let problem = Problem::Contradiction("a script still runs when the learner begins");
                let place = start.timeline.last().map(|last| last.at).unwrap_or_default();
                return Err(stage.error(place, problem, "increase `until`").into());
            }
        }
        self.play_steps(self.start.seed)?;
        let mut others = self.also_right.iter().chain(&self.wrong);
        others.try_for_each(|other| self.trial(Lines::of_mission(other), 0).map(drop))?;
        let cases = self.goal.any.iter().map(|(_, values)| values.len() as u64).product();
        (0..cases).try_for_each(|run| {
            self.trial(Lines::of_mission(&self.solution), run)?.stage.parse(None).map(drop)
        })
    }

    /// Plays the steps with a seed. Returns the scenario with all steps and their expectations, and the result of each
    /// step.
    fn play_steps(&self, seed: u64) -> Result<(Scenario, Vec<PlayedStep>), ScenarioErrors> {
        let mut stage = Stage::new(self, &self.start);
        stage.seed = seed;
        let mut earlier_lines = lab::transcript(&stage.parse(None)?).len();
        let mut at = self.start.begins;
        let mut played_steps = Vec::new();
        let mut origins = Vec::<SimTime>::new();
        for step in &self.steps {
            stage.script(at, Lines { text: &step.commands.join("\n"), place: Some(step.place) }, None);
            let played = stage.parse(None)?;
            let transcript = lab::transcript(&played);
            let output = transcript.iter().skip(earlier_lines).map(printed).collect();
            let began = transcript.get(earlier_lines).map_or(at, |first| first.at);
            origins.push(began);
            earlier_lines = transcript.len();
            at = end_of_lines(&played, began + step.wait);
            let mut session = played;
            session.setup.until = at;
            played_steps.push(PlayedStep { output, session });
        }
        for (step, origin) in self.steps.iter().zip(origins) {
            step.expectations.iter().for_each(|expectation| stage.expect(expectation, origin));
        }
        Ok((stage.parse(None)?, played_steps))
    }

    /// The claims of the steps that fail with this seed.
    fn flaws_of_steps(&self, seed: u64, locale: Locale) -> Result<Vec<Flaw>, ScenarioErrors> {
        let mut flaws = Vec::new();
        let mut add =
            |line, problem, output: &str| flaws.push(Flaw { line, problem, output: output.to_owned() });
        let (scenario, played_steps) = self.play_steps(seed)?;
        for (step, PlayedStep { output, session }) in self.steps.iter().zip(&played_steps) {
            if !step.output.matches(output) {
                add(step.place.line, say!(locale, "mission-flaw-output"), output);
            }
            let comparison = LazyCell::new(|| kubernetes::compare(session, End::WhenSettled));
            for claim in &step.claims {
                if let Some(seen) = claim.unmet(&claim.subject.value, session, &comparison, locale) {
                    add(claim.subject.at.line, seen, "");
                }
            }
        }
        let outcome = runner::run(&scenario, RunOptions::default(), &mut NoRunObserver);
        let objects = &outcome.recording.census;
        let hosts = objects.names().hosts().map(|(_, name)| name.to_owned());
        let services = objects.services().map(|(_, service)| service.name.clone());
        let names: Vec<String> =
            hosts.chain(services).chain(objects.tasks().map(|(id, _)| objects.task_name(id))).collect();
        for step in &self.steps {
            if let Some(name) = step.select.as_ref().filter(|name| !names.contains(name)) {
                add(step.place.line, say!(locale, "mission-flaw-select", name), "");
            }
        }
        let proofs = self.steps.iter().flat_map(|step| &step.expectations).zip(&outcome.judgements);
        for (proof, judgement) in proofs.filter(|(_, judgement)| judgement.verdict != Verdict::Passed) {
            let problem =
                say!(locale, "mission-seen-other", expected = judgement.expected, seen = judgement.seen);
            add(proof.at.line, problem, "");
        }
        Ok(flaws)
    }

    /// All that is wrong with the mission. Nothing if its steps prove what they claim, its right solutions reach the goal, and
    /// neither doing nothing nor one of its wrong solutions does.
    ///
    /// # Errors
    /// If a scenario of the mission is invalid.
    pub fn verify(&self, locale: Locale) -> Result<Vec<Flaw>, ScenarioErrors> {
        let mut flaws = self.flaws_of_steps(self.start.seed, locale)?;
        // The timers of Kubernetes make its figures vary more, and a learner's pauses shift them as another seed does.
        let runs = if self.steps.iter().all(|step| step.claims.is_empty()) { 1 } else { RUNS };
        for seed in (1..runs).map(|run| self.start.seed.wrapping_add(run)) {
            if flaws.is_empty() {
                flaws = self.flaws_of_steps(seed, locale)?;
                for flaw in &mut flaws {
                    flaw.problem =
                        say!(locale, "mission-flaw-seed", seed = seed.to_string(), problem = flaw.problem);
                }
            }
        }
        let mut add =
            |line, problem, output: &str| flaws.push(Flaw { line, problem, output: output.to_owned() });
        let others = self.also_right.iter().map(|other| (other.at.line, other));
        for (line, solution) in [(0, &self.solution)].into_iter().chain(others) {
            let Report { refusal, checks, differences, .. } = self.check(&solution.value, locale);
            for reason in refusal.into_iter().chain(differences) {
                add(line, say!(locale, "mission-flaw-refused", reason), "");
            }
            for (check, result) in self.goal.checks.iter().zip(checks) {
                let Some(failure) = result.failure else { continue };
                let run = failure.run_in_words(result.failed_runs, locale);
                let problem =
                    say!(locale, "mission-flaw-solution", check = check.say, run, seen = failure.seen);
                add(line, problem, &failure.output);
            }
        }
        if self.check_runs(&self.session_in(""), locale, true).passed() {
            add(0, say!(locale, "mission-flaw-nothing"), "");
        }
        for wrong in self
            .wrong
            .iter()
            .filter(|wrong| self.check_runs(&self.session_in(&wrong.value), locale, true).passed())
        {
            add(wrong.at.line, say!(locale, "mission-flaw-wrong"), "");
        }
        Ok(flaws)
    }
}
