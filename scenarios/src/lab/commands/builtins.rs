//! The commands of the shell itself.
use shell::{Dialect, Scope, assignment, call, evaluate, in_subshell, with_environment};
use sim_core::kernel::{SimDuration, Stream};

use super::super::job::{Job, Outcome};
use super::{Arguments, Flags, owned};
use crate::units;

/// What `help` lists: each example, and the key of its explanation.
const HELP: [(&str, &str); 20] = [
    ("docker ...", "shell-help-docker"),
    ("curl worker1:8080", "shell-help-curl"),
    ("docker exec -it ID sh", "shell-help-exec"),
    ("ping, nc -zv, ss -lntu", "shell-help-probes"),
    ("ssh worker1, exit", "shell-help-ssh"),
    ("docker-machine create m2", "shell-help-machine"),
    ("sleep 30, uptime", "shell-help-sleep"),
    ("why web.1", "shell-help-why"),
    ("poweroff, reboot", "shell-help-power"),
    ("systemctl stop docker", "shell-help-systemctl"),
    ("ufw enable, ufw allow 2377", "shell-help-ufw"),
    ("crash HOST, restart HOST", "shell-help-crash"),
    ("cut A B, heal A B", "shell-help-cut"),
    ("fault kill_task: web.1", "shell-help-fault"),
    ("traffic to: web:8080", "shell-help-traffic"),
    ("kubernetes [why web-1]", "shell-help-kubernetes"),
    ("kubernetes toleration: 30s", "shell-help-kubernetes-settings"),
    ("docker compose up -d", "shell-help-compose"),
    ("nano stack.yml", "shell-help-files"),
    ("| && $X $(...) for while if", "shell-help-language"),
];

pub(super) fn help(job: &mut Job<'_>, _: &str, _: &[&str]) -> Outcome {
    let width = HELP.iter().map(|(example, _)| example.len()).max().unwrap_or_default();
    for (example, key) in HELP {
        job.note(key, &[("example", &format!("{example:width$}"))]);
    }
    Ok(0)
}

pub(super) fn why(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    if arguments.is_empty() {
        return job.usage("why TASK|SERVICE|HOST|leader");
    }
    match job.why(&arguments.join(" ")) {
        Ok(answer) => {
            job.print(&answer);
            job.note_firewall(&arguments.join(" "));
        }
        Err(problem) => return Ok(job.fail(&format!("why: {problem}"))),
    }
    Ok(0)
}

/// A duration as programs of the shell take it: a number of seconds, or one with a unit.
pub(super) fn duration(text: &str) -> Option<SimDuration> {
    units::duration(text).or_else(|_| units::duration(&format!("{text}s"))).ok()
}

pub(super) fn sleep(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    let [text] = arguments else { return job.usage("sleep SECONDS") };
    let Some(span) = duration(text) else { return job.usage("sleep SECONDS") };
    job.pass(span)?;
    job.needs_pause = false;
    Ok(0)
}

/// `which`, `command -v`, `type` and `hash`, with which scripts test whether a program is installed.
pub(super) fn which(job: &mut Job<'_>, program: &str, arguments: &[&str]) -> Outcome {
    let name = match (program, arguments) {
        ("command", ["-v", name]) | ("which" | "type" | "hash", [name]) => name,
        _ => return job.usage("which NAME, or command -v NAME"),
    };
    if job.shell.inside.is_some() {
        return Ok(job.mistake(
            &format!("{program}: the programs of an image are not known"),
            "shell-files-of-image",
            &[],
        ));
    }
    if !super::names().any(|known| known == *name) {
        job.note("shell-not-installed", &[("name", name)]);
        return Ok(1);
    }
    match program {
        "hash" => {}
        "type" => job.print(&format!("{name} is /usr/bin/{name}\n")),
        _ => job.print(&format!("/usr/bin/{name}\n")),
    }
    Ok(0)
}

pub(super) fn whoami(job: &mut Job<'_>, _: &str, _: &[&str]) -> Outcome {
    let user = job.shell.inside.as_ref().and_then(|inside| inside.user.clone()).unwrap_or("root".to_owned());
    if user.starts_with(|c: char| c.is_ascii_digit()) {
        return Ok(job.mistake(
            &format!("whoami: the name of user {user} is not simulated"),
            "shell-files-of-image",
            &[],
        ));
    }
    call(job, &["echo", &user])
}

pub(super) fn uptime(job: &mut Job<'_>, _: &str, _: &[&str]) -> Outcome {
    job.note("shell-time", &[("time", &job.now().in_seconds())]);
    Ok(0)
}

