//! Where the shell keeps a file: on one host, on all of them, or in a container. Also folders, and patterns for paths.
//!
//! A *place* is the key of a file in the shell's memory. That of a file on all hosts is its path, and that of a file on one
//! host has the number of the host before it: `2:/srv/index.html`.

use shell::{PathKind, file_name};
use sim_core::kernel::SortedSet;
use sim_core::model::HostId;
use sim_core::model::host_paths::{EMPTY_FOLDERS, is_of_system};
use sim_core::model::setup::HostFiles;
use sim_core::model::spec::MountKind;
use stacks::FileError;
use stacks::paths::local_path_of_mount;

use super::super::job::{Job, Outcome};
use super::{Arguments, Flags};

/// The files of which each host has its own, also if they share all others.
const OF_EACH_HOST: [&str; 2] = ["/etc/hosts", "/etc/hostname"];
/// Vagrant mounts the folder of the user's project there, on all hosts.
pub(super) const VAGRANT: &str = "/vagrant";

/// Where a name leads.
enum Location {
    /// An absolute path on the shell's host. A container may have mounted it.
    OnHost(String),
    /// The place of a file in a volume or a container.
    Other(String),
}

/// The rest of a path that is a folder or lies in it: nothing, or a slash and more.
pub(super) fn below<'a>(path: &'a str, folder: &str) -> Option<&'a str> {
    path.strip_prefix(folder.trim_end_matches('/')).filter(|rest| rest.is_empty() || rest.starts_with('/'))
}

fn own_place(host: HostId, path: &str) -> String {
    format!("{}:{path}", host.0)
}

