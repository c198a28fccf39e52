//! What people paste from a terminal: the tables of `service ps`, `service ls` and `node ls`, `docker info`, and errors.
//!
//! Rows are recognized by their words and not by their columns, because chats and web pages drop headers and spaces.
mod sources;

use std::collections::BTreeSet;
use std::time::{Duration, SystemTime};

use docker_api::{ManagerStatus, Node, Service, Task};
use scenarios::parse::any_size;
use sim_core::kernel::SortIndirect;
use sim_core::model::TaskState;

use self::sources::{Source, pieces};
use crate::engine::LocalEngine;
use crate::errors::{ErrorClass, completed, readable_error};
use crate::{Dump, DumpFile};

/// The moment from which the ages in a table count back. Any would do.
const NOW: Duration = Duration::from_secs(4_000_000_000);
/// How much of a line is read.
const LINE_BYTES_MAX: usize = 4096;

/// What a pasted text shows.
#[derive(Clone, Debug, Default)]
pub struct Pasted {
    /// Nodes, whose IDs are their hostnames where those differ, and tasks. Specs have only a name and an image.
    pub dump: Dump,
    /// What `docker info` shows.
    pub engine: LocalEngine,
    /// Services with their numbers of running and wanted tasks.
    pub counts: Vec<(String, u64, u64)>,
    /// The readable parts of the errors outside tables, one for each class.
    pub errors: Vec<(ErrorClass, String)>,
    /// True if a list of nodes follows the error that there is no leader.
    pub had_no_leader: bool,
    /// The state in the last line of a client's progress, unless the service has converged after it. Failed if it has seen a task fail.
    pub waiting_state: Option<TaskState>,
    /// The versions of engines in `docker version`, `docker info` and `node ls`.
    pub engine_versions: BTreeSet<String>,
}

/// True if a file is a table, the `info` or an error of docker, and so neither a scenario, a stack file nor a dump.
#[must_use]
pub fn is_docker_output(contents: &[u8]) -> bool {
    let start = &contents[..contents.len().min(4 * LINE_BYTES_MAX)];
    let text = String::from_utf8_lossy(start).replace(['\0', '\u{feff}', '\u{fffd}', '"'], "");
    let is_ours = |line: &str| {
        ["services:", "cluster:", "name:", "version:", "timeline:", "{", "[{"]
            .iter()
            .any(|key| line.trim_start().starts_with(key))
    };
    let is_read = || Pasted::read(text.as_bytes()).is_some();
    !lines(&text).any(is_ours)
        && is_read()
        && scenarios::keys(contents)
            .is_none_or(|keys| !keys.iter().any(|key| key == "services" || key == "cluster"))
}

impl Pasted {
    /// Reads a text in UTF-8 or UTF-16. None if it has nothing that is known.
    #[must_use]
    pub fn read(contents: &[u8]) -> Option<Self> {
        Self::of_text(&decoded(contents))
    }

    /// Reads files that are no dump. None if they have nothing that is known, or are a damaged dump, whose error helps more.
    #[must_use]
    pub fn read_files(files: &[DumpFile]) -> Option<Self> {
        let text = files.iter().map(|file| decoded(&file.contents)).collect::<Vec<_>>().join("\n");
        let has_objects = ["\"TaskTemplate\"", "\"Description\""].iter().any(|key| text.contains(key));
        Self::of_text(&text).filter(|pasted| pasted.has_table() || !has_objects)
    }

    fn has_table(&self) -> bool {
        self.dump.nodes.len() + self.dump.tasks.len() + self.counts.len() > 0
    }

