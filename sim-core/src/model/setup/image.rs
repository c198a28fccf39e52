//! How containers of an image behave on a host.
use std::collections::BTreeMap;

use super::by_image::has_image_key;
use super::{ImageLogs, ServerBehaviour, by_image};
use crate::kernel::SimDuration;
use crate::model::image::ImageReference;
use crate::model::program::end::{AT_ONCE, End, end};
use crate::model::spec::{ContainerSpec, HealthConfig};
use crate::model::{HostId, ObjectId, Platform, TrafficId};

const CHECK_TIMEOUT_DEFAULT: SimDuration = SimDuration::from_secs(30);
const CHECK_TIME_MIN: SimDuration = SimDuration::from_millis(1);

/// Official images whose program ends at once if it gets neither a command nor a terminal. Most run a shell or an
/// interpreter, which reads the end of its input.
const WITHOUT_WORK: [&str; 22] = [
    "almalinux",
    "alpine",
    "amazonlinux",
    "archlinux",
    "bash",
    "buildpack-deps",
    "busybox",
    "centos",
    "debian",
    "fedora",
    "gcc",
    "golang",
    "hello-world",
    "node",
    "oraclelinux",
    "perl",
    "php",
    "python",
    "rockylinux",
    "ruby",
    "rust",
    "ubuntu",
];

/// The behaviour of all images, whether the scenario lists them or not.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Images {
    /// By full reference (`nginx:1.27`) or by name (`nginx`).
    pub listed: BTreeMap<String, ImageSetup>,
    /// Behaviour of every other image.
    pub unlisted: ImageProfile,
}

/// The behaviour of one image.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ImageSetup {
    /// On every host that is not listed in `on`.
    pub profile: ImageProfile,
    /// On individual hosts: the complete behaviour there.
    pub on: BTreeMap<HostId, ImageProfile>,
}

/// The behaviour of an image's containers on a host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImageProfile {
    /// True if the host has the image at time zero. Default true.
    pub cached: bool,
    /// True if the registry does not know the image: every pull fails. Default false.
    pub missing: bool,
    /// True if only services with credentials can pull the image. Default false.
    pub private: bool,
    /// The programs in the image. Default: none listed, which means that every program exists.
    pub programs: Vec<String>,
    /// Programs that the image does not have, so that a health check which calls one fails. Default: none.
    pub lacks: Vec<String>,
    /// The users in the image, beside root. Default: none listed, which means that every user exists.
    pub users: Vec<String>,
    /// Platforms for which the registry has the image. Default: none listed, which means all.
    pub platforms: Vec<Platform>,
    /// Time of a pull, if the host lacks the image. Default 5 s.
    pub pull: SimDuration,
    /// Time from an existing image to a created container. Default 200 ms.
    pub prepare: SimDuration,
    /// Time from a created container to a running process. Default 300 ms.
    pub start: SimDuration,
    /// Time from the stop signal to the end of the process. Default 200 ms.
    pub stop: SimDuration,
    /// Exit code of a process that obeys the stop signal. Default 0.
    pub stop_code: u8,
    /// True if the process does not end before it is killed. Default false.
    pub ignores_stop: bool,
    /// How and when the process ends by itself. Default: never.
    pub exit: Option<Exit>,
    /// How it answers health checks. Default: healthy at once and for ever.
    pub health: HealthBehaviour,
    /// How it serves requests.
    pub server: ServerBehaviour,
    /// True if `server` and `stop` also hold for a container whose command only waits, such as `sleep`. Default false: such a
    /// container listens on no port, and ignores the stop signal.
    pub serves_with_any_command: bool,
    /// What it prints, if that is known.
    pub logs: Option<ImageLogs>,
}

/// The end of a process that was not asked to stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Exit {
    /// Exit code.
    pub code: u8,
    /// Time since its start.
    pub after: SimDuration,
}