impl Job<'_> {
    pub(super) fn hosts_have_own_files(&self) -> bool {
        self.view().setup().host_files != HostFiles::Shared
    }

    /// True if a host is known to have no files but those of its system, and those that the input gives it.
    pub(super) fn hosts_are_fresh(&self) -> bool {
        self.view().setup().host_files == HostFiles::Fresh
    }

    pub(in crate::lab) fn working_directory(&self) -> String {
        self.shell.inside.as_ref().map_or("/root", |inside| &inside.folder).to_owned()
    }

    /// The absolute path of a file in the shell's container.
    pub(super) fn path_inside(&self, name: &str) -> String {
        let folder =
            self.shell.inside.as_ref().filter(|_| !name.starts_with('/')).map_or("", |inside| &inside.folder);
        let parts = folder.split('/').chain(name.split('/')).filter(|part| !["", "."].contains(part));
        format!("/{}", parts.collect::<Vec<_>>().join("/"))
    }

    /// The home folder is the one in which the shell works.
    pub(super) fn path_on_host(&self, name: &str) -> String {
        let rest = below(name, "~").or(below(name, "/root"));
        match rest {
            Some(rest) => self.client.path_of(&format!(".{rest}")),
            None => self.client.path_of(&local_path_of_mount(&self.client.folder, name)),
        }
    }

    /// A container has its own files, and those of what it mounts.
    fn location_of(&self, name: &str) -> Location {
        let Some(container) = self.container() else { return Location::OnHost(self.path_on_host(name)) };
        let path = self.path_inside(name);
        let task = &container.container.task;
        let mut bound = task.spec.container.mounts.iter().filter(|mount| mount.kind == MountKind::Bind);
        let of_host =
            bound.find_map(|mount| Some(format!("{}{}", mount.source, below(&path, &mount.target)?)));
        match (of_host, self.view().volumes().copy_at(task.id, &path)) {
            (Some(path), _) => Location::OnHost(self.path_on_host(&path)),
            (None, Some(copy)) => {
                let place = format!("{:?} {} {}:/{}", copy.host, copy.source, copy.generation, copy.folder);
                Location::Other(place.trim_end_matches('/').to_owned())
            }
            (None, None) => {
                Location::Other(format!("{}:{}", container.container.id, path.trim_end_matches('/')))
            }
        }
    }

    /// True for a path that hosts have mounted from one place.
    pub(super) fn is_mounted_everywhere(&self, path: &str) -> bool {
        let shared = self.view().setup().shared_folders.iter().map(String::as_str);
        shared.chain([VAGRANT]).any(|folder| below(path, folder).is_some())
    }

    /// Where the shell keeps a file, or would keep a new one.
    pub(super) fn place_of(&self, name: &str) -> String {
        match self.location_of(name) {
            Location::OnHost(path) => self.place_on_host(path),
            Location::Other(place) => place,
        }
    }

    /// The place of an absolute path on the shell's host. The files of a page and the Vagrantfile are the user's, so all hosts have them.
    pub(super) fn place_on_host(&self, path: String) -> String {
        let own = own_place(self.shell.host, &path);
        let is_shared = !self.hosts_have_own_files()
            || self.is_of_page
            || self.shell.files.contains_key(&path)
            || self.is_mounted_everywhere(&path)
            || file_name(&path) == "Vagrantfile";
        if is_shared && !OF_EACH_HOST.contains(&path.as_str()) && !self.shell.files.contains_key(&own) {
            path
        } else {
            own
        }
    }

    /// The places at which the contents of a folder can be.
    pub(super) fn places_of(&self, name: &str) -> Vec<String> {
        match self.location_of(name) {
            Location::OnHost(path) => self.places_on(self.shell.host, &path),
            Location::Other(place) => vec![place],
        }
    }

    /// The places of an absolute path, as one host sees them.
    pub(super) fn places_on(&self, host: HostId, path: &str) -> Vec<String> {
        let has_own = self.hosts_have_own_files() || OF_EACH_HOST.contains(&path);
        [path.to_owned()].into_iter().chain(has_own.then(|| own_place(host, path))).collect()
    }

    /// The files and folders that the shell has made at or below some places, each as the rest of its path.
    pub(super) fn made_at(&self, places: &[String]) -> Vec<&str> {
        let mut found = Vec::new();
        for place in places {
            let start = place.trim_end_matches('/').to_owned();
            let files = self.shell.files.range(start.clone()..).map(|(file, _)| file);
            let folders = self.shell.folders.range(start.clone()..);
            let has_start = |made: &&String| made.starts_with(&start);
            let made = files.take_while(has_start).chain(folders.take_while(has_start));
            found.extend(made.filter_map(|made| below(made, place)));
        }
        found
    }

    /// True for an absolute path that every host has without any command: an empty folder of the system, or a file or folder of the user.
    pub(super) fn is_given(&self, path: &str) -> bool {
        let home = self.client.path_of(".");
        let is_of_user =
            || below(path, &home).is_some() && (self.client.files)(path) != Err(FileError::NotFound);
        EMPTY_FOLDERS.contains(&path) || path == VAGRANT || below(path, &home) == Some("") || is_of_user()
    }

    /// The answer of `test`. `None` for a path of the system or of an image that the shell has not made.
    pub(in crate::lab) fn test_path(&self, name: &str, kind: PathKind) -> Option<bool> {
        if let Some(text) = self.contents(name) {
            return Some(kind != PathKind::Folder && (kind != PathKind::FileWithContent || !text.is_empty()));
        }
        let is_folder = !self.made_at(&self.places_of(name)).is_empty()
            || self.is_volume(name)
            || matches!(self.location_of(name), Location::OnHost(path) if self.is_given(&path));
        if is_folder {
            return Some(kind != PathKind::File);
        }
        let is_unknown = self.is_of_image(name) || self.shell.inside.is_none() && is_of_system(name);
        (!is_unknown).then_some(false)
    }

    /// True for a folder that exists, where hosts have their own files.
    pub(super) fn is_known_folder(&self, name: &str) -> bool {
        self.hosts_have_own_files() && self.test_path(name, PathKind::Folder) == Some(true)
    }

    /// True for a folder on the user's own machine, whose entries the shell cannot see.
    pub(super) fn is_folder_of_user(&self, name: &str) -> bool {
        let Location::OnHost(path) = self.location_of(name) else { return false };
        self.hosts_have_own_files()
            && below(&path, &self.client.path_of(".")).is_some()
            && (self.client.files)(&path) == Err(FileError::IsFolder)
    }

    /// The path on the host of a file that the shell's container has from a bind mount.
    pub(super) fn path_of_mounted(&self, name: &str) -> Option<String> {
        let Location::OnHost(path) = self.location_of(name) else { return None };
        (self.shell.inside.is_some() && self.hosts_have_own_files()).then_some(path)
    }

    /// Why nothing can be created at a path of a host. The files of a page bring their folders with them.
    pub(super) fn obstacle_to_writing(&self, name: &str) -> Option<&'static str> {
        if !self.hosts_have_own_files() || self.is_of_page || self.shell.inside.is_some() {
            return None;
        }
        if self.is_known_folder(name) {
            return Some("Is a directory");
        }
        if !self.hosts_are_fresh() {
            return None;
        }
        let (folder, _) =
            name.trim_end_matches('/').rsplit_once('/').filter(|(folder, _)| !folder.is_empty())?;
        (self.test_path(folder, PathKind::Folder) == Some(false)).then_some("No such file or directory")
    }

    /// The paths that a pattern matches, among those that the shell has made or provides.
    pub(in crate::lab) fn paths_matching(&mut self, pattern: &str) -> Vec<String> {
        let mut paths = vec![String::new()];
        let mut has_wildcard = false;
        for part in pattern.split_inclusive('/') {
            let wanted = part.trim_end_matches('/');
            has_wildcard |= wanted.contains(['*', '?']);
            let mut longer = Vec::new();
            for folder in paths {
                if has_wildcard {
                    let names = self.names_in(if folder.is_empty() { "." } else { &folder });
                    let matching = names.into_iter().filter(|name| is_match(wanted, name));
                    longer.extend(matching.map(|name| format!("{folder}{name}{}", &part[wanted.len()..])));
                } else {
                    longer.push(folder + part);
                }
            }
            paths = longer;
        }
        if pattern.starts_with(['*', '.']) && self.client.folder != "/" && self.shell.inside.is_none() {
            self.note("shell-wildcard", &[]);
        }
        paths
    }

    /// The names in a folder, as far as the shell knows them.
    pub(super) fn names_in(&self, folder: &str) -> SortedSet<String> {
        let path = self.path_inside(folder);
        let provided = if self.shell.inside.is_some() { self.provided() } else { Vec::new() };
        let mounts = self.mounts();
        let given = provided.iter().map(|(file, _)| file).chain(mounts.iter().map(|mount| &mount.target));
        let inside = self
            .made_at(&self.places_of(folder))
            .into_iter()
            .chain(given.filter_map(|file| below(file, &path)));
        inside.filter_map(|rest| rest.split('/').nth(1)).map(str::to_owned).collect()
    }

    /// Notes that another host has a file which this one lacks.
    pub(super) fn note_file_elsewhere(&mut self, name: &str) {
        let path = self.path_on_host(name);
        let has_it = |host: &HostId| self.shell.files.contains_key(&own_place(*host, &path));
        let other = self.hosts().into_iter().find(has_it).filter(|_| !has_it(&self.shell.host));
        if let Some(host) = other.filter(|_| self.shell.inside.is_none()) {
            self.note("shell-file-elsewhere", &[("name", name), ("host", &self.name_of(host))]);
        }
    }
}

