//! Recognizes credentials in free text by their names and forms. In doubt, a value is removed. A password without a name
//! or a typical form cannot be recognized.

/// The placeholder for a redacted value.
pub(super) const REMOVED: &str = "(removed)";

/// Words anywhere in the names of credentials.
const SECRET_WORDS: [&str; 13] = [
    "password",
    "passwd",
    "passphrase",
    "secret",
    "token",
    "credential",
    "auth",
    "private",
    "cert",
    "cookie",
    "license",
    "signature",
    "webhook",
];
/// Words that are too short for that, and only count at the end of a part of a name: `requirepass`, `api.key`.
const SECRET_ENDINGS: [&str; 9] = ["pass", "pwd", "pw", "key", "keys", "jwt", "salt", "sig", "creds"];
/// Words that the next word of a sentence or script is a credential: `Bearer X`, `config set requirepass X`.
const ANNOUNCEMENTS: [&str; 9] =
    ["pass", "password", "passwd", "token", "secret", "auth", "bearer", "basic", "by"];
/// What may stand between the name of a credential and its value.
const ASSIGNMENTS: [&str; 9] = ["=", ":", ":=", "=>", "|", "|-", ">", ">-", "-n"];
/// Short flags that take a password or key in common programs.
const PASSWORD_FLAGS: [&str; 5] = ["-p", "-P", "-a", "-w", "-k"];
/// Flags that take `USER:PASSWORD`.
const USER_FLAGS: [&str; 4] = ["-u", "-U", "--user", "--proxy-user"];
/// Prefixes of password hashes.
const HASHES: [&str; 9] = ["$apr1$", "$2a$", "$2b$", "$2y$", "$1$", "$5$", "$6$", "$argon2", "{SHA}"];
/// From this length on, a run of letters and digits is taken for a key.
const KEY_LENGTH: usize = 20;
const QUOTES: [char; 3] = ['"', '\'', '\\'];

/// What the previous word says about a word.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Expect {
    Anything,
    Credential,
    /// A credential, or a port or path.
    ShortFlagValue,
    UserAndPassword,
}

/// The value of a label or option without credentials.
pub(super) fn in_pair(name: &str, value: &str) -> String {
    if is_secret_name(name) && !is_harmless(value) { REMOVED.to_owned() } else { in_text(value) }
}

/// An argument of a program without credentials. It may be a script.
pub(super) fn in_argument(argument: &str, expect: &mut Expect) -> String {
    let is_value =
        |(name, _): (&str, &str)| name.starts_with('-') && !name.contains(' ') && is_secret_name(name);
    let is_one_word = is_expected(argument, *expect)
        || argument.split_once('=').is_some_and(is_value)
        || !argument.contains(char::is_whitespace);
    let (shown, next) =
        if is_one_word { in_word(argument, *expect) } else { (in_text(argument), Expect::Anything) };
    *expect = next;
    shown
}

/// A script or sentence without credentials.
pub(super) fn in_text(text: &str) -> String {
    if text.contains("-----BEGIN") {
        return REMOVED.to_owned();
    }
    // A shell joins continued lines before it looks for words.
    let joined = text.replace("\\\r\n", "").replace("\\\n", "");
    let redacted = in_words(&joined);
    if redacted == joined { in_words(text) } else { redacted }
}

fn in_words(text: &str) -> String {
    let (mut redacted, mut rest, mut expect) = (String::new(), text, Expect::Anything);
    let pipes_password = ["password-stdin", "chpasswd"].iter().any(|reader| text.contains(reader));
    while let Some(start) = rest.find(|c: char| !c.is_whitespace()) {
        redacted.push_str(&rest[..start]);
        rest = &rest[start..];
        let mut end = rest.find(char::is_whitespace).unwrap_or(rest.len());
        let (word, next) = in_word(&rest[..end], expect);
        // A credential in quotes goes on to the closing one.
        let kept = word.strip_suffix(REMOVED).map(str::len).filter(|_| word != rest[..end]);
        if let Some(value) = kept.map(|kept| rest[kept..].trim_start_matches('\\'))
            && let Some(quote) = value.chars().next().filter(|c| matches!(c, '"' | '\''))
        {
            let after = value[1..].split_once(quote).map_or("", |(_, after)| after);
            end = end.max(rest.len() - after.len());
        }
        redacted.push_str(&word);
        let prints_password = pipes_password && matches!(word.as_str(), "echo" | "printf");
        (rest, expect) = (&rest[end..], if prints_password { Expect::Credential } else { next });
    }
    redacted + rest
}

