//! The shell inside a container: `docker exec`, `docker attach`, and `docker run` of a program such as `curl` or `ls`.
use shell::{Dialect, Scope, assignment, call, captured, file_name, is_shell, outline, script_at};
use sim_core::client::ContainerDetails;
use sim_core::model::program::image_defaults::full_command;
use sim_core::model::program::usual::{is_known_program, is_listener, lacks_bash};
use sim_core::model::setup::{Printed, image_name};
use sim_core::model::spec::ContainerOptions;
use sim_core::model::standalone::{Phase, StandaloneSpec};
use sim_core::model::{HostId, TaskId};

use super::super::host::NOT_FOUND;
use super::super::job::{Job, Outcome, Stop};
use super::super::page::SOME_CONTAINER;
use super::super::statements::Statement;
use super::dns::Resolved;
use super::{Arguments, Flags, owned};

/// The programs whose results depend on the cluster at the moment, or on the files that only the shell knows.
pub(in crate::lab) const INTERPRETED_PROGRAMS: [&str; 16] = [
    "cat", "curl", "dig", "drill", "env", "getent", "hostname", "ifconfig", "ip", "ls", "nc", "nslookup",
    "ping", "printenv", "touch", "wget",
];
const EXEC_FAILED: &str = "OCI runtime exec failed: exec failed";
/// Images whose own command is a shell, beside the well-known ones.
const TOOLBOXES: [&str; 8] =
    ["almalinux", "amazonlinux", "archlinux", "bash", "centos", "fedora", "nicolaka/netshoot", "rockylinux"];
/// What the client says to `-it` if its input is a pipe.
pub(super) const NO_TERMINAL: &str = "the input device is not a TTY";
const PATH: &str = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// The container in which the shell is.
#[derive(Clone, Debug)]
pub(in crate::lab) struct Inside {
    id: String,
    pub(super) task: TaskId,
    pub(in crate::lab) hostname: String,
    /// The user, unless it is root.
    pub(super) user: Option<String>,
    /// The working directory.
    pub(in crate::lab) folder: String,
    /// True if the shell is the program of the container, which ends with it.
    is_main: bool,
    /// The host and the variables to which `exit` returns.
    outer: (HostId, Scope),
}

/// What `docker exec` sets for its program, in place of what the container has.
#[derive(Clone, Debug, Default)]
pub struct Overrides {
    /// Further environment variables, as `NAME=VALUE`.
    pub variables: Vec<String>,
    /// The user. Empty for the user of the container.
    pub user: String,
    /// The working directory. Empty for that of the container.
    pub folder: String,
}

/// True if the shell runs the command of a new container in place of the engine, which knows only what a program does
/// by itself. Without a client that is `attached`, the command has to end.
#[must_use]
pub fn interprets(image: &str, words: &[String], attached: bool) -> bool {
    // An image that is only a shell has no program of its own that the command could stand for.
    let is_unknown = |program: &String| !is_known_program(program) && !program.starts_with('-');
    if attached && is_toolbox(image) && words.first().is_some_and(is_unknown) {
        return true;
    }
    let calls = match script_at(words) {
        Some(place) => outline(&words[place]).into_iter().map(|call| call.words).collect(),
        None => vec![words.to_vec()],
    };
    let has = |names: &[&str]| {
        calls.iter().any(|call| call.iter().take(2).any(|word| names.contains(&file_name(word))))
    };
    let writes =
        script_at(words).is_some_and(|place| words[place].contains('>') && !words[place].contains(">&"));
    let may_run_forever =
        |call: &Vec<String>| match &call.iter().map(|word| file_name(word)).collect::<Vec<_>>()[..] {
            ["ping", rest @ ..] => !rest.iter().any(|word| word.starts_with("-c")),
            ["cat"] => true,
            _ if is_listener(call) => true,
            [name, ..] => {
                ["while", "until", "sleep", "tail"].contains(name)
                    || !super::exists(name) && !["do", "done", "then", "fi"].contains(name)
            }
            [] => false,
        };
    (has(&INTERPRETED_PROGRAMS) || writes)
        && (attached && !has(&["while", "until"]) || !calls.iter().any(may_run_forever))
}