/// When a program passes its health check. It has no effect without a check.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HealthBehaviour {
    /// Time from the start until checks pass. Default 0.
    pub healthy_after: SimDuration,
    /// Time from the start until checks fail again. Default: never.
    pub unhealthy_after: Option<SimDuration>,
    /// True if a failing check runs into its timeout. Default false: it fails at once.
    pub hangs: bool,
    /// The image's own check, for services that define none.
    pub check: Option<HealthConfig>,
}

impl Default for ImageProfile {
    fn default() -> Self {
        ImageProfile {
            cached: true,
            missing: false,
            private: false,
            programs: Vec::new(),
            lacks: Vec::new(),
            users: Vec::new(),
            platforms: Vec::new(),
            pull: SimDuration::from_secs(5),
            prepare: SimDuration::from_millis(200),
            start: SimDuration::from_millis(300),
            stop: SimDuration::from_millis(200),
            stop_code: 0,
            ignores_stop: false,
            exit: None,
            health: HealthBehaviour::default(),
            server: ServerBehaviour::default(),
            serves_with_any_command: false,
            logs: None,
        }
    }
}

impl ImageProfile {
    /// Prolongs `stop` to the longest request and the default of `stop`, as a program needs that finishes its requests.
    /// Calls to other services and waiting in the queue are not included.
    pub fn outlast_requests(&mut self) {
        self.stop = self.stop.max(self.server.takes.longest() + ImageProfile::default().stop);
    }

    /// The user of a container, if the image lacks it.
    #[must_use]
    pub fn missing_user<'a>(&self, container: &'a ContainerSpec) -> Option<&'a str> {
        let user = container.user.split(':').next().unwrap_or_default();
        let exists = user == "root"
            || user.bytes().all(|byte| byte.is_ascii_digit())
            || self.users.is_empty()
            || self.users.iter().any(|known| known == user);
        (!exists).then_some(user)
    }

    /// The program that a container runs, if the image lacks it.
    #[must_use]
    pub fn missing_program<'a>(&self, container: &'a ContainerSpec) -> Option<&'a str> {
        let program = container.command.first().or(container.args.first())?;
        (!self.programs.is_empty() && !self.programs.contains(program)).then_some(program)
    }
}

impl HealthConfig {
    /// The health check of a container, without defaults. Settings of the service override those of the image. `None` if
    /// neither has a command, or if it is `NONE`.
    #[must_use]
    pub fn merged(service: Option<&HealthConfig>, image: Option<&HealthConfig>) -> Option<HealthConfig> {
        let (service, image) = (service.cloned().unwrap_or_default(), image.cloned().unwrap_or_default());
        let test = if service.test.is_empty() { image.test } else { service.test };
        let given = |span: Option<SimDuration>| span.filter(|span| !span.is_zero());
        let either = |preferred: Option<SimDuration>, fallback| given(preferred).or(given(fallback));
        test.first().is_some_and(|kind| kind != "NONE").then(|| HealthConfig {
            test,
            interval: either(service.interval, image.interval),
            timeout: either(service.timeout, image.timeout),
            retries: if service.retries > 0 { service.retries } else { image.retries },
            start_period: either(service.start_period, image.start_period),
            start_interval: either(service.start_interval, image.start_interval),
        })
    }

    /// True if its command fails whatever the program of the container does, such as `exit 1` or too long a `sleep`.
    #[must_use]
    pub fn always_fails(&self) -> bool {
        self.end().is_failure()
    }

    /// True if it has a whole command line where the engine expects the name of a program.
    #[doc(hidden)]
    #[must_use]
    pub fn has_line_as_program(&self) -> bool {
        // Paths of Windows often have spaces.
        matches!(&self.test[..], [kind, program, ..] if kind == "CMD" && program.trim().contains(' ') && !program.contains(":\\"))
    }

    /// True if it runs `your-check`, which advice writes for a command that only the user knows. No image has that program.
    #[doc(hidden)]
    #[must_use]
    pub fn is_placeholder(&self) -> bool {
        matches!(&self.test[..], [_, command, ..] if command.split_whitespace().next() == Some("your-check"))
    }

