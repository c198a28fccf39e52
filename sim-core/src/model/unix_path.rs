//! Paths inside the cluster, which runs Linux. `std::path` follows the rules of the machine that simulates it instead.

/// The rest of `path` below `folder`: empty if they are the same, and `None` if the path lies elsewhere.
/// Repeated slashes and `.` make no difference.
#[must_use]
pub fn relative_to(path: &str, folder: &str) -> Option<String> {
    Some(components(path).strip_prefix(components(folder).as_slice())?.join("/"))
}

/// True if `path` is `folder` or lies in it.
#[must_use]
pub fn is_within(path: &str, folder: &str) -> bool {
    components(path).starts_with(&components(folder))
}

/// What follows the last dot in the file name. The dot of a hidden file does not count.
#[must_use]
pub fn extension(path: &str) -> Option<&str> {
    let (stem, extension) = components(path).last()?.rsplit_once('.')?;
    (!stem.is_empty()).then_some(extension)
}

/// The names in a path. The root is an empty name.
fn components(path: &str) -> Vec<&str> {
    let root = path.starts_with('/').then_some("");
    root.into_iter().chain(path.split('/').filter(|name| !["", "."].contains(name))).collect()
}

#[cfg(all(test, unix))]
mod tests {
    use std::path::{Path, PathBuf};

    use super::*;

    #[test]
    fn it_agrees_with_the_standard_library_on_unix() {
        let paths = ["", "/", "/a", "/a/", "//a/./b.c", "/ab", "a", r"/a\b", "/a/../b", "/a/.env", "C:/a"];
        for path in paths {
            assert_eq!(extension(path).map(AsRef::as_ref), Path::new(path).extension(), "{path}");
            for folder in &paths[1..] {
                let expected = Path::new(path).strip_prefix(folder).ok();
                assert_eq!(
                    relative_to(path, folder).map(PathBuf::from).as_deref(),
                    expected,
                    "{path} in {folder}"
                );
                assert_eq!(is_within(path, folder), expected.is_some(), "{path} in {folder}");
            }
        }
    }
}
