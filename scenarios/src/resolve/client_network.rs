//! `addresses`, `client_ip`, `source_ports`, `retransmission` and `backoff` of the clients of a traffic source or a call.
use std::num::{NonZeroU16, NonZeroU32};

use sim_core::model::TransportProtocol;
use sim_core::model::setup::{Backoff, ClientNetwork, SynRetransmission};

use super::reader::{Read, Reader, position, positive, word};
use crate::error::Problem;
use crate::file::{BackoffFile, CallFile, TextOrTable, TrafficFile, YamlText};

/// Maximum number of source addresses. More behave like the default.
const ADDRESSES_MAX: u64 = crate::limits::CLIENTS.max;
const KERNELS: &[(&str, SynRetransmission)] =
    &[("linux-6.1", SynRetransmission::Exponential), ("linux-6.12", SynRetransmission::Linear)];

/// Reads the keys of a traffic source into the set-up.
pub(super) fn of_source(
    reader: &mut Reader<'_>,
    name: &str,
    file: &TrafficFile,
    protocol: TransportProtocol,
) {
    let inside = file.from.as_ref().map(|_| "with `from`, each task has one address and fresh ports");
    let count = positive("number of addresses", ADDRESSES_MAX);
    let addresses = allowed(reader, &file.addresses, "addresses", inside, count).and_then(NonZeroU32::new);
    let count = positive("number of ports", u64::from(u16::MAX));
    let ports = allowed(reader, &file.source_ports, "source_ports", inside.or(only_tcp(protocol)), count);
    let mut network = with_retransmission(reader, &file.retransmission, protocol);
    // Only clients that share an address run out of ports.
    network.addresses = addresses.or(ports.map(|_| NonZeroU32::MIN));
    network.source_ports = ports.and_then(|ports| NonZeroU16::new(u16::try_from(ports).ok()?));
    network.address = allowed(reader, &file.client_ip, "client_ip", inside, super::cluster::read_address);
    network.backoff = backoff(reader, file.backoff.as_ref(), file.retries.is_some());
    keep(reader, name, network);
}

/// Reads the keys of a call into the set-up.
pub(super) fn of_call(reader: &mut Reader<'_>, name: &str, file: &CallFile, protocol: TransportProtocol) {
    let mut network = with_retransmission(reader, &file.retransmission, protocol);
    network.backoff = backoff(reader, file.backoff.as_ref(), file.retries.is_some());
    keep(reader, name, network);
}

/// Reads `backoff`: the first pause, or a table.
fn backoff(
    reader: &mut Reader<'_>,
    file: Option<&TextOrTable<BackoffFile>>,
    has_retries: bool,
) -> Option<Backoff> {
    let file = file?;
    if !has_retries {
        reader.forbid("backoff", Some(file.at()), "it requires `retries`", "add `retries: 3`, for example");
    }
    let BackoffFile { initial, max, jitter } = match file {
        TextOrTable::Text(text) => {
            return reader
                .given(text, "backoff", Reader::duration)
                .filter(|initial| !initial.is_zero())
                .map(Backoff::new);
        }
        TextOrTable::Table(table) => &table.value,
    };
    let mut backoff = Backoff::new(reader.given(initial, "backoff/initial", Reader::duration)?);
    backoff.max = reader.given(max, "backoff/max", Reader::duration).unwrap_or(backoff.max);
    backoff.jitter = reader.given(jitter, "backoff/jitter", Reader::boolean).unwrap_or(backoff.jitter);
    if backoff.max < backoff.initial {
        let problem = Problem::Contradiction("`max` is shorter than `initial`");
        let help = "the pause starts at `initial` and doubles up to `max`";
        return reader.reject(&reader.place(file.at(), "backoff"), problem, help);
    }
    Some(backoff).filter(|backoff| !backoff.initial.is_zero())
}

fn with_retransmission(
    reader: &mut Reader<'_>,
    text: &Option<YamlText>,
    protocol: TransportProtocol,
) -> ClientNetwork {
    let kernel = word("retransmission schedule", KERNELS);
    ClientNetwork {
        retransmission: allowed(reader, text, "retransmission", only_tcp(protocol), kernel)
            .unwrap_or_default(),
        ..ClientNetwork::default()
    }
}

fn only_tcp(protocol: TransportProtocol) -> Option<&'static str> {
    (protocol == TransportProtocol::Udp).then_some("it requires TCP")
}

/// The value of a key, unless there is a reason against the key, which is then reported.
fn allowed<T>(
    reader: &mut Reader<'_>,
    text: &Option<YamlText>,
    key: &str,
    objection: Option<&'static str>,
    read: impl Read<T>,
) -> Option<T> {
    let Some(reason) = objection else { return reader.given(text, key, read) };
    reader.forbid(key, position(text), reason, "");
    None
}

fn keep(reader: &mut Reader<'_>, name: &str, network: ClientNetwork) {
    if network != ClientNetwork::default() {
        reader.setup.client_networks.insert(name.to_owned(), network);
    }
}
