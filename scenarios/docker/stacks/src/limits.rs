//! The limits of all input, whether it comes from a file, a command line or the Engine API.
//!
//! Input above a limit is refused before it takes much time or memory. `docs/reference/limits.md` lists the limits that people plan
//! with, and a test checks their values. The module uses nothing else of this crate; it is here because this is the lowest crate that
//! reads input.
use std::fmt;
use std::io::{self, Read};

const MIB: u64 = 1 << 20;

/// The maximum of a size or a count.
#[derive(Debug, PartialEq, Eq)]
pub struct Limit {
    /// What is limited, as it follows "the maximum": `number of hosts`.
    pub what: &'static str,
    /// The largest accepted value: bytes for a size, otherwise a count.
    pub max: u64,
    /// How to stay within the limit.
    pub help: &'static str,
    /// The name of its constant, by which other languages choose their help.
    pub name: &'static str,
    unit: Unit,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Unit {
    Bytes,
    Count,
}

macro_rules! limits {
    ($($name:ident: $unit:ident($max:expr), $what:literal, $help:literal;)*) => {
        $(
            #[doc = concat!("The maximum ", $what, ".")]
            pub const $name: Limit = Limit { what: $what, max: $max, help: $help, name: stringify!($name), unit: Unit::$unit };
        )*
        /// All limits.
        pub const ALL: &[Limit] = &[$($name),*];
    };
}

limits! {
    SCENARIO_FILE: Bytes(4 * MIB), "size of a scenario or an images file",
        "move stacks into files of their own; for a larger stack file, use `--stack`";
    BASES: Count(16), "number of bases in a chain of `extends`", "merge some of these files";
    STACK_FILE: Bytes(16 * MIB), "size of a stack file, env file, secret or config",
        "check that the path names the right file";
    REFERENCED_FILES: Bytes(128 * MIB), "total size of the files that a scenario or stack refers to",
        "use smaller files: each one counts every time it is named";
    RENDERED_COMMIT: Bytes(2048 * MIB), "total size of the files that `--render` copies",
        "render the old side yourself, and give it to `--was`";
    DUMP_FILES: Bytes(256 * MIB), "total size of the files of a dump", "leave out the tasks that have ended";
    SWEEP_FILE: Bytes(256 * MIB), "size of a shard or `sweep.json`", "check that the path names the right file";
    SWEEP_RESULTS: Bytes(4096 * MIB), "size of the results of a sweep", "split the sweep into smaller ones";
    TEXT_FILE: Bytes(16 * MIB), "size of `hashes.txt`, a certificate or a key",
        "check that the path names the right file";
    API_REQUEST: Bytes(4 * MIB), "size of an API request", "send a smaller body";
    YAML_DEPTH: Count(255), "nesting depth of YAML", "use less nesting";
    YAML_VALUES: Count(2_000_000), "number of values in a stack file, or under the anchors of a scenario",
        "split the file, and remove unused anchors";
    ALIASED_VALUES: Count(100_000), "number of values that the aliases of a scenario expand to",
        "use fewer aliases";
    EXPANDED_TEXT: Bytes(64 * MIB), "size of the text that aliases, parameters or variables expand to",
        "refer to long values less often";
    PARAMETER_DEPTH: Count(32), "depth of parameters that refer to each other", "write the value out";
    PARAMETER_LENGTH: Count(100_000), "number of bytes in a parameter that contains others",
        "write the value out";
    TEMPLATE_DEPTH: Count(100), "nesting depth of blocks and parentheses in a template", "use less nesting";
    TEMPLATE_STEPS: Count(1_000_000), "number of steps of a template for one object", "use fewer or shorter loops";
    SHELL_STATEMENT: Count(2_000), "number of lines of a loop, a quoted text or a continued command in the lab shell",
        "check for a missing `done`, `fi` or quote";
    VAGRANTFILE_STEPS: Count(20_000), "number of lines that a Vagrantfile evaluates", "use shorter loops";
    VAGRANTFILE_RANGE: Count(1_000), "length of a range in a Vagrantfile", "create fewer hosts";
    SHELL_SCRIPT: Bytes(4 * MIB), "size of one statement or script of the lab shell", "use smaller here-documents";
    SHELL_DEPTH: Count(32), "nesting depth of the lab shell's loops, substitutions and calls", "use less nesting";
    SHELL_COMMANDS: Count(2_000), "number of commands that one line of the lab shell runs", "use a shorter loop";
    SHELL_TEXT: Bytes(16 * MIB), "size of the words, output and files of one line of the lab shell",
        "print less, or use smaller files";
    SHELL_SESSION: Count(50_000), "number of commands in a session of the lab shell", "begin a new session";
    SHELL_MEMORY: Bytes(64 * MIB), "size of the words, output and files of a session of the lab shell",
        "begin a new session";
    SHELL_HOURS: Count(24), "number of virtual hours that one line of the lab shell takes", "sleep for less time";
    ADDED_HOSTS: Count(30), "number of hosts that the lab shell adds", "list them under `cluster` in a scenario";
    HOSTS: Count(65_534), "number of hosts", "use fewer hosts";
    MANAGERS: Count(1_000), "number of managers", "make the other hosts workers: Docker recommends at most 7 managers";
    ADDRESS_POOLS: Count(1_000), "number of address pools of a swarm", "use fewer and larger pools";
    REPLICAS: Count(1_000_000), "number of replicas of a service", "use fewer replicas";
    TASKS: Count(2_000_000), "number of replicas of all services together",
        "use fewer replicas; a global service counts once for each host";
    FAULTS: Count(2_000_000), "number of hosts and links that the faults of a scenario name",
        "name zones instead of their hosts";
    REPEATED_ENTRIES: Count(100_000), "number of entries that `failures` and `every` add to a timeline",
        "use longer intervals or an earlier `until`; for more failures, run more seeds with `swarm-sim sweep`";
    TRAFFIC_SOURCES: Count(2_500), "number of traffic sources and calls",
        "combine sources that have the same target";
    CLIENTS: Count(100_000), "number of users or clients of a traffic source", "use a `rate` without `clients`";
    ALL_CLIENTS: Count(2_000_000), "number of users and clients of all traffic sources",
        "use a `rate` without `clients`";
    REQUESTS_PER_SECOND: Count(5_000_000), "number of requests in one second",
        "lower `rate`, or let `users` think longer";
    REQUESTS: Count(10_000_000_000), "number of requests in a run", "lower `rate`, or shorten `for`";
    FAST_FORWARD_REQUESTS: Count(1_000_000_000_000), "number of requests in a run with fast-forward",
        "lower `rate`, or shorten `for`";
    RATE_POINTS: Count(200_000), "number of `rates` of a traffic source", "use fewer rows, such as one per hour";
    RATE_COLUMNS: Count(16_384), "number of columns of a load file", "export fewer series";
    DATA_FOLDERS: Count(100), "number of `paths` or `volumes` of an image, or of `shared_folders`",
        "name a folder that contains the others";
    RETRIES: Count(20), "number of retries", "use fewer retries";
    NEEDS: Count(100), "number of needs of an image", "list only what the program cannot do without";
    PROGRAM_MEMORY: Bytes(1024 * 1024 * MIB), "size in the `memory` of an image", "check the unit";
    EXACT_RUN_DAYS: Count(3_660), "number of virtual days of an exact run",
        "end the run earlier, or set `fast_forward: true` under `cluster.settings`";
    RUN_DAYS: Count(36_600), "number of virtual days of a run with fast-forward", "end the run earlier, and run it with more seeds";
    CHECKED_DAYS: Count(100), "number of virtual days of an exact run with `--check`",
        "end the run earlier, or leave out `--check`";
    RUNS: Count(1_000_000), "number of runs of `test`, or seeds of `compare`, `survive` or `storm`",
        "use a shorter range of seeds, or `swarm-sim sweep`";
    SWEEP_RUNS: Count(10_000_000), "number of runs of a sweep, or orders of `survive`",
        "use fewer seeds, values or orders";
    COMBINATIONS: Count(100_000), "number of combinations of `--vary`", "vary fewer parameters, or use fewer values";
    RANGE_VALUES: Count(10_000), "number of values in a range of `--vary`", "use a larger step";
    CONTROLLERS: Count(20), "number of controllers", "test them in several scenarios";
    CONTROLLER_TICKS: Count(10_000), "number of ticks of a controller", "use a longer `every`, or an earlier `until`";
    CONTROLLER_REQUESTS: Count(10_000), "number of requests and sleeps in one tick of a controller",
        "end the tick instead of polling, and look again in the next one";
    CONTROLLER_SECONDS: Count(30), "number of real seconds that the command of a controller takes for one tick",
        "let it do one round and exit: its own `sleep` and timers pass no simulated time";
    CONTROLLER_OUTPUT: Bytes(16 * MIB), "size of what the command of a controller prints in one tick",
        "print less, or redirect its output";
    MISSION_PARTS: Count(100), "number of steps, checks or wrong solutions of a mission", "split the mission";
    SOLUTION_FILE: Bytes(MIB), "size of a solution of a mission", "check that the path names the right file";
    SOLUTION_SECONDS: Count(3_600), "number of virtual seconds that a solution of a mission takes",
        "start again, and wait less";
    SOLUTION_TASKS: Count(1_000), "number of tasks that a solution of a mission asks for", "start again with fewer replicas";
    SOLUTIONS: Count(10_000), "number of solutions that are checked at once", "check them in several parts";
    LEVEL_ORDERS: Count(50), "number of orders of one call of `reconcile`", "return each order once";
    LEVEL_MEMORY: Count(16_000), "number of bytes in the memory of `reconcile`, as JSON", "delete what is no longer needed";
    LEVEL_NAME: Count(60), "number of characters in the name of a container that `reconcile` starts", "use a shorter name";
    LEVEL_ANSWER: Bytes(MIB), "size of a line with which the program of a level answers", "log less";
    LEVEL_SECONDS: Count(10), "number of real seconds that the program of a level takes for one call",
        "look for an endless loop, and flush standard output after each answer";
    JOBS: Count(1_024), "number of parallel jobs", "leave out `--jobs` to use all CPUs";
}

impl Limit {
    /// Returns the value if it is within the limit.
    ///
    /// # Errors
    /// If it is above the maximum.
    pub fn check(&'static self, value: u64) -> Result<u64, Exceeded> {
        if value <= self.max { Ok(value) } else { Err(self.exceeded()) }
    }

