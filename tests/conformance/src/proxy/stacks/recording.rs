//! A recorded run on a single engine: files, commands with their output, and answers of the Engine API.
use serde::Deserialize;
use serde_json::{Map, Value};

/// The latest time of a step: an hour.
const MS_MAX: u64 = 3_600_000;
/// The CPUs of the host, unless the variant names another number.
const USUAL_CPUS: u32 = 2;

/// One line of a recording.
#[derive(Debug, Deserialize)]
pub(super) struct StackRecording {
    /// The name of the case. It only labels the report.
    pub(super) case: String,
    /// How the run differs from others of its case, in words.
    #[serde(default)]
    pub(super) variant: String,
    steps: Vec<Map<String, Value>>,
}

/// Something that was done or seen.
#[derive(Debug)]
pub(super) struct Step {
    /// Milliseconds since the start of the run. None for a file.
    pub(super) ms: Option<u64>,
    pub(super) kind: StepKind,
}

/// What a step does, with its recorded result.
#[derive(Debug)]
pub(super) enum StepKind {
    /// A file is written beside the client.
    File { name: String, content: String },
    /// A command line, without `docker`.
    Command { line: String, result: CommandResult },
    /// A request of the Engine API.
    Post { path: String, body: Value, answer: Value },
    /// Names are looked up in turn inside a container, and then the state of a task is read.
    Lookups { names: Vec<String>, answers: Vec<String>, task: String },
    /// The last list was repeated until it had changed, which the text describes.
    Seen(String),
    /// Objects of the Engine API, each under a key that says what it is.
    Objects(Map<String, Value>),
}

/// The exit code of a command, and what it printed to both of its outputs.
#[derive(Clone, Debug, Default)]
pub(super) struct CommandResult {
    pub(super) exit: u8,
    pub(super) output: String,
}

impl StackRecording {
    /// The steps in order.
    pub(super) fn steps(&self) -> Result<Vec<Step>, String> {
        if self.steps.is_empty() {
            return Err("the run has no steps".to_owned());
        }
        let step = |(index, keys): (usize, &Map<String, Value>)| {
            Step::read(keys.clone()).map_err(|problem| format!("step {}: {problem}", index + 1))
        };
        self.steps.iter().enumerate().map(step).collect()
    }

    /// The CPUs of the host: `4 CPUs` in the variant.
    pub(super) fn cpus(&self) -> u32 {
        let words: Vec<&str> = self.variant.split_whitespace().collect();
        let counts = words.windows(2).filter(|pair| pair[1].starts_with("CPU"));
        counts.filter_map(|pair| pair[0].parse().ok()).next().unwrap_or(USUAL_CPUS)
    }

    /// The paths that an image declares as volumes: `the image vol:1 has VOLUME /data` in the variant.
    pub(super) fn volumes_of(&self, image: &str) -> Vec<&str> {
        let words: Vec<&str> = self.variant.split([' ', ',', ';']).collect();
        let declared = words.windows(4).filter(|words| words[..3] == [image, "has", "VOLUME"]);
        declared.map(|words| words[3]).collect()
    }
}

impl Step {
    fn read(mut keys: Map<String, Value>) -> Result<Self, String> {
        if keys.contains_key("file") {
            let kind =
                StepKind::File { name: take(&mut keys, "file")?, content: take(&mut keys, "content")? };
            return Ok(Step { ms: None, kind });
        }
        let ms: u64 = take(&mut keys, "ms")?;
        if ms > MS_MAX {
            return Err(format!("ms: {ms} is more than can be replayed"));
        }
        let keys = &mut keys;
        let kind = if keys.contains_key("docker") {
            let result = CommandResult { exit: take(keys, "exit")?, output: take(keys, "output")? };
            StepKind::Command { line: take(keys, "docker")?, result }
        } else if keys.contains_key("post") {
            StepKind::Post {
                path: take(keys, "post")?,
                body: take(keys, "body")?,
                answer: take(keys, "answer")?,
            }
        } else if keys.contains_key("lookups_of") {
            let (names, answers): (Vec<String>, Vec<String>) =
                (take(keys, "lookups_of")?, take(keys, "answers")?);
            if names.len() != answers.len() {
                return Err("there must be one answer for each name".to_owned());
            }
            StepKind::Lookups { names, answers, task: take(keys, "task")? }
        } else if keys.contains_key("seen") {
            StepKind::Seen(take(keys, "seen")?)
        } else {
            // It only says when the objects were read.
            keys.remove("dump");
            StepKind::Objects(std::mem::take(keys))
        };
        Ok(Step { ms: Some(ms), kind })
    }

    /// The step in a few words.
    pub(super) fn title(&self) -> String {
        match &self.kind {
            StepKind::File { name, .. } => format!("the file {name}"),
            StepKind::Command { line, .. } => format!("docker {line}"),
            StepKind::Post { path, .. } => format!("POST {path}"),
            StepKind::Lookups { names, .. } => format!("look-ups of {}", names.join(", ")),
            StepKind::Seen(text) => text.clone(),
            StepKind::Objects(objects) => objects.keys().cloned().collect::<Vec<_>>().join(", "),
        }
    }
}

fn take<T: serde::de::DeserializeOwned>(keys: &mut Map<String, Value>, key: &str) -> Result<T, String> {
    let value = keys.remove(key).ok_or_else(|| format!("missing key `{key}`"))?;
    serde_json::from_value(value).map_err(|error| format!("{key}: {error}"))
}
