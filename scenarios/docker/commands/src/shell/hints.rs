//! What to write in place of shell syntax.
use super::after_docker;
use crate::error::{CommandError, CommandProblem};

/// The hint for `$(command)` or a command in backquotes. `written` is all of that.
#[must_use]
pub fn substitution_hint(written: &str) -> String {
    let command = written.trim_start_matches(['$', '(', '`']).trim_end_matches([')', '`']).trim();
    let words: Vec<&str> = after_docker(command).unwrap_or(command).split_whitespace().collect();
    let instead = |text: &str| format!("there is no shell: write {text} in place of `{written}`");
    let stands_for = format!("there is no shell: write what `{written}` stands for");
    match words[..] {
        ["swarm", "join-token", ..] if words.contains(&"manager") => instead("`manager-token`"),
        ["swarm", "join-token", ..] => instead("`worker-token`"),
        ["swarm", "unlock-key", ..] => {
            "there is no shell: `swarm unlock` gets the current key by itself".to_owned()
        }
        ["ps" | "container", ..] if after_docker(command).is_some() => {
            instead("the containers by their replicas, such as `web.1`,")
        }
        ["node", ..] => instead("hostnames, or `w1#1` for the ID of the node of w1,"),
        ["info", ..] if command.contains("NodeID") => instead("`w1#1` for the ID of the node of w1"),
        ["service", "ps", ..] | ["stack", "ps", ..] => {
            instead("the name of the service, or a replica such as `web.1`,")
        }
        [kind @ ("service" | "network" | "secret" | "config" | "stack"), ..] => {
            instead(&format!("the name of each {kind}"))
        }
        ["pwd"] => instead("an absolute path, such as `/srv/app`,"),
        ["hostname" | "docker-machine" | "ip" | "ifconfig" | "info", ..] => {
            format!("{stands_for}, such as the name of a host")
        }
        _ => stands_for,
    }
}

/// The error for shell syntax. `before` and `behind` are the line around its first metacharacter.
pub(super) fn shell_error(before: &str, sign: char, behind: &str) -> CommandError {
    let all = format!("{sign}{behind}");
    let first_line = all.lines().next().unwrap_or_default().trim_end();
    let receiver = after_docker(behind.trim_start());
    let source = format!("{}|", before.trim_start());
    let (part, help) = match sign {
        '$' | '`' => {
            let end = if sign == '`' { behind.find('`') } else { behind.find(')') };
            let part = end.map_or(first_line, |end| &all[..end + 2]);
            (part, substitution_hint(part))
        }
        ';' | '&' if behind.trim_matches(['&', ' ']).is_empty() => {
            (first_line, format!("leave out `{first_line}`"))
        }
        ';' | '&' => {
            let help = "write each command on a line of its own in a `|` block, or as a list: \
                        `docker: [\"service ls\", \"node ls\"]`";
            (if behind.starts_with('&') { "&&" } else { &all[..1] }, help.to_owned())
        }
        '<' if behind.find('>').is_some_and(|end| end > 0 && !behind.starts_with([' ', '<'])) => {
            let placeholder = &all[..behind.find('>').map_or(0, |end| end + 2)];
            (placeholder, format!("write a real value in place of `{placeholder}`"))
        }
        '|' if receiver.is_some_and(reads_input) => {
            (&*source, format!("leave out `{source}`, and give the entry what the command reads as `input`"))
        }
        '|' if receiver.is_some() => (&*source, format!("leave out `{source}`: the command needs no input")),
        '|' if behind.trim_start().starts_with("xargs") => {
            let help =
                "there is no shell: write the command after `xargs` by itself, with the names that it gets";
            (first_line, help.to_owned())
        }
        '<' if reads_input(before) => (
            first_line,
            format!("leave out `{first_line}`, and give the entry what the command reads as `input`"),
        ),
        '|' | '<' | '>' => (
            first_line,
            format!("leave out `{first_line}`; if the character belongs to the word, quote the word"),
        ),
        '#' => (&all[..1], "write comments in YAML, or add an entry with `note: ...`".to_owned()),
        _ => (&all[..1], "if the character belongs to the word, quote the word".to_owned()),
    };
    CommandError::new(CommandProblem::Shell(sign)).about(part).with_help(&help)
}

/// True if a docker command reads its standard input.
fn reads_input(command: &str) -> bool {
    command.split_whitespace().any(|word| matches!(word, "-" | "-c-" | "unlock") || word.ends_with("=-"))
}

#[cfg(test)]
mod tests {
    use crate::shell::split;

    #[test]
    fn hints_name_what_takes_the_place_of_the_shell() {
        for (line, hint) in [
            (
                "echo x | docker secret create s -",
                "leave out `echo x |`, and give the entry what the command reads as `input`",
            ),
            ("cat shop.yml | sudo docker stack deploy -c - shop", "`input`"),
            ("config create site - < site.conf", "`input`"),
            ("stack deploy -c - shop <<EOF", "`input`"),
            ("yes | docker network rm ingress", "leave out `yes |`: the command needs no input"),
            ("service ls -q | xargs docker service rm", "after `xargs`"),
            ("info | grep Swarm", "leave out `| grep Swarm`"),
            ("swarm join --token $(docker swarm join-token -q manager) m1:2377", "`manager-token`"),
            ("swarm join --token `sudo docker swarm join-token worker -q` m1:2377", "`worker-token`"),
            ("kill $(docker ps -q)", "`web.1`"),
            ("node rm $(docker node ls -q)", "`w1#1`"),
            ("service rm $(docker service ls -q)", "the name of each service"),
            ("service create --mount type=bind,src=$(pwd),dst=/app nginx", "an absolute path"),
        ] {
            let help = split(line).expect_err(line).help;
            assert!(help.contains(hint), "{line}: {help}");
        }
        let help = split("service create -e NOW=$(date) nginx").expect_err("a substitution").help;
        assert_eq!(help, "there is no shell: write what `$(date)` stands for");
    }
}
