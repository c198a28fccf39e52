//! Turns the text of a mission into a [`Mission`], without simulating anything.
use scenarios::file::NameList;
use scenarios::file::shapes::{FromNode, Mistakes, YamlText};
use scenarios::parse::tree;
use scenarios::source::SourceText;
use scenarios::yaml::{Spanned, YamlNode, YamlPosition};
use scenarios::{Problem, ScenarioErrors, limits, suggest, text_of, units};
use sim_core::kernel::{SimDuration, SimTime};

use super::{Aspect, Check, Goal, Mission, Output, Probe, RUNS, Start, Step, VIEWS, letter};
use crate::file::{GoalCheckFile, GoalFile, MissionFile, ProbeFile, StartFile, StepFile};

/// How many answers a prediction has.
const ANSWERS: std::ops::RangeInclusive<usize> = 2..=9;

pub(super) fn mission(text: &str, file_name: &str) -> Result<Mission, ScenarioErrors> {
    let text = text_of(text.as_bytes(), file_name)?;
    let source = SourceText::new(file_name, &text);
    let mut reader = Reader { mistakes: Mistakes::new(&source) };
    let file = MissionFile::read(tree(&text, &source)?, &mut reader.mistakes);
    let mission = file.map(|file| reader.mission(file, (file_name.to_owned(), text.clone())));
    reader.mistakes.finish(mission)
}

/// Collects errors. What is wrong is replaced by a default, and the result is only used if nothing was.
pub(super) struct Reader<'a> {
    mistakes: Mistakes<'a>,
}

fn texts(list: Option<&NameList>) -> Vec<String> {
    list.into_iter().flat_map(NameList::texts).map(trimmed).collect()
}

fn trimmed(text: &YamlText) -> String {
    text.value.trim().to_owned()
}

