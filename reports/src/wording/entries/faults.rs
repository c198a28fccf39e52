//! A group of faults as a clause.
use sim_core::Recording;
use sim_core::kernel::SortedSet;
use sim_core::model::{ContainerAction, Fault, HostId, Packets, Place, RegistryState};

use crate::analysis::fault_groups::{FaultGroup, Healed};
use crate::say;
use crate::wording::fault_groups::{Links, targets};
use crate::wording::locale::Locale;

pub(super) fn clause(group: &FaultGroup, recording: &Recording, locale: Locale) -> String {
    let (members, names) = (group.members(recording), recording.census.names());
    let fault = &*members[0].kind;
    let targets = locale.enumerate(members.iter().flat_map(|member| targets(&member.kind, names)));
    let of_targets = |key: &str| say!(locale, key, names = targets.text, count = targets.distinct);
    let links = Links::of(members.iter().flat_map(|member| member.kind.links()), names, locale);
    let links = links.filter(|_| !affects_all_links(fault, group, recording));
    let place = place(links.as_ref(), locale);
    let port = |number: u16| say!(locale, "entry-port", number);
    let packets = |packets| {
        if let Packets::DataPathPort(number) = packets { port(number) } else { say!(locale, "entry-esp") }
    };
    match fault {
        Fault::Crash { .. } => of_targets("entry-crash"),
        Fault::LoseDisk { .. } => of_targets("entry-lose-disk"),
        Fault::Kill { .. } => of_targets("entry-kill"),
        Fault::Shutdown { reboots: true, .. } => of_targets("entry-reboot"),
        Fault::Shutdown { reboots: false, .. } => of_targets("entry-shutdown"),
        Fault::Stop { .. } => of_targets("entry-stop"),
        Fault::Restart { .. } => of_targets("entry-restart"),
        Fault::Readdress { address, .. } => {
            say!(locale, "entry-readdress", host = targets.text, address = address.to_string())
        }
        Fault::Freeze { .. } => of_targets("entry-freeze"),
        Fault::Thaw { .. } => of_targets("entry-thaw"),
        Fault::SlowDisk { .. } if fault.is_repair() => of_targets("entry-fast-disk"),
        Fault::SlowDisk { .. } => of_targets("entry-slow-disk"),
        Fault::DiskFull { .. } => of_targets("entry-disk-full"),
        Fault::FreeDisk { .. } => of_targets("entry-free-disk"),
        Fault::Cut { .. } => match links.filter(|links| !links.one_way) {
            Some(links) => {
                let (near, far) = sides(&links, locale);
                say!(locale, "entry-cut-off", near, far, count = links.near.len())
            }
            None => say!(locale, "entry-cut", place),
        },
        Fault::Heal { .. } => match group.healed(recording) {
            Some(Healed::Block(closed)) => say!(locale, "entry-unblock", what = port(closed.number()), place),
            Some(Healed::OneOfSeveral(_)) => say!(locale, "entry-heal-one", place),
            Some(Healed::Cut | Healed::Other) | None => say!(locale, "entry-heal", place),
        },
        Fault::Slow { by, .. } => say!(locale, "entry-slow", by = locale.latency(*by), place),
        Fault::Loss { rate, .. } => say!(locale, "entry-loss", rate = rate.to_string(), place),
        Fault::GossipLoss { rate, .. } => {
            say!(locale, "entry-gossip-loss", rate = rate.to_string(), place)
        }
        Fault::Block { port: closed, .. } => {
            say!(locale, "entry-block", what = port(closed.number()), place)
        }
        Fault::BlockPackets(rule) => say!(locale, "entry-block", what = packets(rule.packets), place),
        Fault::UnblockPackets(rule) => say!(locale, "entry-unblock", what = packets(rule.packets), place),
        Fault::KillTask { .. } => of_targets("entry-kill-task"),
        Fault::ByHand { action: ContainerAction::Stop(_), .. } => of_targets("entry-stop-task"),
        Fault::ByHand { action: ContainerAction::Restart(_), .. } => of_targets("entry-restart-task"),
        Fault::ByHand { action: ContainerAction::Signal(signal), .. } => {
            say!(locale, "entry-signal-task", names = targets.text, signal = signal.name())
        }
        Fault::Push { image } => say!(locale, "entry-push", image),
        Fault::Registry { name, state } => match state {
            RegistryState::Well => say!(locale, "entry-registry-well", name),
            RegistryState::Slow(_) => say!(locale, "entry-registry-slow", name),
            RegistryState::Away => say!(locale, "entry-registry-away", name),
            RegistryState::Closed => say!(locale, "entry-registry-closed", name),
        },
    }
}

/// `between w1 and all other nodes`. Without `links`, it is all of them.
fn place(links: Option<&Links>, locale: Locale) -> String {
    let Some(links) = links else { return say!(locale, "entry-between-all") };
    let (near, far) = sides(links, locale);
    match links.one_way {
        true => say!(locale, "entry-from-to", near, far),
        false => say!(locale, "entry-between", near, far),
    }
}

/// The most hosts on one side of a link that are named one by one.
const SPELT_OUT_MAX: usize = 5;

fn sides(links: &Links, locale: Locale) -> (String, String) {
    // A range such as `w1 to w3` is easily misread in `from ... to ...`.
    let [near, far] = [&links.near, &links.far].map(|side| match side.len() {
        ..=SPELT_OUT_MAX => locale.conjoin(&Vec::from_iter(side.iter().cloned())),
        _ => locale.enumerate(side.iter().cloned()).text,
    });
    (near, if links.isolates { say!(locale, "entry-other-nodes") } else { far })
}

/// True if the same fault hits all links between three or more hosts at the time of a group. No single group has all those.
fn affects_all_links(fault: &Fault, group: &FaultGroup, recording: &Recording) -> bool {
    let all = recording.census.faults().all();
    let from_then_on = &all[all.partition_point(|other| other.time < group.time)..];
    let simultaneous = from_then_on.iter().take_while(|other| other.time == group.time);
    let kind = fault.without_target();
    let mut directions = SortedSet::<(HostId, HostId)>::new();
    for other in simultaneous.filter(|other| other.kind.without_target() == kind) {
        for link in other.kind.links() {
            if let (Place::Host(from), Place::Host(to), one_way) = link {
                directions.insert((from, to));
                directions.extend((!one_way).then_some((to, from)));
            }
        }
    }
    let hosts = recording.census.names().hosts().count();
    hosts > 2 && directions.len() == hosts * (hosts - 1)
}
