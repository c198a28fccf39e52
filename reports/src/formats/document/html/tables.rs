//! The tables of a report as HTML. Each cell repeats the name of its column, which a narrow screen shows above it.
use super::{class, escape, sentences};
use crate::formats::document::Check;
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::table::Table;
use crate::wording::text::{Row, Tone};

/// A table of the terminal, with its tones and its alignment.
pub(super) fn table(table: &Table) -> String {
    let grid = table.grid();
    let (mut titles, mut body) = (Vec::new(), String::new());
    for (index, row) in grid.rows.iter().enumerate() {
        match row {
            Row::Cells(cells) if index == 0 && grid.has_header => {
                titles = cells.iter().map(|(_, title)| title.clone()).collect();
            }
            Row::Cells(cells) => {
                let toned = |(tone, cell): &(Tone, String)| {
                    format!("<span{}>{}</span>", class(*tone), sentences(cell))
                };
                body += &html_row(&titles, cells.iter().map(toned), |column| {
                    grid.right_aligned.contains(&column)
                });
            }
            Row::Free(line) => {
                let columns = titles.len().max(1);
                body +=
                    &format!("<tr><td colspan=\"{columns}\" class=\"r-faint\">{}</td></tr>\n", escape(line));
            }
        }
    }
    html_table(&titles, &body, |column| grid.right_aligned.contains(&column))
}

/// A table without tones. `more` says how many rows are left out.
pub(super) fn plain_table(header: &[String], rows: &[Vec<String>], more: Option<&str>) -> String {
    let mut all = Table::with_header(header);
    for row in rows {
        all.row(row);
    }
    if let Some(more) = more {
        all.line(more.to_owned());
    }
    table(&all)
}

/// Expectations with their results.
pub(super) fn checks(checks: &[Check], locale: Locale) -> String {
    let mut rows = Vec::new();
    for Check { result: (tone, word), expected, seen, failed_at, because } in checks {
        let small = |text: &String| format!("<small>{}</small>", escape(text));
        rows.push(vec![
            format!("<b{}>{}</b>", class(*tone), escape(word)),
            escape(expected) + &because.as_ref().map(small).unwrap_or_default(),
            escape(seen) + &failed_at.as_ref().map(small).unwrap_or_default(),
        ]);
    }
    of_markup(&["column-result", "column-expectation", "column-observed"].map(|key| say!(locale, key)), rows)
}

/// A table whose cells are HTML already.
pub(super) fn of_markup(titles: &[String], rows: Vec<Vec<String>>) -> String {
    let body: String = rows.into_iter().map(|cells| html_row(titles, cells.into_iter(), |_| false)).collect();
    html_table(titles, &body, |_| false)
}

fn html_table(titles: &[String], body: &str, is_number: impl Fn(usize) -> bool) -> String {
    let mut head = String::new();
    for (column, title) in titles.iter().enumerate() {
        head += &format!("<th scope=\"col\"{}>{}</th>", alignment(is_number(column)), escape(title));
    }
    format!("<table>\n<thead><tr>{head}</tr></thead>\n<tbody>\n{body}</tbody></table>\n")
}

fn html_row(
    titles: &[String],
    cells: impl Iterator<Item = String>,
    is_number: impl Fn(usize) -> bool,
) -> String {
    let mut html = "<tr>".to_owned();
    for (column, cell) in cells.enumerate() {
        let title = escape(titles.get(column).map_or("", String::as_str));
        html += &format!("<td data-title=\"{title}\"{}>{cell}</td>", alignment(is_number(column)));
    }
    html + "</tr>\n"
}

fn alignment(is_number: bool) -> &'static str {
    if is_number { " class=\"r-number\"" } else { "" }
}
