//! Whether an error may quote a line of a file.
//!
//! The file is broken, and may be of another kind than its reader expects. So this goes by keys and indentation, and hides a line
//! as a whole: a missing quote can move a secret to where nothing announces it.
use std::borrow::Cow;
use std::ops::Range;

use crate::scan::merged;
use crate::values::{is_credential_file, is_credential_name, looks_random};
use crate::{HIDDEN, Secret, find, without_secrets};

/// What an error shows in place of a line.
pub const HIDDEN_LINE: &str = "(hidden): this line may contain a secret";

/// How the keys of stack files begin whose values may be secret. Extensions hold the anchors that they refer to.
const STACK_KEYS: [&str; 11] = [
    "environment",
    "labels",
    "command",
    "entrypoint",
    "healthcheck",
    "options",
    "driver_opts",
    "sysctls",
    "credential_spec",
    "args",
    "x-",
];
/// Likewise for scenarios, and for the objects of the Engine API in them.
const SCENARIO_KEYS: [&str; 2] = ["input", "environment"];
const API_KEYS: [&str; 7] = ["Env", "Args", "Command", "Labels", "Test", "Options", "Data"];
/// Keys by which a file is recognized.
const OF_SCENARIOS: [&str; 6] = ["cluster", "timeline", "expect", "extends", "images", "goal"];
const OF_STACKS: [&str; 9] =
    ["services", "version", "name", "image", "networks", "volumes", "secrets", "configs", "seed"];

/// Further keys that often follow those with secrets.
const OTHER_KEYS: [&str; 12] = [
    "at",
    "input",
    "deploy",
    "ports",
    "depends_on",
    "logging",
    "replicas",
    "placement",
    "resources",
    "interval",
    "timeout",
    "retries",
];

/// A line that an error must not show.
pub struct SecretLine<'a> {
    line: &'a str,
    /// The parts that its message must not quote either.
    secrets: Vec<Range<usize>>,
    /// True if these are all that [`find`] finds.
    is_found_whole: bool,
}

/// The lines of a file, each with whether it may contain a secret.
pub struct SecretLines<'a>(Vec<(&'a str, Verdict)>);

impl<'a> SecretLines<'a> {
    /// Judges all lines.
    #[must_use]
    pub fn of(file: &'a str) -> Self {
        SecretLines(judged_lines(file).collect())
    }

    /// The line with this number, from 1, if it may contain a secret.
    #[must_use]
    pub fn get(&self, number: usize) -> Option<SecretLine<'a>> {
        let (line, verdict) = *self.0.get(number.checked_sub(1)?)?;
        let secrets = match verdict {
            Verdict::Harmless => return None,
            _ if is_structure(line) => return None,
            Verdict::Parts => find(line).into_iter().map(|secret| secret.value).collect(),
            Verdict::Value => Vec::from([value_of(line)]),
        };
        Some(SecretLine { line, secrets, is_found_whole: verdict == Verdict::Parts })
    }
}

impl SecretLine<'_> {
    /// A message about this line, without what it quotes of a secret.
    #[must_use]
    pub fn mask(&self, message: &str) -> String {
        let mut masked = message.to_owned();
        for quote in ['`', '\'', '"'] {
            // Every piece is tried, because an apostrophe or a quote in a password blurs which ones are quoted.
            let pieces: Vec<&str> = message.split(quote).collect();
            for quotation in pieces.get(1..pieces.len() - 1).unwrap_or_default() {
                if self.reveals(quotation) {
                    // Of a command, the rest can stay.
                    let shown = match without_secrets(quotation) {
                        Cow::Owned(rest) if self.is_found_whole => format!("{quote}{rest}{quote}"),
                        Cow::Borrowed(_) | Cow::Owned(_) => HIDDEN.to_owned(),
                    };
                    masked = masked.replace(&format!("{quote}{quotation}{quote}"), &shown);
                }
            }
        }
        for secret in self.secrets.iter().map(|secret| self.line[secret.clone()].trim()) {
            if secret.len() >= LITERAL_LENGTH_MIN {
                masked = masked.replace(secret, HIDDEN);
            }
        }
        without_secrets(&masked).into_owned()
    }

    /// True if a quotation overlaps a secret of the line. A message may have cut it short, or escaped some of it.
    fn reveals(&self, quotation: &str) -> bool {
        let start: String = quotation.trim_start_matches('&').chars().take(8).collect();
        let overlaps = |at: usize| {
            self.secrets.iter().any(|secret| at < secret.end && secret.start < at + quotation.len())
        };
        quotation.contains(char::is_alphanumeric)
            && self.line.match_indices(&start).any(|(at, _)| overlaps(at))
    }
}