    fn of_text(text: &str) -> Option<Self> {
        let pieces = pieces(text);
        let mut pasted = Pasted::default();
        let mut tasks = Vec::new();
        let mut previous: &[&str] = &[];
        let mut is_previous_read = true;
        let lines = unwrapped(pieces.iter().map(|(source, line)| (*source, words_of(line))));
        for (source, words) in &lines {
            // Only an error goes on in the next line. Other lines could make up one together.
            let is_continued =
                !is_previous_read && previous.iter().any(|word| word.to_lowercase().starts_with("error"));
            let read = match source {
                Source::Engine | Source::Application => pasted.error(*source, words).or(Some(())),
                Source::Client | Source::Unknown => TaskRow::read(words)
                    .map(|task| tasks.push(task))
                    .or_else(|| pasted.node(words))
                    .or_else(|| pasted.count(words, &mut tasks))
                    .or_else(|| pasted.version(previous, words))
                    .or_else(|| pasted.info(words))
                    .or_else(|| pasted.progress(words))
                    .or_else(|| pasted.error(*source, words))
                    .or_else(|| is_continued.then(|| pasted.error(*source, &[previous, words].concat()))?),
            };
            (previous, is_previous_read) = (words, read.is_some());
        }
        pasted.add_tasks(tasks);
        let has_other = !pasted.engine.state.is_empty()
            || !pasted.errors.is_empty()
            || !pasted.engine_versions.is_empty();
        (pasted.has_table() || has_other || pasted.waiting_state.is_some()).then_some(pasted)
    }

    /// Reads a line as an error outside a table. None if it has no error that its source can mean.
    fn error(&mut self, source: Source, words: &[&str]) -> Option<()> {
        let error = error_text(words);
        let class = source.class_of(&error)?;
        if self.errors.iter().all(|(known, _)| *known != class) {
            self.errors.push((class, readable_error(&error)));
        }
        Some(())
    }

    /// Reads the version of an engine in `docker version` or `docker info`. None if the line is something else.
    fn version(&mut self, previous: &[&str], words: &[&str]) -> Option<()> {
        let ((["Engine:"], ["Version:", version]) | (_, ["Server", "Version:", version])) = (previous, words)
        else {
            return None;
        };
        self.engine_versions.insert((*version).to_owned());
        Some(())
    }

    /// Reads a line that the client prints while it waits for tasks. None if the line is something else, or has an error.
    fn progress(&mut self, words: &[&str]) -> Option<()> {
        self.waiting_state = match words {
            ["verify:", "Detected", "task", "failure"] => Some(TaskState::Failed),
            ["verify:", ..] => None,
            [replica, state, bar @ ..]
                if replica.ends_with(':') && bar.first().is_some_and(|bar| bar.starts_with('[')) =>
            {
                Some(TaskState::from_name(state)?)
                    .filter(|state| *state < TaskState::Running)
                    .or(self.waiting_state)
            }
            _ => return None,
        };
        Some(())
    }

    /// Reads a row of `node ls`, which replaces an earlier row for that node. None if the line is something else.
    fn node(&mut self, words: &[&str]) -> Option<()> {
        let at = words.windows(2).position(|pair| {
            ["Ready", "Down", "Unknown", "Disconnected"].contains(&pair[0])
                && ["Active", "Pause", "Drain"].contains(&pair[1])
        })?;
        let mut node = Node { id: words[0].to_owned(), ..Node::default() };
        node.description.hostname = (*words[..at].iter().rfind(|word| **word != "Accepted")?).to_owned();
        node.status.state = words[at].to_lowercase();
        node.spec.availability = words[at + 1].to_lowercase();
        let version = words[at + 2..].last().filter(|word| word.starts_with(|c: char| c.is_ascii_digit()));
        self.engine_versions.extend(version.map(|version| (*version).to_owned()));
        // The last column may be cut off.
        let start =
            words.get(at + 2).map(|word| word.trim_end_matches(['…', '.'])).filter(|word| !word.is_empty());
        if let Some(status) = ["Leader", "Reachable", "Unreachable"]
            .iter()
            .find(|status| start.is_some_and(|start| status.starts_with(start)))
        {
            let manager = ManagerStatus {
                leader: *status == "Leader",
                reachability: status.to_lowercase(),
                ..ManagerStatus::default()
            };
            node.manager_status = Some(manager);
            node.spec.role = "manager".to_owned();
        }
        self.dump.nodes.retain(|known| {
            (&known.id, &known.description.hostname) != (&node.id, &node.description.hostname)
        });
        // The table would not have been printed if an earlier such error still held.
        let errors = self.errors.len();
        self.errors.retain(|(class, _)| *class != ErrorClass::NoLeader);
        self.had_no_leader |= self.errors.len() < errors;
        self.dump.nodes.push(node);
        Some(())
    }

