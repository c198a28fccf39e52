//! Shell prompts in front of pasted commands, and the hosts that they name.
use crate::shell::after_docker;

/// The characters with which prompts end.
const SIGNS: [char; 5] = ['$', '#', '%', '>', '❯'];
/// The character with which the default prompt of Oh My Zsh begins. That prompt has no sign at its end.
const ARROW: char = '➜';

/// A line that begins with a prompt.
pub(super) struct Prompt<'a> {
    /// The prompt without its sign.
    text: &'a str,
    /// What was typed.
    pub(super) typed: &'a str,
}

impl<'a> Prompt<'a> {
    /// Splits a line after a prompt such as `$ `, `root@m1:~# `, `[m1]$ `, `m1:~$ ` or `PS C:\> `. Except after a lone
    /// `$`, docker must be called in the rest of the line.
    pub(super) fn split(line: &'a str) -> Option<Self> {
        Self::before(line, &calls_docker)
    }

    /// Splits a line after its prompt. `is_typed` decides whether the rest of the line is a command.
    fn before(line: &'a str, is_typed: &dyn Fn(&str) -> bool) -> Option<Self> {
        if line == "$" {
            return Some(Prompt { text: "", typed: "" });
        }
        if line.starts_with(ARROW) {
            let mut rests = line.match_indices(' ').map(|(at, _)| line[at..].trim_start());
            return Some(Prompt { text: "", typed: rests.find(|rest| after_docker(rest).is_some())? });
        }
        let (end, sign) = line.match_indices(SIGNS).find(|(at, sign)| {
            let rest = &line[at + sign.len()..];
            // Without a space, as in `$docker ps` and `[root@m1 ~]#hostname`.
            let is_sure = if *at == 0 {
                *sign == "$" && rest.contains(' ')
            } else {
                line[..*at].contains('@') && *sign != ">"
            };
            rest.starts_with(char::is_whitespace)
                || (*at > 0 && after_docker(rest).is_some())
                || (is_sure && rest.starts_with(char::is_lowercase) && is_typed(rest))
        })?;
        let text = &line[..end];
        let typed = line[end + sign.len()..].trim_start();
        let before = if sign == "$" { text.trim_end() } else { text };
        let is_prompt = (text.is_empty() && sign == "$") || (is_typed(typed) && looks_like_a_prompt(before));
        is_prompt.then_some(Prompt { text, typed })
    }

    /// The names of its host. See [`host_names`].
    pub(super) fn host_names(&self) -> Vec<String> {
        host_names(self.text)
    }
}

/// The words with which a prompt of PowerShell begins.
const POWERSHELL: [&str; 2] = ["PS", "pwsh"];

/// Splits a line after its prompt, if `is_typed` accepts the rest. Returns the names or addresses of the host in the prompt,
/// and the rest.
pub fn split_prompt<'a>(line: &'a str, is_typed: &dyn Fn(&str) -> bool) -> Option<(Vec<String>, &'a str)> {
    Prompt::before(line, is_typed).map(|prompt| (prompt.host_names(), prompt.typed))
}

/// The names of the host in the first line of a prompt of two lines, such as `[node1] (local) root@192.168.0.13 ~`. Empty
/// for any other line.
#[must_use]
pub fn host_names_of_first_line(line: &str) -> Vec<String> {
    let has_folder =
        line.split_whitespace().any(|word| is_folder(word) || word.contains(":~") || word.contains(":/"));
    let is_prompt = has_folder && line.contains('@') && looks_like_a_prompt(line.trim());
    if is_prompt { host_names(line.trim()) } else { Vec::new() }
}

/// The names or addresses under which a prompt shows its host: none, one, or two as in `[node1] root@192.168.0.13`.
fn host_names(prompt: &str) -> Vec<String> {
    let prompt = without_environment(prompt);
    let after_user = prompt.split_once('@').map(|(_, rest)| split_name(rest).0);
    let (name, rest) = split_name(prompt.strip_prefix('[').unwrap_or(prompt));
    let is_shell =
        POWERSHELL.contains(&name) || ["bash-", "sh-", "-bash-"].iter().any(|shell| name.starts_with(shell));
    let is_host = (rest.is_empty() || rest.starts_with([']', ':', ' ', '~']))
        && !rest.starts_with(":\\")
        && !is_shell
        && !name.bytes().all(|byte| byte.is_ascii_digit());
    let names = is_host.then_some(name).into_iter().chain(after_user);
    names.filter(|name| !name.is_empty()).map(str::to_owned).collect()
}

/// True if the text before a sign is a prompt, and not the beginning of a command.
fn looks_like_a_prompt(text: &str) -> bool {
    let text = without_environment(text);
    let words: Vec<&str> = text.split_whitespace().collect();
    let Some(first) = words.first() else { return true };
    // Lines of `service logs` begin with `web.1.id@w1 |`.
    if *first == "docker" || super::is_command(first) || words.contains(&"|") {
        return false;
    }
    match words[1..] {
        _ if POWERSHELL.contains(first) || (first.starts_with('[') && text.contains(']')) => true,
        [] => is_folder(first) || first.contains([':', '@']) || !text.ends_with(' '),
        [second] => text.contains('@') || first.contains(':') || is_folder(first) || is_folder(second),
        [_, _] | [_, _, _] => first.contains('@'),
        _ => false,
    }
}

/// A prompt without the name of a virtual environment in front: `(venv) `.
fn without_environment(prompt: &str) -> &str {
    let rest = prompt.strip_prefix('(').and_then(|rest| rest.split_once(')'));
    rest.map_or(prompt, |(_, rest)| rest.trim_start())
}

/// Splits a text after the hostname or IPv4 address with which it begins.
fn split_name(text: &str) -> (&str, &str) {
    let is_part = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '.' | '_');
    text.split_at(text.find(|c| !is_part(c)).unwrap_or(text.len()))
}

fn is_folder(word: &str) -> bool {
    word.starts_with(['~', '/'])
}

/// True if one of the commands of a shell line is `docker`, with or without environment variables in front.
fn calls_docker(line: &str) -> bool {
    line.split(['|', '&', ';']).any(|command| {
        let mut words = command.split_whitespace().skip_while(|word| word.contains('=') || *word == "sudo");
        words.next() == Some("docker")
    })
}
