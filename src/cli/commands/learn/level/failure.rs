//! The smallest failure of a level in a terminal: what the function saw, what was true and what it ordered, second by second.
use levels::{Failure, Mistake, NodeState, Step, Violation};
use reports::locale::Locale;
use reports::{Table, Text, Tone, say};

use super::prose;

/// The most seconds that are shown, the last ones. A second in which nothing has changed is never shown.
const STEPS_MAX: usize = 14;

pub(super) fn text(failure: &Failure, locale: Locale) -> Text {
    let mut text = Text::new();
    text.push(Tone::Bad, format!("{}\n", say!(locale, "level-failed")));
    text.append(prose::paragraph("", &reports::on_one_line(&failure.summary(locale))));
    if let Some(remark) = failure.remark(locale) {
        text.append(prose::paragraph("", &remark));
    }
    if failure.violation == Violation::Mistake(Mistake::Timeout) {
        text.append(prose::paragraph("", &say!(locale, "level-timeout-help")));
    }
    text.end_line();
    let steps = &failure.steps[..=failure.step];
    let is_news = |index: &usize| {
        let step = &steps[*index];
        let has_changed = index
            .checked_sub(1)
            .is_none_or(|before| content(&steps[before], locale) != content(step, locale));
        has_changed || *index == failure.step
    };
    let news: Vec<usize> = (0..steps.len()).filter(is_news).collect();
    let omitted = news.len().saturating_sub(STEPS_MAX);
    let columns = ["time", "saw", "true", "story"];
    let mut table = Table::with_header(columns.map(|column| say!(locale, &format!("level-column-{column}"))))
        .align_right(0..1);
    for index in &news[omitted..] {
        let (seen, actual, mut lines) = content(&steps[*index], locale);
        let logged = steps[*index].exchange.iter().flat_map(|exchange| &exchange.log);
        lines.extend(logged.map(|line| say!(locale, "level-logged", line = reports::on_one_line(line))));
        let mut lines = lines.into_iter();
        let time = say!(locale, "level-seconds", seconds = steps[*index].now.to_string());
        table.row([time, seen, actual, lines.next().unwrap_or_default()]);
        lines.for_each(|line| table.row([String::new(), String::new(), String::new(), line]));
    }
    text.append(table.to_text());
    text.end_line();
    let omission = if omitted > 0 { say!(locale, "level-omitted") } else { String::new() };
    text.append(prose::paragraph("", format!("{} {omission}", say!(locale, "level-counts")).trim_end()));
    text
}

/// The containers that the function saw on each node, those that were there, and the events and orders.
fn content(step: &Step, locale: Locale) -> (String, String, Vec<String>) {
    let (mut seen, mut actual) = (Vec::new(), Vec::new());
    let cell = |count: Option<usize>| count.map_or("-".to_owned(), |count| count.to_string());
    for (index, node) in step.nodes.iter().enumerate() {
        let observed = step.exchange.as_ref().map(|exchange| &exchange.call.observed);
        let observed = observed.filter(|observed| observed.nodes[index].reported_at.is_some());
        seen.push(cell(observed.map(|observed| {
            observed.containers.iter().filter(|container| container.node == node.name).count()
        })));
        actual.push(cell((node.state != NodeState::Off).then_some(node.containers.len())));
    }
    let mut lines = step.events_in_words(locale);
    let orders = step.exchange.iter().flat_map(|exchange| &exchange.orders);
    lines.extend(orders.map(|order| say!(locale, "level-ordered", order = order.in_words(locale))));
    (seen.join(" "), actual.join(" "), lines)
}