    /// Reads a row of `service ls`, which had no mode before Docker 1.13. None if the line is something else. If all
    /// replicas run an image that no earlier row of the service has, those rows are outdated, and are removed from `tasks`.
    fn count(&mut self, words: &[&str], tasks: &mut Vec<TaskRow>) -> Option<()> {
        let (name, count) = match words.iter().position(|word| ["replicated", "global"].contains(word)) {
            Some(at) => (words.get(at.checked_sub(1)?)?, words.get(at + 1)?),
            None => words.get(1).zip(words.get(2)).filter(|_| is_id(words[0]))?,
        };
        let (running, wanted) = count.split_once('/')?;
        let row = ((*name).to_owned(), running.parse().ok()?, wanted.parse().ok()?);
        let image =
            words.iter().skip_while(|word| *word != count).nth(1).filter(|word| !word.starts_with('('));
        let has_image = |task_row: &TaskRow| {
            let task_image = task_row.task.spec.container_spec.image.trim_end_matches('…');
            image.is_none_or(|image| image.starts_with(task_image) || task_image.starts_with(image))
        };
        if row.1 == row.2 && !tasks.iter().filter(|task_row| task_row.task.service_id == *name).any(has_image)
        {
            tasks.retain(|task_row| task_row.task.service_id != *name);
        }
        self.counts.retain(|(known, ..)| known != name);
        self.counts.push(row);
        Some(())
    }

    /// Reads a line of `docker info`. None if the line is something else.
    fn info(&mut self, words: &[&str]) -> Option<()> {
        let engine = &mut self.engine;
        match words {
            ["Swarm:", state @ ("active" | "inactive" | "pending" | "error" | "locked")] => {
                *engine = LocalEngine { state: (*state).to_owned(), ..LocalEngine::default() }
            }
            _ if engine.state.is_empty() || !engine.name.is_empty() => return None,
            ["Error:", error @ ..] => engine.error = readable_error(&error.join(" ")),
            ["Is", "Manager:", answer] => engine.is_manager = *answer == "true",
            ["Node", "Address:", address] => engine.address = address.parse().ok(),
            ["Name:", name] => (*name).clone_into(&mut engine.name),
            [address] => engine.managers.push(address.parse().ok()?),
            _ => return None,
        }
        Some(())
    }

    /// Turns the rows of all task tables into the tasks and services of the dump.
    fn add_tasks(&mut self, mut rows: Vec<TaskRow>) {
        self.drop_outdated_rows(&mut rows);
        self.add_dated_tasks(&mut rows);
        self.add_services(rows);
        self.dump.taken_at = Some(SystemTime::UNIX_EPOCH + NOW);
    }

    /// Removes rows that a later table repeats, and rows of replicas that are no longer wanted.
    fn drop_outdated_rows(&self, rows: &mut Vec<TaskRow>) {
        let mut seen = BTreeSet::new();
        rows.reverse();
        rows.retain(|row| !is_id(&row.id) || seen.insert(row.id.clone()));
        rows.reverse();
        // Docker shows the ID of a node that was removed. What a global service had there is over.
        let has_names = rows.iter().any(|row| !row.task.node_id.is_empty() && !is_id(&row.task.node_id));
        rows.retain(|row| {
            !(has_names
                && is_id(&row.task.node_id)
                && row.name.ends_with(&row.task.node_id)
                && row.task.desired_state == "shutdown")
        });
        // A slot that has ended is a leftover if the others are all that `service ls` asks for.
        let live: BTreeSet<(String, String)> = rows
            .iter()
            .filter(|row| row.task.desired_state != "shutdown")
            .map(|row| (row.task.service_id.clone(), row.name.clone()))
            .collect();
        for (name, _, wanted) in self.counts.iter().filter(|(_, running, wanted)| running == wanted) {
            let of_service =
                live.range((name.clone(), String::new())..).take_while(|(service, _)| service == name);
            let slots: BTreeSet<&String> = of_service.map(|(_, slot)| slot).collect();
            if slots.len() as u64 >= *wanted {
                rows.retain(|row| row.task.service_id != *name || slots.contains(&row.name));
            }
        }
    }

