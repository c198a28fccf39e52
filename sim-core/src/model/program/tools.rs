//! The small programs that nearly every image has.
use shell::{Dialect, Scope, UTILITIES, apply, call, evaluate, file_name, in_subshell, is_shell, print};

use super::shell::{Flow, Shell, unknown};
use crate::kernel::SimDuration;
use crate::model::calendar::formatted;

impl Shell<'_> {
    /// Runs a program.
    pub(super) fn execute(&mut self, words: &[&str]) -> Flow {
        let Some((path, arguments)) = words.split_first() else { return Err(unknown("its command")) };
        let name = ["/bin/", "/usr/bin/"].iter().find_map(|folder| path.strip_prefix(folder)).unwrap_or(path);
        let name = if is_shell(path) { file_name(path) } else { name };
        let other_use = || unknown(format!("this use of `{name}`"));
        match (name, arguments) {
            _ if UTILITIES.contains(&name) => call(self, &[&[name], arguments].concat()),
            ("sh" | "ash" | "dash" | "bash", [flags, script, rest @ ..])
                if flags.contains('c') && (*flags == "-c" || self.knows_options(&flags.replace('c', ""))) =>
            {
                let dialect = match name {
                    "bash" => Dialect::Bash,
                    "ash" => Dialect::BusyBox,
                    "dash" => Dialect::Posix,
                    _ => self.sh,
                };
                in_subshell(self, |shell| {
                    shell.scope = Scope::new(shell.scope.environment(), dialect);
                    shell.scope.exits_on_error = flags.contains('e');
                    shell.scope.exits_on_unset = flags.contains('u');
                    // The first word is `$0`.
                    shell.scope.arguments = rest.iter().skip(1).map(|word| (*word).to_owned()).collect();
                    evaluate(shell, script)
                })
            }
            ("cat", []) if let Some(text) = self.execution.input.take() => print(self, &text),
            ("cat", [path])
                if let Some((_, text)) = self.program.files.iter().find(|(known, _)| known == path) =>
            {
                print(self, text)
            }
            ("hostname", []) => {
                self.execution.readings += u64::from(self.seeks_end);
                print(self, &format!("{}\n", self.program.hostname))
            }
            ("date", _) => {
                let format = match arguments.strip_prefix(&["-u"]).unwrap_or(arguments) {
                    [] => Some("%a %b %e %T %Z %Y"),
                    ["-Iseconds"] => Some("%FT%T+00:00"),
                    ["-R"] => Some("%a, %d %b %Y %T %z"),
                    [format] => format.strip_prefix('+'),
                    _ => None,
                };
                let now = self.clock();
                print(self, &(format.and_then(|format| formatted(now, format)).ok_or_else(other_use)? + "\n"))
            }
            ("sleep", ["infinity" | "inf"]) | ("tail", ["-f" | "-F", "/dev/null"]) => {
                self.sleep(SimDuration::from_nanos(u64::MAX))
            }
            // The words of its error depend on the image.
            ("sleep", []) if self.seeks_end => Ok(1),
            ("sleep", [span]) => self.sleep(duration(span).ok_or_else(other_use)?),
            ("expr", [left, operator, right]) if operator.len() <= 2 => {
                let operands = left.parse().ok().zip(right.parse().ok());
                let value =
                    operands.and_then(|(left, right)| apply(left, operator, right)).ok_or_else(other_use)?;
                print(self, &format!("{value}\n")).map(|_| u8::from(value == 0))
            }
            ("ping", _) if !self.seeks_end => self.ping(arguments),
            _ if self.probe.is_some() => self.execute_in_check(name, arguments),
            _ => Err(unknown(format!("`{name}`"))),
        }
    }
}

/// `5`, `0.5` or `2m`.
pub(super) fn duration(text: &str) -> Option<SimDuration> {
    let units = [('s', 1), ('m', 60), ('h', 3_600), ('d', 86_400)];
    let with_unit = units.into_iter().find_map(|(unit, seconds)| Some((text.strip_suffix(unit)?, seconds)));
    let (number, seconds) = with_unit.unwrap_or((text, 1));
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let is_number = !number.is_empty() && number.bytes().all(|digit| digit.is_ascii_digit() || digit == b'.');
    let nanos: u128 = format!("{whole}{fraction:0<9.9}").parse().ok().filter(|_| is_number)?;
    Some(SimDuration::from_nanos(u64::try_from(nanos.saturating_mul(seconds)).unwrap_or(u64::MAX)))
}