    /// Docker's name of the first time that is set, but shorter than a millisecond.
    pub(crate) fn too_short_time(&self) -> Option<&'static str> {
        self.first_time(|time| !time.is_zero() && time < CHECK_TIME_MIN)
    }

    /// Docker's name of the first time that is a negative number which was cast.
    pub(crate) fn negative_time(&self) -> Option<&'static str> {
        self.first_time(|time| time.as_nanos().cast_signed() < 0)
    }

    fn first_time(&self, is_wanted: fn(SimDuration) -> bool) -> Option<&'static str> {
        let times = [
            ("Interval", self.interval),
            ("Timeout", self.timeout),
            ("StartPeriod", self.start_period),
            ("StartInterval", self.start_interval),
        ];
        times.into_iter().find(|(_, time)| time.is_some_and(is_wanted)).map(|(name, _)| name)
    }

    /// True if its retries are a negative number that was cast.
    pub(crate) fn has_negative_retries(&self) -> bool {
        self.retries.cast_signed() < 0
    }

    /// The time after which a check has failed.
    pub(crate) fn time_limit(&self) -> SimDuration {
        self.timeout.filter(|span| !span.is_zero()).unwrap_or(CHECK_TIMEOUT_DEFAULT)
    }

    /// What becomes of its command before the timeout.
    pub(crate) fn end(&self) -> End {
        let words: Vec<&str> = self.test.iter().map(String::as_str).collect();
        match words[..] {
            _ if self.is_placeholder() => End::Exits(1, SimDuration::ZERO),
            ["CMD-SHELL", script] => end(&["sh", "-c", script], "", self.time_limit()),
            ["CMD", ..] if self.has_line_as_program() => End::Exits(1, SimDuration::ZERO),
            ["CMD", ref command @ ..] => end(command, "", self.time_limit()),
            _ => End::Unknown,
        }
    }
}

impl Images {
    /// Shifts the numbers of calls by programs, because the list of all sources begins with those of the timeline.
    pub fn put_calls_behind(&mut self, sources: usize) {
        for image in self.listed.values_mut() {
            let profiles = std::iter::once(&mut image.profile).chain(image.on.values_mut());
            let calls = profiles.flat_map(|profile| &mut profile.server.calls);
            calls.for_each(|call| *call = TrafficId::from_index(call.index() + sources));
        }
    }

    /// True if the registry does not know an image. Differences between single hosts are ignored.
    #[must_use]
    pub fn is_missing(&self, reference: &str) -> bool {
        self.usual(reference).missing
    }

    /// The platforms for which the registry has an image; empty: all. Differences between single hosts are ignored.
    #[must_use]
    pub fn platforms(&self, reference: &str) -> &[Platform] {
        &self.usual(reference).platforms
    }

    /// How containers of an image behave where no single host differs.
    pub(crate) fn usual(&self, reference: &str) -> &ImageProfile {
        self.entry(reference).map_or(&self.unlisted, |image| &image.profile)
    }

    /// True if there is an entry for this tag, and not only for the image.
    pub(crate) fn lists_tag(&self, reference: &str) -> bool {
        has_image_key(reference, &mut |key| image_name(key) != key && self.listed.contains_key(key))
    }

    /// True if the program of a container has nothing to do, and ends as soon as it runs: a well-known image that has no
    /// entry here, without a command and without a terminal. An entry says that the image is another one.
    #[must_use]
    pub fn ends_at_once(&self, container: &ContainerSpec) -> bool {
        let ContainerSpec { image, command, args, other, .. } = container;
        let has_terminal = other.get("tty").is_some_and(|tty| tty == "true");
        let last = image_name(image).rsplit('/').next().unwrap_or_default();
        let has_work = !command.is_empty() || !args.is_empty() || has_terminal;
        if has_work || !WITHOUT_WORK.contains(&last) || self.entry(image).is_some() {
            return false;
        }
        let name = ImageReference::parse(image).map(|reference| reference.name().to_string());
        name.is_some_and(|name| WITHOUT_WORK.contains(&&*name))
    }

