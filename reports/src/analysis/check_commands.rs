//! Health checks whose commands ask for each other's names. Commands are not carried out, so such checks pass here unless
//! the image has `health.needs`, but they never do in a real swarm.

use shell::{Call, outline, outline_of_check, script_at};
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::model::{Fact, NeedFact, NeedReaction, NetworkId, ServiceId, ServiceSpec};

use crate::analysis::cycles::cycles;

/// Changes of services that follow each other this closely are looked at together.
const BURST: SimDuration = SimDuration::from_secs(1);
/// Programs that take a host as a plain argument.
const LOOKUPS: [&str; 10] =
    ["nslookup", "dig", "host", "getent", "ping", "nc", "ncat", "netcat", "telnet", "drill"];
/// Programs that take a URL, with or without its scheme.
const FETCHERS: [&str; 2] = ["curl", "wget"];

/// Each cycle of health checks that ask for each other, with the time at which it closed, unless the run simulates their needs.
pub(crate) fn cycles_of_checks(recording: &Recording) -> Vec<(SimTime, Vec<ServiceId>)> {
    let asks = |spec: &ServiceSpec| !hosts_of_check(spec).is_empty();
    let changes = recording.facts.iter().filter(|record| {
        matches!(record.fact, Fact::Start | Fact::ServiceCreated { .. } | Fact::ServiceUpdated { .. })
    });
    let times: Vec<SimTime> = changes.map(|record| record.time).collect();
    let bursts = times.chunk_by(|previous, next| next.since(*previous) < BURST);
    let mut covered = simulated(recording);
    let mut found = Vec::new();
    for at in bursts.filter_map(|burst| burst.last().copied()) {
        let asking: Vec<(ServiceId, &ServiceSpec)> =
            recording.specs.present_with_ids(at).filter(|(_, spec)| asks(spec)).collect();
        if asking.is_empty() {
            continue;
        }
        for cycle in cycles(needs(&asking, at, recording).into_iter()) {
            if !cycle.iter().all(|service| covered.contains(service)) {
                covered.extend(cycle.iter().copied());
                found.push((at, cycle));
            }
        }
    }
    found
}

/// The services whose checks have needs in this run.
fn simulated(recording: &Recording) -> SortedSet<ServiceId> {
    let of_checks = recording.details().filter_map(|record| {
        let Fact::Need(event) = &record.fact else { return None };
        let is_of_check = matches!(event, NeedFact::MetInCheck { .. })
            || matches!(event, NeedFact::Missing(missing) if missing.reaction == NeedReaction::FailsCheck);
        recording.census.task(event.task()).filter(|_| is_of_check)?.service
    });
    of_checks.collect()
}

/// Pairs of a client and a provider: the health check of the client asks for a name that only the provider has.
fn needs(
    asking: &[(ServiceId, &ServiceSpec)],
    at: SimTime,
    recording: &Recording,
) -> Vec<(ServiceId, ServiceId)> {
    let mut services_by_name = SortedMap::<(NetworkId, String), SortedSet<ServiceId>>::new();
    for (service, spec) in recording.specs.present_with_ids(at) {
        for attachment in &spec.task.networks {
            for name in attachment.aliases.iter().chain([&spec.annotations.name]) {
                services_by_name
                    .entry((attachment.network, name.to_ascii_lowercase()))
                    .or_default()
                    .insert(service);
            }
        }
    }
    let mut needs = Vec::new();
    for (client, spec) in asking {
        for name in hosts_of_check(spec) {
            let on_networks = spec
                .task
                .networks
                .iter()
                .filter_map(|attachment| services_by_name.get(&(attachment.network, name.clone())));
            let providers: SortedSet<ServiceId> = on_networks.flatten().copied().collect();
            needs.extend(
                providers.first().filter(|_| providers.len() == 1).map(|provider| (*client, *provider)),
            );
        }
    }
    needs
}

