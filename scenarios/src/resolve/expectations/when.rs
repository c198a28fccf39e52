//! The time of an expectation: exactly one time form per entry.
use sim_core::kernel::SimTime;

use super::super::reader::Reader;
use super::ExpectationReader;
use crate::error::Problem;
use crate::expect::When;
use crate::file::YamlText;
use crate::yaml::Spanned;

impl ExpectationReader<'_, '_> {
    pub(super) fn when(&mut self) -> Option<When> {
        let file = self.file;
        let points = [("at", &file.at), ("by", &file.by)];
        let spans = [
            ("between", &file.between),
            ("always", &file.always),
            ("never", &file.never),
            ("sometimes", &file.sometimes),
            ("over", &file.over),
        ];
        let is_given = points.map(|(key, time)| (key, time.is_some())).into_iter();
        let is_given: Vec<_> = is_given.chain(spans.map(|(key, span)| (key, span.is_some()))).collect();
        let needs_no_time = file.command.is_some()
            || file.traffic.is_some()
            || file.site.is_some()
            || self.has_service_objective();
        if needs_no_time && is_given.iter().all(|(_, is_given)| !is_given) {
            return Some(When::AtEnd);
        }
        self.reader.exactly_one(&is_given, &self.at, "an expectation needs exactly one time")?;
        for (key, time) in points {
            if time.is_some() {
                let time = self.reader.given(time, key, Reader::time)?;
                return Some(if key == "at" { When::At(time) } else { When::By(time) });
            }
        }
        let (key, span) = spans.into_iter().find_map(|(key, span)| Some((key, span.as_ref()?)))?;
        let (first, last) = self.span(key, span)?;
        Some(match key {
            "between" => When::Between(first, last),
            "always" => When::Always(first, last),
            "never" => When::Never(first, last),
            "over" => return self.over(first, last, span),
            _ => When::Sometimes(first, last),
        })
    }

    /// The time form `over`. It requires whole seconds, because requests are counted per second.
    fn over(&mut self, first: SimTime, last: SimTime, span: &Spanned<Vec<YamlText>>) -> Option<When> {
        let at = self.reader.place(span.at, "over");
        let is_whole = |time: SimTime| time.as_nanos().is_multiple_of(1_000_000_000);
        if self.file.traffic.is_none() && !self.has_service_objective() {
            let reason = "it requires `traffic`, or the `downtime` or `availability` of a service or a site";
            self.reader.forbid("over", Some(span.at), reason, "use `always` for a state that must last");
        } else if first == last {
            self.reader.fail(
                at,
                Problem::Contradiction("this window is empty"),
                "write two different whole seconds, such as `[30s, 40s]`",
            );
        } else if !is_whole(first) || !is_whole(last) {
            let problem = Problem::Contradiction("requests are counted in whole seconds");
            self.reader.fail(at, problem, "write two different whole seconds, such as `[30s, 40s]`");
        } else {
            return Some(When::Over(first, last));
        }
        None
    }

    fn span(&mut self, key: &str, span: &Spanned<Vec<YamlText>>) -> Option<(SimTime, SimTime)> {
        let help = "write the first and the last time, such as `[39s, 47s]`";
        let texts = self.reader.pair(span, key, "times", help)?;
        let [first, last] = texts.each_ref().map(|text| self.reader.given(text, key, Reader::time));
        let first = first?;
        let last = last?;
        if first > last || (first == last && key == "between") {
            let at = self.reader.place(span.at, key);
            return self.reader.reject(&at, Problem::EmptyInterval, "write the earlier time first");
        }
        Some((first, last))
    }
}
