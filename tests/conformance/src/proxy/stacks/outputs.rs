//! Compares what the real and the simulated client print, without what differs from run to run: ids, ages, the order of
//! lines, and which subnets of the pool were free.
use serde_json::{Map, Value};

use super::recording::CommandResult;

/// The lengths of ids: short ones, those of the swarm, and those of containers and volumes.
const ID_LENGTHS: [usize; 3] = [12, 25, 64];
/// The words of an age such as `less than a second ago`, besides numbers.
const AGE_WORDS: [&str; 10] =
    ["less", "than", "about", "a", "an", "second", "seconds", "minute", "minutes", "hour"];
/// The states of tasks that are replaced again and again. How often depends on the speed of the machine.
const RESTARTED: [&str; 3] = ["Failed", "Rejected", "Complete"];
/// The factor by which the numbers of such tasks may differ.
const RESTARTS_FACTOR: usize = 2;
/// Fields of API objects that differ from run to run.
const VOLATILE: [&str; 7] =
    ["Version", "CreatedAt", "UpdatedAt", "Timestamp", "StartedAt", "CompletedAt", "PID"];

/// The subnets of the default pool in the order in which each side has shown them. Several runs shared one engine, so a
/// recorded run need not begin with the first subnet.
#[derive(Debug, Default)]
pub(super) struct Subnets {
    recorded: Vec<String>,
    simulated: Vec<String>,
}

impl Subnets {
    /// Compares the results of a command. `lists_tasks` is true for `service ps` and its like.
    pub(super) fn compare(
        &mut self,
        recorded: &CommandResult,
        simulated: &CommandResult,
        lists_tasks: bool,
    ) -> Result<(), String> {
        let mut left = lines(&recorded.output, &mut self.recorded);
        let mut right = lines(&simulated.output, &mut self.simulated);
        let is_same = if lists_tasks {
            same_tasks(&left, &right)
        } else {
            // The client creates the objects of a stack in a random order.
            left.sort();
            right.sort();
            left.len() == right.len() && left.iter().zip(&right).all(|(left, right)| same_line(left, right))
        };
        if is_same && recorded.exit == simulated.exit {
            return Ok(());
        }
        Err(format!("{}\n{}", shown("recorded", recorded), shown("simulated", simulated)))
    }
}

fn shown(side: &str, CommandResult { exit, output }: &CommandResult) -> String {
    let lines = output.lines().filter(|line| !line.trim().is_empty());
    format!("{side}: exit code {exit}{}", lines.map(|line| format!("\n  {line}")).collect::<String>())
}

/// The lines that are not empty, in a form that is the same in every run.
fn lines(output: &str, subnets: &mut Vec<String>) -> Vec<String> {
    let lines = output.lines().map(|line| without_age(&without_ids(without_log_fields(line))));
    lines.filter(|line| !line.is_empty()).map(|line| with_numbered_subnets(&line, subnets)).collect()
}

/// The message of a line such as `time="..." level=warning msg="..."`.
fn without_log_fields(line: &str) -> &str {
    let message = line.strip_prefix("time=").and_then(|line| line.split_once(" msg=\"")?.1.strip_suffix('"'));
    message.unwrap_or(line)
}

fn without_ids(text: &str) -> String {
    let is_separator = |c: char| !c.is_ascii_alphanumeric();
    let part = |part: &str| {
        let word = part.trim_end_matches(is_separator);
        let is_id = ID_LENGTHS.contains(&word.len()) && !word.contains(|c: char| c.is_ascii_uppercase());
        if is_id { format!("<id>{}", &part[word.len()..]) } else { part.to_owned() }
    };
    text.split_inclusive(is_separator).map(part).collect()
}

/// The words of a line without ages, and without the mark of an earlier task.
fn without_age(line: &str) -> String {
    let mut words: Vec<&str> = Vec::new();
    for word in line.split_whitespace().filter(|word| *word != r"\_") {
        if word != "ago" {
            words.push(word);
            continue;
        }
        let is_of_age =
            |word: &&str| AGE_WORDS.contains(&&*word.to_lowercase()) || word.parse::<u32>().is_ok();
        words.truncate(words.iter().rposition(|word| !is_of_age(word)).map_or(0, |last| last + 1));
    }
    words.join(" ")
}

fn with_numbered_subnets(line: &str, subnets: &mut Vec<String>) -> String {
    const POOL: &str = "10.0.";
    let mut parts = line.split(POOL);
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let rest = part.trim_start_matches(|c: char| c.is_ascii_digit());
        let subnet = &part[..part.len() - rest.len()];
        let number = subnets.iter().position(|known| known == subnet).unwrap_or_else(|| {
            subnets.push(subnet.to_owned());
            subnets.len() - 1
        });
        text.push_str(&format!("{POOL}{number}{rest}"));
    }
    text
}

fn same_line(recorded: &str, simulated: &str) -> bool {
    match (serde_json::from_str(recorded), serde_json::from_str(simulated)) {
        (Ok(left @ Value::Object(_)), Ok(right @ Value::Object(_))) => compare_objects(&left, &right).is_ok(),
        _ => recorded == simulated,
    }
}

/// True if both tables have the same rows in the same order. Only the number of equal rows of a restart loop may
/// differ.
fn same_tasks(recorded: &[String], simulated: &[String]) -> bool {
    let groups = |rows| <[String]>::chunk_by(rows, |left, right| left == right).collect::<Vec<_>>();
    let (left, right) = (groups(recorded), groups(simulated));
    let is_same = |(left, right): (&&[String], &&[String])| {
        let is_restarted = left[0].split(' ').any(|word| RESTARTED.contains(&word));
        let factor = if is_restarted { RESTARTS_FACTOR } else { 1 };
        left[0] == right[0] && left.len().max(right.len()) <= left.len().min(right.len()) * factor
    };
    left.len() == right.len() && left.iter().zip(&right).all(is_same)
}

/// Compares two objects of the Engine API. The error names the first field that differs.
pub(super) fn compare_objects(recorded: &Value, simulated: &Value) -> Result<(), String> {
    first_difference("", &significant(recorded), &significant(simulated))
}

fn first_difference(path: &str, recorded: &Value, simulated: &Value) -> Result<(), String> {
    if let (Value::Object(left), Value::Object(right)) = (recorded, simulated) {
        let mut keys = left.keys().chain(right.keys());
        return keys
            .try_for_each(|key| first_difference(&format!("{path}.{key}"), &recorded[key], &simulated[key]));
    }
    if recorded == simulated {
        Ok(())
    } else {
        Err(format!("{path}: recorded {recorded}, simulated {simulated}"))
    }
}

/// A value without ids and times, and without fields that mean the same as their absence.
fn significant(value: &Value) -> Value {
    match value {
        Value::Object(fields) => {
            let fields = fields.iter().filter(|(name, _)| !VOLATILE.contains(&name.as_str()));
            let fields = fields.map(|(name, value)| (name.clone(), significant(value)));
            fields.filter(|(name, value)| !is_as_absent(name, value)).collect::<Map<_, _>>().into()
        }
        Value::Array(items) => items.iter().map(significant).collect(),
        Value::String(text) => without_ids(text).into(),
        Value::Null | Value::Bool(_) | Value::Number(_) => value.clone(),
    }
}

fn is_as_absent(name: &str, value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::Object(fields) => fields.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::String(text) => text.is_empty() || (name, text.as_str()) == ("Mode", "vip"),
        Value::Bool(is_set) => name == "NoNewPrivileges" && !is_set,
        Value::Number(_) => false,
    }
}
