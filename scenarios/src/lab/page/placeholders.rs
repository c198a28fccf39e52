//! The placeholders in the commands of a page, and the values of this cluster that stand in for them.

use sim_core::kernel::SortedMap;
use sim_core::model::NodeRole;

use super::super::prose::{self, Place};
use super::super::statements::{Flaw, Statement, joined_as};
use super::{SOME_ADDRESS, SOME_CONTAINER, SOME_TOKEN};
use crate::docker;

/// The flags for a host's own address, which it knows by itself.
const OWN_ADDRESS: [&str; 3] = ["--advertise-addr", "--data-path-addr", "--listen-addr"];
/// Stands for a placeholder while a line is taken apart.
const GAP: &str = "\u{1}";

/// The first `<NAME>` or `[NAME]` of a command that stands for a value.
pub(super) fn placeholder(text: &str) -> Option<String> {
    if !text.trim_start_matches("sudo ").starts_with(['c', 'd', 'e', 'g', 'h', 'n', 'p', 's', 'v', 'w'])
        || text.contains("<<")
        || text.starts_with("sed")
        || text.starts_with("printf")
        || text.starts_with("while")
    {
        return None;
    }
    let unquoted = unquoted(text);
    let angled = unquoted.split('<').skip(1).filter_map(|rest| Some(rest.split_once('>')?.0));
    let mut angled = angled.filter(|name| {
        name.trim_start_matches(|c: char| c.is_ascii_digit()).starts_with(char::is_alphabetic)
            && !name.ends_with(' ')
            && !name.contains(['|', '\n'])
    });
    let words: Vec<String> = unquoted.split_whitespace().map(str::to_owned).collect();
    let spelt_out = || words.iter().find(|word| is_spelt_out(word, &words, text)).cloned();
    angled
        .next()
        .map(|name| format!("<{name}>"))
        .or_else(|| in_spaced_braces(&unquoted))
        .or_else(|| docker::placeholder(&words).map(|error| error.part))
        .or_else(spelt_out)
}

/// A command without its quoted parts and its comment.
fn unquoted(text: &str) -> String {
    // A single apostrophe is part of a placeholder.
    let has_apostrophe = text.matches('\'').count() == 1;
    let unquoted: String = text.split(|c| c == '"' || c == '\'' && !has_apostrophe).step_by(2).collect();
    unquoted.split(" #").next().unwrap_or_default().to_owned()
}

/// The first `{ name }` of a text. The braces of the shell would need a `;` before their end.
fn in_spaced_braces(text: &str) -> Option<String> {
    let is_name = |word: &str| word.chars().all(|c| c.is_ascii_alphanumeric() || "_-".contains(c));
    let words: Vec<&str> = text.split_whitespace().collect();
    let found =
        words.windows(3).find(|three| three[0] == "{" && is_name(three[1]) && three[2].starts_with('}'));
    found.map(|three| three.join(" "))
}

/// True if `word` is a placeholder without angle brackets, such as `{name}`, `your-ip`, `NODE_ID` or `192.168.x.x`.
/// `words` are the unquoted words of the command `text`.
fn is_spelt_out(word: &String, words: &[String], text: &str) -> bool {
    let has_any = |wanted: &[&str]| words.iter().any(|other| wanted.contains(&other.as_str()));
    let is_capital = word.len() > 1
        && word.trim_end_matches(":2377").chars().all(|c| c.is_ascii_uppercase() || c == '_' || c == '-')
        && !word.starts_with('-');
    let is_in_braces =
        word.strip_prefix('{').and_then(|rest| rest.split_once('}')).is_some_and(|(name, _)| {
            !name.is_empty() && name.chars().all(|c| c.is_ascii_alphabetic() || "_-".contains(c))
        });
    let names_container = ["containerid", "containername"]
        .contains(&&*word.to_lowercase().replace(['_', '-'], ""))
        && has_any(&["exec"]);
    let addresses_reader = word.starts_with("your")
        && word
            .split(['_', '-', ':', '/', '.'])
            .any(|part| ["id", "ip", "here", "address"].iter().any(|end| part.ends_with(end)));
    let is_capital_id = is_capital
        && word.split(['_', '-']).any(|part| ["ID", "HERE", "YOUR"].contains(&part))
        && !has_any(&["-e", "--env", "--env-rm"]);
    if is_in_braces || names_container || addresses_reader || is_capital_id {
        return true;
    }
    // The weaker signs only count in the addresses and tokens of `swarm init` and `swarm join`.
    let names_value = word.contains(['.', '_'])
        && !word.contains(['$', '='])
        && word.split(['.', ':', '_']).any(|part| ["address", "ip", "token"].contains(&part));
    let is_masked =
        word.split(['.', ':']).skip(1).any(|part| !part.is_empty() && part.chars().all(|c| "xX".contains(c)));
    // A token is last if the page has broken its line.
    let is_broken_token = word.starts_with("SWMTKN") && words.last() == Some(word) && !text.contains(":2377");
    let forms_swarm = words
        .split(|other| other == "|")
        .any(|stage| stage.contains(word) && stage.iter().any(|other| other == "init" || other == "join"));
    forms_swarm && (is_capital || word == "..." || names_value || is_masked || is_broken_token)
}

