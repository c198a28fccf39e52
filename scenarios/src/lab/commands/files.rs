//! Files. Those that the shell writes exist only in its memory; it can also read those beside the scenario.
use sim_core::client::ContainerDetails;
use sim_core::model::FileKind;
use sim_core::model::setup::Printed;
use sim_core::model::spec::{ContainerOptions, Mount, MountKind};

use super::super::job::{Job, Outcome};
use super::places::{VAGRANT, below};
use super::{Arguments, Flags};
use sim_core::model::host_paths::is_of_system;

const NOWHERE: &str = "/dev/null";
/// What `host-gateway` stands for in an entry of `/etc/hosts`: the host on its default bridge.
const DEFAULT_GATEWAY: &str = "172.17.0.1 ";
const VOLUMES: &str = "/var/lib/docker/volumes";

impl Job<'_> {
    /// The files that the engine or the system provides, by path.
    pub(super) fn provided(&self) -> Vec<(String, String)> {
        let container = self.container();
        let hostname = self.hostname();
        let interfaces =
            self.interfaces().into_iter().filter(|(name, ..)| container.is_some() && name.starts_with("eth"));
        let mut hosts = "127.0.0.1\tlocalhost\n".to_owned();
        hosts.extend(interfaces.map(|(_, address, _)| format!("{address}\t{hostname}\n")));
        let spec = container.as_ref().map(|container| &container.container.task.spec.container);
        for entry in spec.iter().flat_map(|spec| &spec.hosts) {
            hosts += &format!(
                "{}
",
                entry.replacen("host-gateway ", DEFAULT_GATEWAY, 1).replacen(' ', "	", 1)
            );
        }
        for standalone in container.iter().filter_map(|details| details.standalone.as_ref()) {
            let requests = standalone
                .connections
                .iter()
                .map(|connection| &connection.request)
                .filter(|request| request.network == "bridge");
            for (name, alias) in requests.flat_map(|request| &request.links) {
                let names = if name == alias { alias.clone() } else { format!("{alias} {name}") };
                let addresses = self.host_view(standalone.host).resolve(standalone.id, alias);
                hosts.extend(addresses.first().map(|address| {
                    format!(
                        "{address}	{names}
"
                    )
                }));
            }
        }
        let resolver = match self.name_server() {
            server @ "127.0.0.11" => format!("nameserver {server}\noptions ndots:0\n"),
            _ if let Some(spec) = spec.filter(|spec| !spec.dns.nameservers.is_empty()) => {
                spec.dns.nameservers.iter().map(|server| format!("nameserver {server}\n")).collect()
            }
            server => format!("nameserver {server}\n"),
        };
        let mut files = vec![
            ("/etc/hostname".to_owned(), hostname + "\n"),
            ("/etc/hosts".to_owned(), hosts),
            ("/etc/resolv.conf".to_owned(), resolver),
        ];
        for (kind, spec) in FileKind::ALL.into_iter().filter_map(|kind| Some((kind, spec?))) {
            files.extend(spec.files(kind).iter().filter_map(|reference| {
                let file = self.view().store()?.file_by_name(kind, &reference.name)?;
                Some((reference.path(kind)?, String::from_utf8_lossy(&file.spec.data).into_owned()))
            }));
        }
        files
    }

    /// What the shell has written to a file, or else what is provided, or what the file beside the scenario has.
    pub(super) fn contents(&self, name: &str) -> Option<String> {
        let place = self.place_of(name);
        let is_inside = self.shell.inside.is_some();
        if let Some(text) = self.shell.files.get(&place).cloned().or((name == NOWHERE).then(String::new)) {
            return Some(text);
        }
        if let Some(text) = self.path_of_mounted(name).and_then(|path| self.file_of_user(&path)) {
            return Some(text);
        }
        let in_project = below(name, VAGRANT).filter(|_| !is_inside && self.hosts_have_own_files());
        if is_inside || name.starts_with('/') && in_project.is_none() {
            let path = if is_inside { self.path_inside(name) } else { name.to_owned() };
            return self.provided().into_iter().find(|(known, _)| *known == path).map(|(_, text)| text);
        }
        let path = self.path_on_host(&in_project.map_or_else(|| name.to_owned(), |rest| format!(".{rest}")));
        self.file_of_user(&path)
    }

    /// The contents of a file in the folder of the scenario, by its absolute path.
    fn file_of_user(&self, path: &str) -> Option<String> {
        below(path, &self.client.path_of("."))?;
        (self.client.files)(path).ok().map(|bytes| String::from_utf8_lossy(&bytes).into_owned())
    }

    /// True for a file of the user's own machine that the shell has no copy of.
    pub(super) fn is_only_of_user(&self, name: &str) -> bool {
        self.hosts_have_own_files()
            && self.shell.inside.is_none()
            && !self.shell.files.contains_key(&self.place_of(name))
            && self.file_of_user(&self.path_on_host(name)).is_some()
    }

    /// True if the shell's container has mounted a volume at a path.
    pub(super) fn is_volume(&self, name: &str) -> bool {
        let path = self.path_inside(name);
        self.mounts()
            .iter()
            .any(|mount| mount.kind != MountKind::Bind && below(&path, &mount.target) == Some(""))
    }

    /// The mounts of the shell's container.
    pub(super) fn mounts(&self) -> Vec<Mount> {
        self.container().map_or_else(Vec::new, |details| details.container.task.spec.container.mounts.clone())
    }

    /// True if a path of the shell's container can only have what its image has, which is not known.
    pub(super) fn is_of_image(&self, name: &str) -> bool {
        self.container().is_some_and(|container| {
            let mut folders = container
                .container
                .task
                .spec
                .container
                .mounts
                .iter()
                .map(|mount| mount.target.as_str())
                .chain(["/run/secrets", "/tmp"]);
            !folders.any(|folder| below(&self.path_inside(name), folder).is_some())
        })
    }

    /// Moves to a folder of the shell's container whose files are known. False for any other.
    pub(super) fn enter_folder(&mut self, name: &str) -> bool {
        let folder = (!self.is_of_image(name) && !name.contains("..")).then_some(self.path_inside(name));
        self.shell.inside.as_mut().zip(folder).map(|(inside, folder)| inside.folder = folder).is_some()
    }

    /// True if the shell has written a file into a container, or into a folder of the host that it mounts.
    pub(super) fn has_own_files(&self, container: &ContainerDetails) -> bool {
        let mounts = container
            .container
            .task
            .spec
            .container
            .mounts
            .iter()
            .filter(|mount| mount.kind == MountKind::Bind);
        let hosts = self.hosts();
        let places = |mount: &Mount| {
            let path = self.path_on_host(&mount.source);
            hosts.iter().flat_map(|host| self.places_on(*host, &path)).collect::<Vec<_>>()
        };
        let folders: Vec<String> = mounts.flat_map(places).collect();
        self.shell.files.keys().any(|file| {
            file.starts_with(&container.container.id)
                || folders.iter().any(|folder| below(file, folder).is_some())
        })
    }

    /// Notes that a program on this host may have written files, which only those do that the shell runs itself.
    fn note_files_of_programs(&mut self, name: &str) {
        let writes = |details: ContainerDetails| {
            let spec = &details.container.task.spec.container;
            let mut words = spec.command.iter().chain(&spec.args);
            details.standalone.is_none_or(|standalone| !standalone.spec.is_interpreted)
                && words.any(|word| [">", "touch", "tee ", "cp "].iter().any(|sign| word.contains(sign)))
        };
        if self.host_view(self.shell.host).containers().into_iter().any(writes) {
            self.note("shell-files-of-programs", &[]);
        }
        let fills_volume = |details: ContainerDetails| {
            let mut volumes = details
                .container
                .task
                .spec
                .container
                .mounts
                .iter()
                .filter(|mount| mount.kind == MountKind::Volume);
            volumes.any(|mount| is_of_system(&mount.target))
        };
        let is_in_volume = (self.mounts().iter()).any(|mount| {
            mount.kind == MountKind::Volume && below(&self.path_inside(name), &mount.target).is_some()
        });
        if is_in_volume && self.host_view(self.shell.host).containers().into_iter().any(fills_volume) {
            self.note("shell-files-of-new-volume", &[]);
        }
    }

    /// Notes that a real host may well have a file that the shell lacks.
    fn note_system_file(&mut self, name: &str) {
        self.note_files_of_programs(name);
        self.note_file_elsewhere(name);
        if name.contains(['*', '?']) {
            self.note("shell-wildcard", &[]);
        } else if self.shell.inside.is_none() && is_of_system(name) {
            self.note(
                if below(name, VOLUMES).is_some() { "shell-files-of-volume" } else { "shell-files-of-host" },
                &[],
            );
        }
    }

    /// The contents of a file. If it cannot be read, prints why in the name of a program.
    pub(in crate::lab) fn read_file(&mut self, program: &str, name: &str) -> Option<String> {
        let text = self.contents(name);
        if text.is_none() && self.is_of_image(name) {
            self.mistake(&format!("{program}: {name}: not simulated"), "shell-files-of-image", &[]);
        } else if text.is_none()
            && let Some(mount) = self
                .mounts()
                .into_iter()
                .find(|mount| below(&self.path_inside(name), &mount.target) == Some(""))
        {
            // The host may have a file there that the shell does not know.
            if mount.kind == MountKind::Bind {
                self.mistake(&format!("{program}: {name}: not simulated"), "shell-files-of-host", &[]);
            } else {
                self.fail(&format!("{program}: {name}: Is a directory"));
            }
        } else if text.is_none() && self.is_known_folder(name) {
            self.fail(&format!("{program}: {name}: Is a directory"));
        } else if text.is_none() {
            self.fail(&format!("{program}: {name}: No such file or directory"));
            self.note_system_file(name);
        }
        text
    }

    /// False if the file cannot be written.
    pub(in crate::lab) fn write_file(&mut self, name: &str, text: &str, appends: bool) -> bool {
        if name == NOWHERE {
            return true;
        }
        let read_only = self.is_read_only(name).then_some("Read-only file system");
        if let Some(reason) = read_only.or_else(|| self.obstacle_to_writing(name)) {
            let problem = Printed::Error(format!("sh: can't create {name}: {reason}\n"));
            if self.exchange.output.last() != Some(&problem) {
                self.exchange.output.push(problem);
            }
            return false;
        }
        if let Some(user) = self.shell.inside.as_ref().and_then(|inside| inside.user.clone()) {
            self.note("shell-permissions", &[("name", &user)]);
        }
        if below(name, VOLUMES).is_some() {
            self.note_system_file(name);
        }
        if name.ends_with("/daemon.json") {
            self.note("shell-daemon-json", &[]);
        }
        let path = self.place_of(name);
        let start = match self.shell.files.remove(&path) {
            _ if !appends => String::new(),
            Some(written) => written,
            None => {
                let copy = self.contents(name).unwrap_or_default();
                if !self.has_room_for(copy.len()) {
                    return true;
                }
                copy
            }
        };
        self.shell.files.insert(path, start + text);
        true
    }

    /// True for the secrets, the configs and the read-only mounts of the shell's container, and its root if that is read-only.
    fn is_read_only(&self, name: &str) -> bool {
        let Some(container) = self.container() else { return false };
        let spec = &container.container.task.spec.container;
        let path = self.path_inside(name);
        let mut files = FileKind::ALL
            .into_iter()
            .flat_map(|kind| spec.files(kind).iter().map(move |file| file.path(kind)));
        let mounts = spec.mounts.iter().filter(|mount| below(&path, &mount.target).is_some());
        let of_root = || ContainerOptions::of(spec).read_only && below(&path, "/dev").is_none();
        files.any(|file| file.is_some_and(|file| file == path))
            || mounts.max_by_key(|mount| mount.target.len()).map_or_else(of_root, |mount| mount.read_only)
    }

    /// The contents of files one after the other, or standard input if there are none.
    pub(super) fn read_all(&mut self, program: &str, names: &[&str]) -> Option<String> {
        let mut all = String::new();
        for name in if names.is_empty() { &["-"] } else { names } {
            let text = if *name == "-" {
                self.execution.input.as_mut().map(std::mem::take).unwrap_or_default()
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

/// The terminal or the page finds the remark, opens its editor, and enters the lines that write the file.
pub(super) fn edit(job: &mut Job<'_>, program: &str, arguments: &[&str]) -> Outcome {
    let [name] = arguments else { return job.usage(&format!("{program} FILE")) };
    let text = job.contents(name).unwrap_or_default();
    if job.has_room_for(text.len()) && !job.is_of_page {
        job.note("shell-editor", &[("file", name), ("text", &text)]);
    } else {
        job.note("shell-page-editor", &[("file", name)]);
    }
    Ok(0)
}

pub(super) fn touch(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    Ok(u8::from(arguments.iter().filter(|name| !job.write_file(name, "", true)).count() > 0))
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

/// Lists the names of the files that the shell has written, and of those that are provided.
pub(super) fn ls(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    let (flags, mut names): (Vec<&str>, Vec<&str>) = arguments.iter().partition(|word| word.starts_with('-'));
    if names.is_empty() {
        names.push(".");
    }
    let wants_details = flags.iter().any(|flag| flag.contains(['l', 'r', 'S', 't']));
    let (files, folders): (Vec<&str>, Vec<&str>) = names.iter().partition(|name| is_listed_file(job, name));
    let mut exit = 0;
    for (place, name) in files.iter().chain(&folders).enumerate() {
        let is_file = place < files.len();
        let text: String = if is_file {
            format!("{name}\n")
        } else {
            job.names_in(name).iter().map(|name| format!("{name}\n")).collect()
        };
        if !is_file && names.len() > 1 && is_listed_folder(job, name) {
            job.print(&format!("{}{name}:\n", if place > 0 { "\n" } else { "" }));
        }
        job.print(&text);
        job.note_files_of_programs(name);
        if !is_file && job.is_folder_of_user(name) {
            job.note("shell-files-of-user", &[]);
        }
        if wants_details && !text.is_empty() {
            job.note("shell-only-names", &[]);
        }
        if job.is_of_image(name) {
            job.note("shell-files-of-image", &[]);
        } else if !is_file && !is_listed_folder(job, name) {
            job.fail(&format!("ls: cannot access '{name}': No such file or directory"));
            job.note_system_file(name);
            exit = 2;
        }
    }
    Ok(exit)
}

fn is_listed_file(job: &Job<'_>, name: &str) -> bool {
    let is_provided = || job.provided().iter().any(|(file, _)| *file == job.path_inside(name));
    job.shell.files.contains_key(&job.place_of(name))
        || job.is_only_of_user(name)
        || job.shell.inside.is_some() && is_provided()
}

fn is_listed_folder(job: &Job<'_>, name: &str) -> bool {
    let path = job.path_inside(name);
    name == "."
        || path == "/tmp"
        || job.mounts().iter().any(|mount| below(&path, &mount.target) == Some(""))
        || !job.names_in(name).is_empty()
        || job.is_known_folder(name)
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
        let places = job.places_of(name);
        let is_meant = |made: &String| {
            places.iter().any(|place| made == place || read.has("r") && below(made, place).is_some())
        };
        if job.is_read_only(name) {
            exit = job.fail(&format!("rm: cannot remove '{name}': Read-only file system"));
        } else if !read.has("r") && job.shell.folders.iter().any(is_meant) {
            exit = job.fail(&format!("rm: cannot remove '{name}': Is a directory"));
        } else if job.shell.files.keys().chain(&job.shell.folders).any(is_meant) {
            job.shell.files.retain(|file, _| !is_meant(file));
            job.shell.folders.retain(|folder| !is_meant(folder));
        } else if job.is_of_image(name) || job.contents(name).is_some() && job.shell.inside.is_some() {
            exit = job.mistake(&format!("rm: {name}: not simulated"), "shell-files-of-image", &[]);
        } else if job.is_only_of_user(name) {
            exit = job.mistake(&format!("rm: {name}: not simulated"), "shell-files-of-user", &[]);
        } else if !read.has("f") {
            exit = job.fail(&format!("rm: cannot remove '{name}': No such file or directory"));
        }
    }
    Ok(exit)
}
