//! The keys `controllers` and `counterexample` of a scenario file, and the interrupts of its timeline.
use super::YamlText;
use super::shapes::tables;

tables! {
    /// A controller: a program of yours that runs on a host at an interval. Give its command with `--controller NAME=COMMAND`.
    struct ControllerFile like "{ name: rotate, on: manager-1, every: 60s }" {
        /// Its name.
        name: YamlText,
        /// The host on which it runs, and with which it dies.
        on: YamlText,
        /// The interval of its ticks, such as `60s`.
        every: YamlText,
        /// The time of its first tick. Default: `every`.
        from: Option<YamlText>,
        /// The host whose engine `DOCKER_HOST` leads to. Default: its own.
        engine: Option<YamlText>,
    }

    /// A fault at one request of a controller, in its first tick that is not before this entry.
    struct InterruptFile like "{ controller: rotate, request: 2, by: kill }" {
        /// The name of the controller.
        controller: YamlText,
        /// The request in docker's words, as `run` lists it. Only such requests count then.
        command: Option<YamlText>,
        /// The number of the request in that tick, from 1; by default 1.
        request: Option<YamlText>,
        /// `kill`, `fail`, `lose_answer`, `kill_after`, `change`, `pause`, `crash` or `lose_leader`.
        by: YamlText,
        /// With `pause`, `crash` and `lose_leader`: how long it lasts.
        lasts as "for": Option<YamlText>,
    }

    /// What a Rust test has found with this scenario, and what that needs besides the file.
    struct CounterexampleFile like "{ claim: at most 12, at: 130s, policy: true }" {
        /// The name of the claim that has failed.
        claim: Option<YamlText>,
        /// When it has failed.
        at: Option<YamlText>,
        /// `true` if the test has a placement policy.
        policy: Option<YamlText>,
    }
}
