//! Runs lists, pipelines, loops and simple commands.
pub(crate) mod arithmetic;
pub(crate) mod builtins;
mod expansion;

use self::expansion::{fields, text_of};
use crate::host::{Host, MISUSE, Outcome, Problem, Round, Stop, Work, abort, require};
use crate::parser::{DEPTH_MAX, SyntaxError, parse};
use crate::state::{Dialect, Sink, Stream};
use crate::syntax::{Command, Condition, Kind, List, Part, Pipeline, Redirection, Script, Word};

/// Runs a script.
pub fn run<H: Host>(host: &mut H, script: &Script) -> Outcome<H> {
    require(host, script.needs, "an extension of bash")?;
    list(host, &script.list)
}

/// Parses and runs a text, as `eval` does.
pub fn evaluate<H: Host>(host: &mut H, text: &str) -> Outcome<H> {
    host.spend(Work::Steps(text.len()))?;
    match parse(text, None) {
        Ok(script) => run(host, &script),
        Err(error) => host.report(Problem::Syntax(&error)).map(|()| MISUSE),
    }
}

/// Runs a command with its arguments.
pub fn call<H: Host>(host: &mut H, words: &[&str]) -> Outcome<H> {
    let Some((name, arguments)) = words.split_first() else { return Ok(0) };
    nested(host, |host| builtins::run(host, name, arguments))
}

/// Prints to standard output.
pub fn print<H: Host>(host: &mut H, text: &str) -> Outcome<H> {
    host.spend(Work::Text(text.len()))?;
    if let Some(stream) = host.execution().write(Stream::Out, text) {
        host.show(stream, text)?;
    }
    Ok(0)
}

/// Does something in a subshell: `exit` ends only that, and its variables do not last.
pub fn in_subshell<H: Host>(host: &mut H, act: impl FnOnce(&mut H) -> Outcome<H>) -> Outcome<H> {
    let outer = host.scope().clone();
    let outcome = host.subshell(act);
    *host.scope() = outer;
    match outcome {
        Ok(status) | Err(Stop::Exit(status)) => Ok(status),
        Err(Stop::Break(_) | Stop::Continue(_)) => Ok(0),
        Err(Stop::Abort(_) | Stop::Interrupted(_)) => outcome,
    }
}

/// Does something with a further environment variable for each pair.
pub fn with_environment<H: Host>(
    host: &mut H,
    values: Vec<(String, String)>,
    act: impl FnOnce(&mut H) -> Outcome<H>,
) -> Outcome<H> {
    restoring(host, values.iter().map(|(name, _)| name), |host| {
        values.iter().for_each(|(name, value)| assign(host, name, value.clone()));
        act(host)
    })
}

/// Does something while some variables are exported, and then puts them back as they were.
fn restoring<'a, H: Host>(
    host: &mut H,
    names: impl Iterator<Item = &'a String>,
    act: impl FnOnce(&mut H) -> Outcome<H>,
) -> Outcome<H> {
    let scope = host.scope();
    let before: Vec<_> = names
        .map(|name| (name, scope.variables.get(name).cloned(), scope.exported.insert(name.clone())))
        .collect();
    let outcome = act(host);
    let scope = host.scope();
    for (name, value, was_local) in before {
        if was_local {
            scope.exported.remove(name);
        }
        scope.variables.remove(name);
        scope.variables.extend(value.map(|value| (name.clone(), value)));
    }
    outcome
}

fn assign<H: Host>(host: &mut H, name: &str, value: String) {
    let has_changed = host.scope().variables.get(name) != Some(&value);
    host.execution().changes += u64::from(has_changed);
    host.scope().variables.insert(name.to_owned(), value);
}

/// Does something on whose result the course of the script may depend.
fn deciding<H: Host, T>(host: &mut H, act: impl FnOnce(&mut H) -> Outcome<H, T>) -> Outcome<H, T> {
    let readings = host.execution().readings;
    let outcome = act(host);
    let execution = host.execution();
    execution.decisions += execution.readings - readings;
    outcome
}

/// Does something in a subshell, and returns its standard output instead of printing it.
pub fn captured<H: Host>(host: &mut H, act: impl FnOnce(&mut H) -> Outcome<H>) -> Outcome<H, (u8, String)> {
    let sinks = host.execution().sinks;
    host.execution().capture(Stream::Out);
    let outcome = in_subshell(host, act);
    host.execution().sinks = sinks;
    let text = host.execution().buffers.pop().unwrap_or_default();
    Ok((outcome?, text))
}

fn nested<H: Host>(host: &mut H, act: impl FnOnce(&mut H) -> Outcome<H>) -> Outcome<H> {
    // The script itself and the innermost command do not count.
    if host.execution().depth == DEPTH_MAX + 2 {
        return abort(host, Problem::Syntax(&SyntaxError::TooDeep));
    }
    host.execution().depth += 1;
    let outcome = act(host);
    host.execution().depth -= 1;
    outcome
}