/// The word with everything from its first credential on replaced, and what it says about the next one.
fn in_word(word: &str, expect: Expect) -> (String, Expect) {
    // What is left of a continued line after YAML has folded it.
    if word == "\\" {
        return (word.to_owned(), expect);
    }
    let until = |kept: usize| (format!("{}{REMOVED}", &word[..kept]), Expect::Anything);
    let bare = word.trim_matches(QUOTES);
    let lower = bare.to_lowercase();
    let is_assignment = expect == Expect::Credential && ASSIGNMENTS.contains(&word);
    if is_assignment || matches!(lower.as_str(), "bearer" | "basic") {
        return (word.to_owned(), Expect::Credential);
    }
    if is_expected(word, expect) {
        return until(0);
    }
    let named = named_credential(word);
    if has_secret_form(&word[..named.unwrap_or(word.len())]) {
        return until(0);
    }
    if let Some(start) = named {
        return match word[start..].trim_matches(QUOTES).is_empty() && !word[start..].starts_with(QUOTES) {
            true => (word.to_owned(), Expect::Credential),
            false => until(start),
        };
    }
    let attached = |flag: &&str| word.strip_prefix(*flag).filter(|value| !value.is_empty());
    // Programs in Go have long flags with one dash: `-path.data=/data`, `-port`.
    let is_long_flag = word == "-port"
        || word.split_once('=').is_some_and(|(name, _)| {
            name.len() > 2 && name.bytes().all(|byte| byte.is_ascii_lowercase() || b"-._".contains(&byte))
        });
    if attached(&"-p").is_some() && !is_long_flag {
        return until(2);
    }
    if let Some(flag) = USER_FLAGS.iter().find(|flag| attached(flag).is_some_and(|value| value.contains(':')))
    {
        return until(flag.len() + usize::from(word[flag.len()..].starts_with('=')));
    }
    let is_name = bare.chars().all(is_name_character);
    let next = if PASSWORD_FLAGS.contains(&bare) {
        Expect::ShortFlagValue
    } else if USER_FLAGS.contains(&bare) {
        Expect::UserAndPassword
    } else if is_name && bare.starts_with('-') && is_secret_name(bare)
        || is_name
            && ANNOUNCEMENTS
                .iter()
                .any(|ending| lower == *ending || ending.len() > 2 && lower.ends_with(ending))
    {
        Expect::Credential
    } else {
        Expect::Anything
    };
    (word.to_owned(), next)
}

fn is_expected(word: &str, expect: Expect) -> bool {
    let is_value = !word.starts_with("--") && !is_harmless(word) && !PASSWORD_FLAGS.contains(&word);
    match expect {
        Expect::Anything => false,
        Expect::Credential => is_value,
        Expect::ShortFlagValue => is_value && word.parse::<u16>().is_err() && !word.starts_with(['/', '-']),
        Expect::UserAndPassword => word.contains(':'),
    }
}

/// Where the value of the first `NAME=VALUE`, `"NAME":VALUE`, `'NAME',VALUE` or `<NAME>VALUE` with the name of a credential begins.
fn named_credential(word: &str) -> Option<usize> {
    let separates = |(at, sign): &(usize, &str)| *sign != "," || word[..*at].ends_with(QUOTES);
    word.match_indices(['=', ':', ',', '>']).filter(separates).find_map(|(at, _)| {
        let name = word[..at].trim_end_matches(QUOTES).rsplit(|c| !is_name_character(c)).next()?;
        let value = &word[at + 1..];
        // In `http://auth:8080/`, it is a host.
        let is_host = word[..at].strip_suffix(name).is_some_and(|before| before.ends_with("//"));
        (is_secret_name(name) && !is_host && (value.is_empty() || !is_harmless(value))).then_some(at + 1)
    })
}

fn is_name_character(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.')
}

fn is_secret_name(name: &str) -> bool {
    let name = name.to_lowercase();
    SECRET_WORDS.iter().any(|word| name.contains(word))
        || name.split(['_', '-', '.']).any(|part| SECRET_ENDINGS.iter().any(|ending| part.ends_with(ending)))
}

/// True for switches, operators of the shell, and references to a secret.
pub(super) fn is_harmless(value: &str) -> bool {
    let value = value.trim_matches(QUOTES);
    matches!(value, "" | "true" | "false" | "yes" | "no" | "on" | "off" | "&&" | "||" | "|" | ";" | "$(cat")
        || value.strip_prefix("/run/secrets/").is_some_and(|name| name.chars().all(is_name_character))
}

