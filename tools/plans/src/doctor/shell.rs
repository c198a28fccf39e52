//! Writes commands that are safe to paste into a shell, whatever the names in a dump or a pasted text are.
//!
//! Quotes keep the shell from reading a value. They do not keep a program from taking it for an option, and POSIX `sh` has no
//! way to write a control character on one line. Such values give way to a placeholder in upper case, for the user to fill in.
use scenarios::shell::quote;

/// A name, path or address as a quoted argument, or else the placeholder.
pub(super) fn operand(value: &str, placeholder: &str) -> String {
    quote(or_placeholder(value, placeholder))
}

/// The unquoted value, or the placeholder if the value is empty, looks like an option or has control characters.
pub(super) fn or_placeholder<'a>(value: &'a str, placeholder: &'a str) -> &'a str {
    if value.is_empty() || value.starts_with('-') || value.contains(char::is_control) {
        placeholder
    } else {
        value
    }
}

/// A docker command line. The last word names the object; the others are verbs, flags and the values of flags.
pub(super) fn docker(words: &[String]) -> String {
    let mut line = vec!["docker".to_owned()];
    if let Some((object, others)) = words.split_last() {
        line.extend(
            others.iter().map(|word| quote(if word.contains(char::is_control) { "VALUE" } else { word })),
        );
        line.push(operand(object, "NAME"));
    }
    line.join(" ")
}

/// The command line that runs `words` on a host. Words that come from the input must have passed [`or_placeholder`].
pub(super) fn ssh(host: &str, words: &[impl AsRef<str>]) -> String {
    // Quotes are not enough for the host: ssh reads `user@`, and hands the name to the shell of a `ProxyCommand`.
    let is_plain = host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.:".contains(&byte));
    let mut line = vec!["ssh".to_owned(), operand(if is_plain { host } else { "" }, "NODE")];
    line.extend(words.iter().map(|word| quote_twice(word.as_ref())));
    line.join(" ")
}

/// Quotes a word for the remote shell, and the result for the local one.
fn quote_twice(word: &str) -> String {
    let for_remote = quote(word);
    // Where nothing is special between double quotes, they are easier to read than nested single quotes.
    if for_remote != word && !for_remote.contains(['$', '`', '\\', '"', '!']) {
        format!("\"{for_remote}\"")
    } else {
        quote(&for_remote)
    }
}
