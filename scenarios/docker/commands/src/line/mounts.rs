//! `--mount type=bind,source=/a,target=/b,readonly`.
use sim_core::model::spec::{Mount, MountKind, MountOptions};

use super::csv;
use super::values::{self, Refused, boolean, refused, template};

/// The mount of one flag.
pub(super) fn mount(text: &str) -> Result<Mount, Refused> {
    let mut mount = Mount {
        kind: MountKind::Volume,
        source: String::new(),
        target: String::new(),
        read_only: false,
        driver: String::new(),
        options: MountOptions::default(),
    };
    for field in csv::fields(text.trim())? {
        let (key, value) =
            field.split_once('=').map_or((field.as_str(), None), |(key, value)| (key, Some(value)));
        match (key.to_lowercase().as_str(), value) {
            (_, Some("")) => return refused(format!("invalid value for '{key}': value is empty")),
            ("type", Some(value)) => mount.kind = kind(value)?,
            ("source" | "src", Some(value)) => mount.source = template(value)?,
            ("target" | "dst" | "destination", Some(value)) => mount.target = template(value)?,
            ("readonly" | "ro", value) => mount.read_only = value.map_or(Ok(true), boolean)?,
            ("volume-driver", Some(value)) => value.clone_into(&mut mount.driver),
            ("volume-opt" | "volume-label", Some(value)) => {
                let (name, value) = value.split_once('=').unwrap_or((value, ""));
                let MountOptions { driver, labels, .. } = &mut mount.options;
                let list = if key.eq_ignore_ascii_case("volume-opt") { driver } else { labels };
                list.insert(name.to_owned(), value.to_owned());
            }
            ("volume-nocopy", None) => set_option(&mut mount, "volume-nocopy", "true".to_owned()),
            (
                option @ ("volume-nocopy" | "volume-subpath" | "bind-propagation" | "bind-recursive"
                | "tmpfs-size" | "tmpfs-mode" | "consistency"),
                Some(value),
            ) => {
                let value = checked(option, value)?;
                set_option(&mut mount, option, value);
            }
            (_, None) => return refused(format!("invalid field '{field}' must be a key=value pair")),
            _ => return values::not_simulated(format!("the option `{key}` is not supported")),
        }
    }
    if let Some((option, kind)) = foreign_option(&mount) {
        return refused(format!("cannot mix '{option}' options with mount type '{kind}'"));
    }
    if mount.target.is_empty() {
        return refused("target is required");
    }
    if mount.source.is_empty()
        && matches!(mount.kind, MountKind::Bind | MountKind::NamedPipe | MountKind::Cluster)
    {
        return refused("source is required for this type");
    }
    Ok(mount)
}

fn set_option(mount: &mut Mount, option: &str, value: String) {
    mount.options.other.insert(option.to_owned(), value);
}

/// The value of an option in the form in which it is shown.
fn checked(option: &str, value: &str) -> Result<String, Refused> {
    let one_of = |words: &[&str]| match words.contains(&value) {
        true => Ok(value.to_owned()),
        false => refused(format!("invalid value for {option}: expected one of: {}", words.join(", "))),
    };
    match option {
        "volume-nocopy" => boolean(value).map(|value| value.to_string()),
        "tmpfs-size" => {
            values::size(value).map(|bytes| bytes.to_string()).or_else(|error| refused(error.to_string()))
        }
        "tmpfs-mode" => match u32::from_str_radix(value, 8) {
            Ok(mode) => Ok(mode.to_string()),
            Err(_) => refused(format!("invalid value for {option}: {value}")),
        },
        "bind-propagation" => one_of(&["private", "rprivate", "shared", "rshared", "slave", "rslave"]),
        "bind-recursive" => one_of(&["enabled", "disabled", "writable", "readonly"]),
        "consistency" => one_of(&["consistent", "cached", "delegated", "default"]),
        _ => Ok(value.to_owned()),
    }
}

/// An option that belongs to another type than that of the mount, as the first word of its name.
fn foreign_option(mount: &Mount) -> Option<(&'static str, &'static str)> {
    let MountOptions { driver, labels, other } = &mount.options;
    let has = |prefix: &str| other.keys().any(|option| option.starts_with(prefix));
    let volume = !mount.driver.is_empty() || !driver.is_empty() || !labels.is_empty() || has("volume-");
    let given = [
        ("volume-*", MountKind::Volume, volume),
        ("bind-*", MountKind::Bind, has("bind-")),
        ("tmpfs-*", MountKind::Tmpfs, has("tmpfs-")),
    ];
    let foreign = given.into_iter().find(|(_, kind, is_given)| *is_given && *kind != mount.kind);
    foreign.map(|(option, _, _)| (option, mount.kind.name()))
}

fn kind(text: &str) -> Result<MountKind, Refused> {
    match text.to_lowercase().as_str() {
        "bind" => Ok(MountKind::Bind),
        "volume" => Ok(MountKind::Volume),
        "tmpfs" => Ok(MountKind::Tmpfs),
        "npipe" => Ok(MountKind::NamedPipe),
        "cluster" => Ok(MountKind::Cluster),
        "image" => values::not_simulated("mounts of images are not supported: use bind, volume or tmpfs"),
        _ => refused(format!("unknown type `{text}`: expected bind, volume, tmpfs, npipe or cluster")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mount_has_a_kind_a_source_and_a_target() {
        let bind = mount("type=bind,src=/var/run/docker.sock,dst=/sock,readonly").expect("good");
        assert_eq!(
            (bind.kind, bind.source.as_str(), bind.target.as_str()),
            (MountKind::Bind, "/var/run/docker.sock", "/sock")
        );
        assert!(bind.read_only);
        assert_eq!(mount("source=data,target=/data").expect("good").kind, MountKind::Volume);
        assert_eq!(mount("source=data").expect_err("bad").reason, "target is required");
        assert_eq!(mount("type=bind,target=/x").expect_err("bad").reason, "source is required for this type");
        assert_eq!(
            mount("target=/x,tmpfs-size=1m").expect_err("bad").reason,
            "cannot mix 'tmpfs-*' options with mount type 'volume'"
        );
        assert_eq!(
            mount("target").expect_err("bad").reason,
            "invalid field 'target' must be a key=value pair"
        );
    }
}
