//! Reads from the English of a tutorial on which host its next commands are to be typed.
use std::net::Ipv4Addr;

use sim_core::model::NodeRole;

/// The words that the names of hosts have before their numbers.
const HOST_WORDS: [&str; 12] = [
    "agent", "docker", "host", "instance", "machine", "manager", "master", "node", "server", "slave", "vm",
    "worker",
];
/// The words that may stand between a preposition and a host.
const FILLERS: [&str; 16] = [
    "a", "all", "any", "both", "chosen", "each", "every", "first", "of", "one", "our", "selected", "swarm",
    "the", "docker", "your",
];
/// The words after which "to" leads to a host.
const MOVES: [&str; 10] = ["back", "connect", "go", "in", "jump", "login", "move", "return", "ssh", "switch"];
/// The words after which a host is where something is, and not where the reader types.
const STATES: [&str; 18] = [
    "are",
    "as",
    "container",
    "containers",
    "created",
    "is",
    "land",
    "output",
    "placed",
    "replica",
    "replicas",
    "running",
    "runs",
    "scheduled",
    "task",
    "tasks",
    "token",
    "was",
];

/// Where a page tells its reader to type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Place {
    Host(String),
    Address(Ipv4Addr),
    Role(NodeRole),
    /// Every worker.
    Workers,
    /// The host that has created the swarm.
    FirstManager,
}

impl Place {
    pub(super) fn role(&self) -> Option<NodeRole> {
        match self {
            Place::Host(_) | Place::Address(_) => None,
            Place::Role(role) => Some(*role),
            Place::Workers => Some(NodeRole::Worker),
            Place::FirstManager => Some(NodeRole::Manager),
        }
    }
}

/// The role that a word names.
pub(super) fn role(word: &str) -> Option<NodeRole> {
    match word.strip_suffix('s').unwrap_or(word) {
        "manager" | "master" | "leader" => Some(NodeRole::Manager),
        "worker" | "slave" => Some(NodeRole::Worker),
        _ => None,
    }
}

/// The role that a part of a host's name gives it: `docker-manager01`.
pub(super) fn role_in_name(name: &str) -> Option<NodeRole> {
    name.split(|c: char| !c.is_ascii_alphabetic()).find_map(|part| role(&part.to_lowercase()))
}

fn words_of(text: &str) -> Vec<&str> {
    let words = text.split(|c: char| !c.is_alphanumeric() && !"-_.".contains(c));
    words.map(|word| word.trim_matches(['-', '_', '.'])).filter(|word| !word.is_empty()).collect()
}

/// The host or the role with which some words begin. Any name with a number counts if `is_sure`.
fn leading_place(words: &[&str], is_sure: bool) -> Option<Place> {
    let is_number = |word: &&&str| word.len() < 3 && word.bytes().all(|digit| digit.is_ascii_digit());
    let start = words.iter().position(|word| !FILLERS.contains(&&*word.to_lowercase()))?;
    // "the machine worker1"
    let is_name =
        |word: &&str| word.starts_with(char::is_alphabetic) && word.ends_with(|c: char| c.is_ascii_digit());
    // "manager, worker1 and worker2" is a list.
    let is_same = |word: &&str| {
        role(words[start]).zip(role_in_name(word)).is_none_or(|(of_word, of_name)| of_word == of_name)
    };
    let start = start
        + usize::from(
            HOST_WORDS.contains(&words[start])
                && words.get(start + 1).copied().filter(is_name).filter(is_same).is_some(),
        );
    let word = words[start];
    let lower = words[start].to_lowercase();
    let stem = lower.trim_end_matches(|c: char| c.is_ascii_digit() || "-_".contains(c));
    let is_host = HOST_WORDS.iter().any(|known| stem.ends_with(known));
    let is_plural = (lower.ends_with('s')
        || words.get(start + 1).is_some_and(|next| next.eq_ignore_ascii_case("nodes"))
        || words[..start].iter().any(|word| ["all", "both", "each", "every"].contains(word)))
        && !words[..start].iter().any(|word| ["one", "any"].contains(word));
    // "the other two nodes"
    let are_others = ["other", "remaining"].contains(&lower.as_str())
        && (words[start + 1..].iter().find(|word| !["two", "2"].contains(word)))
            .is_some_and(|word| ["hosts", "machines", "nodes", "servers", "workers"].contains(word));
    // "worker node 2"
    let is_long =
        role(&lower).is_some() && words.get(start + 1).is_some_and(|next| next.eq_ignore_ascii_case("node"));
    match words.get(start + 1 + usize::from(is_long)).filter(is_number) {
        _ if are_others => Some(Place::Workers),
        _ if let Ok(address) = word.parse() => Some(Place::Address(address)),
        _ if !word.is_ascii() || word.contains('.') || !word.starts_with(char::is_alphabetic) => None,
        // `node0-a`
        _ if let Some((head, tail)) = lower.split_once(|c: char| c.is_ascii_digit())
            && HOST_WORDS.contains(&head.trim_end_matches('-'))
            && tail.len() <= 3 =>
        {
            Some(Place::Host(lower.clone()))
        }
        _ if stem.len() < lower.len() => (is_host || is_sure).then(|| Place::Host(lower.clone())),
        Some(number) if is_host => Some(Place::Host(format!("{lower}{number}"))),
        Some(_) | None if role(&lower) == Some(NodeRole::Worker) && is_plural => Some(Place::Workers),
        Some(_) | None if role(&lower) == Some(NodeRole::Manager) && words[..start].contains(&"first") => {
            Some(Place::FirstManager)
        }
        Some(_) | None => role(&lower).map(Place::Role),
    }
}