/// True for an image whose own command is a shell.
pub(super) fn is_toolbox(image: &str) -> bool {
    TOOLBOXES.contains(&image_name(image)) || is_bare_shell(&full_command(image, &[], &[]))
}

/// True if a command is a shell that waits for lines.
fn is_bare_shell(words: &[impl AsRef<str>]) -> bool {
    matches!(words, [only] if is_shell(only.as_ref()))
}

pub(super) fn exec(job: &mut Job<'_>, arguments: &[&str]) -> Outcome {
    let options = Arguments::read(
        arguments,
        "i t interactive tty privileged e= env= u= user= w= workdir=",
        Flags::First,
    );
    let Some((options, (name, words @ [_, ..]))) =
        options.as_ref().and_then(|options| Some((options, options.rest.split_first()?)))
    else {
        return job.usage("docker exec [-it] [-e NAME=VALUE] CONTAINER COMMAND [ARGUMENT...]");
    };
    let Some((host, container)) = job.running_container(name) else { return Ok(1) };
    if options.has("i interactive") && options.has("t tty") && job.execution.input.is_some() {
        return Ok(job.fail(NO_TERMINAL));
    }
    if words[0].len() >= 12 && job.host_view(host).container(words[0]).is_some() {
        job.not_executable(words[0]);
        job.note("shell-several-containers", &[]);
        return Ok(NOT_FOUND);
    }
    if job.note_lack_of_bash(&container.container.image, words[0]) {
        job.not_executable(words[0]);
        return Ok(NOT_FOUND);
    }
    let variables = options.values("e env").map(str::to_owned).collect();
    let [user, folder] =
        ["u user", "w workdir"].map(|names| options.value(names).unwrap_or_default().to_owned());
    let overrides = Overrides { variables, user, folder };
    if !options.has("i interactive") {
        job.execution.input = None;
    } else if is_bare_shell(words) && job.execution.input.is_none() {
        return Ok(job.stay_inside(host, &container, false, overrides));
    }
    job.run_inside(host, &container.container.id, words, overrides)
}

pub(super) fn attach(job: &mut Job<'_>, arguments: &[&str]) -> Outcome {
    let [name] = arguments else { return job.usage("docker attach CONTAINER") };
    let Some((host, container)) = job.running_container(name) else { return Ok(1) };
    if container.standalone.is_none() || !is_bare_shell(&container.container.command) {
        return Ok(job.mistake("docker: only a shell can be attached to here", "shell-instead-attach", &[]));
    }
    Ok(job.stay_inside(host, &container, true, Overrides::default()))
}

/// How the shell takes part in a `docker run`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ShellRole {
    /// It runs the command, and prints the output unless the client has detached.
    Command { detached: bool },
    /// It stays in the container until `exit`.
    Terminal,
}

impl ShellRole {
    /// The shell's role in a new container. `None` if the engine simulates its program alone.
    pub(super) fn of(spec: &StandaloneSpec, detached: bool) -> Option<Self> {
        let container = &spec.task.container;
        let words = full_command(&container.image, &container.command, &container.args);
        let given_command = [&container.command[..], &container.args].concat();
        if !detached
            && ContainerOptions::of(container).open_stdin
            && (is_bare_shell(&words)
                || is_bare_shell(&given_command)
                || is_toolbox(&container.image) && given_command.is_empty())
        {
            return Some(ShellRole::Terminal);
        }
        interprets(&container.image, &given_command, !detached).then_some(ShellRole::Command { detached })
    }
}

