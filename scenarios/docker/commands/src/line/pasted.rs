//! Docker commands as people paste them: with `docker` and a prompt in front, several in one text, and with the
//! typographic characters of web pages.
use super::CommandError;
use super::prompt::{Prompt, host_names_of_first_line};
use crate::shell::after_docker;

/// Typographic dashes that replace hyphens on web pages and in word processors.
const DASHES: [char; 7] =
    ['\u{2010}', '\u{2011}', '\u{2012}', '\u{2013}', '\u{2014}', '\u{2015}', '\u{2212}'];
/// Zero-width characters, which come along when text is copied.
const INVISIBLE: [char; 4] = ['\u{ad}', '\u{200b}', '\u{2060}', '\u{feff}'];
const DOUBLE_QUOTES: [char; 3] = ['“', '”', '„'];
const SINGLE_QUOTES: [char; 3] = ['‘', '’', '‚'];

/// The commands in a text.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct PastedText {
    /// In the order of the text.
    pub commands: Vec<PastedCommand>,
    /// Notes about characters and lines that were corrected or skipped.
    pub remarks: Vec<String>,
}

/// One command.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct PastedCommand {
    /// The words after `docker`.
    pub line: String,
    /// The line on which it begins, counted from 0 without blank lines at the beginning of the text.
    pub row: usize,
    /// The names or addresses of the host in its prompt. Empty if there is no prompt, or if it shows no host.
    pub host_names: Vec<String>,
    /// True if a prompt stood in front of it.
    has_prompt: bool,
}

impl PastedText {
    /// Reads a text. In a block, every line is a command of its own, as in a shell; any other text is one command.
    #[must_use]
    pub fn read(text: &str, is_block: bool) -> Self {
        let mut reading = CommandSplitter::of(text, is_block);
        reading.read();
        reading.end_command();
        match reading.left_out {
            0 => {}
            1 => reading.remark("left out a line without a prompt, as output of docker"),
            lines => reading.remark(&format!("left out {lines} lines without a prompt, as output of docker")),
        }
        reading.found
    }

    /// The hint for a wrong line that looks like the output of a command.
    #[must_use]
    pub fn hint_at_output(&self, command: &PastedCommand) -> Option<&'static str> {
        let has_prompts = self.commands.iter().any(|command| command.has_prompt);
        (has_prompts && !command.has_prompt)
            .then_some("if docker printed this line, leave it out: only commands belong here")
    }
}

/// True if a `#` before `docker` is the prompt of root. It begins a comment if other commands do without it.
fn hash_is_prompt(text: &str) -> bool {
    let mut continues = false;
    text.lines().all(|line| {
        let begins = !std::mem::replace(&mut continues, line.trim_end().ends_with('\\'));
        !begins || line.trim().is_empty() || line.trim_start().starts_with('#')
    })
}

/// A text that is being split into commands.
struct CommandSplitter {
    text: Vec<char>,
    next: usize,
    is_block: bool,
    hash_is_prompt: bool,
    /// True if prompts show which lines are commands.
    has_prompts: bool,
    /// The number of lines that docker printed.
    left_out: usize,
    found: PastedText,
    command: PastedCommand,
    /// The current line.
    row: usize,
}

/// One line with the typographic dashes, quotes and spaces of web pages replaced by what was typed.
#[must_use]
pub fn straightened(line: &str) -> String {
    let mut reading = CommandSplitter::of(line, false);
    reading.read();
    reading.command.line
}

impl CommandSplitter {
    fn of(text: &str, is_block: bool) -> Self {
        CommandSplitter {
            text: text.trim_start_matches('\n').chars().collect(),
            next: 0,
            is_block,
            hash_is_prompt: hash_is_prompt(text),
            has_prompts: is_block && text.lines().any(|line| Prompt::split(line.trim()).is_some()),
            left_out: 0,
            found: PastedText::default(),
            command: PastedCommand::default(),
            row: 0,
        }
    }

