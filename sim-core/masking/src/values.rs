//! Which names announce a credential, and which values look like one.

/// Words for credentials. Of those that begin alike, the longer ones come first.
const WORDS: [&str; 12] = [
    "password",
    "passwd",
    "passphrase",
    "pass",
    "pwd",
    "secret",
    "token",
    "key",
    "credentials",
    "credential",
    "authentication",
    "auth",
];
/// Words that mean a credential wherever they stand. The others are also parts of `keycloak`, `author` and `passive`.
const UNMISTAKABLE: [&str; 9] = [
    "password",
    "passwd",
    "passphrase",
    "secret",
    "token",
    "credential",
    "authorization",
    "basicauth",
    "digestauth",
];
/// These count only as a whole word of a name.
const ABBREVIATIONS: [&str; 9] = ["pw", "psk", "pin", "salt", "jwt", "cookie", "creds", "sig", "signature"];
/// A name that ends in one of these says something about a credential, as `TOKEN_FILE` does, and has none.
const QUALIFIERS: [&str; 43] = [
    "file",
    "path",
    "dir",
    "host",
    "port",
    "url",
    "uri",
    "address",
    "service",
    "name",
    "user",
    "username",
    "enable",
    "enabled",
    "required",
    "method",
    "type",
    "mode",
    "ttl",
    "timeout",
    "expiry",
    "expires",
    "lifetime",
    "period",
    "interval",
    "count",
    "size",
    "length",
    "stdin",
    "rule",
    "entrypoints",
    "middlewares",
    "certresolver",
    "realm",
    "lasts",
    "plugin",
    "provider",
    "role",
    "converter",
    "cache",
    "backend",
    "strategy",
    "algorithm",
];
/// What scenarios write for the join tokens of a swarm.
const TOKEN_NAMES: [&str; 2] = ["worker-token", "manager-token"];
/// How values begin that have been masked already.
const MASKS: [&str; 5] = ["(hidden", "(digest-", "(removed)", "...", "…"];

/// True if the value of a variable, label, option or parameter may be secret as a whole.
#[must_use]
pub fn may_be_secret(name: &str, value: &str) -> bool {
    if is_placeholder(value) {
        return false;
    }
    if is_credential_name(name) {
        // A webhook can be a secret as a whole, but `PROXY_PASS` only has an address.
        let is_address = value.starts_with("http") && value.contains("://") && !value.contains(['@', '?']);
        let is_plain_address = is_address && !is_unmistakable(name) && !looks_random(value);
        return !is_switch(value) && !is_plain_path(value) && !is_plain_address;
    }
    // A password in a URL or in a list of options is masked alone, so that the rest stays readable.
    let has_parts = value.contains(['=', '@']) || value.contains(char::is_whitespace);
    !has_parts && (looks_random(value) || !has_qualifier(name) && calls_itself_secret(value))
}

/// True for a name such as `DB_PASSWORD`, `apiKey` or `requirepass`.
#[must_use]
pub fn is_credential_name(name: &str) -> bool {
    if has_qualifier(name) {
        return false;
    }
    if is_unmistakable(name) {
        return true;
    }

    // Before the last dot, labels have names that users choose: `traefik.http.services.auth.loadbalancer`.
    let setting = name.rsplit('.').next().unwrap_or(name);
    let words = words_of(setting);
    words.iter().enumerate().any(|(index, word)| {
        let singular = word.strip_suffix('s').filter(|rest| !rest.ends_with('s')).unwrap_or(word);
        // `API_KEY` is a key, but `KEY_PREFIX` and `AUTH_REPLICAS` are only about one.
        let is_last = index + 1 == words.len();
        let counts = |end: &&str| is_last || !matches!(*end, "key" | "auth" | "authentication");
        let is_credential =
            WORDS.iter().any(|end| singular.ends_with(end) && counts(end)) && word != "bypass";
        is_credential || ABBREVIATIONS.contains(&word.as_str())
    })
}

/// True for a name that means nothing but a credential, unlike `key` or `auth`.
#[must_use]
pub fn is_unmistakable(name: &str) -> bool {
    let lower_case = name.to_ascii_lowercase();
    UNMISTAKABLE.iter().any(|word| lower_case.contains(word)) && !has_qualifier(name)
}

