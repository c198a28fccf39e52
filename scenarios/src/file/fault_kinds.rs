//! The kinds of faults as files write them: their keys, their targets, their options, and the words with which errors describe them.
use self::Targets::{Hosts, Image, Registry, Sides, Task};
use super::shapes::tables;
use super::{FaultTargets, NameList, YamlText};
use crate::units;
use crate::yaml::{Spanned, YamlValue};

tables! {
    /// A fault: exactly one kind, and the keys that belong to it.
    struct FaultFile like "{ crash: worker-1, for: 30s }" {
        /// These hosts lose power.
        crash: Option<FaultTargets>,
        /// These hosts lose power and the contents of their disks.
        lose_disk: Option<FaultTargets>,
        /// The engines of these hosts are killed.
        kill: Option<FaultTargets>,
        /// The engines of these hosts shut down gracefully.
        stop: Option<FaultTargets>,
        /// These hosts shut down in an orderly way, and boot again after `for`. Default: `60s`.
        reboot: Option<FaultTargets>,
        /// These hosts shut down in an orderly way: their engines stop, and then they lose power.
        shutdown: Option<FaultTargets>,
        /// A repair: these hosts, or their engines, start again if they are down. For running hosts, use `reboot`.
        restart: Option<FaultTargets>,
        /// Nothing runs on these hosts until they are thawed.
        freeze: Option<FaultTargets>,
        /// These frozen hosts continue.
        thaw: Option<FaultTargets>,
        /// A network partition between two sides, such as `[w1, all]`.
        cut: Option<Spanned<Vec<FaultTargets>>>,
        /// Ends all faults of the links between two sides.
        heal: Option<Spanned<Vec<FaultTargets>>>,
        /// Messages between two sides take longer; needs `by`.
        slow: Option<Spanned<Vec<FaultTargets>>>,
        /// Packets between two sides are lost; needs `rate`.
        loss: Option<Spanned<Vec<FaultTargets>>>,
        /// A firewall between two sides closes ports; needs `port`. `[all, all]` closes them between all hosts.
        block: Option<Spanned<Vec<FaultTargets>>>,
        /// Gossip over UDP between two sides is lost; needs `rate`.
        gossip_loss: Option<Spanned<Vec<FaultTargets>>>,
        /// Disk writes of these managers take longer; needs `by`.
        slow_disk: Option<FaultTargets>,
        /// The disks of these hosts have no space left: pulls and new containers fail, and so does a manager's next write.
        disk_full: Option<FaultTargets>,
        /// The disks of these hosts have space again.
        free_disk: Option<FaultTargets>,
        /// With `disk_full`: a manager's log is `repairable` (the default), `irreparable`, or `spared`.
        log: Option<YamlText>,
        /// The container of this task, such as `web.2`, is killed.
        kill_task: Option<YamlText>,
        /// The container of this task is stopped, as by `docker stop`.
        stop_task: Option<YamlText>,
        /// The container of this task is restarted, as by `docker restart`.
        restart_task: Option<YamlText>,
        /// With `kill_task`: the signal, such as `TERM`. Default: `KILL`.
        signal: Option<YamlText>,
        /// This registry, such as `docker.io`, changes its state to `is`.
        registry: Option<YamlText>,
        /// Another image is pushed with this tag, such as `web:1.2`.
        push: Option<YamlText>,
        /// With `restart`: the new IP address of the host.
        ip: Option<YamlText>,
        /// With `registry`: `away` (the default), `closed`, `slow` or `well`.
        is: Option<YamlText>,
        /// The additional delay, such as `200ms`.
        by: Option<YamlText>,
        /// The share of packets that is lost, such as `10%`.
        rate: Option<YamlText>,
        /// With `block`: 2377, 7946, 4789, the swarm's own data path port or `esp`, or a list of them.
        port: Option<NameList>,
        /// `true`: only the direction from the first side to the second is affected.
        one_way: Option<YamlText>,
        /// With `kill`: `survive` keeps the containers running.
        containers: Option<YamlText>,
        /// Ends the fault after this time.
        lasts as "for": Option<YamlText>,
    }
}

/// A kind of fault or repair.
#[derive(Debug)]
pub(crate) struct FaultSyntax {
    pub(crate) key: &'static str,
    pub(crate) targets: Targets,
    /// The option that it needs, with a typical value.
    pub(crate) required: Option<(&'static str, &'static str)>,
    optional: &'static [&'static str],
    /// What happens, in a few words.
    pub(crate) meaning: &'static str,
}

/// What the key of a fault names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Targets {
    Hosts,
    Sides,
    Task,
    Registry,
    Image,
}

const LINK_OPTIONS: &[&str] = &["one_way", "for"];