impl Job<'_> {
    fn not_executable(&mut self, program: &str) {
        self.fail(&format!("{EXEC_FAILED}: unable to start container process: exec: \"{program}\": executable file not found in $PATH"));
    }

    /// True if a command asks for bash in an image that is known to have none.
    pub(super) fn note_lack_of_bash(&mut self, image: &str, program: &str) -> bool {
        let lacks = lacks_bash(image, program);
        if lacks {
            self.note("shell-no-bash", &[("image", image_name(image))]);
        }
        lacks
    }

    /// The container in which the shell is, as it is now.
    pub(super) fn container(&self) -> Option<ContainerDetails> {
        self.host_view(self.shell.host).container(&self.shell.inside.as_ref()?.id)
    }

    /// A running container of docker's host. `None` after an error.
    fn running_container(&mut self, name: &str) -> Option<(HostId, ContainerDetails)> {
        let host = self.docker_host()?;
        if self.cluster().simulation().engine(host).is_err() {
            self.fail("Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?");
            return None;
        }
        let mut found = self.host_view(host).container(name);
        let is_copied = name == SOME_CONTAINER || name.bytes().all(|digit| digit.is_ascii_hexdigit());
        if found.is_none() && self.is_of_page && is_copied {
            found = self.host_view(host).containers().into_iter().find(ContainerDetails::runs);
            let key = if name == SOME_CONTAINER { "shell-page-container" } else { "shell-copied-container" };
            if let Some(details) = &found {
                self.note(key, &[("name", &details.container.name)]);
            }
        }
        if found.is_none() && name == SOME_CONTAINER {
            self.fail("docker: this host has no running container for the placeholder of the tutorial");
            return None;
        }
        let problem = match found {
            Some(container) if container.runs() => return Some((host, container)),
            Some(container)
                if container
                    .standalone
                    .as_ref()
                    .is_some_and(|standalone| matches!(standalone.phase, Phase::Restarting(_))) =>
            {
                format!(
                    "Container {} is restarting, wait until the container is running",
                    container.container.id
                )
            }
            Some(container) => format!("container {} is not running", container.container.id),
            None => format!("No such container: {name}"),
        };
        self.fail(&format!("Error response from daemon: {problem}"));
        None
    }

    /// Moves the shell into a container, with its environment, user and working directory.
    fn go_inside(&mut self, host: HostId, container: &ContainerDetails, is_main: bool, overrides: Overrides) {
        let usual = [("PATH", PATH), ("HOSTNAME", &container.hostname), ("HOME", "/root")];
        let usual = usual.into_iter().map(|(name, value)| (name.to_owned(), value.to_owned()));
        let environment = usual
            .chain(container.env.iter().chain(&overrides.variables).filter_map(|entry| assignment(entry)));
        let scope =
            std::mem::replace(&mut self.shell.scope, Scope::new(environment.collect(), Dialect::Bash));
        let outer = (std::mem::replace(&mut self.shell.host, host), scope);
        let id = container.container.id.clone();
        let task = container.container.task.id;
        let hostname = container.hostname.clone();
        let spec = &container.container.task.spec.container;
        let or_default =
            |given: String, default: &String| if given.is_empty() { default.clone() } else { given };
        let user = or_default(overrides.user, &spec.user);
        let folder = or_default(overrides.folder, &spec.directory);
        let user = user.split(':').next().filter(|user| !["", "0", "root"].contains(user));
        let folder = format!("/{}", folder.trim_matches('/'));
        self.shell.inside =
            Some(Inside { id, task, hostname, user: user.map(str::to_owned), folder, is_main, outer });
    }

    /// Enters a container until `exit`, and says so. Returns the exit code 0.
    fn stay_inside(
        &mut self,
        host: HostId,
        container: &ContainerDetails,
        is_main: bool,
        overrides: Overrides,
    ) -> u8 {
        self.go_inside(host, container, is_main, overrides);
        self.note("shell-inside", &[("name", &container.container.name)]);
        0
    }

    /// Runs a command in the container with this id.
    pub(in crate::lab) fn run_inside(
        &mut self,
        host: HostId,
        id: &str,
        words: &[&str],
        overrides: Overrides,
    ) -> Outcome {
        let Some(container) = self.host_view(host).container(id) else { return Ok(1) };
        shell::in_subshell(self, |job| {
            job.go_inside(host, &container, false, overrides);
            call(job, words)
        })
    }

    /// Acts as the program of a container that `docker run` has just started: stays in it as a terminal, or runs its command
    /// and then ends the container.
    pub(super) fn run_as_program(
        &mut self,
        role: ShellRole,
        host: HostId,
        id: &str,
        input: Option<String>,
    ) -> Outcome {
        let Some(container) = self.host_view(host).container(id).filter(ContainerDetails::runs) else {
            return Ok(1);
        };
        if role == ShellRole::Terminal && input.is_none() {
            return Ok(self.stay_inside(host, &container, true, Overrides::default()));
        }
        let spec = &container.container.task.spec.container;
        let words = if role == ShellRole::Terminal {
            owned(&["sh"])
        } else {
            [&spec.command[..], &spec.args].concat()
        };
        let before = self.exchange.output.len();
        self.execution.input = input;
        let (exit, mut output) = captured(self, |job| {
            job.run_inside(
                host,
                id,
                &words.iter().map(String::as_str).collect::<Vec<_>>(),
                Overrides::default(),
            )
        })?;
        let messages = self.exchange.output.split_off(before);
        let detached = role == ShellRole::Command { detached: true };
        if !detached {
            self.print(&output);
        }
        output.extend(
            messages.iter().filter_map(|piece| {
                if let Printed::Error(text) = piece { Some(text.as_str()) } else { None }
            }),
        );
        if !detached || self.exchange.is_mistake {
            self.exchange.output.extend(messages);
        }
        if self.exchange.is_mistake {
            self.note("shell-exit-of-refusal", &[]);
        }
        self.end_container(host, id, exit, output)?;
        Ok(if detached { 0 } else { exit })
    }

    /// Ends a new container whose endless `ping` does not find its target.
    pub(super) fn check_ping(&mut self, host: HostId, id: &str) -> Outcome {
        let Some(container) = self.host_view(host).container(id).filter(ContainerDetails::runs) else {
            return Ok(0);
        };
        let spec = &container.container.task.spec.container;
        let words = [&spec.command[..], &spec.args].concat();
        let [program, .., name] = &words[..] else { return Ok(0) };
        let is_unknown = |job: &mut Self| {
            job.go_inside(host, &container, false, Overrides::default());
            Ok(u8::from(job.resolve(name) == Resolved::Unknown))
        };
        if file_name(program) == "ping"
            && name.starts_with(char::is_alphabetic)
            && shell::in_subshell(self, is_unknown)? != 0
        {
            self.note("shell-ping-exits", &[("name", name)]);
            self.end_container(host, id, 1, format!("ping: bad address '{name}'\n"))?;
        }
        Ok(0)
    }

    /// Restores the host and variables from before the container was entered. Returns the container and its host.
    fn go_outside(&mut self) -> Option<(HostId, Inside)> {
        let inside = self.shell.inside.take()?;
        let host = std::mem::replace(&mut self.shell.host, inside.outer.0);
        self.shell.scope = inside.outer.1.clone();
        Some((host, inside))
    }

    /// Leaves the container after `exit`. False if the shell is in none.
    pub(in crate::lab) fn exit_container(&mut self, code: u8) -> Result<bool, Stop> {
        let Some((host, inside)) = self.go_outside() else { return Ok(false) };
        if inside.is_main {
            self.end_container(host, &inside.id, code, String::new())?;
        }
        Ok(true)
    }

    /// Leaves the container if it has ended, or if the statement is meant for a host. A statement with the prompt of a
    /// container enters the one that was left last.
    pub(in crate::lab) fn leave_container_for(&mut self, statement: &Statement) {
        let Some(inside) = &self.shell.inside else {
            // A tutorial returns to the terminal that it has left in a container.
            if statement.has_container_prompt
                && let Some((host, left)) = self.shell.left_inside.pop()
                && let Some(container) =
                    self.host_view(host).container(&left.id).filter(ContainerDetails::runs)
            {
                self.go_inside(host, &container, left.is_main, Overrides::default());
            }
            return;
        };
        let is_elsewhere = statement
            .host_names
            .iter()
            .filter_map(|name| self.find_host(name))
            .any(|host| host != self.shell.host);
        let is_next_terminal = statement.is_of_page
            && statement
                .host_names
                .first()
                .is_some_and(|name| name.starts_with("node") && self.find_host(name).is_none());
        let key = match self.container() {
            Some(container) if container.runs() && self.answers(self.shell.host) => {
                if !(statement.needs_host() || is_elsewhere || is_next_terminal) {
                    return;
                }
                "shell-detached"
            }
            Some(_) | None => "shell-container-ended",
        };
        let name = self.container().map_or(inside.hostname.clone(), |details| details.container.name);
        let left = self.go_outside();
        self.shell.left_inside.extend(left);
        self.note(key, &[("name", &name)]);
    }
}