/// True for a path such as `pw.txt` or `tls.key`.
pub(crate) fn is_credential_file(path: &str) -> bool {
    path.split('.').any(is_credential_name)
}

/// Where the words for credentials in a name end, also those inside of other words.
#[must_use]
pub fn credential_ends(name: &str) -> Vec<usize> {
    let name = name.to_ascii_lowercase();
    let end =
        |at: usize| WORDS.iter().find(|word| name[at..].starts_with(**word)).map(|word| at + word.len());
    name.char_indices().filter_map(|(at, _)| end(at)).collect()
}

/// True if a name says something about a credential, and has none.
pub(crate) fn has_qualifier(name: &str) -> bool {
    words_of(name).last().is_some_and(|last| QUALIFIERS.contains(&last.as_str()))
}

/// The words of a name in snake case, kebab case or camel case, in lower case and without digits.
fn words_of(name: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    let mut previous = ' ';
    for letter in name.chars() {
        let begins_word = !previous.is_alphabetic() || previous.is_lowercase() && letter.is_uppercase();
        previous = letter;
        if !letter.is_alphabetic() {
            continue;
        }
        match words.last_mut() {
            Some(word) if !begins_word => word.push(letter.to_ascii_lowercase()),
            _ => words.push(letter.to_ascii_lowercase().to_string()),
        }
    }
    words
}

/// True for what only stands for a value: nothing, a mask, or a reference such as `$TOKEN` or `${TOKEN:?}`.
pub(crate) fn is_placeholder(value: &str) -> bool {
    let is_of_tutorial = value.starts_with('<') && value.ends_with('>');
    if value.is_empty()
        || is_of_tutorial
        || TOKEN_NAMES.contains(&value)
        || MASKS.iter().any(|mask| value.starts_with(mask))
    {
        return true;
    }
    // Scenarios and stacks write `$$` for the dollar sign of a shell.
    let Some(reference) = value.strip_prefix("$$").or(value.strip_prefix('$')) else { return false };
    let name = match reference.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')) {
        Some(inside) => inside.split_once('?').map_or(inside, |(name, _)| name.trim_end_matches(':')),
        None if reference.starts_with('(') => return true,
        // A password may begin with a dollar sign.
        None if reference.contains(char::is_lowercase) && !is_credential_name(reference) => return false,
        None => reference,
    };
    !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
}

fn is_switch(value: &str) -> bool {
    ["true", "false", "yes", "no", "on", "off", "none"].iter().any(|word| value.eq_ignore_ascii_case(word))
}

/// True for `/run/secrets/db`. A key in base64 can begin with a slash too.
fn is_plain_path(value: &str) -> bool {
    let has_folder = value.strip_prefix('/').is_some_and(|rest| rest.contains('/'));
    let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "/._-".contains(c);
    has_folder && value.chars().all(is_plain) && !looks_random(value)
}

/// True for a value such as `top-secret`, but not for the path or address of one.
pub(crate) fn calls_itself_secret(value: &str) -> bool {
    let lower_case = value.to_ascii_lowercase();
    !value.contains(['/', ':']) && ["secret", "passw"].iter().any(|word| lower_case.contains(word))
}

/// True if a value has a part that is neither a word nor a number, as generated keys and `s3cr3t` have.
pub(crate) fn looks_random(value: &str) -> bool {
    value.split(|c: char| !c.is_ascii_alphanumeric()).any(|run| {
        let bytes = run.as_bytes();
        let changes =
            bytes.windows(2).filter(|pair| pair[0].is_ascii_digit() != pair[1].is_ascii_digit()).count();
        let has_capital = bytes.iter().any(u8::is_ascii_uppercase);
        let is_heap_size = run.starts_with("Xm");
        let is_duration = bytes.first().is_some_and(u8::is_ascii_digit)
            && bytes.iter().all(|byte| byte.is_ascii_digit() || b"dhmsun".contains(byte));
        match run.len() {
            _ if is_duration && run.len() < 24 => false,
            0..6 => false,
            6..8 => changes >= 4,
            8..24 => !is_heap_size && (changes >= 2 || changes == 1 && has_capital),
            24.. => true,
        }
    })
}
