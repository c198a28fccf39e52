//! Paths of the user's machine, and how they appear inside the cluster, whose hosts run Linux.
//!
//! [`Path`] takes local paths apart and joins them. Where one becomes text, its separators are forward slashes on every
//! system: `C:/code/shop/app.env`. Windows and Git accept that, so scenarios and messages need only one form.
use std::path::{Component, Path, PathBuf};

/// Joins a path to an absolute folder, and removes `.` and `..` without following links, as the docker client does.
pub(crate) fn resolve(folder: &Path, path: &Path) -> PathBuf {
    // A drive or a network share replaces this root.
    let mut resolved = PathBuf::from("/");
    for component in folder.join(path).components() {
        match component {
            Component::CurDir => {}
            Component::ParentDir => _ = resolved.pop(),
            Component::Prefix(_) | Component::RootDir | Component::Normal(_) => resolved.push(component),
        }
    }
    resolved
}

/// A path of this machine as text, with forward slashes as separators.
#[must_use]
pub fn path_text(path: &Path) -> String {
    let text = path.to_string_lossy();
    if cfg!(windows) { without_verbatim_prefix(&text).replace('\\', "/") } else { text.into_owned() }
}

/// Removes the `\\?\` that `canonicalize` puts before a path on Windows. Git refuses such a path, and it never equals the
/// usual spelling.
#[must_use]
pub fn simplified_path(path: PathBuf) -> PathBuf {
    match path.to_str() {
        Some(text) if cfg!(windows) => without_verbatim_prefix(text).into(),
        _ => path,
    }
}

fn without_verbatim_prefix(path: &str) -> String {
    match path.strip_prefix(r"\\?\UNC\") {
        Some(share) => format!(r"\\{share}"),
        None => {
            path.strip_prefix(r"\\?\").filter(|rest| split_drive(rest).is_some()).unwrap_or(path).to_owned()
        }
    }
}

/// An absolute path of this machine as the source of a bind mount. `C:\code` becomes `/c/code`, which a Linux host accepts.
pub(crate) fn in_cluster(local_path: &str) -> String {
    match split_drive(local_path) {
        Some((drive, rest)) => format!("/{}{}", drive.to_ascii_lowercase(), rest.replace('\\', "/")),
        None => local_path.to_owned(),
    }
}

/// The path on this machine for the source of a bind mount: `/c/code` is `C:/code` if the client's folder is on drive C.
#[must_use]
pub fn local_path_of_mount(client_folder: &str, source: &str) -> String {
    if let Some((drive, _)) = split_drive(client_folder)
        && let Some(rest) = source.strip_prefix(&format!("/{}/", drive.to_ascii_lowercase()))
    {
        return format!("{drive}:/{rest}");
    }
    source.to_owned()
}

/// The drive letter of an absolute Windows path, and all that follows its colon.
fn split_drive(path: &str) -> Option<(char, &str)> {
    match path.as_bytes() {
        [drive, b':', b'/' | b'\\', ..] if drive.is_ascii_alphabetic() => {
            Some((char::from(*drive), &path[2..]))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn resolved(folder: &str, path: &str) -> String {
        path_text(&resolve(Path::new(folder), Path::new(path)))
    }

    #[test]
    fn dots_are_removed() {
        assert_eq!(resolved("/srv/demo", "./a/../b//c/"), "/srv/demo/b/c");
        assert_eq!(resolved("/srv/demo", "../../.."), "/");
        assert_eq!(resolved("/srv/demo", ""), "/srv/demo");
        assert_eq!(resolved("", "a"), "/a");
    }

    #[test]
    fn a_backslash_separates_only_on_windows() {
        assert_eq!(resolved("/srv", r"a\b"), if cfg!(windows) { "/srv/a/b" } else { r"/srv/a\b" });
    }

    #[cfg(windows)]
    #[test]
    fn drives_and_shares_are_kept() {
        for (folder, path, expected) in [
            (r"C:\code\shop", "app.env", "C:/code/shop/app.env"),
            (r"C:\code\shop", "../x.env", "C:/code/x.env"),
            (r"C:\code\shop", r"D:\other\..\a.yml", "D:/a.yml"),
            ("C:/code/shop", r"..\..\..\x.env", "C:/x.env"),
            (r"\\?\C:\code", "env/app.env", "C:/code/env/app.env"),
            (r"\\nas\share\shop", "../../x.env", "//nas/share/x.env"),
            ("//nas/share/shop", "x.env", "//nas/share/shop/x.env"),
        ] {
            assert_eq!(resolved(folder, path), expected);
        }
    }

    #[test]
    fn verbatim_paths_get_their_usual_spelling() {
        assert_eq!(without_verbatim_prefix(r"\\?\C:\code"), r"C:\code");
        assert_eq!(without_verbatim_prefix(r"\\?\UNC\nas\share\a"), r"\\nas\share\a");
        assert_eq!(without_verbatim_prefix(r"\\?\Volume{1}\a"), r"\\?\Volume{1}\a");
    }

    #[test]
    fn a_mounted_file_has_a_unix_path_and_is_found_again() {
        assert_eq!(in_cluster(r"C:\code/site.conf"), "/c/code/site.conf");
        assert_eq!(local_path_of_mount("C:/code", "/c/code/site.conf"), "C:/code/site.conf");
        assert_eq!(local_path_of_mount("C:/code", "/cache/a"), "/cache/a");
        assert_eq!(local_path_of_mount("/c/code", &in_cluster("/c/code/a")), "/c/code/a");
    }
}
