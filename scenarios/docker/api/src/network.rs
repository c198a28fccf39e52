//! Networks.
use crate::Pairs;

objects! {
    /// A network, as `GET /networks/ID` returns it.
    struct Network {
        /// Its name.
        "Name" name: String,
        /// Its ID.
        "Id" id: String,
        /// When it was created, in RFC 3339.
        "Created" created: String,
        /// `swarm` for networks that span the cluster, or `local`.
        "Scope" scope: String,
        /// Its driver.
        "Driver" driver: String,
        /// Its IP address management.
        "IPAM" ipam: Ipam,
        /// True if it has no external connectivity.
        "Internal" internal: bool,
        /// True if standalone containers may attach to it.
        "Attachable" attachable: bool,
        /// True for the network of the routing mesh.
        "Ingress" ingress: bool,
        /// Options of its driver.
        "Options" options: Pairs,
        /// Its labels.
        "Labels" labels: Pairs,
    }

    /// A network, as the attachments of tasks describe it.
    struct SwarmNetwork {
        /// Its ID.
        "ID" id: String,
        /// Its name, labels and flags.
        "Spec" spec: NetworkSpec,
    }

    /// The spec of a network.
    struct NetworkSpec {
        /// Its name.
        "Name" name: String,
        /// Its driver; empty for `overlay`.
        "Driver" driver: String,
        /// `swarm` or `local`; empty for the scope of its driver.
        "Scope" scope: String,
        /// False if it has no IPv4 addresses.
        "EnableIPv4" enable_ipv4: Option<bool>,
        /// True if it has IPv6 addresses.
        "EnableIPv6" enable_ipv6: bool,
        /// Options of the driver.
        "Options" options: Pairs,
        /// Its labels.
        "Labels" labels: Pairs,
        /// Its IP address management; none for the default.
        "IPAM" ipam: Option<Ipam>,
        /// True if it has no external connectivity.
        "Internal" internal: bool,
        /// True if standalone containers may attach to it.
        "Attachable" attachable: bool,
        /// True for the network of the routing mesh.
        "Ingress" ingress: bool,
        /// True if it only holds settings for other networks.
        "ConfigOnly" config_only: bool,
        /// The network that holds its settings.
        "ConfigFrom" config_from: NetworkConfigSource,
    }

    /// The network from which another one takes its settings.
    struct NetworkConfigSource {
        /// Its name; empty for none.
        "Network" network: String,
    }

    /// The IP address management of a network.
    struct Ipam {
        /// The driver.
        "Driver" driver: String,
        /// Options of the driver.
        "Options" options: Pairs,
        /// Address pools.
        "Config" config: Vec<IpamPool>,
    }

    /// An address pool.
    struct IpamPool {
        /// The subnet, such as `10.1.0.0/16`.
        "Subnet" subnet: String,
        /// The address of the gateway; empty for the first one.
        "Gateway" gateway: String,
        /// The part of the subnet from which containers get addresses; empty for all of it.
        "IPRange" ip_range: String,
        /// Reserved addresses, by name.
        "AuxiliaryAddresses" auxiliary_addresses: Pairs,
    }
}