/// All kinds, in the order in which errors list them.
pub(super) static FAULT_KINDS: &[FaultSyntax] = &[
    kind("crash", Hosts, &["for"], "the host loses power"),
    kind("reboot", Hosts, &["for"], "the host shuts down and starts again"),
    kind("shutdown", Hosts, &["for"], "the host shuts down"),
    kind("stop", Hosts, &["for"], "the engine shuts down"),
    kind("kill", Hosts, &["containers", "for"], "the engine is killed"),
    kind("freeze", Hosts, &["for"], "the host hangs"),
    kind("lose_disk", Hosts, &["for"], "the host loses power and its disk"),
    kind("disk_full", Hosts, &["log", "for"], "the disk has no space left"),
    kind("slow_disk", Hosts, &["for"], "a manager's writes take longer").needs("by", "50ms"),
    kind("cut", Sides, LINK_OPTIONS, "a network partition"),
    kind("block", Sides, LINK_OPTIONS, "a firewall closes a port").needs("port", "4789"),
    kind("slow", Sides, LINK_OPTIONS, "packets take longer").needs("by", "50ms"),
    kind("loss", Sides, LINK_OPTIONS, "packets are lost").needs("rate", "5%"),
    kind("gossip_loss", Sides, LINK_OPTIONS, "gossip over UDP is lost").needs("rate", "5%"),
    kind("kill_task", Task, &["signal"], "a container is killed"),
    kind("stop_task", Task, &[], "a container is stopped"),
    kind("restart_task", Task, &[], "a container is restarted"),
    kind("registry", Registry, &["is", "by", "for"], "a registry is down"),
    kind("push", Image, &[], "another image gets this tag"),
    kind("restart", Hosts, &["ip"], "repair: a host that is down starts again"),
    kind("thaw", Hosts, &[], "repair: a frozen host continues"),
    kind("free_disk", Hosts, &[], "repair: the disk has space again"),
    kind("heal", Sides, &["one_way"], "repair: the links work again"),
];

const fn kind(
    key: &'static str,
    targets: Targets,
    optional: &'static [&'static str],
    meaning: &'static str,
) -> FaultSyntax {
    FaultSyntax { key, targets, required: None, optional, meaning }
}

impl FaultSyntax {
    const fn needs(self, option: &'static str, value: &'static str) -> Self {
        FaultSyntax { required: Some((option, value)), ..self }
    }

    pub(crate) fn named(key: &str) -> Option<&'static FaultSyntax> {
        FAULT_KINDS.iter().find(|kind| kind.key == key)
    }

    /// A line for each kind, with an example and its meaning.
    pub(crate) fn overview() -> String {
        let mut text = "the kinds of faults are:".to_owned();
        for kind in FAULT_KINDS {
            let example = format!("`{}`", kind.example("", &[]));
            text.push_str(&format!("\n  {example:<41} {}", kind.meaning));
        }
        text
    }

    /// The keys that may stand beside the key of the kind.
    pub(crate) fn options(&self) -> Vec<&'static str> {
        let required = self.required.map(|(option, _)| option);
        required.into_iter().chain(self.optional.iter().copied()).collect()
    }

    /// The hint that lists the options.
    pub(crate) fn options_help(&self) -> String {
        match self.options().as_slice() {
            [] => format!("`{}` has no options", self.key),
            options => format!("options of `{}`: {}", self.key, options.join(", ")),
        }
    }

    /// The hint for a value that this kind does not take. Only a scalar is rewritten; for other values it has an example.
    pub(super) fn correction(&self, value: &YamlValue, given: &[&str]) -> String {
        let introduction = if value.text().is_empty() { "for example" } else { "write" };
        format!("{introduction} `{}`", self.example(value.text(), given))
    }

    /// A valid fault of this kind, without braces. It keeps the value that the author has `written`, if that can be its
    /// targets or its required option. That option is left out if it is among the `given` keys.
    pub(crate) fn example(&self, written: &str, given: &[&str]) -> String {
        let is_option = match self.required {
            Some(("by", _)) => units::duration(written).is_ok(),
            Some(("rate", _)) => units::percentage(written).is_ok(),
            Some(("port", _)) => written.parse::<u16>().is_ok(),
            _ => false,
        };
        let targets = self.example_targets(if is_option { "all" } else { written });
        let mut text = format!("{}: {targets}", self.key);
        if let Some((option, typical)) = self.required.filter(|(option, _)| !given.contains(option)) {
            text.push_str(&format!(", {option}: {}", if is_option { written } else { typical }));
        }
        text
    }

    fn example_targets(&self, written: &str) -> String {
        let mut names: Vec<&str> = written.split([',', ' ']).filter(|name| !name.is_empty()).collect();
        if !names.iter().all(|name| is_name(name)) {
            names.clear();
        }
        match (self.targets, names.as_slice()) {
            (Hosts, []) if self.key == "slow_disk" => "manager-1".to_owned(),
            (Hosts, []) => "worker-1".to_owned(),
            (Hosts | Registry | Image, [name]) => (*name).to_owned(),
            (Hosts, _) | (Sides, [_, _]) => format!("[{}]", names.join(", ")),
            (Sides, []) => "[worker-1, all]".to_owned(),
            (Sides, [name]) => format!("[{name}, all]"),
            (Sides, _) => format!("[[{}], all]", names.join(", ")),
            (Task, [task]) if task.contains('.') => (*task).to_owned(),
            (Task, [service]) => format!("{service}.1"),
            (Task, _) => "web.1".to_owned(),
            (Registry, _) => "docker.io".to_owned(),
            (Image, _) => "web:1.2".to_owned(),
        }
    }
}

/// True if a value looks like a name, and not like a quantity, a boolean or a sentence.
pub(crate) fn is_name(text: &str) -> bool {
    text.starts_with(char::is_alphabetic)
        && text.chars().all(|c| c.is_alphanumeric() || "-_.:/".contains(c))
        && !["true", "false", "yes", "no", "on", "off"].contains(&text)
}
