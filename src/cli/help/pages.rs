//! The groups of commands, and the examples of each command. A new command needs an entry here.

/// What an example is for, and its line for the shell.
pub(crate) type Example = (&'static str, &'static str);

/// Commands under one heading.
pub(crate) struct Group {
    pub(crate) title: &'static str,
    pub(crate) commands: &'static [Page],
    /// True if the help of the program describes each command. Otherwise it only names them.
    pub(crate) is_described: bool,
}

const fn described(title: &'static str, commands: &'static [Page]) -> Group {
    Group { title, commands, is_described: true }
}

const fn named(title: &'static str, commands: &'static [Page]) -> Group {
    Group { title, commands, is_described: false }
}

/// What the help of a command has beyond its arguments.
pub(crate) struct Page {
    pub(crate) command: &'static str,
    /// A table of its own commands, if it has any.
    pub(crate) commands: Option<&'static str>,
    pub(crate) examples: &'static [Example],
}

const fn page(command: &'static str, examples: &'static [Example]) -> Page {
    Page { command, commands: None, examples }
}

/// The exit codes of the program.
pub(crate) const EXIT_CODES: [(u8, &str); 5] = [
    (0, "Success"),
    (1, "An expectation or another check failed, or a plan, audit or cluster has a problem"),
    (2, "Bad input or arguments; nothing was written"),
    (crate::failure::INTERNAL_ERROR, "Internal error of swarm-sim; results may be incomplete"),
    (130, "Interrupted"),
];

/// The questions about a stack, each with the command that answers it.
pub(crate) const QUESTIONS: &[Example] = &[
    ("What can break my stack?", "swarm-sim audit stack.yml"),
    ("What will this change do?", "swarm-sim plan stack.yml --was git:main"),
    ("How available is it?", "swarm-sim run stack.yml --mtbf 30d"),
    ("What is wrong now?", "swarm-sim doctor"),
];

/// The examples in the help of the program itself.
pub(crate) const FIRST_EXAMPLES: &[Example] = &[
    ("See what happens when a worker loses power", "swarm-sim run worker-failure"),
    ("Begin a scenario of your own", "swarm-sim new > first.yaml"),
    ("Search for the faults that break it", "swarm-sim storm first.yaml"),
    ("Read how a cluster repairs itself, with live figures", "swarm-sim open reconciliation"),
];

/// All commands, in the order of the help.
pub(crate) const GROUPS: &[Group] = &[
    described("Replay a scenario", &[NEW, LIST, RUN, WHY, TEST]),
    described("Test a property", &[STORM]),
    described("Learn reconciliation", &[OPEN, LEARN, SHELL]),
    described("Check a stack", &[AUDIT, PLAN, DOCTOR]),
    named("Measure over many runs", &[SWEEP, COMPARE]),
    named("Size a cluster", &[SURVIVE, SIZE]),
    named("Connect your cluster and tools", &[DUMP, IMPORT, SERVE, CTL]),
    named("Set up your shell and editor", &[COMPLETIONS, MAN, SCHEMA]),
    named("Develop the simulator", &[CONFORM]),
];

const LEARN: Page = page(
    "learn",
    &[
        ("List the missions", "swarm-sim learn"),
        ("Play the first mission, in Korean", "swarm-sim learn who-knows-the-swarm --lang ko"),
        ("Check the solutions of a class", "swarm-sim learn --check handed-in"),
        ("Test a mission that you have written", "swarm-sim learn my-mission.yaml --verify"),
    ],
);

const SHELL: Page = page(
    "shell",
    &[
        ("Build a swarm from three empty hosts", "swarm-sim shell"),
        ("Look around just after a worker has lost power", "swarm-sim shell worker-crash --at 61s"),
    ],
);

const LIST: Page = page(
    "list",
    &[
        ("List all built-in scenarios", "swarm-sim list"),
        ("Find scenarios about rollbacks", "swarm-sim list rollback"),
        ("Find scenarios that mention both words", "swarm-sim list leader disk"),
    ],
);

