//! The ends of commands that do the same in every image, such as `sleep 5` or `sh -c 'sleep 5; exit 3'`.
use shell::internal::{is_shell, outline};

use super::Exit;
use crate::kernel::SimDuration;

/// How long a program takes that has nothing to do.
const AT_ONCE: SimDuration = SimDuration::from_millis(50);

/// The end of a command. None if it is not one of these, or if it does not end.
pub(super) fn end(command: &[&str]) -> Option<Exit> {
    match command {
        [shell, "-c", script] if is_shell(shell) => end_of_script(script),
        _ => end_of_program(command),
    }
}

/// The end of a health check, which is written as in an image: its kind, and then the command.
pub(super) fn end_of_check(test: &[String]) -> Option<Exit> {
    let words: Vec<&str> = test.iter().map(String::as_str).collect();
    match words[..] {
        ["CMD-SHELL", script] => end_of_script(script),
        ["CMD", ref command @ ..] => end(command),
        _ => None,
    }
}

fn end_of_program(command: &[&str]) -> Option<Exit> {
    let code = match command {
        ["true"] | ["echo" | "date", ..] => 0,
        ["false"] => 1,
        ["sleep", seconds] => {
            let after = SimDuration::from_secs(seconds.trim_end_matches('s').parse().ok()?);
            return Some(Exit { code: 0, after });
        }
        _ => return None,
    };
    Some(Exit { code, after: AT_ONCE })
}

/// The end of plain commands that run one after the other.
fn end_of_script(script: &str) -> Option<Exit> {
    shell::internal::parse(script, None).ok()?;
    let (mut code, mut after) = (0, SimDuration::ZERO);
    let calls = outline(script);
    for (place, call) in calls.iter().enumerate() {
        let words: Vec<&str> = call.words.iter().map(String::as_str).collect();
        let is_piped = calls.get(place + 1).is_some_and(|next| next.after == "|");
        match (call.after, code, &words[..]) {
            _ if !call.is_plain || is_piped => return None,
            // It may go on over the commands that follow.
            (_, _, ["{" | "if" | "for" | "while" | "until", ..]) => return None,
            ("&&", 1.., _) | ("||", 0, _) => {}
            (_, _, ["exit", given]) => {
                return Some(Exit { code: given.parse().ok()?, after: after.max(AT_ONCE) });
            }
            _ => {
                let end = end_of_program(&words)?;
                (code, after) = (end.code, after + end.after);
            }
        }
    }
    Some(Exit { code, after: after.max(AT_ONCE) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn small_programs_end_as_in_a_shell() {
        let ends = |words: &[&str]| end(words).map(|exit| (exit.code, exit.after.as_millis()));
        assert_eq!(ends(&["sleep", "5"]), Some((0, 5_000)));
        assert_eq!(ends(&["sh", "-c", "exit 3"]), Some((3, 50)));
        assert_eq!(ends(&["/bin/sh", "-c", "sleep 5; false && sleep 9; sleep 1"]), Some((0, 6_050)));
        assert_eq!(ends(&["sh", "-c", "sleep 2 && exit 4; sleep 9"]), Some((4, 2_000)));
        assert_eq!(ends(&["sh", "-c", "echo 'a; exit 3'\nsleep \"2\" # ; exit 4\n"]), Some((0, 2_050)));
        assert_eq!(ends(&["sh", "-c", "true || exit 2; false || exit 3"]), Some((3, 100)));
        for other in ["true || { echo a; exit 1; }", "exit 1 | cat", "sleep 5 &", "echo 'a", "echo `nginx`"] {
            assert_eq!(ends(&["sh", "-c", other]), None, "{other}");
        }
        for other in ["while true; do sleep 1; done", "nginx", "sleep 5 | cat", "sleep 1d", "echo $HOME"] {
            assert_eq!(ends(&["sh", "-c", other]), None, "{other}");
        }
        assert_eq!(ends(&["exit", "3"]), None, "only a shell knows it");
    }
}