    /// Reads the whole text, but does not end its last command.
    fn read(&mut self) {
        self.skip_output();
        while let Some(c) = self.take() {
            let is_new_word = self.command.line.chars().next_back().is_none_or(char::is_whitespace);
            match c {
                '\n' if self.is_block => {
                    self.end_command();
                    self.skip_output();
                }
                '\n' => self.separate(),
                '\\' => self.escaped(),
                '"' | '\'' => self.quoted(c),
                '#' if is_new_word && self.is_comment() => {
                    self.next += self.text[self.next..].iter().take_while(|c| **c != '\n').count();
                }
                _ if DOUBLE_QUOTES.contains(&c) => self.curly(c, &DOUBLE_QUOTES, '"'),
                _ if SINGLE_QUOTES.contains(&c) => self.curly(c, &SINGLE_QUOTES, '\''),
                _ if is_new_word && (c == '-' || DASHES.contains(&c)) => self.dashes(c),
                _ if INVISIBLE.contains(&c) => self.remark("read the line without an invisible character"),
                _ if c.is_whitespace() && !c.is_ascii() => {
                    self.remark("read a special space as a plain one");
                    self.command.line.push(' ');
                }
                _ => self.command.line.push(c),
            }
        }
    }

    /// Leaves out the lines from here on that were copied together with the commands before them.
    fn skip_output(&mut self) {
        while self.has_prompts && self.next < self.text.len() {
            let length = self.text[self.next..].iter().take_while(|c| **c != '\n').count();
            let line: String = self.text[self.next..self.next + length].iter().collect();
            if !is_output(&line) {
                break;
            }
            self.next += length;
            self.command.host_names = host_names_of_first_line(&line);
            self.left_out += 1;
            // The line break.
            self.take();
        }
        self.command.row = self.row;
    }

    fn take(&mut self) -> Option<char> {
        let c = *self.text.get(self.next)?;
        self.next += 1;
        self.row += usize::from(c == '\n');
        Some(c)
    }

    fn remark(&mut self, remark: &str) {
        if !self.found.remarks.iter().any(|known| known == remark) {
            self.found.remarks.push(remark.to_owned());
        }
    }

    /// Continues after a line break: the indentation of the next line only separates words.
    fn separate(&mut self) {
        let blank = self.text[self.next..].iter().take_while(|c| matches!(**c, ' ' | '\t')).count();
        self.next += blank;
        if !self.command.line.is_empty() && !self.command.line.ends_with(' ') {
            self.command.line.push(' ');
        }
    }

    /// What follows a backslash. At the end of a line, it continues the command on the next line, even if invisible
    /// white space follows it.
    fn escaped(&mut self) {
        let blank = self.text[self.next..].iter().take_while(|c| matches!(**c, ' ' | '\t')).count();
        if self.text.get(self.next + blank) == Some(&'\n') {
            self.next += blank;
            self.take();
            if matches!(self.text.get(self.next), Some(' ' | '\t')) {
                self.separate();
            }
            return;
        }
        self.command.line.push('\\');
        let next = self.take();
        self.command.line.extend(next);
    }

    /// Copies a quoted text, which can span several lines.
    fn quoted(&mut self, quote: char) {
        self.command.line.push(quote);
        while let Some(c) = self.take() {
            self.command.line.push(c);
            if c == quote {
                return;
            }
            if c == '\\' && quote == '"' {
                let next = self.take();
                self.command.line.extend(next);
            }
        }
    }

    /// A curly quote. It is read as a straight one if it has a partner and nothing between them gets another meaning.
    fn curly(&mut self, c: char, kind: &[char], straight: char) {
        let rest = &self.text[self.next..];
        let inside = rest.iter().take_while(|c| !kind.contains(c) && **c != '\n').count();
        let is_plain = !rest[..inside].iter().any(|c| matches!(c, '"' | '\'' | '\\' | '`'));
        let opens = self.command.line.chars().next_back().is_none_or(|c| c.is_whitespace() || c == '=');
        if !(opens && is_plain && rest.get(inside).is_some_and(|c| kind.contains(c))) {
            self.command.line.push(c);
            return;
        }
        let quoted: String = rest[..inside].iter().collect();
        let end = rest[inside];
        self.next += inside + 1;
        self.remark(&format!("read {c}{quoted}{end} as {straight}{quoted}{straight}"));
        self.command.line.push_str(&format!("{straight}{quoted}{straight}"));
    }

