//! The ends of commands that do the same in every image, such as `sleep 5` or `sh -c 'sleep 5; exit 3'`.
use super::Exit;
use crate::kernel::SimDuration;

/// How long a program takes that has nothing to do.
const AT_ONCE: SimDuration = SimDuration::from_millis(50);

/// The end of a command. None if it is not one of these, or if it does not end.
pub(super) fn end(command: &[&str]) -> Option<Exit> {
    match command {
        [shell, "-c", script] => {
            let shell = shell.rsplit('/').next().unwrap_or_default();
            ["sh", "ash", "bash", "dash"].contains(&shell).then(|| end_of_script(script))?
        }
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

/// The end of commands that are joined by `;` or `&&`.
fn end_of_script(script: &str) -> Option<Exit> {
    let (mut code, mut after) = (0, SimDuration::ZERO);
    for chain in script.split(';').filter(|chain| !chain.trim().is_empty()) {
        for command in chain.split("&&") {
            let words: Vec<&str> = command.split_whitespace().collect();
            // Whatever a shell does with these is not simulated.
            if command.contains(['|', '&', '<', '>', '$', '`', '(', ')', '\n']) {
                return None;
            }
            if let ["exit", code] = words[..] {
                return Some(Exit { code: code.parse().ok()?, after: after.max(AT_ONCE) });
            }
            let end = end_of_program(&words)?;
            (code, after) = (end.code, after + end.after);
            if code != 0 {
                break;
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
        for other in ["while true; do sleep 1; done", "nginx", "sleep 5 | cat", "sleep 1d", "echo $HOME"] {
            assert_eq!(ends(&["sh", "-c", other]), None, "{other}");
        }
        assert_eq!(ends(&["exit", "3"]), None, "only a shell knows it");
    }
}