const OPEN: Page = page(
    "open",
    &[
        ("Read how a cluster repairs itself, with live figures", "swarm-sim open reconciliation"),
        ("Build a swarm by hand, or play missions", "swarm-sim open"),
        ("Watch the managers elect a new leader", "swarm-sim open leader-failover"),
        ("Try faults on your own stack", "swarm-sim open docker-stack.yml"),
    ],
);

const NEW: Page = page(
    "new",
    &[
        ("Begin with a short, commented scenario", "swarm-sim new > first.yaml"),
        ("Copy a built-in scenario", "swarm-sim new --from quorum-lost > mine.yaml"),
        ("Deploy your stack to ten workers", "swarm-sim new docker-stack.yml --workers 10 > shop.yaml"),
        ("Get the files that the guides use", "swarm-sim new --examples"),
    ],
);

const RUN: Page = page(
    "run",
    &[
        ("Run a built-in scenario", "swarm-sim run worker-failure"),
        ("Change a setting for one run", "swarm-sim run worker-failure --set settings.heartbeat=4s"),
        ("See what differs without the fault at 30 s", "swarm-sim run worker-failure --without 30s"),
        ("See why a task is placed on its node", "swarm-sim run worker-failure --explain web.3"),
        ("Write an HTML report, metrics and charts", "swarm-sim run first.yaml --report report"),
        ("Simulate the first deployment of a stack file", "swarm-sim run docker-stack.yml"),
        ("See how available it is over a year", "swarm-sim run docker-stack.yml --mtbf 30d --mttr 1h"),
        ("See what Kubernetes would do", "swarm-sim run worker-failure --also kubernetes"),
    ],
);

const WHY: Page = page(
    "why",
    &[
        ("Ask about a task at the end of the run", "swarm-sim why worker-failure web.3"),
        ("Ask about a node at an earlier time", "swarm-sim why worker-failure worker-2 --at 43s"),
        ("Ask about a pod of Kubernetes", "swarm-sim why worker-failure web-2 --also kubernetes"),
    ],
);

const TEST: Page = page(
    "test",
    &[
        ("Check a folder of scenarios in CI", "swarm-sim test scenarios/"),
        ("Check one scenario with fifty seeds", "swarm-sim test worker-failure --seeds 0..50"),
    ],
);

const SWEEP: Page = page(
    "sweep",
    &[
        ("Run a scenario with a hundred seeds", "swarm-sim sweep worker-failure"),
        ("Try several values of a parameter", "swarm-sim sweep enough-managers --vary managers=2,3,5"),
        (
            "Split a sweep for four machines",
            "swarm-sim sweep first.yaml --seeds 0..10000 --plan shards --shards 4",
        ),
    ],
);

const COMPARE: Page = page(
    "compare",
    &[
        ("Measure the effect of a setting", "swarm-sim compare worker-failure settings.heartbeat=2s"),
        ("Compare Swarm with Kubernetes", "swarm-sim compare worker-failure --also kubernetes"),
        ("Compare two scenarios, or two stack files", "swarm-sim compare old.yml new.yml"),
    ],
);

const SURVIVE: Page = page(
    "survive",
    &[
        ("Find how many hosts each service of a stack can lose", "swarm-sim survive docker-stack.yml"),
        (
            "Lose whole zones, and save the worst case",
            "swarm-sim survive zones-spread --zones --out worst.yaml",
        ),
    ],
);

const SIZE: Page = page(
    "size",
    &[
        ("Find the number of workers for 99.9% availability", "swarm-sim size docker-stack.yml"),
        (
            "Ask for 99.99% availability, on larger hosts",
            "swarm-sim size docker-stack.yml --keep 99.99% --cpus 8 --memory 32g",
        ),
    ],
);

