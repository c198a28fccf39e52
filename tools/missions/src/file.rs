//! The types of a mission file. The parts that belong to a scenario stay YAML, and are read when one is made of them.
use scenarios::file::shapes::{NamedTable, YamlText, tables};
use scenarios::file::{NameList, NumberOrBounds};
use scenarios::yaml::{Spanned, YamlNode};

tables! {
    /// A mission: a prediction, steps that show the answer, and a goal.
    struct MissionFile {
        /// Its name in addresses and errors.
        name: YamlText,
        /// Its heading.
        title: YamlText,
        /// The cluster in which the learner begins.
        scenario: Spanned<StartFile>,
        /// `true`: what happened before the learner begins is not shown.
        hide_past: Option<YamlText>,
        /// The situation, in one or more paragraphs.
        intro: NameList,
        /// What the learner predicts.
        predict: PredictionFile,
        /// What the learner does and sees.
        steps: Spanned<Vec<StepFile>>,
        /// Why it is so, in one or more paragraphs.
        explain: NameList,
        /// What the learner has to reach unaided.
        goal: GoalFile,
        /// Hints for the goal, from the vaguest to the plainest.
        hints: Vec<YamlText>,
        /// Lines of the shell that reach the goal.
        solution: YamlText,
        /// Other solutions that must reach it too.
        also_right: Vec<YamlText>,
        /// Solutions that must fail.
        wrong: Vec<YamlText>,
    }

    /// The keys of a scenario that describe where a learner begins.
    struct StartFile like "{ cluster: { managers: 1, workers: 2 }, until: 10s }" {
        /// The seed that the learner plays with.
        seed: Option<YamlText>,
        /// The hosts.
        cluster: Option<YamlNode>,
        /// How containers behave.
        images: Option<YamlNode>,
        /// What has happened before.
        timeline: Option<Vec<YamlNode>>,
        /// When the learner begins.
        until: Option<YamlText>,
    }

    /// A question with one right answer.
    struct PredictionFile like "{ question: \"What happens?\", answers: [ This, That ], right: a }" {
        /// The question.
        question: YamlText,
        /// The answers to choose from.
        answers: Spanned<Vec<YamlText>>,
        /// The letter of the right one.
        right: YamlText,
    }

    /// Something to do, and what it shows.
    struct StepFile like "{ say: \"List the nodes.\", do: docker node ls }" {
        /// What to do, in words.
        say: YamlText,
        /// A command of the shell, or a list of them.
        commands as "do": NameList,
        /// The clock stops this long after the step began, or when its commands have ended if that is later.
        wait: Option<YamlText>,
        /// `decision`: the page stops its clock earlier, where the orchestrator finds a difference in the selected service.
        pause_at: Option<YamlText>,
        /// The view of the page.
        view: Option<YamlText>,
        /// The host, service or task that the page selects.
        select: Option<YamlText>,
        /// What there is to see afterwards.
        see: Option<YamlText>,
        /// Proof: texts that the commands print.
        prints: Option<NameList>,
        /// Proof: texts that they do not print.
        lacks: Option<NameList>,
        /// Proof: expectations, timed from the beginning of the step.
        expect: Vec<YamlNode>,
        /// Proof: figures of the session up to the end of the step, under Kubernetes.
        kubernetes: Vec<Spanned<ClaimFile>>,
    }

    /// A goal, and how it is tested.
    struct GoalFile like "{ say: \"Scale web to 3.\", checks: [ ... ] }" {
        /// The goal in words.
        say: YamlText,
        /// Keys that replace those of the mission's scenario.
        scenario: Option<Spanned<StartFile>>,
        /// Names with values, which the runs take in turn. `${name}` stands for the value.
        any: NamedTable<Spanned<Vec<YamlText>>>,
        /// Entries of a timeline, timed from the end of the learner's lines.
        test: Vec<YamlNode>,
        /// What must hold.
        checks: Spanned<Vec<GoalCheckFile>>,
        /// What may differ from the result of `solution`: `services`, `images`, `ports`, `nodes`, `restart-policies` or `swarm-settings`.
        free: Option<NameList>,
        /// What the learner reads when the goal is reached.
        done: Option<YamlText>,
    }

    /// A part of a goal.
    struct GoalCheckFile like "{ say: \"web has three replicas\", expect: [ { at: 10s, service: web, running: 3 } ] }" {
        /// The part in words.
        say: YamlText,
        /// Expectations and probes, timed from the end of the learner's lines.
        expect: Option<Spanned<Vec<YamlNode>>>,
        /// Figures of the whole run under Kubernetes.
        kubernetes: Vec<Spanned<ClaimFile>>,
    }

    /// Figures of a run under Kubernetes. Each is a value, or has `min` and `max`.
    struct ClaimFile like "{ service: web, time_to_heal: { max: 100s } }" {
        /// The service that the figures are about.
        service: Option<YamlText>,
        /// The longest time in which it lacked a replica.
        time_to_heal: Option<NumberOrBounds>,
        /// How long its latest update took.
        time_to_update: Option<NumberOrBounds>,
        /// The time in which none of its replicas served.
        downtime: Option<NumberOrBounds>,
        /// The fewest replicas that served at any time after the service had come up.
        fewest_serving: Option<NumberOrBounds>,
        /// The replicas that serve at the end.
        serving_at_end: Option<NumberOrBounds>,
        /// The pods that were created.
        created: Option<NumberOrBounds>,
        /// The traffic source that `requests_lost` is about.
        traffic: Option<YamlText>,
        /// Its requests that failed.
        requests_lost: Option<NumberOrBounds>,
        /// The host that `containers` is about.
        node: Option<YamlText>,
        /// The containers that run on it at the end.
        containers: Option<NumberOrBounds>,
    }

    /// A line of the shell that must succeed, and what it must print.
    struct ProbeFile like "{ at: 10s, run: docker node ls, prints: Leader }" {
        /// When it runs.
        at: YamlText,
        /// Its host. Default: the first of the cluster.
        on: Option<YamlText>,
        /// The line.
        run: YamlText,
        /// Texts that it prints.
        prints: Option<NameList>,
        /// Texts that it does not print.
        lacks: Option<NameList>,
    }
}