/// The role that a page gives a node that joins: by the answer that it shows, the name of the token, or the place.
fn role_of_join(join: &Statement) -> Option<NodeRole> {
    let text = join.text.to_lowercase();
    let token = text.split_once("--token").map_or("", |(_, rest)| rest.trim_start_matches(['=', ' ']));
    let token = token.split(if token.starts_with('<') { '>' } else { ' ' }).next().unwrap_or_default();
    let by_name = || token.split(|c: char| !c.is_alphabetic()).find_map(prose::role);
    let by_place = join.place.as_ref().and_then(Place::role).filter(|role| *role == NodeRole::Worker);
    join.pasted_output.iter().find_map(|line| joined_as(line)).or_else(by_name).or(join.joins_as).or(by_place)
}

/// A `swarm init` or `swarm join` with values for its token and its addresses. `None` if it has other placeholders.
fn with_own_values(text: &str, is_join: bool) -> Option<String> {
    let mut text = text.split(" #").next().unwrap_or_default().replace("\\\n", " ");
    for _ in 0..OWN_ADDRESS.len() + 5 {
        let Some(name) = placeholder(&text) else { break };
        let start = text.find(&format!(" {name}")).map(|start| start + 1).or(text.find(&name))?;
        text.replace_range(start..start + name.len(), GAP);
    }
    let (command, rest) = text.split_at(text.find([';', '|', '&']).unwrap_or(text.len()));
    let mut words = Vec::new();
    let mut has_gaps = false;
    for word in command
        .split_whitespace()
        .flat_map(|word| word.splitn(if word.starts_with("--") && word.contains(GAP) { 2 } else { 1 }, '='))
    {
        match words.last().copied().unwrap_or_default() {
            _ if !word.contains(GAP) => words.push(word),
            flag if OWN_ADDRESS.contains(&flag) => _ = words.pop(),
            "--token" => words.push(SOME_TOKEN),
            flag if flag.starts_with('-') && flag != "--autolock" => return None,
            _ => has_gaps = true,
        }
    }
    if is_join {
        let has_address = words.windows(2).any(|pair| {
            pair[1].contains([':', '.']) && !pair[0].starts_with("--") && !pair[1].starts_with('-')
        });
        if has_gaps
            && !command.contains(&format!("{GAP}:"))
            && words.iter().all(|word| !word.contains("token"))
        {
            words.extend(["--token", SOME_TOKEN]);
        }
        words.extend((has_gaps || !has_address).then_some(SOME_ADDRESS));
    }
    (!rest.contains(GAP)).then(|| format!("{} {rest}", words.join(" ")).trim_end().to_owned())
}

/// The word of a `docker exec` that names its container.
fn container_of_exec(text: &str) -> Option<&str> {
    let words: Vec<&str> = text.split_whitespace().skip_while(|word| *word != "exec").collect();
    let takes_value = |flag: &str| ["-e", "-u", "-w", "--env", "--user", "--workdir"].contains(&flag);
    words.windows(2).find(|pair| !pair[1].starts_with('-') && !takes_value(pair[0])).map(|pair| pair[1])
}

/// Replaces the placeholders whose meaning is certain, and marks the statements with others.
pub(super) fn fill_in(statements: &mut [Statement]) {
    // The answer that a page shows for one join holds for all that have the same token.
    let token = |join: &Statement| {
        join.text
            .split([' ', '='])
            .find(|word| {
                word.starts_with("SWMTKN-1-") && word.contains(|c: char| c.is_ascii_lowercase() && c != 'x')
            })
            .map(str::to_owned)
    };
    let joins = statements.iter().filter(|statement| statement.calls_swarm("join"));
    let roles: SortedMap<String, NodeRole> =
        joins.filter_map(|join| token(join).zip(role_of_join(join))).collect();
    for index in 0..statements.len() {
        if let Some(join) = Some(&mut statements[index]).filter(|statement| statement.calls_swarm("join")) {
            join.joins_as = role_of_join(join).or_else(|| roles.get(&token(join)?).copied());
        }
        let Some(name) = placeholder(&statements[index].text) else { continue };
        // Pages often show the form of a command, and then an example.
        let is_shown_next = statements.get(index + 1).is_some_and(|next| next.calls_swarm("init"));
        let statement = &mut statements[index];
        let filled = match statement.text.trim_start_matches("sudo ").split_whitespace().collect::<Vec<_>>()[..]
        {
            ["docker", "swarm", "init", ..] if !is_shown_next => with_own_values(&statement.text, false),
            ["docker", "swarm", "join", ..] => with_own_values(&statement.text, true),
            ["docker", "exec", ..] | ["docker", "container", "exec", ..] => {
                let text = statement.text.replacen(&name, SOME_CONTAINER, 1);
                Some(text)
                    .filter(|text| container_of_exec(text) == Some(SOME_CONTAINER) && !text.contains('<'))
            }
            _ => None,
        };
        match filled {
            Some(text) => {
                let mut parsed = Statement::of(statement.row, &text).parsed;
                // These values only tell the shell to choose its own.
                if let Some(script) = parsed.as_mut().ok().filter(|_| {
                    [SOME_TOKEN, SOME_ADDRESS, SOME_CONTAINER].iter().any(|value| text.contains(value))
                }) {
                    script.shown.clone_from(&statement.text);
                }
                if !text.contains(SOME_CONTAINER) {
                    statement.remarks.push(("shell-filled-in", name));
                }
                statement.parsed = parsed;
                statement.text = text;
            }
            None => statement.parsed = Err(Flaw::Placeholder(name)),
        }
    }
}
