//! Image references: `[REGISTRY/]PATH[:TAG][@DIGEST]`.

const REGISTRY: &str = "docker.io";
const PATH_MAX: usize = 255;

/// Checks the image of a service. The error is that of the client.
pub(crate) fn check(name: &str) -> Result<(), String> {
    if is_id(name) || check_digest(name).is_ok() { Ok(()) } else { parse(name).map(drop) }
}

/// The name that the client sends: short, and with the tag `latest` if it has neither tag nor digest. An ID stays.
pub(crate) fn with_tag(name: &str) -> String {
    parse(name).unwrap_or_else(|_| name.to_owned())
}

/// Checks a reference, and returns the name that the client sends.
fn parse(name: &str) -> Result<String, String> {
    if is_id(name) {
        return Err(format!("invalid repository name ({name}), cannot specify 64-byte hexadecimal strings"));
    }
    let (registry, rest) = split_registry(name);
    let path = rest.split(':').next().unwrap_or_default();
    if path.to_lowercase() != path {
        return Err(format!("invalid reference format: repository name ({path}) must be lowercase"));
    }
    let (rest, digest) = rest.split_once('@').map_or((&*rest, None), |(rest, digest)| (rest, Some(digest)));
    let (path, tag) = rest.split_once(':').map_or((rest, None), |(path, tag)| (path, Some(tag)));
    let is_valid = (is_registry(&registry) || registry.split('/').all(is_component))
        && path.split('/').all(is_component)
        && tag.is_none_or(is_tag)
        && digest.is_none_or(is_digest);
    if !is_valid {
        return Err("invalid reference format".to_owned());
    }
    if path.len() > PATH_MAX {
        return Err(format!("repository name must not be more than {PATH_MAX} characters"));
    }
    digest.map_or(Ok(()), check_digest)?;
    // The familiar name has neither `docker.io` nor `library`.
    let mut name = match registry.as_str() {
        REGISTRY => {
            path.strip_prefix("library/").filter(|path| !path.contains('/')).unwrap_or(path).to_owned()
        }
        registry => format!("{registry}/{path}"),
    };
    let tag = tag.or(digest.is_none().then_some("latest"));
    name.extend(tag.into_iter().flat_map(|tag| [":", tag]));
    name.extend(digest.into_iter().flat_map(|digest| ["@", digest]));
    Ok(name)
}

/// The registry, and what follows it. The first part is a registry if it cannot be a path component.
fn split_registry(name: &str) -> (String, String) {
    let (registry, rest) = match name.split_once('/') {
        None => (REGISTRY, name),
        Some(("index.docker.io", rest)) => (REGISTRY, rest),
        Some((first, rest))
            if first == "localhost" || first.contains(['.', ':']) || first.to_lowercase() != first =>
        {
            (first, rest)
        }
        Some(_) => (REGISTRY, name),
    };
    let is_official = registry == REGISTRY && !rest.contains('/');
    (registry.to_owned(), if is_official { format!("library/{rest}") } else { rest.to_owned() })
}

fn is_id(name: &str) -> bool {
    name.len() == 64 && name.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
}

/// A host with an optional port.
fn is_registry(text: &str) -> bool {
    let is_port = |port: &str| !port.is_empty() && port.bytes().all(|byte| byte.is_ascii_digit());
    if let Some((address, behind)) = text.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
        let is_address = |c: char| c.is_ascii_hexdigit() || c == ':';
        return !address.is_empty()
            && address.chars().all(is_address)
            && (behind.is_empty() || behind.strip_prefix(':').is_some_and(is_port));
    }
    let (host, port) = text.split_once(':').map_or((text, None), |(host, port)| (host, Some(port)));
    let is_part = |part: &str| {
        let is_allowed = part.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
        is_allowed && !part.is_empty() && !part.starts_with('-') && !part.ends_with('-')
    };
    host.split('.').all(is_part) && port.is_none_or(is_port)
}

/// A path component: letters and digits with separators between them.
fn is_component(text: &str) -> bool {
    let is_letter = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    let mut separators = text.split(is_letter).filter(|separator| !separator.is_empty());
    text.starts_with(is_letter)
        && text.ends_with(is_letter)
        && separators.all(|separator| {
            matches!(separator, "." | "_" | "__") || separator.bytes().all(|byte| byte == b'-')
        })
}

fn is_tag(text: &str) -> bool {
    let is_word = |c: char| c.is_ascii_alphanumeric() || c == '_';
    (1..=128).contains(&text.len())
        && text.starts_with(is_word)
        && text.chars().all(|c| is_word(c) || matches!(c, '.' | '-'))
}

fn is_digest(text: &str) -> bool {
    let Some((algorithm, hash)) = text.split_once(':') else { return false };
    let is_part = |part: &str| {
        part.starts_with(|c: char| c.is_ascii_alphabetic())
            && part.bytes().all(|byte| byte.is_ascii_alphanumeric())
    };
    algorithm.split(['-', '_', '+', '.']).all(is_part)
        && hash.len() >= 32
        && hash.bytes().all(|byte| byte.is_ascii_hexdigit())
}

fn check_digest(text: &str) -> Result<(), String> {
    let invalid = Err("invalid checksum digest format".to_owned());
    let Some((algorithm, hash)) = text.split_once(':') else { return invalid };
    let length = match algorithm {
        "sha256" => 64,
        "sha384" => 96,
        "sha512" => 128,
        _ => return Err("unsupported digest algorithm".to_owned()),
    };
    match hash.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f')) {
        _ if hash.len() != length => Err("invalid checksum digest length".to_owned()),
        true => Ok(()),
        false => invalid,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_shortened_and_tagged() {
        let digest = format!("sha256:{}", "a".repeat(64));
        for (name, sent) in [
            ("redis", "redis:latest"),
            ("docker.io/library/nginx", "nginx:latest"),
            ("index.docker.io/team/app:1", "team/app:1"),
            ("localhost:5000/app", "localhost:5000/app:latest"),
            ("Registry/app", "Registry/app:latest"),
            (&format!("nginx:1@{digest}"), &format!("nginx:1@{digest}")),
            (&"a".repeat(64), &"a".repeat(64)),
        ] {
            assert_eq!(check(name), Ok(()));
            assert_eq!(with_tag(name), sent);
        }
    }

    #[test]
    fn invalid_names_are_refused() {
        let lower = "invalid reference format: repository name (library/Nginx) must be lowercase";
        for (name, error) in [
            ("Nginx", lower),
            ("nginx:", "invalid reference format"),
            ("a//b", "invalid reference format"),
            ("a___b", "invalid reference format"),
            ("", "invalid reference format"),
            (&format!("nginx@sha256:{}", "a".repeat(63)), "invalid checksum digest length"),
        ] {
            assert_eq!(check(name), Err(error.to_owned()), "{name}");
        }
    }
}