    /// Adds a task for each row. Tables lack the time of creation, so that is taken to be when the task before it ended.
    fn add_dated_tasks(&mut self, rows: &mut [TaskRow]) {
        // By replica, with its newest task first.
        rows.sort_indirect_by(|left, right| {
            (&left.name, left.task.desired_state == "shutdown", left.age).cmp(&(
                &right.name,
                right.task.desired_state == "shutdown",
                right.age,
            ))
        });
        let stamp =
            |age| humantime::format_rfc3339(SystemTime::UNIX_EPOCH + NOW.saturating_sub(age)).to_string();
        let mut created = Duration::ZERO;
        for (index, row) in rows.iter().enumerate() {
            let is_newest = index == 0 || rows[index - 1].name != row.name;
            let before = rows.get(index + 1).filter(|before| before.name == row.name).unwrap_or(row);
            created = before.age.max(if is_newest { row.age } else { created + Duration::from_nanos(1) });
            let mut task = Task { created_at: stamp(created), ..row.task.clone() };
            task.status.timestamp = stamp(row.age);
            let nodes = self.dump.nodes.iter().filter(|node| node.description.hostname == task.node_id);
            // Of two nodes with one hostname, the one that is Down has the tasks whose end was never reported.
            let is_stale = task.desired_state == "shutdown" && task.status.state == "running";
            if let Some(node) = nodes.max_by_key(|node| (node.status.state == "ready") != is_stale) {
                task.node_id.clone_from(&node.id);
            }
            self.dump.tasks.push(task);
        }
    }

    /// Adds a service for each name in the rows, with the image of its newest task.
    fn add_services(&mut self, mut rows: Vec<TaskRow>) {
        rows.sort_indirect_by_key(|row| (row.task.desired_state == "shutdown", row.age));
        let mut seen = BTreeSet::new();
        let jobs: BTreeSet<&String> = self
            .dump
            .tasks
            .iter()
            .filter(|task| task.desired_state == "complete")
            .map(|task| &task.service_id)
            .collect();
        for TaskRow { task, .. } in rows.into_iter().filter(|row| seen.insert(row.task.service_id.clone())) {
            let mut service = Service { id: task.service_id.clone(), ..Service::default() };
            let is_job = jobs.contains(&task.service_id);
            service.spec.mode.replicated_job = is_job.then(Default::default);
            service.spec.mode.global = (task.slot == 0 && !is_job).then(Default::default);
            service.spec.name = task.service_id;
            service.spec.task_template = task.spec;
            self.dump.services.push(service);
        }
    }
}

fn decoded(contents: &[u8]) -> String {
    any_size(contents).map_or_else(|| String::from_utf8_lossy(contents).into_owned(), String::from)
}

/// The lines of a text, whether they end with LF, CRLF or a lone CR. Some may be empty.
fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.split(['\n', '\r'])
}

/// The words of a line, without the marks of tables and quotations.
fn words_of(line: &str) -> Vec<&str> {
    let end = (0..=line.len().min(LINE_BYTES_MAX)).rfind(|end| line.is_char_boundary(*end)).unwrap_or(0);
    line[..end]
        .split_whitespace()
        .filter(|word| !["\\_", "\\\\_", "_", "*", "|", ">"].contains(word))
        .collect()
}