    /// The error for a value above the maximum.
    #[must_use]
    pub fn exceeded(&'static self) -> Exceeded {
        Exceeded { limit: self }
    }

    /// Reads to the end of a file, pipe or device, but at most one byte beyond the limit.
    ///
    /// # Errors
    /// If reading fails. If there is more than the maximum, the error has the kind [`io::ErrorKind::FileTooLarge`] and
    /// contains [`Exceeded`].
    pub fn read(&'static self, mut reader: impl Read) -> io::Result<Vec<u8>> {
        // In pieces, because a growing vector would need up to three times the maximum only to find it exceeded.
        let mut pieces = Vec::new();
        let mut size = 0;
        loop {
            let wanted = (self.max + 1 - size).min(MIB);
            let mut piece = Vec::new();
            let length = reader.by_ref().take(wanted).read_to_end(&mut piece)? as u64;
            size = self
                .check(size + length)
                .map_err(|error| io::Error::new(io::ErrorKind::FileTooLarge, error))?;
            piece.shrink_to_fit();
            pieces.push(piece);
            if length < wanted {
                return Ok(pieces.concat());
            }
        }
    }

    /// The maximum with its unit: `4 MiB`, `65534`.
    #[must_use]
    pub fn max_text(&self) -> String {
        match self.unit {
            Unit::Bytes => format!("{} MiB", self.max / MIB),
            Unit::Count => self.max.to_string(),
        }
    }
}

/// A running total that must stay within a limit.
#[derive(Clone, Copy, Debug)]
pub struct Budget {
    limit: &'static Limit,
    used: u64,
}

impl Budget {
    /// A budget of which nothing is used.
    #[must_use]
    pub fn new(limit: &'static Limit) -> Self {
        Budget { limit, used: 0 }
    }

