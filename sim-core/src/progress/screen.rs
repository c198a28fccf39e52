//! The terminal of a waiting client: labelled lines that are updated in place.

use std::fmt;

use super::ServiceProgress;
use crate::model::TaskState;

/// Characters of the longest state that is shown.
const STATE_WIDTH: usize = 9;
/// Characters between the brackets of a full bar, without its head.
const BAR_WIDTH: u64 = 50;
/// Characters of an error that fit on a line.
const ERROR_WIDTH: usize = 75;

/// Lines in the order of their first appearance.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Screen {
    lines: Vec<(String, Line)>,
}

/// What a line shows. It is written several times a second, but rarely read, so its text is made when it is read.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Line {
    Text(String),
    /// A text and a progress bar.
    Bar {
        text: String,
        current: u64,
        total: u64,
    },
    /// The state of a task, and a bar that is full at the state with this number.
    Task(TaskState, u64),
}

impl Screen {
    /// Writes the line with this label, and replaces its previous text.
    pub(super) fn write(&mut self, label: &str, text: impl Into<String>) {
        self.put(label, Line::Text(text.into()));
    }

    /// Writes a line with a progress bar.
    pub(super) fn write_bar(&mut self, label: &str, text: impl Into<String>, current: u64, total: u64) {
        self.put(label, Line::Bar { text: text.into(), current, total });
    }

    /// Writes the progress of a task: its error, or its state with a bar. `last` is the number of the state
    /// at which the bar is full.
    pub(super) fn write_task(&mut self, label: &str, state: TaskState, error: &str, last: u64) {
        let line = if error.is_empty() { Line::Task(state, last) } else { Line::Text(shortened(error)) };
        self.put(label, line);
    }

    fn put(&mut self, label: &str, line: Line) {
        match self.lines.iter_mut().find(|(known, _)| known == label) {
            Some((_, old)) => *old = line,
            None => self.lines.push((label.to_owned(), line)),
        }
    }

    /// The current lines.
    pub(super) fn lines(&self) -> impl Iterator<Item = String> {
        self.lines.iter().map(|(label, text)| {
            let line = if label.is_empty() { text.to_string() } else { format!("{label}: {text}") };
            line.trim_end().to_owned()
        })
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Line::Text(text) => text.fmt(f),
            Line::Bar { text, current, total } => write!(f, "{text} {}", bar(*current, *total)),
            Line::Task(state, last) => {
                let current = number(*state).unwrap_or(0);
                write!(f, "{:<STATE_WIDTH$} {}", state.name().to_lowercase(), bar(current, *last))
            }
        }
    }
}

impl ServiceProgress {
    /// Its [`lines`](Self::lines) without progress bars, and without those of tasks that are running or complete.
    pub fn notable_lines(&self) -> impl Iterator<Item = &str> {
        let settled = [TaskState::Running, TaskState::Complete]
            .map(|state| format!(": {}", state.name().to_lowercase()));
        let lines = self.lines.iter().map(|line| without_bar(line));
        lines.filter(move |line| !line.is_empty() && !settled.iter().any(|state| line.ends_with(state)))
    }
}

fn without_bar(line: &str) -> &str {
    let is_bar = |bar: &str| bar.trim_matches(['=', '>', ' ']) == "]";
    line.rsplit_once(" [").filter(|(_, bar)| is_bar(bar)).map_or(line, |(text, _)| text.trim_end())
}

fn bar(current: u64, total: u64) -> String {
    let filled = (current * 100).checked_div(total).unwrap_or(0) * BAR_WIDTH / 100;
    let bar = format!("{:=<1$}>", "", filled as usize);
    format!("[{bar:<width$}]", width = BAR_WIDTH as usize + 1)
}

/// The client's own number for a state; none for states that it does not know. Number 2 belonged to a state
/// that SwarmKit no longer has.
pub(super) fn number(state: TaskState) -> Option<u64> {
    Some(match state {
        TaskState::New => 1,
        TaskState::Pending => 3,
        TaskState::Assigned => 4,
        TaskState::Accepted => 5,
        TaskState::Preparing => 6,
        TaskState::Ready => 7,
        TaskState::Starting => 8,
        TaskState::Running => 9,
        TaskState::Complete => 10,
        TaskState::Shutdown => 11,
        TaskState::Failed => 12,
        TaskState::Rejected => 13,
        TaskState::Remove | TaskState::Orphaned => return None,
    })
}

fn shortened(error: &str) -> String {
    let line = error.replace('\n', " ");
    if line.chars().count() <= ERROR_WIDTH {
        return line;
    }
    line.chars().take(ERROR_WIDTH - 1).chain(['…']).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_written_over_and_keeps_its_place() {
        let mut screen = Screen::default();
        screen.write("overall progress", "0 out of 2 tasks");
        screen.write_task("1/2", TaskState::New, "", 9);
        screen.write_task("2/2", TaskState::Rejected, &"no such image\n".repeat(9), 9);
        screen.write("", "job complete");
        screen.write_task("1/2", TaskState::Starting, "", 9);
        screen.write("overall progress", "1 out of 2 tasks");
        let lines: Vec<String> = screen.lines().collect();
        let expected = [
            "overall progress: 1 out of 2 tasks",
            "1/2: starting  [============================================>      ]",
            "2/2: no such image no such image no such image no such image no such image no s…",
            "job complete",
        ];
        assert_eq!(lines, expected);
    }

    #[test]
    fn bars_begin_empty_and_end_full() {
        let mut screen = Screen::default();
        screen.write_bar("job progress", "0 out of 3 complete", 0, 3);
        screen.write_task("1/3", TaskState::Running, "", 9);
        let lines: Vec<String> = screen.lines().collect();
        assert_eq!(lines[0], format!("job progress: 0 out of 3 complete [>{}]", " ".repeat(50)));
        assert_eq!(lines[1], format!("1/3: running   [{}>]", "=".repeat(50)));
    }
}
