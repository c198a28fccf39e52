//! Both stories on a terminal: in two columns, or in one with the system in front of each line.
use reports::{Text, Tone, counted, width};
use sim_core::kernel::SimTime;

use super::{GAP, wrap};
use crate::Comparison;
use crate::words::{Line, System, Weight, rounded, time};

/// A narrower terminal gets one column.
const TWO_COLUMNS_MIN: usize = 90;
/// The most lines of the whole story, and the most rows of the brief one.
const LINES_MAX: usize = 60;
const BRIEF_ROWS_MAX: usize = 12;

/// The rows of each moment of a story.
struct Layout<'a> {
    /// The width of the times.
    indent: usize,
    /// The width of each system's column. `None` if both share one.
    column: Option<usize>,
    moments: Vec<(&'a [Line], Vec<String>)>,
}

impl<'a> Layout<'a> {
    fn new(lines: &'a [Line], columns: usize, wants_two_columns: bool) -> Self {
        let shown = &lines[..lines.len().min(LINES_MAX)];
        let indent = shown.iter().map(|line| time(shown_at(line)).len()).max().unwrap_or(0) + 2;
        let room = columns - indent - 2;
        let column = (wants_two_columns && columns >= TWO_COLUMNS_MIN).then_some((room - GAP) / 2);
        let is_same_moment = |previous: &Line, next: &Line| {
            shown_at(previous) == shown_at(next) && !previous.is_input() && !next.is_input()
        };
        let rows = |moment: &[Line]| match column {
            _ if moment[0].is_input() => vec![truncate(&moment[0].text, room)],
            Some(column) => two_columns(moment, column),
            None => moment.iter().flat_map(|line| one_column(line, room)).collect(),
        };
        Layout {
            indent,
            column,
            moments: shown.chunk_by(is_same_moment).map(|moment| (moment, rows(moment))).collect(),
        }
    }

    fn height(&self) -> usize {
        self.moments.iter().map(|(_, rows)| rows.len()).sum()
    }

    fn write(&self, text: &mut Text) {
        let indent = self.indent;
        let mut latest = None;
        if let Some(column) = self.column {
            let before = indent + 2;
            let version = kubernetes::VERSION;
            text.push(
                Tone::Heading,
                format!("{:before$}{:column$}{:GAP$}Kubernetes {version}", "", "Swarm", ""),
            );
            text.end_line();
        }
        for (moment, rows) in &self.moments {
            for row in rows {
                let at = Some(shown_at(&moment[0])).filter(|at| latest < Some(*at));
                latest = latest.max(at);
                text.push(Tone::Faint, format!("{:>indent$}  ", at.map(time).unwrap_or_default()));
                text.push(moment[0].tone, row);
                text.end_line();
            }
        }
    }
}

impl Comparison {
    /// The brief story is about the services of the verdict. Until it fits, it gives up its second column, then its helpful
    /// lines, and then its end.
    pub(super) fn write_story(&self, text: &mut Text, columns: usize) {
        let services = self.differences().into_iter().map(|metric| self.service_of(metric)).collect();
        let stories = match self.has_details {
            true => vec![self.story()],
            false => [Weight::Helpful, Weight::Main]
                .map(|min_weight| self.brief_story(&services, min_weight))
                .into(),
        };
        let mut layouts = stories.iter().flat_map(|lines| {
            [true, false].map(|wants_two_columns| (lines, Layout::new(lines, columns, wants_two_columns)))
        });
        let fitting = layouts.find(|(_, layout)| self.has_details || layout.height() <= BRIEF_ROWS_MAX);
        let (lines, layout) = fitting.unwrap_or_else(|| {
            let lines = &stories[stories.len() - 1];
            let mut layout = Layout::new(lines, columns, false);
            while layout.height() > BRIEF_ROWS_MAX && layout.moments.len() > 2 {
                layout.moments.pop();
            }
            (lines, layout)
        });
        layout.write(text);
        let omitted = lines.len() - layout.moments.iter().map(|(moment, _)| moment.len()).sum::<usize>();
        if let Some(last) = lines.last().filter(|_| omitted > 0) {
            let more = counted(omitted as u64, "more line");
            let until = time(shown_at(last));
            let hint = if self.has_details { ", which --format json has" } else { "" };
            text.push(Tone::Faint, format!("{:1$}  and {more} until {until}{hint}\n", "", layout.indent));
        }
    }
}

/// The time that is printed for a line. Reactions are rounded to seconds, while inputs keep their tenths.
fn shown_at(line: &Line) -> SimTime {
    if line.is_input() { line.at } else { rounded(line.at) }
}

/// Shortens a line to at most `columns` characters, with `...` at the cut.
fn truncate(line: &str, columns: usize) -> String {
    if line.chars().count() <= columns {
        line.to_owned()
    } else {
        line.chars().take(columns - 3).chain("...".chars()).collect()
    }
}

fn two_columns(moment: &[Line], column: usize) -> Vec<String> {
    let [left, right] = System::BOTH.map(|system| {
        let lines = moment.iter().filter(|line| line.system == Some(system));
        lines.flat_map(|line| wrap(&line.text, column, 2)).collect::<Vec<String>>()
    });
    let row = |number: usize| {
        let left = left.get(number).map_or("", String::as_str);
        let right = right.get(number).map_or("", String::as_str);
        format!("{left}{}{right}", " ".repeat(column.saturating_sub(width(left)) + GAP)).trim_end().to_owned()
    };
    (0..left.len().max(right.len())).map(row).collect()
}

fn one_column(line: &Line, room: usize) -> Vec<String> {
    let system = if line.system == Some(System::Swarm) { "swarm" } else { "k8s" };
    let rows = wrap(&line.text, room - 7, 2).into_iter().enumerate();
    rows.map(|(number, row)| format!("{:7}{row}", if number == 0 { system } else { "" })).collect()
}