/// True if a pattern with `*` and `?` matches a whole name. Only a dot matches the dot of a hidden file.
fn is_match(pattern: &str, name: &str) -> bool {
    if name.starts_with('.') && !pattern.starts_with('.') {
        return false;
    }
    let (pattern, name): (Vec<char>, Vec<char>) = (pattern.chars().collect(), name.chars().collect());
    let (mut in_pattern, mut in_name) = (0, 0);
    // Where to go on if the last `*` has to take one more character.
    let mut retry = None;
    while in_name < name.len() {
        match (pattern.get(in_pattern), retry) {
            (Some('*'), _) => (in_pattern, retry) = (in_pattern + 1, Some((in_pattern, in_name + 1))),
            (Some(sign), _) if *sign == '?' || *sign == name[in_name] => {
                (in_pattern, in_name) = (in_pattern + 1, in_name + 1)
            }
            (_, Some(positions)) => (in_pattern, in_name) = positions,
            (_, None) => return false,
        }
    }
    pattern[in_pattern..].iter().all(|sign| *sign == '*')
}

/// `mkdir`. It is skipped where hosts share their files.
pub(super) fn mkdir(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    if !job.hosts_have_own_files() {
        job.note("shell-one-folder", &[]);
        return Ok(0);
    }
    let read =
        Arguments::read(arguments, "p parents v m=", Flags::Anywhere).filter(|read| !read.rest.is_empty());
    let Some(read) = read else { return job.usage("mkdir [-p] FOLDER...") };
    let makes_parents = read.has("p parents");
    let mut exit = 0;
    for name in read.rest {
        let place = job.place_of(name).trim_end_matches('/').to_owned();
        let obstacle = match job.obstacle_to_writing(name).filter(|_| !makes_parents) {
            _ if job.contents(name).is_some() => Some("File exists"),
            Some(_) if job.is_known_folder(name) => Some("File exists"),
            other => other,
        };
        if let Some(reason) = obstacle {
            exit = job.fail(&format!("mkdir: cannot create directory '{name}': {reason}"));
        } else if job.has_room_for(place.len()) {
            job.shell.folders.insert(place);
        }
    }
    if job.is_of_page && job.shell.inside.is_none() {
        job.note("shell-page-folder", &[]);
        job.repeat_step_on_other_hosts();
    }
    Ok(exit)
}
