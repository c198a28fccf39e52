//! The flags that describe the cluster of a stack file.
use clap::Args;
use from_stack::inputs::stated::ClusterFlags;
use from_stack::words::{cpus as cpus_text, memory as memory_text};
use scenarios::units;

use super::stack::HEADING;
use super::whole_number;

#[derive(Args, Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct ClusterArguments {
    /// Number of managers; overrides x-swarm-sim [default: 3]
    #[arg(long, value_name = "N", value_parser = managers, help_heading = HEADING)]
    pub(crate) managers: Option<u16>,
    /// Number of workers; overrides x-swarm-sim [default: 5]
    #[arg(long, value_name = "N", value_parser = workers, help_heading = HEADING)]
    pub(crate) workers: Option<u16>,
    /// CPUs of each node; overrides x-swarm-sim
    #[arg(long, value_name = "N", value_parser = cpus, help_heading = HEADING)]
    pub(crate) cpus: Option<i64>,
    /// Memory of each node, such as 8g; overrides x-swarm-sim
    #[arg(long, value_name = "SIZE", value_parser = memory, help_heading = HEADING)]
    pub(crate) memory: Option<i64>,
}

impl ClusterArguments {
    /// The names of the flags, which `--set` and `--vary` take too.
    pub(crate) const NAMES: [&str; 4] = ["managers", "workers", "cpus", "memory"];

    pub(crate) fn is_given(self) -> bool {
        self != Self::default()
    }

    pub(crate) fn flags(self) -> ClusterFlags {
        let ClusterArguments { managers, workers, cpus, memory } = self;
        ClusterFlags { managers, workers, nano_cpus: cpus, memory_bytes: memory, resolve_image: None }
    }

    /// The names and values of those that are given.
    pub(crate) fn values(self) -> Vec<(&'static str, String)> {
        let count = |count: Option<u16>| count.map(|count| count.to_string());
        let values = [
            count(self.managers),
            count(self.workers),
            self.cpus.map(cpus_text),
            self.memory.map(memory_text),
        ];
        Self::NAMES.into_iter().zip(values).filter_map(|(name, value)| Some((name, value?))).collect()
    }

    /// Sets the flags that `values` name. Names that are not in [`Self::NAMES`] are ignored.
    pub(crate) fn with(mut self, values: &[(String, String)]) -> Result<Self, String> {
        for (name, value) in values {
            let invalid = |problem: String| format!("invalid value for {name}: {problem}");
            let was_given = match name.as_str() {
                "managers" => self.managers.replace(managers(value).map_err(invalid)?).is_some(),
                "workers" => self.workers.replace(workers(value).map_err(invalid)?).is_some(),
                "cpus" => self.cpus.replace(cpus(value).map_err(invalid)?).is_some(),
                "memory" => self.memory.replace(memory(value).map_err(invalid)?).is_some(),
                _ => false,
            };
            if was_given {
                return Err(format!("{name} is given twice"));
            }
        }
        Ok(self)
    }
}

fn managers(text: &str) -> Result<u16, String> {
    whole_number(1, 99)(text)
}

fn workers(text: &str) -> Result<u16, String> {
    whole_number(0, 10_000)(text)
}

fn cpus(text: &str) -> Result<i64, String> {
    units::cpus(text).map_err(|error| error.to_string())
}

fn memory(text: &str) -> Result<i64, String> {
    units::size(text).map_err(|error| error.to_string())
}