/// True for a key of our formats with nothing or a small quantity after it. It can only seem secret by a wrong indentation.
fn is_structure(line: &str) -> bool {
    let Some((key, value)) = line.trim().trim_start_matches("- ").split_once(':') else { return false };
    let value = value.trim();
    let number = value.trim_end_matches(['m', 's', 'h']);
    let is_quantity = (1..=3).contains(&number.len()) && number.bytes().all(|byte| byte.is_ascii_digit());
    let is_known =
        [&STACK_KEYS[..], &OF_STACKS, &OF_SCENARIOS, &OTHER_KEYS].iter().any(|keys| keys.contains(&key));
    is_known && (is_quantity || matches!(value, "" | "|" | ">"))
}

/// A shorter secret could be a word of the message itself.
const LITERAL_LENGTH_MIN: usize = 6;

/// For each line of a file, whether it may contain a secret. An empty line counts as the one before it.
pub fn secret_lines(file: &str) -> impl Iterator<Item = bool> {
    judged_lines(file).map(|(_, verdict)| verdict != Verdict::Harmless)
}

/// The secrets of a whole file: those of [`find`], and whatever looks random in a variable, a label or a parameter.
#[must_use]
pub fn find_in_file(file: &str) -> Vec<Secret> {
    let mut secrets = find(file);
    if kind_of(file) == FileKind::Unknown {
        return secrets;
    }

    // The objects of the Engine API have ids and digests, which look random too.
    let is_object = |line: &str| line.contains("\":") || keys_in(line).any(|key| API_KEYS.contains(&key));
    let mut line_start = 0;
    for (whole_line, (line, verdict)) in file.split_inclusive('\n').zip(judged_lines(file)) {
        if verdict == Verdict::Value && !is_object(line) && !line.contains("(digest-") {
            let value = value_of(line);
            let mut start = line_start + value.start;
            for part in line[value].split(|c: char| c.is_ascii() && !c.is_ascii_alphanumeric()) {
                if looks_random(part) {
                    secrets.push(Secret { value: start..start + part.len(), name_start: start });
                }
                start += part.len() + 1;
            }
        }
        line_start += whole_line.len();
    }
    merged(secrets)
}

/// True if a scenario uses a parameter as a secret, whatever its name and its value are.
#[must_use]
pub fn is_secret_parameter(scenario: &str, name: &str) -> bool {
    const STAND_IN: &str = "standin";
    let reference = format!("${{{name}}}");
    if !scenario.contains(&reference) {
        return false;
    }
    let text = scenario.replace(&reference, STAND_IN);
    if find(&text).into_iter().any(|secret| text[secret.value].contains(STAND_IN)) {
        return true;
    }

    // The whole input of a command, which is no stack file then.
    text.lines().any(|line| {
        let content = line.rsplit_once("input:").map_or(line, |(_, input)| input);
        content.trim_matches([' ', '"', '\'', '}']) == STAND_IN
    })
}