/// The first place that a sentence sends the reader to.
fn of_sentence(sentence: &str) -> Option<Place> {
    let words = words_of(sentence);
    let lower: Vec<String> = words.iter().map(|word| word.to_lowercase()).collect();
    let follows = |index: usize, list: &[&str]| index > 0 && list.contains(&lower[index - 1].as_str());
    (0..words.len()).find_map(|index| {
        let leads = match lower[index].as_str() {
            "on" | "in" | "into" | "inside" => !follows(index, &STATES),
            // Comments of pages in other languages.
            "auf" | "em" | "en" | "su" | "sur" => index == 0,
            "from" => {
                index == 0
                    || follows(index, &["command", "commands", "this", "it"])
                        && !lower.contains(&"join".to_owned())
            }
            "to" => follows(index, &MOVES),
            _ => false,
        };
        leading_place(
            &words[index + 1..],
            words[index] == "On"
                || words[index] == "on" && follows(index, &["execute", "run", "this", "type"]),
        )
        .filter(|_| leads)
    })
}

/// The place of a heading, a comment or a label, which may be only its name: `### Worker node`, `@node1`.
pub(super) fn of_title(line: &str) -> Option<Place> {
    let words = words_of(line);
    let is_label = words.iter().skip(1).all(|word| {
        ["and", "node", "nodes", "only", "machine", "server"].contains(&&*word.to_lowercase())
            || matches!(leading_place(&[word], false), Some(Place::Host(_)))
            || word.parse::<u8>().is_ok()
            || role(&word.to_lowercase()).is_some()
    });
    let in_brackets = || role(line.trim_end().strip_suffix(')')?.rsplit_once('(')?.1).map(Place::Role);
    of_sentence(line).or_else(|| leading_place(&words, false).filter(|_| is_label)).or_else(in_brackets)
}

/// The hosts that a text lists after the first one: "on node2 and node3".
pub(super) fn further_hosts(text: &str, first: &str) -> Vec<String> {
    let words = lowercase_words(text);
    let rest = words
        .iter()
        .skip_while(|word| *word != first)
        .skip(1)
        .filter(|word| !["a", "and", "as", "on"].contains(&word.as_str()) && role(word).is_none());
    rest.take_while(|word| matches!(leading_place(&[word], false), Some(Place::Host(_)))).cloned().collect()
}

fn lowercase_words(text: &str) -> Vec<String> {
    words_of(text).iter().map(|word| word.to_lowercase()).collect()
}

