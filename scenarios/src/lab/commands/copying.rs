//! `cp`, `mv` and `scp`.
use shell::{PathKind, file_name};
use sim_core::model::HostId;

use super::super::job::{Job, Outcome};
use super::{Arguments, Flags};

/// What has been read for a copy.
enum Original {
    File(String),
    /// Each entry is the rest of its path, such as `/css/site.css`, with its text if it is a file.
    Folder(Vec<(String, Option<String>)>),
}

impl Job<'_> {
    /// Reads a file or, if the copy `is_recursive`, a folder. None after an error.
    fn read_original(&mut self, program: &str, name: &str, is_recursive: bool) -> Option<Original> {
        let name = name.strip_suffix("/.").unwrap_or(name);
        if !is_recursive || self.test_path(name, PathKind::Folder) != Some(true) {
            return self
                .read_file(program, name)
                .filter(|text| self.has_room_for(text.len()))
                .map(Original::File);
        }
        if self.is_folder_of_user(name) {
            self.note("shell-folder-of-user", &[("name", name)]);
        }
        let paths: Vec<String> = self.made_at(&self.places_of(name)).into_iter().map(str::to_owned).collect();
        let mut entries = Vec::new();
        for rest in paths {
            let text = self.contents(&format!("{}{rest}", name.trim_end_matches('/')));
            if !self.has_room_for(rest.len() + text.as_ref().map_or(0, String::len)) {
                return None;
            }
            entries.push((rest, text));
        }
        Some(Original::Folder(entries))
    }

    /// Writes the copy of what was read at `from`: into `to` if that is a folder, and otherwise under that name. False after an error.
    fn write_copy(&mut self, program: &str, from: &str, to: &str, original: &Original) -> bool {
        let name = file_name(from.trim_end_matches('/'));
        let is_file = matches!(original, Original::File(_));
        let path = match to {
            "" | "." | "~" => name.to_owned(),
            folder if folder.ends_with('/') && is_file || self.is_known_folder(to) => {
                format!("{}/{name}", folder.trim_end_matches('/'))
            }
            other => other.trim_end_matches('/').to_owned(),
        };
        match original {
            Original::File(text) => self.write_file(&path, text, false),
            Original::Folder(entries) => self.write_folder(program, path.trim_end_matches("/."), entries),
        }
    }

    fn write_folder(&mut self, program: &str, path: &str, entries: &[(String, Option<String>)]) -> bool {
        let obstacle = match self.contents(path) {
            Some(_) => Some("Not a directory"),
            None => self.obstacle_to_writing(path).filter(|_| !self.is_known_folder(path)),
        };
        if let Some(reason) = obstacle {
            self.fail(&format!("{program}: cannot create directory '{path}': {reason}"));
            return false;
        }
        self.add_folder(path);
        for (rest, text) in entries {
            let entry = format!("{path}{rest}");
            let Some(text) = text else {
                self.add_folder(&entry);
                continue;
            };
            self.add_folder(entry.rsplit_once('/').map_or(path, |(folder, _)| folder));
            if !self.write_file(&entry, text, false) {
                return false;
            }
        }
        true
    }

    fn add_folder(&mut self, path: &str) {
        let place = self.place_of(path).trim_end_matches('/').to_owned();
        if self.has_room_for(place.len()) {
            self.shell.folders.insert(place);
        }
    }

    /// The host and the path in `[USER@]HOST:PATH` or `PATH`. After an error, its exit code.
    fn end_of_scp<'w>(&mut self, word: &'w str) -> Result<(HostId, &'w str), u8> {
        let (name, path) =
            word.rsplit('@').next().and_then(|rest| rest.split_once(':')).unwrap_or(("localhost", word));
        match self.find_host(name) {
            Some(host) if self.answers(host) => {
                self.note_closed_ssh(host);
                Ok((if name == "localhost" { self.shell.host } else { host }, path))
            }
            Some(host) => Err(self.no_route(host)),
            None => Err(self.unknown_host(
                &format!("ssh: Could not resolve hostname {name}: Name or service not known"),
                name,
            )),
        }
    }
}

pub(super) fn cp(job: &mut Job<'_>, program: &str, arguments: &[&str]) -> Outcome {
    let read = Arguments::read(arguments, "r R a recursive f p", Flags::Anywhere).unwrap_or_default();
    let [from, to] = read.rest[..] else { return job.usage("cp [-r] SOURCE TARGET") };
    let original = job.read_original(program, from, read.has("r R a recursive"));
    let is_written = original.is_some_and(|original| job.write_copy(program, from, to, &original));
    Ok(u8::from(!is_written))
}

pub(super) fn mv(job: &mut Job<'_>, program: &str, arguments: &[&str]) -> Outcome {
    let [from, to] = *arguments else { return job.usage("mv FILE FILE") };
    if job.is_known_folder(from) {
        return job.usage("mv FILE FILE");
    }
    if job.is_only_of_user(from) {
        job.note("shell-files-of-user", &[]);
    }
    let Some(original) = job.read_original(program, from, false) else { return Ok(1) };
    let removed = job.shell.files.remove_entry(&job.place_of(from));
    let is_written = job.write_copy(program, from, to, &original);
    job.shell.files.extend(removed.filter(|_| !is_written));
    Ok(u8::from(!is_written))
}

/// Copies a file or a folder from host to host.
pub(super) fn scp(job: &mut Job<'_>, program: &str, arguments: &[&str]) -> Outcome {
    let read = Arguments::read(arguments, "i= o= P= q p r", Flags::Anywhere).unwrap_or_default();
    let [from, to] = read.rest[..] else { return job.usage("scp [-r] SOURCE [USER@]HOST:PATH") };
    let ends = job.end_of_scp(from).and_then(|source| Ok((source, job.end_of_scp(to)?)));
    let ((source, from), (target, to)) = match ends {
        Ok(ends) => ends,
        Err(exit) => return Ok(exit),
    };
    let (current, has_own_files) = (job.shell.host, job.hosts_have_own_files());
    job.shell.host = if has_own_files { source } else { current };
    let original = job.read_original(program, from, read.has("r"));
    job.shell.host = if has_own_files { target } else { current };
    let is_written = original.is_some_and(|original| job.write_copy(program, from, to, &original));
    job.shell.host = current;
    if is_written && !has_own_files {
        job.note("shell-shared-files", &[]);
    }
    Ok(u8::from(!is_written))
}
