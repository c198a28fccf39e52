//! What a trial has changed in the sources of requests: the keys of `traffic` and of `calls`.
use reports::analysis::fix::{ClientFix, Edit, FixAction, Trend};
use scenarios::edit::yaml::scalar;
use scenarios::source_file::SourceValue;
use sim_core::model::setup::{ClientBehaviour, Origin, Traffic};
use sim_core::model::{ObjectId, Setup, TrafficId};

use super::{Comparison, Steps, duration, item, key_of};

/// A change of one source, with the keys that it sets, each with its value as YAML.
type ChangedKeys = (ClientFix, Vec<(&'static str, String)>);

pub(super) fn compare(comparison: &Comparison<'_>, steps: &mut Steps) {
    for (index, (old, new)) in comparison.old.traffic.iter().zip(&comparison.new.traffic).enumerate() {
        let mut changes = of_behaviour(&old.client, &new.client, !new.sends_datagrams());
        changes.extend(of_backoff(comparison, &new.name));
        changes.extend(of_entry_nodes(old, new, comparison.new));
        if (&old.address, old.port) != (&new.address, new.port) {
            let address = format!("{}:{}", new.address, new.port);
            let protocol = if new.sends_datagrams() { "/udp" } else { "" };
            changes.push((
                ClientFix::Address(address.clone()),
                vec![("to", format!("\"{address}{protocol}\""))],
            ));
        }
        if changes.is_empty() {
            continue;
        }
        let written = comparison.map.traffic(TrafficId::from_index(index));
        for (fix, changed) in changes {
            let action = FixAction::Clients { service: comparison.draft.service.clone(), fix };
            steps.add(action, written.map(|written| edits(written, &changed)).unwrap_or_default());
        }
    }
}

fn edits(source: SourceValue<'_>, changed: &[(&str, String)]) -> Vec<Edit> {
    if source.is_table() {
        return changed.iter().map(|(key, value)| key_of(source, key, value)).collect();
    }
    // A call that is written as its target becomes a table.
    let mut keys: Vec<String> = changed.iter().map(|(key, value)| format!("{key}: {value}")).collect();
    if changed.iter().all(|(key, _)| *key != "to") {
        keys.insert(0, format!("to: \"{}\"", source.text()));
    }
    vec![item(format!("{{ {} }}", keys.join(", ")), Some(source.place()))]
}

/// `connects` is false for UDP.
fn of_behaviour(old: &ClientBehaviour, new: &ClientBehaviour, connects: bool) -> Vec<ChangedKeys> {
    let mut changes = Vec::new();
    if old.keeps_addresses && !new.keeps_addresses {
        changes.push((ClientFix::NoDnsCache, vec![("dns", "each".to_owned())]));
    }
    let connect_timeout = ("connect_timeout", duration(new.connect_timeout));
    let retries = (old.retries != new.retries).then(|| ("retries", new.retries.to_string()));
    if old.connect_timeout != new.connect_timeout {
        let fix = ClientFix::QuickRetries { connect_timeout: new.connect_timeout, retries: new.retries };
        changes.push((fix, [connect_timeout.clone()].into_iter().chain(retries).collect()));
    } else if let Some(retries) = retries {
        changes
            .push((ClientFix::Retries(Trend::between(old.retries, new.retries), new.retries), vec![retries]));
    }
    if old.timeout != new.timeout {
        let mut changed = vec![("timeout", duration(new.timeout))];
        // Unless it is written, the time to connect would grow with a short timeout.
        let is_short = old.timeout < ClientBehaviour::default().connect_timeout;
        if connects && is_short && old.connect_timeout == old.timeout {
            changed.push(connect_timeout);
        }
        changes.push((ClientFix::Timeout(Trend::between(old.timeout, new.timeout), new.timeout), changed));
    }
    changes
}

fn of_backoff(comparison: &Comparison<'_>, source: &str) -> Option<ChangedKeys> {
    let backoff = |setup: &Setup| setup.client_networks.get(source)?.backoff;
    let pause = backoff(comparison.new).filter(|new| backoff(comparison.old) != Some(*new))?.initial;
    Some((ClientFix::Backoff(pause), vec![("backoff", duration(pause))]))
}

/// The nodes to which clients from outside send, and how their load balancer checks them.
fn of_entry_nodes(old: &Traffic, new: &Traffic, setup: &Setup) -> Option<ChangedKeys> {
    let (Origin::Outside { through: old_hosts, check: old_check }, Origin::Outside { through, check }) =
        (&old.origin, &new.origin)
    else {
        return None;
    };
    let names: Vec<String> = through.iter().map(|host| setup.hosts[*host].name.clone()).collect();
    let mut changed = Vec::new();
    if old_hosts != through {
        let list = || format!("[{}]", names.iter().map(|name| scalar(name)).collect::<Vec<_>>().join(", "));
        changed.push(("through", if through.len() == setup.hosts.len() { "all".to_owned() } else { list() }));
    }
    if let Some(check) = check.filter(|_| old_check != check) {
        let counts = match old_check {
            Some(_) => format!(", falls: {}, rises: {}", check.falls, check.rises),
            None => String::new(),
        };
        changed.push(("check", format!("{{ every: {}{counts} }}", duration(check.every))));
    }
    let fix = match check {
        Some(check) if old_hosts == through => ClientFix::CheckNodes(check.every),
        Some(check) if through.len() > old_hosts.len() => ClientFix::Balancer(check.every),
        Some(_) | None => ClientFix::Nodes(names),
    };
    (!changed.is_empty()).then_some((fix, changed))
}