const PLAN: Page = page(
    "plan",
    &[
        ("Try an update from the deployed file", "swarm-sim plan -c docker-stack.yml --was deployed.yml"),
        ("Try what a branch changes in several stacks", "swarm-sim plan --was git:origin/main stacks/*.yml"),
        ("Write the advice into the file", "swarm-sim plan -c docker-stack.yml --was git:main --fix"),
        (
            "Use a dump of your cluster, and write a comment for a pull request",
            "swarm-sim plan -c docker-stack.yml --cluster dump.json --format markdown",
        ),
    ],
);

const DUMP: Page = page(
    "dump",
    &[
        ("Save the cluster of a docker context", "swarm-sim dump --context production -o cluster.json"),
        ("Plan against the cluster as it is now", "swarm-sim dump | swarm-sim plan -c stack.yml --cluster -"),
    ],
);

const DOCTOR: Page = page(
    "doctor",
    &[
        ("Diagnose the cluster that docker is connected to", "swarm-sim doctor"),
        ("Diagnose a dump", "swarm-sim doctor dump.json"),
        ("Read what docker has printed", "docker node ls | swarm-sim doctor -"),
    ],
);

const AUDIT: Page = page(
    "audit",
    &[
        ("Find what can break a stack", "swarm-sim audit docker-stack.yml"),
        ("Audit the cluster that docker is connected to", "swarm-sim dump | swarm-sim audit -"),
        ("Audit a stack on three assumed nodes", "swarm-sim audit docker-stack.yml --managers 1 --workers 2"),
        (
            "Write an HTML report in which each run can be watched",
            "swarm-sim audit dump.json --format html > audit.html",
        ),
    ],
);

const IMPORT: Page = page(
    "import",
    &[
        ("Copy a real cluster", "swarm-sim dump | swarm-sim import > cluster.yaml"),
        (
            "Combine the outputs of `docker inspect`",
            "swarm-sim import nodes.json services.json tasks.json > cluster.yaml",
        ),
    ],
);

const SERVE: Page = page(
    "serve",
    &[
        ("Serve a new cluster; paste the printed DOCKER_HOST into another terminal", "swarm-sim serve"),
        ("Serve a scenario, ten times as fast as real time", "swarm-sim serve worker-failure --speed 10"),
    ],
);

const CTL: Page = Page {
    command: "ctl",
    commands: Some(daemon::CONTROL_HELP),
    examples: &[
        ("Cut the power of a host", "swarm-sim ctl crash worker-2"),
        ("Let a minute pass", "swarm-sim ctl run 1m"),
        ("Send a request to a published port", "swarm-sim ctl curl worker-1:8080"),
        ("Save the session as a scenario", "swarm-sim ctl save session.yaml"),
    ],
};

const COMPLETIONS: Page = page(
    "completions",
    &[
        ("bash: add this to ~/.bashrc", "source <(swarm-sim completions bash)"),
        ("zsh: add this to ~/.zshrc, after compinit", "source <(swarm-sim completions zsh)"),
        ("fish: add this to ~/.config/fish/config.fish", "swarm-sim completions fish | source"),
        (
            "PowerShell: add this to $PROFILE",
            "swarm-sim completions powershell | Out-String | Invoke-Expression",
        ),
    ],
);

const MAN: Page = page(
    "man",
    &[
        ("Read the man page of a command", "swarm-sim man run | man -l -"),
        ("Install all pages", "swarm-sim man --out ~/.local/share/man/man1"),
    ],
);

const SCHEMA: Page =
    page("schema", &[("Save the schema beside your scenarios", "swarm-sim schema > scenario.schema.json")]);

const STORM: Page = page(
    "storm",
    &[
        ("Find what breaks your stack", "swarm-sim storm docker-stack.yml"),
        ("Try only lost hosts, one at a time", "swarm-sim storm shop --faults crash --at-once 1"),
        ("Test the simulator itself with fifty random clusters", "swarm-sim storm --seeds 0..50"),
    ],
);

const CONFORM: Page = page(
    "conform",
    &[(
        "Replay the recorded decisions of the scheduler",
        "swarm-sim conform scheduler tests/conformance/data/scheduler",
    )],
);