fn list<H: Host>(host: &mut H, list: &List) -> Outcome<H> {
    nested(host, |host| {
        let mut status = 0;
        for (place, (condition, next)) in list.iter().enumerate() {
            if matches!((condition, status), (Condition::Success, 1..) | (Condition::Failure, 0)) {
                continue;
            }
            let is_tested =
                next.is_negated || list.get(place + 1).is_some_and(|(later, _)| *later != Condition::Always);
            status =
                if is_tested { tested(host, |host| pipeline(host, next)) } else { pipeline(host, next) }?;
            let scope = host.scope();
            scope.status = status;
            // The failure of a compound command has had its effect inside.
            let is_simple = matches!(next.last.kind, Kind::Simple { .. } | Kind::Arithmetic(_))
                || !next.earlier.is_empty();
            if status != 0 && scope.exits_on_error && is_simple && !is_tested && scope.conditions == 0 {
                return Err(Stop::Exit(status));
            }
        }
        Ok(status)
    })
}

/// Runs a condition.
fn tested<H: Host>(host: &mut H, act: impl FnOnce(&mut H) -> Outcome<H>) -> Outcome<H> {
    host.scope().conditions += 1;
    let outcome = act(host);
    host.scope().conditions -= 1;
    outcome
}

/// The commands run one after the other, each in a subshell and with the whole output of the one before.
fn pipeline<H: Host>(host: &mut H, pipeline: &Pipeline) -> Outcome<H> {
    let mut unread = None;
    for earlier in &pipeline.earlier {
        host.execution().pipes += 1;
        let outcome = captured(host, |host| command(host, earlier));
        host.execution().pipes -= 1;
        unread.get_or_insert(host.execution().input.replace(outcome?.1));
    }
    let status = match unread {
        None => command(host, &pipeline.last)?,
        Some(unread) => {
            let status = in_subshell(host, |host| command(host, &pipeline.last))?;
            host.execution().input = unread;
            status
        }
    };
    Ok(if pipeline.is_negated { u8::from(status == 0) } else { status })
}

fn command<H: Host>(host: &mut H, command: &Command) -> Outcome<H> {
    host.spend(Work::Command)?;
    let (sinks, first_buffer) = (host.execution().sinks, host.execution().buffers.len());
    let reads = command
        .redirections
        .iter()
        .any(|redirection| matches!(redirection, Redirection::Read(_) | Redirection::Text(_)));
    let unread = reads.then(|| host.execution().input.take());
    let mut files = Files::default();
    let outcome = match redirect(host, command, &mut files) {
        Ok(0) => of_kind(host, &command.kind, &files),
        failed => failed,
    };
    host.execution().sinks = sinks;
    let mut is_written = true;
    for ((name, appends), text) in
        files.written.into_iter().zip(host.execution().buffers.split_off(first_buffer))
    {
        is_written &= host.write(&name, &text, appends);
    }
    if let Some(unread) = unread {
        host.execution().input = unread;
    }
    outcome.map(|exit| if is_written { exit } else { 1 })
}

/// The files that the redirections of a command name.
#[derive(Default)]
struct Files {
    /// The file from which standard input is read.
    read: Option<String>,
    /// Each with true if the command appends to it.
    written: Vec<(String, bool)>,
}

impl Files {
    /// Empties the files after `>`. That comes after the words of a command are expanded, as in `echo $(cat f) > f`, and
    /// before it reads, as in `sort < f > f`.
    fn truncate<H: Host>(&self, host: &mut H) -> Outcome<H, ()> {
        self.written
            .iter()
            .filter(|(_, appends)| !appends)
            .for_each(|(name, _)| _ = host.write(name, "", false));
        if let Some(name) = self.read.as_ref().filter(|_| !self.written.is_empty()) {
            host.execution().input = host.read(name)?;
        }
        Ok(())
    }
}

/// Sets up the streams. Each file that is written gets a buffer, and an entry in `files`.
fn redirect<H: Host>(host: &mut H, command: &Command, files: &mut Files) -> Outcome<H> {
    for redirection in &command.redirections {
        let sinks = host.execution().sinks;
        match redirection {
            Redirection::Write { stream, file, appends } => {
                let name = text_of(host, file)?;
                host.execution().sinks[*stream as usize] = match name.as_str() {
                    "/dev/stdout" | "/dev/fd/1" | "/proc/self/fd/1" => sinks[Stream::Out as usize],
                    "/dev/stderr" | "/dev/fd/2" | "/proc/self/fd/2" => sinks[Stream::Error as usize],
                    "/proc/1/fd/1" => Sink::Host(Stream::Out),
                    "/proc/1/fd/2" => Sink::Host(Stream::Error),
                    _ => {
                        files.written.push((name, *appends));
                        host.execution().capture(*stream);
                        continue;
                    }
                };
            }
            Redirection::Duplicate { stream, to } => {
                host.execution().sinks[*stream as usize] = sinks[*to as usize]
            }
            Redirection::Text(text) => {
                (host.execution().input, files.read) = (Some(text_of(host, text)?), None)
            }
            Redirection::Read(file) => {
                let name = text_of(host, file)?;
                if !files.written.contains(&(name.clone(), false)) {
                    let Some(text) = host.read(&name)? else { return Ok(1) };
                    host.execution().input = Some(text);
                }
                files.read = Some(name);
            }
        }
    }
    Ok(0)
}

