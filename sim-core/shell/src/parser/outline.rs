//! The commands of a script that is looked at and not run, such as a health check. It may use the whole language of any shell.
use super::words::{Mode, ends_word};
use super::{Parsed, Parser};

/// A simple command. Keywords and parentheses are words like any other.
#[derive(Clone, Debug)]
pub struct Call {
    /// What joins it to the command before: `&&`, `||`, `|`, `&`, or `;`, which is also that of the first one and of a new line.
    pub after: &'static str,
    /// Its words without their quotes and redirections. Variables and substitutions stay as they are written.
    pub words: Vec<String>,
}

impl Call {
    /// The name of its program, without the folder.
    #[must_use]
    pub fn program(&self) -> &str {
        self.words.first().map_or("", |path| file_name(path))
    }

    /// True if it can make up for the failure of the command before, unlike `|| exit 1`.
    #[must_use]
    pub fn is_fallback(&self) -> bool {
        self.after == "||" && self.words != ["false"] && self.words != ["exit", "1"]
    }
}

/// The commands of a script in the order in which they are written. Empty if a quote or a substitution has no end.
#[must_use]
pub fn outline(script: &str) -> Vec<Call> {
    Parser { text: script, mode: Mode::Outline, ..Parser::default() }.calls().unwrap_or_default()
}

/// The commands of a health check, in the order in which they are written. `words` follow `CMD` or `CMD-SHELL`, and
/// are a script, a shell with its script, or one command.
#[must_use]
pub fn outline_of_check(words: &[String]) -> Vec<Call> {
    match script_at(words).or((words.len() == 1).then_some(0)) {
        Some(place) => outline(&words[place]),
        None => vec![Call { after: ";", words: words.to_vec() }],
    }
}

/// The last part of a path.
#[must_use]
pub fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or_default()
}

/// True for the path of a shell.
#[must_use]
pub fn is_shell(path: &str) -> bool {
    ["sh", "ash", "bash", "dash", "zsh"].contains(&file_name(path))
}

/// The position of the script among words that have `sh -c SCRIPT`, also after another program or with more options.
pub fn script_at<S: AsRef<str>>(words: &[S]) -> Option<usize> {
    let word = |place: usize| words[place].as_ref();
    let shell = (0..words.len()).find(|place| is_shell(word(*place)))?;
    let is_option = |place: &usize| word(*place).starts_with('-') || word(place - 1).ends_with('o');
    let mut options = (shell + 1..words.len() - 1).take_while(is_option);
    let has_c = |letters: &str| !letters.starts_with('-') && letters.contains('c');
    options.find(|place| word(*place).strip_prefix('-').is_some_and(has_c)).map(|flag| flag + 1)
}

impl Parser<'_> {
    fn calls(&mut self) -> Parsed<Vec<Call>> {
        let (mut calls, mut after) = (Vec::new(), ";");
        loop {
            self.skip_lines();
            if self.peek().is_none() {
                return Ok(calls);
            }
            let mut call = Call { after, words: Vec::new() };
            while self.peek().is_some_and(|c| !";|&\n".contains(c)) || self.sees("&>") {
                self.add_to(&mut call)?;
                self.skip_blanks();
            }
            calls.push(call);
            after = ["&&", "||", "|", "&", ";"].into_iter().find(|sign| self.takes(sign)).unwrap_or(";");
        }
    }

    /// Reads a word or a redirection.
    fn add_to(&mut self, call: &mut Call) -> Parsed<()> {
        match self.redirection(&mut Vec::new(), &mut Vec::new()) {
            Ok(false) => {
                let word = self.word_until(|c| ends_word(c) && !"()".contains(c), false)?;
                call.words.push(word.literal());
            }
            Ok(true) => {}
            // One that the interpreter lacks, such as `3>&1`.
            Err(_) => {
                self.word_until(|c| c.is_whitespace() || c == ';', false)?;
            }
        }
        Ok(())
    }
}