/// The roles that follow one of some words, unless they are negated. Empty if the text offers a choice of roles.
fn roles_after(verbs: &[&str], words: &[String]) -> Vec<NodeRole> {
    const SKIPPED: [&str; 9] =
        ["additional", "an", "another", "either", "more", "new", "other", "second", "two"];
    let words: Vec<&str> = words
        .iter()
        .map(String::as_str)
        .filter(|word| !FILLERS.contains(word) && !SKIPPED.contains(word))
        .collect();
    let is_choice = |index: usize| {
        let mut rest = words[index + 1..].iter().filter(|word| !["as", "node", "nodes"].contains(word));
        role(words[index]).is_some()
            && rest.next() == Some(&"or")
            && rest.next().is_some_and(|word| role(word).is_some())
    };
    if (0..words.len()).any(is_choice) {
        return Vec::new();
    }
    let is_negated = |index: usize| {
        words[index.saturating_sub(2)..index]
            .iter()
            .any(|word| ["instead", "never", "not", "than"].contains(word))
    };
    let indices = (0..words.len()).filter(|index| verbs.contains(&words[*index]) && !is_negated(*index));
    indices.filter_map(|index| role(words.get(index + 1)?)).collect()
}

/// The role that a text gives to the nodes that join: "as a manager", "Add worker nodes".
pub(super) fn role_of_joiners(text: &str) -> Option<NodeRole> {
    let words = lowercase_words(text);
    let last = |verbs: &[&str]| roles_after(verbs, &words).pop();
    // "Join the manager" names the host at the other end.
    last(&["as"])
        .or_else(|| last(&["add", "adding"]))
        .or_else(|| last(&["join", "joining"]).filter(|role| *role == NodeRole::Worker))
}

/// The role that a text gives to one host: "node2 as a manager".
pub(super) fn role_of_host(text: &str, host: &str) -> Option<NodeRole> {
    let words = lowercase_words(text);
    roles_after(&["as"], &words[words.iter().rposition(|word| word == host)?..]).first().copied()
}

/// The place that the last paragraph of some prose names last, or an earlier one for "the following commands". Commands
/// between backticks do not count.
pub(super) fn of_paragraph(prose: &[&str]) -> Option<Place> {
    let mut earlier = prose
        .iter()
        .rev()
        .take_while(|line| !is_heading(line))
        .filter(|line| line.contains("following commands"));
    last_paragraph(prose).rsplit(". ").find_map(of_title).or_else(|| of_sentence(earlier.next()?))
}

/// The host that a text tells its reader to take down: "Reboot a worker".
pub(super) fn victim(text: &str) -> Option<Place> {
    const VERBS: [&str; 10] =
        ["crash", "down", "fail", "kill", "off", "poweroff", "reboot", "restart", "shutdown", "stop"];
    let words = words_of(text);
    let is_verb = |index: &usize| VERBS.contains(&&*words[*index].to_lowercase());
    (0..words.len()).rev().filter(is_verb).find_map(|index| leading_place(&words[index + 1..], false))
}

/// True if the last sentence of a text offers something that the reader need not do.
pub(super) fn offers(text: &str) -> bool {
    let sentence = text.rsplit(". ").next().unwrap_or_default();
    let is_offer = |word: &String| ["alternatively", "could", "optionally", "would"].contains(&word.as_str());
    begins_alternative(sentence) || lowercase_words(sentence).iter().any(is_offer)
}

/// True for a sentence or a comment such as `# or`.
pub(super) fn begins_alternative(text: &str) -> bool {
    lowercase_words(text)
        .first()
        .is_some_and(|word| ["alternative", "alternatively", "or"].contains(&word.as_str()))
}

/// The last paragraph of some prose on one line, without backticks. Code of several words becomes "it".
pub(super) fn last_paragraph(prose: &[&str]) -> String {
    let rows = prose.iter().rev().skip_while(|line| line.trim().is_empty());
    let mut paragraph: Vec<&str> =
        rows.take_while(|line| !line.trim().is_empty() && !is_heading(line)).copied().collect();
    paragraph.reverse();
    let text = paragraph.join(" ");
    text.split('`')
        .enumerate()
        .map(|(index, part)| if index % 2 == 1 && part.contains(' ') { "it" } else { part })
        .collect()
}

/// True for a text that has a word such as "run".
pub(super) fn tells_to_run(text: &str) -> bool {
    let prose: String = text.split('`').step_by(2).collect();
    lowercase_words(&prose).iter().any(|word| ["again", "execute", "run", "type"].contains(&word.as_str()))
}

