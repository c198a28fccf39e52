//! Tables of text, and how figures are written in them.

/// A table whose columns are as wide as they must be.
pub(crate) struct Table {
    lines: Vec<Vec<String>>,
}

impl Table {
    pub(crate) fn new(headings: Vec<String>) -> Self {
        Table { lines: vec![headings] }
    }

    pub(crate) fn add(&mut self, line: Vec<String>) {
        self.lines.push(line);
    }

    /// True if it has only headings.
    pub(crate) fn is_empty(&self) -> bool {
        self.lines.len() == 1
    }

    pub(crate) fn text(&self) -> String {
        let width = |column: usize| {
            let cells = self.lines.iter().filter_map(|line| line.get(column));
            cells.map(|cell| cell.chars().count()).max().unwrap_or(0)
        };
        let line = |line: &Vec<String>| {
            let cells = line.iter().enumerate().map(|(column, cell)| format!("{cell:<0$}", width(column)));
            cells.collect::<Vec<_>>().join("   ").trim_end().to_owned() + "\n"
        };
        self.lines.iter().map(line).collect()
    }
}

/// The name of a figure in words: `requests failed (users)`.
pub(crate) fn named(name: &str) -> String {
    let (name, labels) = name.split_once('{').unwrap_or((name, ""));
    let name = name.trim_end_matches("_total").trim_end_matches("_seconds").replace('_', " ");
    let labels = labels.trim_end_matches('}').split(',').filter_map(|label| Some(label.split_once('=')?.1));
    let labels: Vec<&str> = labels.collect();
    if labels.is_empty() { name } else { format!("{name} ({})", labels.join(", ")) }
}

/// A number of things: `1 run`, `2 runs`.
pub(crate) fn counted(number: usize, word: &str) -> String {
    if number == 1 { format!("1 {word}") } else { format!("{number} {word}s") }
}

/// A figure with its unit.
pub(crate) fn figure(name: &str, value: f64) -> String {
    let is_time = name.split('{').next().is_some_and(|name| name.ends_with("_seconds"));
    match (is_time, value.abs()) {
        (true, size) if size < 1.0 => format!("{:.0} ms", value * 1_000.0),
        (true, size) if size < 100.0 => format!("{value:.1} s"),
        (true, _) => format!("{value:.0} s"),
        (false, size) if size.fract() == 0.0 || size >= 10.0 => format!("{value:.0}"),
        (false, _) => format!("{value:.2}").trim_end_matches('0').trim_end_matches('.').to_owned(),
    }
}

/// A part of all runs. Only all of them are 100 %.
pub(crate) fn percent(part: f64) -> String {
    let text = format!("{:.1}", part * 100.0);
    match text.as_str() {
        "100.0" if part < 1.0 => ">99.9 %".to_owned(),
        "0.0" if part > 0.0 => "<0.1 %".to_owned(),
        text => format!("{} %", text.strip_suffix(".0").unwrap_or(text)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn figures_are_written_for_people() {
        assert_eq!(named("requests_failed_total{traffic=users}"), "requests failed (users)");
        assert_eq!(figure("time_to_heal_seconds{service=web}", 15.94), "15.9 s");
        assert_eq!(figure("time_to_heal_seconds", 0.25), "250 ms");
        assert_eq!([3.0, 0.5, 56.5].map(|value| figure("task_failures_total", value)), ["3", "0.5", "56"]);
        assert_eq!([2.998, 0.001].map(|value| figure("task_failures_total", value)), ["3", "0"]);
        assert_eq!([1.0, 0.9999, 0.5, 0.0].map(percent), ["100 %", ">99.9 %", "50 %", "0 %"]);
    }
}