    /// The beginning of a flag. Web pages turn two hyphens into one long dash.
    fn dashes(&mut self, first: char) {
        let rest = &self.text[self.next..];
        let more = rest.iter().take_while(|c| **c == '-' || DASHES.contains(c)).count();
        let written: String = std::iter::once(first).chain(rest[..more].iter().copied()).collect();
        let is_name = |c: &&char| c.is_ascii_alphanumeric() || **c == '-';
        let name: String = rest[more..].iter().take_while(is_name).collect();
        self.next += more;
        let is_flag = name.starts_with(|c: char| c.is_ascii_alphabetic());
        if written.is_ascii() || !is_flag {
            self.command.line.push_str(&written);
            return;
        }
        let hyphens = if name.len() == 1 { "-" } else { "--" };
        self.remark(&format!("read `{written}{name}` as `{hyphens}{name}`"));
        self.command.line.push_str(hyphens);
    }

    /// True if a `#` begins a comment.
    fn is_comment(&self) -> bool {
        let before = self.command.line.trim_start();
        let rest: String = self.text[self.next..].iter().take(16).take_while(|c| **c != '\n').collect();
        let ends_prompt = || {
            let line = format!("{before}#{rest}");
            Prompt::split(&line).is_some_and(|prompt| prompt.typed == rest.trim_start())
        };
        let is_prompt = after_docker(rest.trim_start()).is_some()
            && if before.is_empty() { self.hash_is_prompt } else { ends_prompt() };
        self.is_block && !is_prompt
    }

    fn end_command(&mut self) {
        let mut command = std::mem::take(&mut self.command);
        let line = command.line.trim();
        let prompt = Prompt::split(line);
        command.has_prompt = prompt.is_some();
        // Otherwise the line before may have named the host.
        if !line.starts_with('$') {
            command.host_names = prompt.as_ref().map_or(Vec::new(), Prompt::host_names);
        }
        if command.has_prompt && line.starts_with('#') {
            self.remark("read `#` in front of `docker` as the prompt of root, not as a comment");
        }
        let line = prompt.map_or(line, |prompt| prompt.typed);
        let is_blank = line.is_empty();
        command.line = after_docker(line).unwrap_or(line).to_owned();
        if !is_blank {
            self.found.commands.push(command);
        }
        self.command.row = self.row;
    }
}

/// True for a line among prompts that is neither a command nor blank nor a comment. Docker indents the commands that it
/// suggests.
fn is_output(line: &str) -> bool {
    let typed = line.trim();
    if typed.is_empty() || typed.starts_with('#') || Prompt::split(typed).is_some() {
        return false;
    }
    let first = typed.split_whitespace().next().unwrap_or_default();
    // Sentences begin with these words too, as in "image web could not be accessed".
    const PLAIN_WORDS: &str = "build create image images inspect port pull push rename rmi run start tag";
    let is_command = super::is_command(first) && !PLAIN_WORDS.split(' ').any(|word| word == first);
    line.starts_with([' ', '\t']) || (after_docker(typed).is_none() && !is_command)
}

/// The error for a word such as `[IP address]`, which is a placeholder in a tutorial.
#[must_use]
pub fn placeholder(words: &[String]) -> Option<CommandError> {
    let begins =
        |word: &String| word.strip_prefix('[').is_some_and(|rest| rest.starts_with(char::is_alphabetic));
    let first = words.iter().position(begins)?;
    let last = first + words[first..].iter().position(|word| word.contains(']'))?;
    let mut text = words[first..=last].join(" ");
    text.truncate(text.rfind(']')? + 1);
    if text[1..text.len() - 1].parse::<std::net::Ipv6Addr>().is_ok() {
        return None;
    }
    let error = CommandError::usage(&format!("`{text}` is a placeholder"));
    Some(error.about(&text).with_help("write a real value in its place"))
}