/// `date` of the virtual clock, in UTC.
pub(super) fn date(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    let words: Vec<&str> = arguments.iter().copied().filter(|word| !["-u", "--utc"].contains(word)).collect();
    let format = match words[..] {
        [] => Some("%a %b %e %T %Z %Y"),
        ["-I" | "--iso-8601"] => Some("%F"),
        ["-Iseconds" | "--iso-8601=seconds"] => Some("%FT%T+00:00"),
        ["-R"] => Some("%a, %d %b %Y %T %z"),
        [format] => format.strip_prefix('+'),
        _ => None,
    };
    let Some(text) = format.and_then(|format| sim_core::model::calendar::formatted(job.now(), format)) else {
        return job.usage(
            "date [-I|-Iseconds|-R|+FORMAT], with %F %T %R %D %Y %y %m %d %e %H %M %S %s %a %b %Z %z",
        );
    };
    job.print(&format!("{text}\n"));
    Ok(0)
}

/// `sh` and `bash`, which run a text in a new bash, and `.` and `source`, which run it in this one.
pub(super) fn sh(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    let (text, values) = match arguments {
        ["/etc/os-release"] => return skip_installation(job, name, arguments),
        ["-c" | "-lc", text] => (Some((*text).to_owned()), &[][..]),
        [] | ["-"] => (Some(job.execution.input.take().unwrap_or_default()), &[][..]),
        [file, values @ ..] if !file.starts_with('-') => (job.read_file(name, file), values),
        _ => return job.usage(&format!("{name} [-c COMMANDS | FILE [ARGUMENT...]]")),
    };
    let Some(text) = text else { return Ok(1) };
    let run = |job: &mut Job<'_>| {
        let outer =
            (!values.is_empty()).then(|| std::mem::replace(&mut job.shell.scope.arguments, owned(values)));
        let outcome = evaluate(job, &text.replace("\r\n", "\n"));
        if let Some(outer) = outer {
            job.shell.scope.arguments = outer;
        }
        outcome
    };
    if matches!(name, "." | "source") {
        return run(job);
    }
    in_subshell(job, |job| {
        job.shell.scope = Scope::new(job.shell.scope.environment(), Dialect::Bash);
        run(job)
    })
}

/// `sudo` and `env`, which run the command that follows them. The shell is root's.
pub(super) fn prefix(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    let known = if name == "sudo" { "E H i s n" } else { "" };
    let Some(Arguments { rest, .. }) = Arguments::read(arguments, known, Flags::First) else {
        return job.usage(&format!("{name} [NAME=VALUE...] COMMAND"));
    };
    let values: Vec<(String, String)> = rest.iter().map_while(|word| assignment(word)).collect();
    match &rest[values.len()..] {
        ["su", ..] => Ok(0),
        [] if name == "env" => {
            let lines: String = job
                .shell
                .scope
                .environment()
                .iter()
                .map(|(name, value)| format!("{name}={value}\n"))
                .collect();
            job.print(&lines);
            Ok(0)
        }
        command => with_environment(job, values, |job| call(job, command)),
    }
}

pub(super) fn printenv(job: &mut Job<'_>, _: &str, names: &[&str]) -> Outcome {
    if names.is_empty() {
        return prefix(job, "env", &[]);
    }
    let environment = job.shell.scope.environment();
    let values: Vec<&String> = names.iter().filter_map(|name| environment.get(*name)).collect();
    values.iter().for_each(|value| job.print(&format!("{value}\n")));
    Ok(u8::from(values.len() < names.len()))
}

/// Takes a line of standard input. Each name gets a field, and the last one the rest.
pub(super) fn read(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    let Some(options) = Arguments::read(arguments, "r", Flags::First) else {
        return job.usage("read [-r] NAME...");
    };
    let Some(input) = &mut job.execution.input else {
        return Ok(job.mistake("read: nothing to read", "shell-no-input", &[]));
    };
    let mut line: String = input.drain(..input.find('\n').map_or(input.len(), |end| end + 1)).collect();
    let is_whole = line.ends_with('\n');
    if !options.has("r") {
        line = line.split("\\\\").map(|part| part.replace('\\', "")).collect::<Vec<_>>().join("\\");
    }
    let variables = &mut job.shell.scope.variables;
    let separators = variables.get("IFS").cloned().unwrap_or_else(|| " \t".to_owned());
    let is_blank = |c: char| c.is_whitespace() && separators.contains(c);
    let mut rest = line.trim_end_matches('\n').trim_matches(is_blank);
    let names = if options.rest.is_empty() { vec!["REPLY"] } else { options.rest };
    for (index, name) in names.iter().enumerate() {
        let parts = rest.split_once(|c| separators.contains(c)).filter(|_| index + 1 < names.len());
        let (value, more) = parts.unwrap_or((rest, ""));
        variables.insert((*name).to_owned(), value.to_owned());
        rest = more.trim_start_matches(is_blank);
    }
    job.execution.changes += 1;
    Ok(u8::from(!is_whole))
}