/// Joins the lines of each row of tasks that a terminal has wrapped.
fn unwrapped<'a>(lines: impl Iterator<Item = (Source, Vec<&'a str>)>) -> Vec<(Source, Vec<&'a str>)> {
    const WORDS_MAX: usize = 200;
    let quotes =
        |words: &[&str]| words.iter().map(|word| word.matches(['"', '“', '”']).count()).sum::<usize>();
    let mut rows: Vec<(Source, Vec<&str>)> = Vec::new();
    for (source, line) in lines.filter(|(_, line)| !line.is_empty()) {
        let is_continued = |row: &&mut Vec<&str>| match row[..] {
            [id, name] | [id, name, _] if is_id(id) && name.contains('.') => {
                TaskRow::read(&[&row[..], &line].concat()).is_some()
            }
            _ if row.len() > WORDS_MAX || TaskRow::read(row).is_none() || TaskRow::read(&line).is_some() => {
                false
            }
            _ if quotes(row) == 0 => line[0].starts_with(['"', '“']),
            _ => quotes(row) % 2 == 1 && quotes(&line) > 0,
        };
        match rows.last_mut().map(|(_, row)| row).filter(is_continued) {
            Some(row) => row.extend(line),
            None => rows.push((source, line)),
        }
    }
    rows
}

/// A row of `service ps`, `stack ps` or `node ps`.
struct TaskRow {
    id: String,
    name: String,
    age: Duration,
    task: Task,
}

impl TaskRow {
    fn read(words: &[&str]) -> Option<Self> {
        let is_state = |word: &&str| {
            word.starts_with(char::is_uppercase)
                && (TaskState::from_name(&word.to_lowercase()).is_some() || *word == "Allocated")
        };
        let at = words.windows(2).position(|pair| pair.iter().all(is_state))?;
        let (id, name, image, node) = match words[..at] {
            [id, name, image, node] => (id, name, image, node),
            [name, image, node] if name.contains('.') => ("", name, image, node),
            [id, name, image] => (id, name, image, ""),
            [name, image] => ("", name, image, ""),
            _ => return None,
        };
        let name = name.trim_start_matches(['\\', '_']);
        // An image is in the first column only if the line is the rest of a row.
        if name.contains([':', '@', '/']) {
            return None;
        }
        let mut parts = name.split('.');
        let mut task =
            Task { service_id: parts.next()?.to_owned(), node_id: node.to_owned(), ..Task::default() };
        let replica = parts.next().unwrap_or(node);
        task.slot = replica.parse().unwrap_or(0);
        image.clone_into(&mut task.spec.container_spec.image);
        task.desired_state = words[at].to_lowercase();
        task.status.state = words[at + 1].to_lowercase();
        let rest = &words[at + 2..];
        let (age, rest) = rest.split_at(rest.iter().position(|word| *word == "ago").map_or(0, |end| end + 1));
        if task.status.state != "running" {
            task.status.err = readable_error(&error_text(rest));
        }
        Some(TaskRow {
            id: id.to_owned(),
            name: format!("{}.{replica}", task.service_id),
            age: read_age(age),
            task,
        })
    }
}

/// True if a word looks like the ID of a swarm object, in its short or its full form.
pub(crate) fn is_id(word: &str) -> bool {
    [12, 25].contains(&word.len())
        && word.bytes().all(|byte| byte.is_ascii_digit() || byte.is_ascii_lowercase())
}

/// `3 minutes ago` or `about an hour ago`. Zero if it is cut off.
fn read_age(words: &[&str]) -> Duration {
    const DAY: u64 = 24 * 60 * 60;
    let units = [
        ("second", 1),
        ("minute", 60),
        ("hour", 3600),
        ("day", DAY),
        ("week", 7 * DAY),
        ("month", 30 * DAY),
        ("year", 365 * DAY),
    ];
    let [.., count, unit, _] = words else { return Duration::ZERO };
    let seconds =
        units.into_iter().find(|(name, _)| unit.starts_with(name)).map_or(0, |(_, seconds)| seconds);
    Duration::from_secs(seconds * u64::from(count.parse::<u16>().unwrap_or(1)))
}

/// An error without its quotes, and without the ports that follow it.
fn error_text(words: &[&str]) -> String {
    let text = words.iter().copied().filter(|word| !word.starts_with("*:")).collect::<Vec<_>>().join(" ");
    let text = text.trim_matches(['"', '“', '”', '`']);
    text.strip_suffix(['…', '\u{fffd}'])
        .or(text.strip_suffix("..."))
        .map_or_else(|| text.to_owned(), completed)
}