    /// The end of a process that has nothing more to do, if the scenario does not say how programs of the image end: that
    /// of a shell without input, and of small programs such as `sleep 5`.
    #[must_use]
    pub fn natural_end(&self, container: &ContainerSpec) -> Option<Exit> {
        let command: Vec<&str> =
            container.command.iter().chain(&container.args).map(String::as_str).collect();
        let has_file = |path: &str, kind| {
            container.files(kind).iter().any(|file| file.path(kind).is_some_and(|target| target == path))
        };
        if let ["cat", path] = command[..]
            && crate::model::FileKind::ALL.into_iter().any(|kind| has_file(path, kind))
        {
            return Some(Exit { code: 0, after: AT_ONCE });
        }
        match end(&command, &container.image, SimDuration::from_nanos(u64::MAX)) {
            End::Exits(code, after) => Some(Exit { code, after }),
            End::Runs | End::Unknown => {
                self.ends_at_once(container).then_some(Exit { code: 0, after: AT_ONCE })
            }
        }
    }

    /// How containers of an image behave on a host. An entry for the full reference takes precedence over one for the
    /// name.
    #[must_use]
    pub fn profile(&self, reference: &str, host: HostId) -> &ImageProfile {
        self.entry(reference).map_or(&self.unlisted, |image| image.on.get(&host).unwrap_or(&image.profile))
    }

    fn entry(&self, reference: &str) -> Option<&ImageSetup> {
        by_image(&self.listed, reference)
    }
}

/// An image reference without its digest and its tag: `registry:5000/team/app` for `registry:5000/team/app:2`.
#[must_use]
pub fn image_name(reference: &str) -> &str {
    let reference = reference.split_once('@').map_or(reference, |(name, _)| name);
    match reference.rsplit_once(':') {
        Some((name, tag)) if !tag.contains('/') => name,
        _ => reference,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_port_of_a_registry_is_not_a_tag() {
        assert_eq!(image_name("nginx"), "nginx");
        assert_eq!(image_name("nginx:1.27"), "nginx");
        assert_eq!(image_name("registry:5000/team/app"), "registry:5000/team/app");
        assert_eq!(image_name("registry:5000/team/app:2@sha256:abc"), "registry:5000/team/app");
    }

    #[test]
    fn a_shell_without_input_ends_at_once() {
        let images = Images {
            listed: BTreeMap::from([("node".to_owned(), ImageSetup::default())]),
            ..Images::default()
        };
        let ends = |image: &str, args: &[&str]| {
            let args = args.iter().map(|word| (*word).to_owned()).collect();
            images.ends_at_once(&ContainerSpec { image: image.to_owned(), args, ..ContainerSpec::default() })
        };
        assert!(ends("ubuntu", &[]) && ends("docker.io/library/alpine:3.20", &[]));
        assert!(
            !ends("ubuntu", &["sleep", "1d"]) && !ends("nginx", &[]) && !ends("quay.io/team/alpine", &[])
        );
        assert!(!ends("node:22", &[]), "the file describes it");
    }

    #[test]
    fn the_full_reference_takes_precedence_over_the_name_and_the_host_over_both() {
        let slow =
            |seconds| ImageProfile { pull: SimDuration::from_secs(seconds), ..ImageProfile::default() };
        let tagged = ImageSetup { profile: slow(10), on: BTreeMap::from([(HostId(1), slow(20))]) };
        let named = ImageSetup { profile: slow(30), on: BTreeMap::new() };
        let listed = BTreeMap::from([("web:2".to_owned(), tagged), ("web".to_owned(), named)]);
        let images = Images { listed, unlisted: slow(40) };
        let pull = |reference, host| images.profile(reference, HostId(host)).pull.as_secs();
        assert_eq!([pull("web:2", 0), pull("web:2", 1), pull("web:3", 1), pull("db", 1)], [10, 20, 30, 40]);
    }
}
