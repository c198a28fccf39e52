//! Files. Those that the shell writes exist only in its memory; it can also read those beside the scenario.
use super::super::job::{Job, Outcome};
use super::{Arguments, Flags};

const NOWHERE: &str = "/dev/null";

impl Job<'_> {
    /// What the shell has written to a file, or else what the file beside the scenario has.
    fn contents(&self, name: &str) -> Option<String> {
        let path = self.client.path_of(name);
        let folder = format!("{}/", self.client.folder.trim_end_matches('/'));
        match self.shell.files.get(&path) {
            Some(text) => Some(text.clone()),
            None if name == NOWHERE => Some(String::new()),
            None if name.starts_with('/') || !path.starts_with(&folder) => None,
            None => (self.client.files)(&path).ok().map(|bytes| String::from_utf8_lossy(&bytes).into_owned()),
        }
    }

    /// The contents of a file. If it cannot be read, prints why in the name of a program.
    pub(in crate::lab) fn read_file(&mut self, program: &str, name: &str) -> Option<String> {
        let text = self.contents(name);
        if text.is_none() {
            self.fail(&format!("{program}: {name}: No such file or directory"));
        }
        text
    }

    pub(in crate::lab) fn write_file(&mut self, name: &str, text: &str, appends: bool) {
        if name == NOWHERE {
            return;
        }
        if name.ends_with("/daemon.json") {
            self.note("shell-daemon-json", &[]);
        }
        let path = self.client.path_of(name);
        let start = match self.shell.files.remove(&path) {
            _ if !appends => String::new(),
            Some(written) => written,
            None => {
                let copy = self.contents(name).unwrap_or_default();
                if !self.has_room_for(copy.len()) {
                    return;
                }
                copy
            }
        };
        self.shell.files.insert(path, start + text);
    }

    /// The contents of files one after the other, or standard input if there are none.
    pub(super) fn read_all(&mut self, program: &str, names: &[&str]) -> Option<String> {
        let mut all = String::new();
        for name in if names.is_empty() { &["-"] } else { names } {
            let text = if *name == "-" {
                self.execution.input.take().unwrap_or_default()
            } else {
                self.read_file(program, name)?
            };
            self.has_room_for(text.len()).then(|| all += &text)?;
        }
        Some(all)
    }

    /// Does something with each of them that can be read. The exit code is 1 if one cannot.
    pub(super) fn read_each(&mut self, program: &str, names: &[&str], act: impl Fn(&mut Self, &str)) -> u8 {
        let names = if names.is_empty() { &["-"] } else { names };
        let read = |name: &&str| self.read_all(program, &[*name]).map(|text| act(self, &text));
        u8::from(names.iter().filter_map(read).count() < names.len())
    }
}

pub(super) fn cat(job: &mut Job<'_>, name: &str, arguments: &[&str]) -> Outcome {
    if arguments.is_empty() && job.execution.input.is_none() {
        return Ok(job.mistake("cat: nothing to read", "shell-no-input", &[]));
    }
    Ok(job.read_each(name, arguments, |job, text| job.print(text)))
}

pub(super) fn tee(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    let Some(read) = Arguments::read(arguments, "a", Flags::Anywhere) else {
        return job.usage("tee [-a] FILE...");
    };
    let text = job.execution.input.take().unwrap_or_default();
    for name in &read.rest {
        if job.has_room_for(text.len()) {
            job.write_file(name, &text, read.has("a"));
        }
    }
    job.print(&text);
    Ok(0)
}

/// Lists the files that the shell has written.
pub(super) fn ls(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    if arguments.iter().any(|word| !word.starts_with('-')) {
        return job.usage("ls");
    }
    let folder = format!("{}/", job.client.folder.trim_end_matches('/'));
    let names =
        job.shell.files.keys().map(|path| format!("{}\n", path.strip_prefix(&folder).unwrap_or(path)));
    job.print(&names.collect::<String>());
    Ok(0)
}

/// Removes files that the shell has written.
pub(super) fn rm(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    let Some(read) = Arguments::read(arguments, "f r", Flags::Anywhere) else {
        return job.usage("rm [-f] FILE...");
    };
    let mut exit = 0;
    for name in &read.rest {
        if name.starts_with("/var/lib/docker") {
            return Ok(job.mistake(
                &format!("rm: {name}: the engine's files are not simulated"),
                "shell-lose-disk",
                &[],
            ));
        }
        if job.shell.files.remove(&job.client.path_of(name)).is_none() && !read.has("f") {
            exit = job.fail(&format!("rm: cannot remove '{name}': No such file or directory"));
        }
    }
    Ok(exit)
}
