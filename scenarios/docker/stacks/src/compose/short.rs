//! The short syntax of command lines, mounts and ports.
use std::net::IpAddr;

use super::kinds::HostAddress;
use super::{Bind, Mount, Port, VolumeOptions};
use crate::ports;

/// Splits a command line into words, as a shell does without expanding anything.
pub(super) fn words(line: &str) -> Result<Vec<String>, &'static str> {
    let mut words = Vec::new();
    let mut word: Option<String> = None;
    let mut chars = line.chars();
    while let Some(c) = chars.next() {
        match c {
            ' ' | '\t' | '\r' | '\n' => words.extend(word.take()),
            '#' if word.is_none() => drop(chars.by_ref().find(|c| *c == '\n')),
            '\'' | '"' => {
                let word = word.get_or_insert_default();
                loop {
                    match chars.next().ok_or("EOF found when expecting closing quote")? {
                        end if end == c => break,
                        '\\' if c == '"' => {
                            word.push(chars.next().ok_or("EOF found after escape character")?)
                        }
                        inner => word.push(inner),
                    }
                }
            }
            '\\' => {
                word.get_or_insert_default().push(chars.next().ok_or("EOF found after escape character")?)
            }
            _ => word.get_or_insert_default().push(c),
        }
    }
    words.extend(word);
    Ok(words)
}

/// Reads `[SOURCE:]TARGET[:OPTIONS]`. One letter before a colon is a drive of Windows, and never a volume.
pub(super) fn mount(text: &str) -> Result<Mount, String> {
    let kind = |kind: &str| kind.to_owned();
    match text.len() {
        0 => return Err("invalid empty volume spec".to_owned()),
        1 | 2 => return Ok(Mount { r#type: kind("volume"), target: text.to_owned(), ..Mount::default() }),
        _ => {}
    }
    let invalid = |problem: &str| format!("invalid spec: {text}: {problem}");
    let parts = parts(text);
    if parts.iter().any(String::is_empty) {
        return Err(invalid("empty section between colons"));
    }
    let mut mount = Mount::default();
    match parts.as_slice() {
        [target] => mount.target.clone_from(target),
        [source, target, options @ ..] => {
            mount.source.clone_from(source);
            mount.target.clone_from(target);
            match options {
                [] => {}
                [options] => options.split(',').for_each(|option| set_option(&mut mount, option)),
                _ => return Err(invalid("too many colons")),
            }
        }
        [] => {}
    }
    mount.r#type = kind(if is_path(&mount.source) { "bind" } else { "volume" });
    Ok(mount)
}

/// The parts between colons.
fn parts(text: &str) -> Vec<String> {
    let mut parts = vec![String::new()];
    for c in text.chars() {
        let part = parts.last_mut().expect("it begins with one part");
        let is_drive = part.chars().count() == 1 && part.starts_with(char::is_alphabetic);
        if c == ':' && !is_drive { parts.push(String::new()) } else { part.push(c) }
    }
    parts
}

fn set_option(mount: &mut Mount, option: &str) {
    match option {
        "ro" => mount.read_only = true,
        "rw" => mount.read_only = false,
        "nocopy" => mount.volume = Some(VolumeOptions { nocopy: true, ..VolumeOptions::default() }),
        "rprivate" | "private" | "rshared" | "shared" | "rslave" | "slave" => {
            mount.bind = Some(Bind { propagation: option.to_owned() });
        }
        // The client ignores other options.
        _ => {}
    }
}

/// True for the path of a folder or file; anything else is the name of a volume.
fn is_path(source: &str) -> bool {
    let mut chars = source.chars();
    let is_drive = chars.next().is_some_and(char::is_alphabetic) && chars.next() == Some(':');
    source.starts_with(['.', '/', '~']) || source.starts_with(r"\\") || is_drive
}

/// Reads the short form of ports. None if it is invalid.
pub(super) fn ports(text: &str, warnings: &mut Vec<String>) -> Option<Vec<Port>> {
    let mut mappings = ports::parse(text)?;
    mappings.sort_by_key(|mapping| format!("{}/", mapping.target));
    let mut ports = Vec::new();
    for mapping in mappings {
        let ports::PortMapping { address, target, published, protocol } = mapping;
        let (first, last) = published.unwrap_or_default();
        let mut host = String::new();
        if address.parse::<IpAddr>().is_ok_and(|address| !address.is_unspecified()) {
            host = if address.contains(':') { format!("[{address}]") } else { address };
            let range = match published {
                None => String::new(),
                Some(_) if first == last => first.to_string(),
                Some(_) => format!("{first}-{last}"),
            };
            warnings.push(format!(
                "ignoring IP-address ({host}:{range}:{target}/{protocol}) service will listen on '0.0.0.0'"
            ));
        }
        ports.extend((first..=last).map(|published| Port {
            mode: "ingress".to_owned(),
            target: target.into(),
            published: published.into(),
            protocol: protocol.clone(),
            address: HostAddress(host.clone()),
        }));
    }
    Some(ports)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_line_is_split_into_words() {
        let expected = ["sh", "-c", "echo \"$HOME\" 'a b'", "x y", ""];
        assert_eq!(
            words(r#"sh -c "echo \"$HOME\" 'a b'" x\ y '' # rest"#),
            Ok(expected.map(str::to_owned).into())
        );
        assert_eq!(words("echo 'a"), Err("EOF found when expecting closing quote"));
        assert_eq!(words("echo \\"), Err("EOF found after escape character"));
    }

    #[test]
    fn mounts_are_told_apart_by_their_source() {
        let read = |text| mount(text).map(|mount| [mount.r#type, mount.source, mount.target].join(" "));
        for (text, expected) in [
            ("data:/a", "volume data /a"),
            ("./x:/a:ro", "bind ./x /a"),
            ("/anonymous", "volume  /anonymous"),
            ("v:/a", "volume  v:/a"),
            (r"C:\data:C:\x", r"bind C:\data C:\x"),
        ] {
            assert_eq!(read(text).as_deref(), Ok(expected));
        }
        assert_eq!(read("a1::b"), Err("invalid spec: a1::b: empty section between colons".to_owned()));
        assert_eq!(read("a1:b1:ro:x"), Err("invalid spec: a1:b1:ro:x: too many colons".to_owned()));
    }
}