/// True for a text with a sentence such as "Repeat this on node3", unless it leads to its commands.
pub(super) fn asks_to_repeat(text: &str) -> bool {
    let words = lowercase_words(text);
    !text.trim_end().ends_with(':')
        && (words.iter().any(|word| word == "repeat")
            || words.windows(3).any(|three| three == ["do", "the", "same"]))
}

/// True if a text ends in a sentence that tells the reader not to do something.
pub(super) fn forbids(text: &str) -> bool {
    let sentence = text.rsplit(". ").next().unwrap_or_default().to_lowercase();
    ["never ", "do not ", "don't "].iter().any(|words| sentence.contains(words))
}

/// True for a paragraph about what to do if something goes wrong.
pub(super) fn is_for_trouble(text: &str) -> bool {
    let text = text.to_lowercase();
    let condition = text
        .trim_start_matches(['*', '>', ' '])
        .strip_prefix("if you ")
        .and_then(|rest| rest.split([',', '.']).next());
    condition.is_some_and(|words| {
        ["problem", "trouble", "an error", "mistake"].iter().any(|word| words.contains(word))
    })
}

/// True for English that only begins like a command: "restart the host".
pub(super) fn is_sentence(line: &str) -> bool {
    let code = line.split(['"', '\'', '#', '=', '|', '>', '(']).next().unwrap_or_default();
    let has_text =
        code.split_whitespace().any(|word| ["echo", "printf"].contains(&word) || word.starts_with('-'));
    !has_text
        && code
            .split_whitespace()
            .any(|word| ["are", "is", "the", "this", "will", "you", "your"].contains(&word))
}

pub(super) fn is_heading(line: &str) -> bool {
    line.starts_with('#')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_place_is_where_the_reader_types() {
        let host = |name: &str| Some(Place::Host(name.to_owned()));
        let [manager, worker] = [NodeRole::Manager, NodeRole::Worker].map(|role| Some(Place::Role(role)));
        for (text, place) in [
            ("On `host2`, see that the ID is the same as on `host1`:", host("host2")),
            ("On `pi4`, type this.", host("pi4")),
            ("That was on node1. Run `docker ps -a` on **node2**.", host("node2")),
            ("On worker Node 2", host("worker2")),
            ("List them on `manager`, `worker-1` and `worker-2`:", manager.clone()),
            ("Switch back to Node 3", host("node3")),
            ("Run the same command from **node1-b**", host("node1-b")),
            ("**@worker-1**", host("worker-1")),
            ("Do this on each of the workers:", Some(Place::Workers)),
            ("Run it on the other two nodes:", Some(Place::Workers)),
            ("On one of the workers:", worker.clone()),
            ("Worker node:", worker),
            ("From the swarm manager, list them", manager),
            ("On 10.0.0.1:", Some(Place::Address([10, 0, 0, 1].into()))),
            ("node 1 (manager)", host("node1")),
            ("Open a terminal and ssh into the machine worker1", host("worker1")),
            ("Leave the swarm (manager)", Some(Place::Role(NodeRole::Manager))),
            ("On the first manager node:", Some(Place::FirstManager)),
            ("Ping the task running on node2.", None),
            ("Look around in alpine1.", None),
            ("Promote it to a manager.", None),
            ("Join with the command from the manager.", None),
            ("Managers keep the log.", None),
        ] {
            assert_eq!(of_paragraph(&["On node9.", "", text]), place, "{text}");
        }
    }

    #[test]
    fn a_role_is_neither_negated_nor_one_of_a_choice() {
        let [manager, worker] = [NodeRole::Manager, NodeRole::Worker].map(Some);
        for (text, role) in [
            ("Join them as workers, not as managers.", worker),
            ("Join as a manager rather than as a worker.", manager),
            ("Add two more managers, or the swarm is lost with one.", manager),
            ("A node joins either as a worker or as a manager.", None),
            ("Add manager or worker nodes", None),
            ("Join the manager.", None),
        ] {
            assert_eq!(role_of_joiners(text), role, "{text}");
        }
        let text = "Join on node2 as a manager and node3 and node4 as workers:";
        assert_eq!(further_hosts(text, "node2"), ["node3", "node4"]);
        assert_eq!(["node2", "node3", "node5"].map(|host| role_of_host(text, host)), [manager, worker, None]);
    }
}