impl Reader<'_> {
    pub(super) fn fail(&mut self, at: YamlPosition, problem: Problem, help: impl Into<String>) {
        self.mistakes.add(at, problem, help);
    }

    pub(super) fn invalid(&mut self, text: &YamlText, what: &'static str, help: impl Into<String>) {
        self.fail(text.at, Problem::Invalid { what, text: text.value.clone() }, help);
    }

    pub(super) fn duration(&mut self, text: &YamlText) -> SimDuration {
        units::duration(&text.value).unwrap_or_else(|error| {
            self.fail(text.at, Problem::Unit(error), "write a time such as `10s`");
            SimDuration::default()
        })
    }

    /// Records an error if a list is empty or too long. `help` is for an empty one.
    fn check_list<T>(&mut self, list: &Spanned<Vec<T>>, help: &str) {
        if list.value.is_empty() {
            self.fail(list.at, Problem::Contradiction("this list is empty"), help);
        }
        self.check_count(list.at, list.value.len());
    }

    /// Records an error if a part of a mission has more items than the limit.
    fn check_count(&mut self, at: YamlPosition, count: usize) {
        if let Err(exceeded) = limits::MISSION_PARTS.check(count as u64) {
            self.fail(at, Problem::Refused(exceeded.to_string()), exceeded.help());
        }
    }

    fn mission(&mut self, file: MissionFile, source: (String, String)) -> Mission {
        let is_plain = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
        if file.name.value.is_empty() || !file.name.value.chars().all(is_plain) {
            self.invalid(&file.name, "name", "use only the letters a to z, digits, `-` and `_`");
        }
        let hides_past = file.hide_past.as_ref().is_some_and(|text| {
            text.value.parse().unwrap_or_else(|_| {
                self.invalid(text, "value", "write `true` or `false`");
                false
            })
        });
        let answers = &file.predict.answers;
        if !ANSWERS.contains(&answers.value.len()) {
            let help = format!("write {} to {} answers", ANSWERS.start(), ANSWERS.end());
            self.fail(answers.at, Problem::Contradiction("there are too few or too many answers"), help);
        }
        let right =
            (0..answers.value.len()).find(|index| letter(*index).to_string() == file.predict.right.value);
        if right.is_none() {
            self.invalid(&file.predict.right, "answer", "write the letter of an answer: `a` for the first");
        }
        self.check_list(&file.steps, "add a step that shows the answer");
        for solutions in [&file.also_right, &file.wrong] {
            self.check_count(solutions.first().map(|first| first.at).unwrap_or_default(), solutions.len());
        }
        let start = self.start(file.scenario, None);
        Mission {
            name: trimmed(&file.name),
            title: trimmed(&file.title),
            hides_past,
            intro: texts(Some(&file.intro)),
            question: trimmed(&file.predict.question),
            answers: answers.value.iter().map(trimmed).collect(),
            right: right.unwrap_or_default(),
            steps: file.steps.value.into_iter().map(|step| self.step(step)).collect(),
            explanation: texts(Some(&file.explain)),
            goal: self.goal(file.goal, &start),
            hints: file.hints.iter().map(trimmed).collect(),
            solution: file.solution,
            also_right: file.also_right,
            wrong: file.wrong,
            start,
            file: source,
        }
    }

    /// Where a learner begins. What `file` does not say is as in `base`.
    fn start(&mut self, file: Spanned<StartFile>, base: Option<&Start>) -> Start {
        let StartFile { seed, mut cluster, images, timeline, until } = file.value;
        cluster.iter_mut().for_each(super::ties::fix_in);
        let inherited =
            |key| base?.keys.iter().find(|(known, _)| *known == key).map(|(_, node)| node.clone());
        let keys = [("cluster", cluster), ("images", images)].into_iter();
        let keys: Vec<_> =
            keys.filter_map(|(key, node)| Some((key, node.or_else(|| inherited(key))?))).collect();
        if !keys.iter().any(|(key, _)| *key == "cluster") {
            let help = "add a cluster, such as `cluster: { managers: 1, workers: 2 }`";
            self.fail(file.at, Problem::MissingKey("cluster"), help);
        }
        let begins =
            until.map(|until| SimTime::ZERO + self.duration(&until)).or(base.map(|base| base.begins));
        if begins.is_none() {
            self.fail(
                file.at,
                Problem::MissingKey("until"),
                "say when the learner begins, such as `until: 10s`",
            );
        }
        let seed = seed.map(|seed| {
            seed.value.parse().unwrap_or_else(|_| {
                self.invalid(&seed, "seed", "write a whole number");
                0
            })
        });
        Start {
            keys,
            seed: seed.or(base.map(|base| base.seed)).unwrap_or_default(),
            timeline: timeline.or_else(|| base.map(|base| base.timeline.clone())).unwrap_or_default(),
            begins: begins.unwrap_or(SimTime::ZERO),
        }
    }

    fn step(&mut self, file: StepFile) -> Step {
        let StepFile { say, commands, wait, pause_at, view, select, see, prints, lacks, expect, kubernetes } =
            file;
        if let Some(view) = view.as_ref().filter(|view| !VIEWS.contains(&view.value.as_str())) {
            self.invalid(view, "view", suggest::help(&view.value, VIEWS, "views"));
        }
        if let Some(pause) = &pause_at {
            if pause.value != "decision" {
                self.invalid(pause, "moment", "write `decision`");
            } else if select.is_none() {
                self.fail(
                    pause.at,
                    Problem::MissingKey("select"),
                    "name the service that the orchestrator decides about",
                );
            }
        }
        if commands.texts().is_empty() || commands.texts().iter().any(|text| text.value.trim().is_empty()) {
            let help = "write a command, such as `sleep 10` to let time pass";
            self.fail(commands.at(), Problem::Contradiction("there is nothing to do here"), help);
        }
        Step {
            say: trimmed(&say),
            commands: texts(Some(&commands)),
            wait: wait.map(|wait| self.duration(&wait)).unwrap_or_default(),
            pauses_at_decision: pause_at.is_some(),
            view: view.as_ref().map(trimmed),
            select: select.as_ref().map(trimmed),
            see: see.as_ref().map(trimmed),
            output: Output { prints: texts(prints.as_ref()), lacks: texts(lacks.as_ref()) },
            expectations: expect,
            claims: self.claims(kubernetes),
            place: commands.at(),
        }
    }

    fn goal(&mut self, file: GoalFile, base: &Start) -> Goal {
        self.check_list(&file.checks, "add what must hold when the goal is reached");
        let mut cases = 1_u64;
        for (name, values) in &file.any.0 {
            self.check_list(values, "list the values that the runs take in turn");
            cases = cases.saturating_mul(values.value.len() as u64);
            if cases > RUNS {
                let help = format!("a goal is tested in {RUNS} runs: use at most as many combinations");
                self.fail(name.at, Problem::Contradiction("some of these values would never be tried"), help);
            }
        }
        let any = file
            .any
            .0
            .iter()
            .map(|(name, values)| (trimmed(name), values.value.iter().map(trimmed).collect()));
        Goal {
            say: trimmed(&file.say),
            checks: file.checks.value.into_iter().map(|check| self.check(check)).collect(),
            done: file.done.as_ref().map(trimmed),
            start: file.scenario.map_or_else(|| base.clone(), |overrides| self.start(overrides, Some(base))),
            any: any.collect(),
            test: file.test,
            free: file.free.iter().flat_map(NameList::texts).filter_map(|name| self.aspect(name)).collect(),
        }
    }

    fn aspect(&mut self, name: &YamlText) -> Option<Aspect> {
        let found = Aspect::NAMES.into_iter().find(|(known, _)| *known == name.value);
        if found.is_none() {
            self.invalid(
                name,
                "value",
                suggest::help(&name.value, Aspect::NAMES.map(|(known, _)| known), "values"),
            );
        }
        found.map(|(_, aspect)| aspect)
    }

    fn check(&mut self, file: GoalCheckFile) -> Check {
        let expect = file.expect.unwrap_or(Spanned { value: Vec::new(), at: file.say.at });
        if expect.value.is_empty() && file.kubernetes.is_empty() {
            let help = "add `expect` with an expectation or a probe, or `kubernetes` with a figure";
            self.fail(expect.at, Problem::Contradiction("nothing is checked here"), help);
        }
        self.check_count(expect.at, expect.value.len() + file.kubernetes.len());
        let is_probe = |node: &YamlNode| node.get("run").is_some();
        let (probes, expectations): (Vec<_>, _) = expect.value.into_iter().partition(is_probe);
        let probes = probes.into_iter().filter_map(|node| self.probe(node)).collect();
        Check { say: trimmed(&file.say), expectations, probes, claims: self.claims(file.kubernetes) }
    }

    fn probe(&mut self, node: YamlNode) -> Option<Probe> {
        let ProbeFile { at, on, run, prints, lacks } = ProbeFile::read(node, &mut self.mistakes)?;
        let line = Spanned { value: trimmed(&run), at: run.at };
        if line.value.is_empty() || line.value.contains('\n') {
            self.fail(run.at, Problem::Contradiction("a probe is one line"), "write a probe for each line");
        }
        let output = Output { prints: texts(prints.as_ref()), lacks: texts(lacks.as_ref()) };
        Some(Probe { after: self.duration(&at), host: on, line, output })
    }
}