/// True if a scenario, a script or a stack file may contain a secret.
#[must_use]
pub fn may_contain_secret(file: &str) -> bool {
    // The content of a secret or a config can also come from a here-document or a file that a script has written.
    let creates_secret = file.contains("secret create") || file.contains("config create");
    let mut targets = file.split('>').skip(1).filter_map(|rest| rest.split_whitespace().next());
    let writes_credential = targets.any(is_credential_file) || file.contains("PRIVATE KEY");
    creates_secret
        || writes_credential
        || file.lines().any(has_scenario_key)
        || !find_in_file(file).is_empty()
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Verdict {
    Harmless,
    /// It has secrets that [`find`] finds.
    Parts,
    /// Whatever it has after a name may be secret.
    Value,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum FileKind {
    Scenario,
    Stack,
    /// It may be an env file or a key that was named by mistake.
    Unknown,
}

fn kind_of(file: &str) -> FileKind {
    let has_any = |known: &[&str]| file.lines().flat_map(keys_in).any(|key| known.contains(&key));
    let has_services = file.lines().any(|line| line.trim_start_matches('\u{feff}').starts_with("services"));
    if has_any(&OF_SCENARIOS) && !has_services {
        FileKind::Scenario
    } else if has_services || has_any(&OF_STACKS) {
        FileKind::Stack
    } else {
        FileKind::Unknown
    }
}

fn judged_lines(file: &str) -> impl Iterator<Item = (&str, Verdict)> {
    let mut judge = Judge {
        kind: kind_of(file),
        secret_block: None,
        inline_stack: None,
        parameters: None,
        expects_content: false,
    };
    let mut verdict = Verdict::Harmless;
    file.lines().map(move |line| {
        if !line.trim().is_empty() {
            verdict = judge.next(line);
        }
        (line, verdict)
    })
}

/// Follows the blocks that enclose a line, each by the indentation of its key.
struct Judge {
    kind: FileKind,
    secret_block: Option<usize>,
    /// A stack file within a scenario.
    inline_stack: Option<usize>,
    parameters: Option<usize>,
    /// True in an entry whose command reads a secret or a config.
    expects_content: bool,
}

impl Judge {
    /// True for what follows `secret create` in its entry or here-document, even under a misspelt key.
    fn is_content_of_secret(&mut self, line: &str, content: &str) -> bool {
        let begins_entry =
            line.trim_start().starts_with("- ") || !line.starts_with([' ', '\t']) && content.contains(':');
        if begins_entry || content.trim_end() == "EOF" {
            self.expects_content = false;
        }
        let is_content = self.expects_content && !["at", "on", "id"].contains(&name_of(content));
        let creates = content.contains("secret create") || content.contains("config create");
        self.expects_content |= creates && (content.starts_with("docker:") || content.contains("<<"));
        is_content
    }

    fn next(&mut self, line: &str) -> Verdict {
        // The items of a list may be indented like its key.
        let content = line.trim_start_matches([' ', '\t', '-', '\u{feff}']);
        let indent = line.len() - content.len();
        // A variable or a line with a tab may have slipped out of its block.
        // So may the content of a secret, which is neither an entry nor an item.
        let is_text =
            self.kind == FileKind::Scenario && !content.contains(':') && !line.trim_start().starts_with('-');
        let may_have_slipped = is_variable(content) || line.starts_with('\t') || is_text;
        if !content.starts_with('#') && !may_have_slipped {
            for block in [&mut self.secret_block, &mut self.inline_stack, &mut self.parameters] {
                block.take_if(|depth| indent <= *depth);
            }
        }
        if self.kind == FileKind::Scenario && content.starts_with("services:") && self.secret_block.is_some()
        {
            self.inline_stack = self.secret_block.take();
        }
        if self.kind == FileKind::Unknown
            || self.is_content_of_secret(line, content)
            || self.secret_block.is_some()
        {
            return Verdict::Value;
        }

        let is_stack = self.kind == FileKind::Stack || self.inline_stack.is_some();
        let has_secret_key = if is_stack {
            let mut words = line.split([' ', '\t', '{', ',', '"', '\'', ':', '\u{feff}']);
            words.any(|word| STACK_KEYS.iter().any(|key| word.starts_with(key)))
        } else {
            has_scenario_key(line)
        };
        if has_secret_key {
            self.secret_block = (!content.starts_with('#')).then_some(indent);
            return Verdict::Value;
        }

        if content.starts_with("params") {
            self.parameters = Some(indent);
        }
        let has_slipped = is_stack && is_variable(content);
        if content.ends_with(['|', '>']) && (has_slipped || keys_in(line).any(is_credential_name)) {
            self.secret_block = Some(indent);
        }
        let is_secret_parameter =
            self.parameters.is_some() && (looks_random(content) || is_credential_name(name_of(content)));
        let is_made_up = is_stack && name_of(content) != "image" && looks_random(&line[value_of(line)]);
        // Without its `=`, a variable announces nothing.
        let mut words = line.split(|c: char| !is_name_char(c));
        let names_credential = words.any(|word| is_upper_case(word) && is_credential_name(word));
        if has_slipped || is_secret_parameter || is_made_up {
            Verdict::Value
        } else if !find(line).is_empty() {
            Verdict::Parts
        } else if names_credential && !line.contains('$') {
            Verdict::Value
        } else {
            Verdict::Harmless
        }
    }
}

fn has_scenario_key(line: &str) -> bool {
    keys_in(line).any(|key| SCENARIO_KEYS.contains(&key) || API_KEYS.contains(&key))
}

/// The words of a line that a colon follows.
fn keys_in(line: &str) -> impl Iterator<Item = &str> {
    let before_colons = line.rsplit_once(':').into_iter().flat_map(|(start, _)| start.split(':'));
    before_colons.filter_map(|before| {
        before.trim_end_matches(['"', '\'', ' ']).rsplit(|c: char| !is_name_char(c)).next()
    })
}

/// True for `NAME: value` and `name=value`, which may have slipped out of `environment`.
fn is_variable(content: &str) -> bool {
    let content = content.trim_start_matches(['"', '\'']);
    let name = name_of(content);
    let rest = &content[name.len()..];
    let is_assignment = !name.is_empty() && rest.starts_with('=') && !rest.starts_with("==");
    is_upper_case(name) && !rest.trim_matches([':', ' ']).is_empty() || is_assignment
}

fn is_upper_case(name: &str) -> bool {
    name.len() > 1 && !name.contains(char::is_lowercase) && name.contains(char::is_uppercase)
}

fn name_of(content: &str) -> &str {
    &content[..content.len() - content.trim_start_matches(is_name_char).len()]
}

/// What follows the name at the start of a line. The whole line if no separator shows that it is a name.
fn value_of(line: &str) -> Range<usize> {
    let content = line.trim_start_matches([' ', '\t', '-']);
    let rest = &content[name_of(content).len()..];
    let value = rest.strip_prefix([':', '=']).filter(|value| !value.starts_with('=') && !value.is_empty());
    let is_key = rest == ":";
    line.len() - value.map_or(if is_key { 0 } else { content.len() }, str::len)..line.len()
}

fn is_name_char(c: char) -> bool {
    c.is_alphanumeric() || "_-.".contains(c)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Compares with the marks: a line that may contain a secret ends with `!`.
    fn assert_hides_marked_lines(marked: &str) {
        let file = marked.replace(" !", "");
        let lines = file.lines().zip(secret_lines(&file));
        let judged: Vec<String> =
            lines.map(|(line, hides)| format!("{line}{}", if hides { " !" } else { "" })).collect();
        assert_eq!(judged.join("\n"), marked);
    }

    #[test]
    fn a_stack_hides_its_variables_also_if_they_have_slipped() {
        assert_hides_marked_lines(
            "services:\n  db:\n    image: postgres\n    environment: !\n    MODE: a !\n\tSIZE: b !\n    ports: [80]\n    \
             command: !\n    - run !\n    deploy:\n      replicas: two",
        );
    }

    #[test]
    fn a_scenario_hides_only_lines_with_secrets_and_inputs() {
        assert_hides_marked_lines(
            "cluster: { workers: [{ name: a, labels: { zone: b } }] }\nparams:\n  x: Zx81kQ9v !\n  replicas: 3\ntimeline:\n  \
             - docker: service create -e LOG_LEVEL=debug a\n  - docker: service create -e TOKEN=t a !\n  - docker: secret create a -\n    \
             input: | !\n      anything !\n  - docker: stack deploy -c - a\n    input: | !\n      services:\n        a:\n          \
             environment: !\n            a: b !\n          image: a",
        );
    }

    #[test]
    fn a_file_of_no_known_kind_hides_every_line() {
        assert_hides_marked_lines("A=b !\nhunter !");
    }

    #[test]
    fn a_message_keeps_what_it_quotes_of_the_rest_of_the_line() {
        let file = "timeline:\n  - docker: service create --replcas 2 -e PASSWORD=admin a";
        let line = SecretLines::of(file).get(2).expect("it has a password");
        assert_eq!(line.mask("unknown flag `--replcas`"), "unknown flag `--replcas`");
        assert_eq!(
            line.mask("it isn't valid: `admin` in 'PASSWORD=adm'"),
            "it isn't valid: (hidden) in 'PASSWORD=(hidden)'"
        );
    }
}
