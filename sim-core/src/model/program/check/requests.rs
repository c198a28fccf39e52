//! Finds the port of its own container that a call of `curl`, `wget` or `nc` connects to.
//!
//! Only the flags listed here are understood. Any other one may send the request elsewhere, as `--unix-socket` does.

/// The names by which a container reaches itself.
const LOCAL_HOSTS: [&str; 4] = ["localhost", "127.0.0.1", "0.0.0.0", "[::1]"];

/// The flags of a program that change neither where it connects, nor that it fails without a connection.
struct Flags {
    short: &'static str,
    short_with_value: &'static str,
    long: &'static [&'static str],
    long_with_value: &'static [&'static str],
}

const CURL: Flags = Flags {
    short: "46fgIikLNSsv",
    short_with_value: "AdHmouwX",
    long: &[
        "compressed",
        "fail",
        "fail-with-body",
        "head",
        "include",
        "insecure",
        "ipv4",
        "location",
        "no-progress-meter",
        "show-error",
        "silent",
        "verbose",
    ],
    long_with_value: &[
        "cacert",
        "connect-timeout",
        "data",
        "header",
        "max-time",
        "noproxy",
        "output",
        "request",
        "user",
        "user-agent",
        "write-out",
    ],
};

const WGET: Flags = Flags {
    short: "46nqSsv",
    short_with_value: "OTtUY",
    long: &["no-check-certificate", "no-proxy", "no-verbose", "quiet", "server-response", "spider"],
    long_with_value: &["header", "method", "output-document", "proxy", "timeout", "tries", "user-agent"],
};

const NETCAT: Flags = Flags { short: "46nvz", short_with_value: "w", long: &[], long_with_value: &[] };

/// The TCP port of the container itself that a program connects to. None for any other program, host or use.
pub(super) fn local_port(program: &str, arguments: &[&str]) -> Option<u16> {
    match program {
        "curl" | "wget" => {
            let flags = if program == "curl" { &CURL } else { &WGET };
            let [url] = flags.operands(arguments)?[..] else { return None };
            port_of_local_url(url)
        }
        "nc" | "ncat" | "netcat" => {
            let [host, port] = NETCAT.operands(arguments)?[..] else { return None };
            // Without `-z`, it goes on to exchange data.
            let only_connects = arguments.iter().any(|word| word.starts_with('-') && word.contains('z'));
            port.parse().ok().filter(|_| only_connects && LOCAL_HOSTS.contains(&host))
        }
        _ => None,
    }
}

/// True if a request may print to standard output although it gets no connection, as `curl --write-out` does.
pub(super) fn prints_on_failure(program: &str, arguments: &[&str]) -> bool {
    program == "curl" && arguments.iter().any(|word| word.starts_with('-') && word.contains('w'))
}

fn port_of_local_url(url: &str) -> Option<u16> {
    let (default_port, rest) = match url.split_once("://") {
        None => (80, url),
        Some(("http", rest)) => (80, rest),
        Some(("https", rest)) => (443, rest),
        Some(_) => return None,
    };
    let authority = rest.split(['/', '?', '#']).next()?;
    let address = authority.rsplit('@').next()?;
    match LOCAL_HOSTS.into_iter().find_map(|host| address.strip_prefix(host))? {
        "" => Some(default_port),
        port => port.strip_prefix(':')?.parse().ok(),
    }
}

impl Flags {
    /// The arguments that are neither flags nor their values. None if a flag is not listed, or lacks its value.
    fn operands<'a>(&self, arguments: &[&'a str]) -> Option<Vec<&'a str>> {
        let mut operands = Vec::new();
        let mut words = arguments.iter().copied();
        while let Some(word) = words.next() {
            if !word.starts_with('-') {
                operands.push(word);
            } else if self.takes_next_word(word)? {
                words.next()?;
            }
        }
        Some(operands)
    }

    /// True if the value of a flag is the next argument. None if the flag is not listed.
    fn takes_next_word(&self, flag: &str) -> Option<bool> {
        if let Some(name) = flag.strip_prefix("--") {
            return match name.split_once('=') {
                Some((name, _)) => self.long_with_value.contains(&name).then_some(false),
                None if self.long.contains(&name) => Some(false),
                None => self.long_with_value.contains(&name).then_some(true),
            };
        }
        let mut rest = flag[1..].trim_start_matches(|letter| self.short.contains(letter)).chars();
        match rest.next() {
            None => Some(false),
            Some(letter) => self.short_with_value.contains(letter).then(|| rest.next().is_none()),
        }
    }
}