    /// Adds to the total.
    ///
    /// # Errors
    /// If the total is then above the limit. All later calls fail too.
    pub fn spend(&mut self, amount: usize) -> Result<(), Exceeded> {
        self.used = self.used.saturating_add(amount as u64);
        self.limit.check(self.used).map(drop)
    }

    /// True once [`Budget::spend`] has failed.
    #[must_use]
    pub fn is_exceeded(&self) -> bool {
        self.used > self.limit.max
    }
}

/// Input is above a limit. Prints as `the maximum number of hosts is 65534`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Exceeded {
    /// The limit.
    pub limit: &'static Limit,
}

impl Exceeded {
    /// The exceeded limit that caused an error of [`Limit::read`], if one did.
    #[must_use]
    pub fn cause_of(error: &io::Error) -> Option<Self> {
        error.get_ref()?.downcast_ref().copied()
    }

    /// How to stay within the limit.
    #[must_use]
    pub fn help(self) -> &'static str {
        self.limit.help
    }
}

impl fmt::Display for Exceeded {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the maximum {} is {}", self.limit.what, self.limit.max_text())
    }
}

impl std::error::Error for Exceeded {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_documented_limit_equals_its_constant() {
        let page = include_str!("../../../../docs/reference/limits.md");
        let row = |limit: &Limit| format!("| {} | {} |", limit.what, limit.max_text());
        let known: Vec<String> = ALL.iter().map(row).collect();
        let mut count = 0;
        for table in page.split("| what is limited | maximum |").skip(1) {
            // The first two lines are the end of the header, and the rule below it.
            for line in table.lines().skip(2).take_while(|line| line.starts_with('|')) {
                assert!(known.iter().any(|text| text == line), "no limit has this row of the page: {line}");
                count += 1;
            }
        }
        assert!(count >= 20, "only {count} rows are found");
    }

    #[test]
    fn reading_stops_right_above_the_limit() {
        let read = |size| API_REQUEST.read(io::repeat(7).take(size));
        assert!(read(0).expect("it fits").is_empty());
        assert_eq!(read(API_REQUEST.max).expect("it fits").len(), 4 << 20);
        for size in [API_REQUEST.max + 1, u64::MAX] {
            let error = read(size).expect_err("it is too large");
            assert_eq!(Exceeded::cause_of(&error), Some(API_REQUEST.exceeded()));
        }
    }
}