fn of_kind<H: Host>(host: &mut H, kind: &Kind, files: &Files) -> Outcome<H> {
    if !matches!(kind, Kind::Simple { .. }) {
        files.truncate(host)?;
    }
    let mut status = 0;
    match kind {
        Kind::Simple { assignments, words } => return simple(host, assignments, words, files),
        Kind::Group(commands) => return list(host, commands),
        Kind::Arithmetic(expression) => {
            let text = deciding(host, |host| text_of(host, expression))?;
            return Ok(u8::from(arithmetic::calculate(host, &text)? == 0));
        }
        Kind::If { branches, otherwise } => {
            for (condition, body) in branches {
                if tested(host, |host| list(host, condition))? == 0 {
                    return list(host, body);
                }
            }
            return list(host, otherwise);
        }
        Kind::For { name, values, body } => {
            for value in deciding(host, |host| fields(host, values))? {
                assign(host, name, value);
                let Some(last) = in_loop(host, |host| list(host, body))? else { return Ok(0) };
                status = last;
            }
        }
        Kind::While { goes_on_if, condition, body, step } => {
            let mut round = |host: &mut H| -> Outcome<H, Round> {
                let progress = |host: &mut H| {
                    let exported = host.scope().exported.len();
                    (host.execution().changes, host.execution().decisions, host.scope().status, exported)
                };
                let before = progress(host);
                let checked = in_loop(host, |host| tested(host, |host| list(host, condition)))?;
                if checked.is_none_or(|checked| (checked == 0) != *goes_on_if) {
                    return Ok(Round::Last);
                }
                let last = in_loop(host, |host| list(host, body))?;
                status = last.unwrap_or(0);
                if last.is_none() {
                    return Ok(Round::Last);
                }
                list(host, step)?;
                Ok(if progress(host) == before { Round::Same } else { Round::Next })
            };
            while host.round(&mut round)? != Round::Last {}
        }
    }
    Ok(status)
}

/// Runs a part of a loop. `None` after `break`.
fn in_loop<H: Host>(host: &mut H, act: impl FnOnce(&mut H) -> Outcome<H>) -> Outcome<H, Option<u8>> {
    host.scope().loops += 1;
    let outcome = act(host);
    host.scope().loops -= 1;
    match outcome {
        Err(Stop::Break(0)) => Ok(None),
        Err(Stop::Continue(0)) => Ok(Some(0)),
        Err(Stop::Break(further)) => Err(Stop::Break(further - 1)),
        Err(Stop::Continue(further)) => Err(Stop::Continue(further - 1)),
        other => other.map(Some),
    }
}

fn simple<H: Host>(
    host: &mut H,
    assignments: &[(String, Word)],
    words: &[Word],
    files: &Files,
) -> Outcome<H> {
    let name = words.first().and_then(Word::plain);
    let mut parts = words.iter().flat_map(|word| &word.0);
    let may_be_unset = !host.scope().exits_on_unset;
    let is_plain = assignments.is_empty()
        && parts.all(|(part, _)| {
            matches!(part, Part::Text(_)) || may_be_unset && matches!(part, Part::Variable(_, None))
        });
    if name.is_some_and(|name| host.skips(name, is_plain)) {
        return Ok(0);
    }
    let expand = |host: &mut H| -> Outcome<H, Vec<String>> {
        let mut all = Vec::new();
        for word in words {
            let is_value = name == Some("export") && word.assignment().is_some() && word.plain().is_none();
            if is_value || name == Some("[[") && host.scope().dialect == Dialect::Bash {
                all.push(text_of(host, word)?);
            } else {
                all.extend(fields(host, std::slice::from_ref(word))?);
            }
        }
        Ok(all)
    };
    host.execution().substituted = None;
    let fields = if matches!(name, Some("echo" | "printf")) { expand(host) } else { deciding(host, expand) }?;
    files.truncate(host)?;
    let assign_all = |host: &mut H| {
        assignments.iter().try_for_each(|(name, word)| {
            deciding(host, |host| text_of(host, word)).map(|value| assign(host, name, value))
        })
    };
    if fields.is_empty() {
        assign_all(host)?;
        return Ok(host.execution().substituted.unwrap_or(0));
    }
    // In other shells, the variables keep their values after most of these commands.
    if !assignments.is_empty() && builtins::BUILTINS.contains(&fields[0].as_str()) {
        require(host, Dialect::Bash, "an assignment before a built-in command")?;
    }
    restoring(host, assignments.iter().map(|(name, _)| name), |host| {
        assign_all(host)?;
        call(host, &fields.iter().map(String::as_str).collect::<Vec<_>>())
    })
}
