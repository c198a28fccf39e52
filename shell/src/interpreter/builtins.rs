//! The commands that every host has.
use super::arithmetic::{apply, calculate, number};
use super::expansion::numbers;
use super::{assign, evaluate, print};
use crate::host::{Host, MISUSE, Outcome, Problem, Stop};
use crate::syntax::{assignment, is_name};

/// The commands that only a shell has.
pub const BUILTINS: [&str; 9] = [":", "[[", "break", "continue", "eval", "exit", "export", "let", "unset"];
/// Those that are also programs.
pub const UTILITIES: [&str; 7] = ["[", "echo", "false", "printf", "seq", "test", "true"];

/// Runs one of these commands, or else one of the host.
pub(super) fn run<H: Host>(host: &mut H, name: &str, arguments: &[&str]) -> Outcome<H> {
    let usage = |host: &mut H, usage| host.report(Problem::Usage { name, usage }).map(|()| MISUSE);
    match name {
        ":" | "true" => Ok(0),
        "false" => Ok(1),
        "break" | "continue" => match arguments.first().map_or(Ok(1), |count| count.parse::<usize>()) {
            Ok(0) | Err(_) => usage(host, "break|continue [LOOPS]"),
            Ok(count) => match count.min(host.scope().loops).checked_sub(1) {
                Some(further) => {
                    Err(if name == "break" { Stop::Break(further) } else { Stop::Continue(further) })
                }
                None => Ok(0),
            },
        },
        "exit" => match arguments.first().map_or(Ok(host.scope().status), |code| code.parse()) {
            Ok(code) => Err(Stop::Exit(code)),
            Err(_) => usage(host, "exit [CODE]"),
        },
        "eval" => evaluate(host, &arguments.join(" ")),
        "export" => {
            for argument in arguments {
                let variable = match assignment(argument) {
                    Some((variable, value)) => {
                        assign(host, &variable, value);
                        variable
                    }
                    None if is_name(argument) => (*argument).to_owned(),
                    None => return usage(host, "export NAME=VALUE..."),
                };
                host.execution().decisions += u64::from(host.scope().exported.insert(variable));
            }
            Ok(0)
        }
        "unset" => {
            for variable in arguments {
                host.execution().changes += u64::from(host.scope().variables.remove(*variable).is_some());
                host.scope().exported.remove(*variable);
            }
            Ok(0)
        }
        "let" => {
            arguments.iter().try_fold(1, |_, expression| Ok(u8::from(calculate(host, expression)? == 0)))
        }
        "test" | "[" | "[[" => match condition(name, arguments).and_then(holds) {
            Some(holds) => Ok(u8::from(!holds)),
            None => {
                usage(host, "[ -z|-n TEXT ], [ TEXT =|!= TEXT ], [ NUMBER -eq|-ne|-lt|-le|-gt|-ge NUMBER ]")
            }
        },
        "echo" => print(host, &echo(arguments)),
        "printf" => match printf(host, arguments)? {
            Some(()) => Ok(0),
            None => usage(host, "printf FORMAT [VALUE...], with %s, %d and %%"),
        },
        "seq" => {
            let given: Result<Vec<i64>, _> = arguments.iter().map(|word| word.parse()).collect();
            let numbers = match given.as_deref() {
                Ok(&[last]) => numbers(host, 1, 1, last)?,
                Ok(&[first, last]) => numbers(host, first, 1, last)?,
                Ok(&[first, step, last]) if step != 0 => numbers(host, first, step, last)?,
                _ => return usage(host, "seq [FIRST [STEP]] LAST"),
            };
            print(host, &numbers.map(|number| format!("{number}\n")).collect::<String>())
        }
        _ => host.command(name, arguments),
    }
}

/// The words between the brackets. `None` if the last one is missing, or if `[[` may have a pattern.
fn condition<'a>(name: &str, arguments: &'a [&'a str]) -> Option<&'a [&'a str]> {
    match (name, arguments) {
        ("[[", [.., "=" | "==" | "!=", pattern, "]]"]) if pattern.contains(['*', '?', '[']) => None,
        ("test", words) | ("[", [words @ .., "]"]) | ("[[", [words @ .., "]]"]) => Some(words),
        _ => None,
    }
}

/// The result of `test`. `None` for a question about files.
fn holds(words: &[&str]) -> Option<bool> {
    Some(match *words {
        [] => false,
        [text] | ["-n", text] => !text.is_empty(),
        ["-z", text] => text.is_empty(),
        [left, "=" | "==", right] => left == right,
        [left, "!=", right] => left != right,
        [left, operator @ ("-eq" | "-ne" | "-lt" | "-le" | "-gt" | "-ge"), right] => {
            apply(left.trim().parse().ok()?, operator, right.trim().parse().ok()?)? != 0
        }
        ["!", ..] if words.len() <= 4 => !holds(&words[1..])?,
        _ => return None,
    })
}

fn echo(arguments: &[&str]) -> String {
    let is_flag = |word: &&&str| matches!(**word, "-n" | "-e" | "-ne" | "-en");
    let (flags, words) = arguments.split_at(arguments.iter().take_while(is_flag).count());
    let has = |flag: char| flags.iter().any(|flags| flags.contains(flag));
    let text = if has('e') { unescaped(&words.join(" ")) } else { words.join(" ") };
    if has('n') { text } else { text + "\n" }
}

fn unescaped(text: &str) -> String {
    let pieces = text.split("\\\\").map(|piece| piece.replace("\\n", "\n").replace("\\t", "\t"));
    pieces.collect::<Vec<_>>().join("\\")
}

/// `None` for a format with more than `%s`, `%d` and `%%`, or a value that is not a number where one has to be.
fn printf<H: Host>(host: &mut H, arguments: &[&str]) -> Outcome<H, Option<()>> {
    let Some((format, values)) = arguments.split_first() else { return Ok(None) };
    let (format, mut values) = (unescaped(format), values.iter().copied());
    loop {
        let (mut text, mut rest, left) = (String::new(), format.chars(), values.len());
        while let Some(c) = rest.next() {
            match (c == '%').then(|| rest.next()) {
                None | Some(Some('%')) => text.push(c),
                Some(Some('s')) => text += values.next().unwrap_or_default(),
                Some(Some('d' | 'i')) if let Some(value) = number(values.next().unwrap_or_default()) => {
                    text += &value.to_string();
                }
                Some(_) => return Ok(None),
            }
        }
        print(host, &text)?;
        // The format is used again while values are left.
        if [0, left].contains(&values.len()) {
            return Ok(Some(()));
        }
    }
}