/// The error for a line that is a command of a shell, not of docker.
pub(super) fn shell_command_error(words: &[String]) -> Option<CommandError> {
    let is_root = words.first().is_some_and(|word| word == "sudo");
    let words: Vec<&str> = words.iter().map(String::as_str).skip(usize::from(is_root)).collect();
    let first = *words.first()?;
    let help = match first {
        // Docker has such a command, too.
        "export" if !words.get(1).is_some_and(|word| word.contains('=')) => return None,
        _ if is_root && super::is_command(first) && words.get(1) != Some(&"docker") => {
            let error = CommandError::usage("`sudo` is not a docker command");
            return Some(error.about("sudo").with_help("leave out `sudo`"));
        }
        "docker-machine" => match words[1..] {
            ["use" | "env" | "ssh", host, ..] => format!("to choose the host of a command, use `on: {host}`"),
            _ => "the hosts are listed under `cluster`; to choose the host of a command, use `on`".to_owned(),
        },
        "docker-compose" => "use `stack deploy -c FILE NAME`, or write it in a `script`".to_owned(),
        "sleep" => "write a new entry with a later `at`".to_owned(),
        "ssh" => "to choose the host of a command, use `on`".to_owned(),
        "ufw" | "iptables" | "firewall-cmd" => {
            "all ports are open; to close one, use `fault: { block: [w1, all], port: 2377 }`".to_owned()
        }
        "export" => "write variables in front of the command: `TAG=1.5 docker stack deploy ...`".to_owned(),
        "reboot" | "shutdown" | "poweroff" => {
            "use `fault: { stop: w1 }` and `fault: { restart: w1 }`".to_owned()
        }
        "systemctl" | "service" if first == "systemctl" || is_root => {
            "for the engine of a host, use `fault: { stop: w1 }` and `fault: { restart: w1 }`".to_owned()
        }
        "apt" | "apt-get" | "yum" | "dnf" | "cat" | "cd" | "curl" | "echo" | "eval" | "git" | "grep"
        | "ls" | "mkdir" | "nano" | "ping" | "sh" | "bash" | "vi" | "vim" | "watch" | "wget" | "for"
        | "while" | "if" => "leave it out: only docker commands are simulated".to_owned(),
        _ if is_root => "leave it out: only docker commands are simulated".to_owned(),
        _ => return None,
    };
    Some(CommandError::usage(&format!("`{first}` is not a docker command")).about(first).with_help(&help))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn lines(text: &str, is_block: bool) -> Vec<String> {
        PastedText::read(text, is_block).commands.into_iter().map(|command| command.line).collect()
    }

    #[test]
    fn docker_and_prompts_are_left_out() {
        for line in [
            "node ls",
            "docker node ls",
            "sudo docker node ls",
            "$ docker node ls",
            "$ node ls",
            "# docker node ls",
            "  $  sudo docker  node ls ",
            "root@m1:~# docker node ls",
            "[root@m1 ~]# docker node ls",
            "me@m1:~$ sudo docker node ls",
            r"PS C:\Users\me> docker node ls",
        ] {
            assert_eq!(lines(line, false), ["node ls"], "{line}");
            assert_eq!(lines(line, true), ["node ls"], "{line}");
        }
        assert_eq!(lines("docker-machine ls", false), ["docker-machine ls"]);
        assert_eq!(lines("service create nginx sh -c 'a $ docker'", false).len(), 1);
        assert_eq!(lines("$", true), [""; 0]);
    }

    #[test]
    fn prompts_name_their_hosts() {
        for (prompt, hosts) in [
            ("$ ", ""),
            ("❯ ", ""),
            ("➜  shop git:(main) ", ""),
            ("/ # ", ""),
            ("~/shop$ ", ""),
            ("bash-5.1$ ", ""),
            (r"C:\Users\me>", ""),
            (r"PS C:\Users\me> ", ""),
            ("[manager1]$ ", "manager1"),
            ("[manager1] $ ", "manager1"),
            ("[root@w1 ~]# ", "w1"),
            ("root@w1:~#", "w1"),
            ("root@w1 ~ # ", "w1"),
            ("(venv) me@w1.example.com:~/shop (main)$ ", "w1.example.com"),
            ("me@w1 shop % ", "w1"),
            ("[12:30:01] me@w1:~$ ", "w1"),
            ("w1$ ", "w1"),
            ("w1> ", "w1"),
            ("w1:~$ ", "w1"),
            ("w1:~ # ", "w1"),
            ("[node1] (local) root@192.168.0.13 ~\n$ ", "node1 192.168.0.13"),
            ("web.1.abc@w1 | GET /\n$ ", ""),
        ] {
            let commands = PastedText::read(&format!("{prompt}docker node ls\n"), true).commands;
            let [command] = &commands[..] else { panic!("{prompt}: {commands:?}") };
            assert_eq!((&*command.line, &*command.host_names.join(" ")), ("node ls", hosts), "{prompt}");
        }
    }

    #[test]
    fn a_line_that_calls_docker_later_is_not_output() {
        let text = "$ docker info # docker says\nroot@m1:~# TAG=2 docker stack ls\n[m1]$ echo x | docker secret ls\n";
        assert_eq!(lines(text, true), ["info", "TAG=2 docker stack ls", "echo x | docker secret ls"]);
        assert_eq!(lines("info # docker says", true), ["info"]);
    }

    #[test]
    fn each_line_of_a_block_is_a_command() {
        let text = "# two services\nservice create --name web \\\n    --label 'a\nb' nginx # here\n\n$ docker node ls\n";
        assert_eq!(lines(text, true), ["service create --name web --label 'a\nb' nginx", "node ls"]);
        let rows: Vec<usize> =
            PastedText::read(text, true).commands.iter().map(|command| command.row).collect();
        assert_eq!(rows, [1, 5]);
        assert_eq!(lines("# docker node ls\nnode ps", true), ["node ps"], "a comment among commands");
        assert_eq!(lines("# docker node ls\n# docker info", true), ["node ls", "info"]);
        assert_eq!(lines("service create\n  --name web nginx", false), ["service create --name web nginx"]);
    }

    #[test]
    fn output_among_prompts_is_left_out() {
        let text = "$ docker node ls\nID   HOSTNAME\nabc *   m1\n\n$ docker swarm join-token worker\nIt can't\n\n    \
                    docker swarm join --token x m1:2377\n\n$ service ls\nservice ps \\\n  web\n# the end\n$ ";
        let PastedText { commands, remarks } = PastedText::read(text, true);
        let lines: Vec<&str> = commands.iter().map(|command| command.line.as_str()).collect();
        assert_eq!(lines, ["node ls", "swarm join-token worker", "service ls", "service ps web"]);
        assert_eq!(commands.iter().map(|command| command.row).collect::<Vec<_>>(), [0, 4, 9, 10]);
        assert_eq!(remarks, ["left out 4 lines without a prompt, as output of docker"]);
    }

    #[test]
    fn typographic_characters_are_read_as_what_was_typed() {
        let read = |line| {
            let PastedText { commands, remarks } = PastedText::read(line, false);
            (commands.into_iter().map(|command| command.line).collect::<String>(), remarks.join("; "))
        };
        let (line, remarks) = read("swarm join —token worker-token –d m1");
        assert_eq!(line, "swarm join --token worker-token -d m1");
        assert_eq!(remarks, "read `—token` as `--token`; read `–d` as `-d`");
        let (line, remarks) = read("a --x=“b c” ‘d’");
        assert_eq!(
            (line.as_str(), remarks.as_str()),
            ("a --x=\"b c\" 'd'", "read “b c” as \"b c\"; read ‘d’ as 'd'")
        );
        assert_eq!(read("node\u{a0}ls\u{200b}").0, "node ls");
        for kept in ["a \"“b” —c\"", "a don’t", "a “b", "a 5—6 — 7", "a -- --b -c"] {
            assert_eq!(read(kept), (kept.to_owned(), String::new()));
        }
    }

    proptest! {
        #[test]
        fn no_text_makes_it_panic(text in "[-a$#> \n\\\\\"'“”—\u{a0}@]{0,40}", is_block in proptest::bool::ANY) {
            let _ = PastedText::read(&text, is_block);
        }
    }
}
