//! Runs lists, pipelines, loops and simple commands.
use super::commands;
use super::job::{Job, Outcome, Sink, Stop};
use super::syntax::{self, Command, Condition, Kind, List, Part, Pipeline, Redirection, Stream, Word};
use crate::suggest;

/// The exit code of a command that does not exist.
const NOT_FOUND: u8 = 127;

impl Job<'_> {
    pub(super) fn list(&mut self, list: &List) -> Outcome {
        self.nested(|job| {
            let mut exit = 0;
            for (condition, pipeline) in &list.0 {
                let runs = match condition {
                    Condition::Always => true,
                    Condition::Success => exit == 0,
                    Condition::Failure => exit != 0,
                };
                if runs {
                    exit = job.pipeline(pipeline)?;
                    job.shell.exit = exit;
                }
            }
            Ok(exit)
        })
    }

    /// Parses and runs a text, as `eval` does.
    pub(super) fn evaluate(&mut self, text: &str) -> Outcome {
        match syntax::parse(text) {
            Ok(parsed) => self.list(&parsed.list),
            Err(error) => Ok(self.syntax_error(&error)),
        }
    }

    /// Does something in a child shell: `exit` ends only that, and its variables and its host do not last.
    pub(super) fn in_child(&mut self, act: impl FnOnce(&mut Self) -> Outcome) -> Outcome {
        let shell = &self.shell;
        let before = (shell.variables.clone(), shell.exported.clone(), shell.host, shell.came_from.clone());
        let outcome = act(self);
        (self.shell.variables, self.shell.exported, self.shell.host, self.shell.came_from) = before;
        if let Err(Stop::Quit(exit)) = outcome { Ok(exit) } else { outcome }
    }

    /// Does something, and returns its standard output instead of printing it.
    pub(super) fn captured(&mut self, act: impl FnOnce(&mut Self) -> Outcome) -> Result<(u8, String), Stop> {
        let before = std::mem::replace(&mut self.sinks.0, Sink::Buffer(self.buffers.len()));
        self.buffers.push(String::new());
        let outcome = act(self);
        self.sinks.0 = before;
        let text = self.buffers.pop().unwrap_or_default();
        Ok((outcome?, text))
    }

    /// The commands run one after the other, each with the whole output of the one before.
    fn pipeline(&mut self, pipeline: &Pipeline) -> Outcome {
        let Some((last, earlier)) = pipeline.commands.split_last() else { return Ok(0) };
        for command in earlier {
            self.input = Some(self.captured(|job| job.command(command))?.1);
        }
        let exit = self.command(last)?;
        if !earlier.is_empty() {
            self.input = None;
        }
        Ok(if pipeline.is_negated { u8::from(exit == 0) } else { exit })
    }

    fn command(&mut self, command: &Command) -> Outcome {
        self.count_command()?;
        let (sinks, first_buffer) = (self.sinks, self.buffers.len());
        let mut files = Vec::new();
        let outcome = match self.redirect(&command.redirections, &mut files) {
            Ok(0) => self.of_kind(&command.kind),
            failed => failed,
        };
        self.sinks = sinks;
        for ((name, appends), text) in files.into_iter().zip(self.buffers.split_off(first_buffer)) {
            self.write_file(&name, &text, appends);
        }
        if command.redirections.iter().any(|one| matches!(one, Redirection::Read(_) | Redirection::Text(_))) {
            self.input = None;
        }
        self.check_text()?;
        outcome
    }

    /// Sets up the streams. Each file that is written gets a buffer, and an entry in `files`.
    fn redirect(&mut self, redirections: &[Redirection], files: &mut Vec<(String, bool)>) -> Outcome {
        for redirection in redirections {
            match redirection {
                Redirection::Write { stream, file, appends } => {
                    files.push((self.text_of(file)?, *appends));
                    let sink = if *stream == Stream::Out { &mut self.sinks.0 } else { &mut self.sinks.1 };
                    *sink = Sink::Buffer(self.buffers.len());
                    self.buffers.push(String::new());
                }
                Redirection::Join(Stream::Error) => self.sinks.1 = self.sinks.0,
                Redirection::Join(Stream::Out) => self.sinks.0 = self.sinks.1,
                Redirection::Text(text) => self.input = Some(self.text_of(text)?),
                Redirection::Read(file) => {
                    let name = self.text_of(file)?;
                    let Some(text) = self.read_file("sh", &name) else { return Ok(1) };
                    self.input = Some(text);
                }
            }
        }
        Ok(0)
    }

    fn of_kind(&mut self, kind: &Kind) -> Outcome {
        let mut exit = 0;
        match kind {
            Kind::Simple(words) => return self.simple(words),
            Kind::Group(list) => return self.list(list),
            Kind::If { branches, otherwise } => {
                for (condition, body) in branches {
                    if self.list(condition)? == 0 {
                        return self.list(body);
                    }
                }
                return self.list(otherwise);
            }
            Kind::For { name, values, body } => {
                for value in self.fields(values)? {
                    self.shell.variables.insert(name.clone(), value);
                    if !self.iteration(body, &mut exit)? {
                        break;
                    }
                }
            }
            Kind::While { goes_on_if, condition, body } => {
                while (self.list(condition)? == 0) == *goes_on_if && self.iteration(body, &mut exit)? {}
            }
        }
        Ok(exit)
    }

    /// Runs the body of a loop. False after `break`.
    fn iteration(&mut self, body: &List, exit: &mut u8) -> Result<bool, Stop> {
        if body.0.is_empty() {
            self.count_command()?;
        }
        match self.list(body) {
            Ok(code) => *exit = code,
            Err(Stop::Continue) => {}
            Err(Stop::Break) => return Ok(false),
            Err(stop @ (Stop::Exit(_) | Stop::Quit(_) | Stop::MissingHost(_))) => return Err(stop),
        }
        Ok(true)
    }

    fn simple(&mut self, words: &[Word]) -> Outcome {
        let assignments: Vec<(String, Word)> = words.iter().map_while(assignment).collect();
        let rest = &words[assignments.len()..];
        let fields = match rest.split_first() {
            // Its arguments are assignments, whose values are not split.
            Some((first, _)) if first.plain() == Some("export") => {
                rest.iter().map(|word| self.text_of(word)).collect::<Result<_, _>>()?
            }
            _ => self.fields(rest)?,
        };
        let mut values = Vec::new();
        for (name, word) in &assignments {
            values.push((name.clone(), self.text_of(word)?));
        }
        if !fields.is_empty() {
            return self.with_environment(values, |job| job.call(&fields));
        }
        self.shell.variables.extend(values);
        let has_substitution =
            words.iter().flat_map(|word| &word.0).any(|(part, _)| matches!(part, Part::Output(_)));
        Ok(if has_substitution { self.shell.exit } else { 0 })
    }

    /// Does something with further environment variables.
    pub(super) fn with_environment(
        &mut self,
        values: Vec<(String, String)>,
        act: impl FnOnce(&mut Self) -> Outcome,
    ) -> Outcome {
        let mut before = Vec::new();
        for (name, value) in values {
            let is_new = self.shell.exported.insert(name.clone());
            before.push((self.shell.variables.insert(name.clone(), value), is_new, name));
        }
        let outcome = act(self);
        for (value, is_new, name) in before.into_iter().rev() {
            if is_new {
                self.shell.exported.remove(&name);
            }
            match value {
                Some(value) => self.shell.variables.insert(name, value),
                None => self.shell.variables.remove(&name),
            };
        }
        outcome
    }

    /// Runs a command with its arguments.
    pub(super) fn call(&mut self, fields: &[String]) -> Outcome {
        let Some((name, arguments)) = fields.split_first() else { return Ok(0) };
        if let Some(command) = commands::find(name) {
            let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
            return self.nested(|job| command(job, name, &arguments));
        }
        if name.starts_with("./") {
            return self.call(&[&["sh".to_owned()], fields].concat());
        }
        let problem = format!("sh: {name}: command not found");
        let known: Vec<&str> = commands::names().collect();
        match suggest::closest(name, &known) {
            _ if !crate::docker::command_words(fields).is_empty() => {
                self.mistake(&problem, "shell-did-you-mean", &[("name", &format!("docker {name}"))])
            }
            Some(known) => self.mistake(&problem, "shell-did-you-mean", &[("name", known)]),
            None => self.mistake(&problem, "shell-see-help", &[]),
        };
        Ok(NOT_FOUND)
    }
}

/// The name and the value of `NAME=VALUE`.
fn assignment(word: &Word) -> Option<(String, Word)> {
    let ((Part::Text(first), false), rest) = word.0.split_first()? else { return None };
    let (name, value) = first.split_once('=').filter(|(name, _)| syntax::is_name(name))?;
    let parts = std::iter::once((Part::Text(value.to_owned()), true)).chain(rest.iter().cloned());
    Some((name.to_owned(), Word(parts.collect())))
}