pub(super) fn watch(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    let Some(options) = Arguments::read(arguments, "n= interval= d t", Flags::First) else {
        return job.usage("watch [-n SECONDS] COMMAND");
    };
    let exit = evaluate(job, &options.rest.join(" "))?;
    job.note("shell-watch", &[]);
    Ok(exit)
}

pub(super) fn xargs(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    const USAGE: &str = "xargs [-r] [-n COUNT] [-I TEXT] COMMAND";
    let Some(options) = Arguments::read(arguments, "r n= I=", Flags::First) else { return job.usage(USAGE) };
    let Ok(count @ 1..) = options.value("n").map_or(Ok(usize::MAX), str::parse) else {
        return job.usage(USAGE);
    };
    let input = job.execution.input.take().unwrap_or_default();
    if input.contains(['"', '\'', '\\']) {
        return job.usage(&format!("{USAGE}, with input that has no quotes or backslashes"));
    }
    let command = if options.rest.is_empty() { vec!["echo"] } else { options.rest.clone() };
    let words: Vec<&str> = input.split_whitespace().collect();
    let calls: Box<dyn Iterator<Item = Vec<String>>> =
        match options.value("I").filter(|mark| !mark.is_empty()) {
            Some(mark) => {
                let marks: usize = command.iter().map(|word| word.matches(mark).count()).sum();
                job.has_room_for(input.len().saturating_mul(marks));
                job.check_text()?;
                let command = &command;
                let lines = input.lines().map(str::trim).filter(|line| !line.is_empty());
                Box::new(lines.map(move |line| command.iter().map(|word| word.replace(mark, line)).collect()))
            }
            None if words.is_empty() && !options.has("r") => Box::new(std::iter::once(owned(&command))),
            None => Box::new(words.chunks(count).map(|chunk| owned(&[&command, chunk].concat()))),
        };
    let mut exit = 0;
    for words in calls {
        job.count_command()?;
        if call(job, &words.iter().map(String::as_str).collect::<Vec<_>>())? != 0 {
            exit = 123;
        }
    }
    Ok(exit)
}

pub(super) fn skip_installation(job: &mut Job<'_>, _: &str, _: &[&str]) -> Outcome {
    job.note("shell-installed", &[]);
    Ok(0)
}

/// A command that changes something which is not simulated, and that tutorials can do without.
pub(super) fn skip(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    match name {
        "cd" if matches!(arguments, [folder] if job.enter_folder(folder)) => {}
        "cd" => {
            let folder = arguments
                .last()
                .and_then(|path| path.split('/').rfind(|part| part.starts_with(char::is_alphanumeric)));
            if job.shell.inside.is_none() {
                folder.unwrap_or("root").clone_into(&mut job.shell.folder);
            }
            job.note(if job.hosts_have_own_files() { "shell-cd" } else { "shell-one-folder" }, &[]);
        }
        "set" => job.note("shell-no-options", &[]),
        _ => job.note("shell-skipped", &[("name", name)]),
    }
    Ok(0)
}

/// `openssl rand`, with which tutorials make passwords. Each session gets the same ones.
pub(super) fn openssl(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    const BASE64: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    let (alphabet, length, padded) = match arguments {
        ["rand", form @ ("-hex" | "-base64"), bytes] if bytes.parse::<u8>().is_ok() => {
            let bytes: usize = bytes.parse().unwrap_or_default();
            if *form == "-hex" {
                (&b"0123456789abcdef"[..], bytes * 2, bytes * 2)
            } else {
                (BASE64, (bytes * 4).div_ceil(3), bytes.div_ceil(3) * 4)
            }
        }
        _ => return Ok(job.mistake("openssl: only `rand` is simulated", "shell-instead-openssl", &[])),
    };
    job.shell.passwords += 1;
    let mut random = Stream::named(job.shell.passwords, "openssl");
    let text: String =
        (0..length).map(|_| char::from(alphabet[random.below(alphabet.len() as u64) as usize])).collect();
    job.print(&format!("{text:=<padded$}\n"));
    Ok(0)
}