/// The names that the health check of a service cannot pass without, in lower case. Its own host name always resolves.
#[must_use]
pub fn hosts_of_check(spec: &ServiceSpec) -> Vec<String> {
    let container = &spec.task.container;
    let Some([_, command @ ..]) = container.health.as_ref().map(|health| &health.test[..]) else {
        return Vec::new();
    };
    let mut hosts = hosts_in(&outline_of_check(command));
    hosts.retain(|host| host != "localhost" && !host.eq_ignore_ascii_case(&container.hostname));
    hosts
}

/// The hosts that a shell command asks for. None if it may succeed without them.
fn hosts_in(calls: &[Call]) -> Vec<String> {
    // A substitution is one word, which may have a fallback inside.
    let negates_or_falls_back = |word: &String| word == "!" || word == "!=" || word.contains("||");
    let is_unsure = |call: &Call| call.is_fallback() || call.words.iter().any(negates_or_falls_back);
    if calls.iter().any(is_unsure) || calls.iter().skip(1).any(|call| call.after == ";") {
        return Vec::new();
    }
    calls.iter().flat_map(hosts_in_command).collect()
}

fn hosts_in_command(call: &Call) -> Vec<String> {
    if let Some(place) = script_at(&call.words) {
        return hosts_in(&outline(&call.words[place]));
    }
    let program = call.program();
    let arguments: Vec<&str> = call.words.iter().skip(1).flat_map(|word| word.split_whitespace()).collect();
    let mut plain = arguments.iter().copied().filter(|word| !word.starts_with('-'));
    let urls: Vec<&str> = arguments.iter().filter_map(|word| Some(word.split_once("://")?.1)).collect();
    let addresses: Vec<&str> = if ["echo", "grep"].contains(&program) {
        Vec::new()
    } else if !urls.is_empty() {
        urls
    } else if FETCHERS.contains(&program) {
        plain.rfind(|word| !word.starts_with('/')).into_iter().collect()
    } else if LOOKUPS.contains(&program) {
        plain.collect()
    } else {
        let after_flag =
            arguments.windows(2).filter(|pair| ["-h", "--host"].contains(&pair[0])).map(|pair| pair[1]);
        after_flag.chain(arguments.iter().filter_map(|word| word.strip_prefix("--host="))).collect()
    };
    addresses.into_iter().filter_map(host_name).collect()
}

/// `db` of `user@tasks.db.:5432/path`. None for numbers and addresses.
fn host_name(address: &str) -> Option<String> {
    let authority = address.split(['/', '?']).next()?;
    let host = authority.rsplit('@').next()?.split([':', '"', '\'', ')']).next()?.trim_end_matches('.');
    let name = host.strip_prefix("tasks.").unwrap_or(host);
    name.contains(|letter: char| letter.is_ascii_alphabetic()).then(|| name.to_ascii_lowercase())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hosts_are_found_in_the_usual_commands() {
        for command in [
            "curl -f http://db:8080/health || exit 1",
            "/usr/bin/wget -q -o /dev/null db/ping >/dev/null",
            "nslookup -type=a db. | grep name:",
            "sh -c 'nc -z tasks.db 5432'",
            "curl -H 'Accept: a;b' \"http://db/?a&b\" 3>&1\n",
            "test \"$(curl -s http://db/health | tr -d ';')\" = ok",
            "pg_isready -h db -d shop",
            "test -f /ready && psql postgres://shop@db/shop",
        ] {
            assert_eq!(hosts_in(&outline(command)), ["db"], "{command}");
        }
    }

    #[test]
    fn a_command_that_can_pass_without_a_host_needs_none() {
        for command in [
            "curl db || true",
            "curl db; exit 0",
            "! ping db",
            "pgrep db",
            "curl 127.0.0.1",
            "echo http://db",
        ] {
            assert_eq!(hosts_in(&outline(command)), [""; 0], "{command}");
        }
    }
}