/// True for password hashes, private keys, `USER:PASSWORD@HOST`, `://TOKEN@HOST`, webhooks and long random strings.
fn has_secret_form(word: &str) -> bool {
    let has_login = word.rsplit_once('@').is_some_and(|(login, _)| login.contains(':'));
    let is_key = |run: &str| {
        let digits = run.bytes().filter(u8::is_ascii_digit).count();
        run.len() >= KEY_LENGTH && digits >= 3 && run.bytes().any(|byte| byte.is_ascii_alphabetic())
    };
    has_login
        || word.contains("://") && word.contains("hook")
        || HASHES.iter().any(|hash| word.contains(hash))
        || word.contains("-----BEGIN")
        || word.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '_')).any(is_key)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn credentials_are_removed_from_scripts() {
        let scripts = [
            ("redis-server --requirepass X --port 6379", "redis-server --requirepass (removed) --port 6379"),
            (
                "app --password 'X X' --db-pass=\"X X\" run",
                "app --password (removed) --db-pass=(removed) run",
            ),
            ("mysqladmin ping -pX -u root", "mysqladmin ping -p(removed) -u root"),
            ("redis-cli -p 6379 -a X ping", "redis-cli -p 6379 -a (removed) ping"),
            ("app --password \\\n  X", "app --password   (removed)"),
            ("app --password\\\r\n X", "app --password (removed)"),
            ("app --password \\ X", "app --password \\ (removed)"),
            ("redis-cli AUTH X", "redis-cli AUTH (removed)"),
            ("curl -u admin:X --user=a:X -ua:X host", "curl -u (removed) --user=(removed) -u(removed) host"),
            ("curl -H 'Authorization: Bearer X' host", "curl -H 'Authorization: Bearer (removed) host"),
            ("curl -H 'X-Api-Key: X' host", "curl -H 'X-Api-Key: (removed) host"),
            ("curl https://host/?a=1&token=X", "curl https://host/?a=1&token=(removed)"),
            (r#"curl -d {"password":"X X"} host"#, r#"curl -d {"password":(removed)} host"#),
            ("password = X\ntoken: |\n  X", "password = (removed)\ntoken: |\n  (removed)"),
            (
                "define('DB_PASSWORD', 'X'); <token>X</token>",
                "define('DB_PASSWORD', (removed) <token>(removed)",
            ),
            (
                "echo -n X | docker login --password-stdin",
                "echo -n (removed) | docker login --password-stdin",
            ),
            ("curl https://hooks.example.com/services/X", "curl (removed)"),
            ("PGPASSWORD=X psql", "PGPASSWORD=(removed) psql"),
            (
                "app a:X@tcp(db)/shop https://X@host/ amqp://a:X@host?token=X",
                "app (removed) (removed) (removed)",
            ),
            ("wget https://host/ping/4f1c2a9e-77b0-4c1d-9e55-0a1b2c3d4e5f", "wget (removed)"),
            ("addr=nas,password=X,vers=3", "addr=nas,password=(removed)"),
        ];
        for (script, expected) in scripts {
            assert_eq!(in_text(script), expected);
        }
    }

    #[test]
    fn ordinary_scripts_stay() {
        for script in [
            "curl -f http://auth:8080/health || exit 1",
            "pg_isready -U postgres -p 5432",
            "mkdir -p /data && certbot renew",
            "prometheus -path.data=/data --api.insecure=true --auth=false\n",
            "app --password-file /run/secrets/db",
        ] {
            assert_eq!(in_text(script), script);
        }
    }

    #[test]
    fn an_argument_is_one_value_or_a_script() {
        let arguments =
            ["--token", "X X", "--db-password=X X", "--dsn=host=db password=X", "-c", "run --key X now"];
        let mut expect = Expect::Anything;
        let arguments = arguments.map(|argument| in_argument(argument, &mut expect));
        let script = "run --key (removed) now";
        let dsn = "--dsn=host=db password=(removed)";
        assert_eq!(arguments, ["--token", REMOVED, "--db-password=(removed)", dsn, "-c", script]);
    }

    #[test]
    fn labels_are_judged_by_name_and_value() {
        assert_eq!(in_pair("api.key", "X"), REMOVED);
        assert_eq!(in_pair("traefik.users", "admin:$apr1$x"), REMOVED);
        assert_eq!(in_pair("traefik.port", "80"), "80");
        assert_eq!(in_pair("certificates", "true"), "true");
    }
}
