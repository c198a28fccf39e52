//! `addresses`, `client_ip`, `source_ports` and `retransmission`: the network of the clients of a traffic source or a call.
use std::num::{NonZeroU16, NonZeroU32};

use sim_core::model::TransportProtocol;
use sim_core::model::setup::{ClientNetwork, SynRetransmission};

use super::reader::{Pointer, Reader};
use super::traffic::positive;
use crate::error::Problem;
use crate::file::{CallFile, TrafficFile, YamlText};

/// Maximum number of source addresses. More behave like the default.
const ADDRESSES_MAX: u64 = crate::limits::CLIENTS.max;
const KERNELS: &[(&str, SynRetransmission)] =
    &[("linux-6.1", SynRetransmission::Exponential), ("linux-6.12", SynRetransmission::Linear)];
const ONLY_TCP: &str = "it requires TCP";

/// Reads the keys of a traffic source into the extensions.
pub(super) fn of_source(
    reader: &mut Reader<'_>,
    name: &str,
    file: &TrafficFile,
    protocol: TransportProtocol,
    pointer: &Pointer,
) {
    let inside = file.from.as_ref().map(|_| "with `from`, each task has one address and fresh ports");
    let datagrams = (protocol == TransportProtocol::Udp).then_some(ONLY_TCP);
    let addresses = allowed(reader, file.addresses.as_ref(), "addresses", inside, pointer);
    let addresses = reader.given(addresses, &pointer.key("addresses"), |reader, text, at| {
        NonZeroU32::new(positive(reader, text, at, "number of addresses", ADDRESSES_MAX)?)
    });
    let ports = allowed(reader, file.source_ports.as_ref(), "source_ports", inside.or(datagrams), pointer);
    let ports = reader.given(ports, &pointer.key("source_ports"), |reader, text, at| {
        let ports = positive(reader, text, at, "number of ports", u64::from(u16::MAX))?;
        NonZeroU16::new(u16::try_from(ports).ok()?)
    });
    let mut network = with_retransmission(reader, file.retransmission.as_ref(), protocol, pointer);
    // Only clients that share an address run out of ports.
    network.addresses = addresses.or(ports.map(|_| NonZeroU32::MIN));
    network.source_ports = ports;
    let address = allowed(reader, file.client_ip.as_ref(), "client_ip", inside, pointer);
    network.address = reader.given(address, &pointer.key("client_ip"), super::cluster::read_address);
    keep(reader, name, network);
}

/// Reads the keys of a call into the extensions.
pub(super) fn of_call(
    reader: &mut Reader<'_>,
    name: &str,
    file: &CallFile,
    protocol: TransportProtocol,
    pointer: &Pointer,
) {
    let network = with_retransmission(reader, file.retransmission.as_ref(), protocol, pointer);
    keep(reader, name, network);
}

fn with_retransmission(
    reader: &mut Reader<'_>,
    text: Option<&YamlText>,
    protocol: TransportProtocol,
    pointer: &Pointer,
) -> ClientNetwork {
    let datagrams = (protocol == TransportProtocol::Udp).then_some(ONLY_TCP);
    let text = allowed(reader, text, "retransmission", datagrams, pointer);
    let schedule = reader.given(text, &pointer.key("retransmission"), |reader, text, at| {
        reader.word(text, at, "retransmission schedule", KERNELS)
    });
    let mut network = ClientNetwork::default();
    network.retransmission = schedule.unwrap_or_default();
    network
}

/// The value of a key, unless there is a reason against the key, which is then reported.
fn allowed<'a>(
    reader: &mut Reader<'_>,
    text: Option<&'a YamlText>,
    key: &str,
    objection: Option<&'static str>,
    pointer: &Pointer,
) -> Option<&'a YamlText> {
    let Some((text, reason)) = text.zip(objection) else { return text };
    let at = reader.place(text.at, &pointer.key(key));
    reader.fail(at, Problem::KeyNotAllowed { key: key.to_owned(), reason }, "");
    None
}

fn keep(reader: &mut Reader<'_>, name: &str, network: ClientNetwork) {
    if network != ClientNetwork::default() {
        reader.extensions.clients.insert(name.to_owned(), network);
    }
}
