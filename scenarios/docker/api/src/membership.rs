//! The requests with which an engine creates, joins or unlocks a swarm.
use crate::SwarmSpec;

objects! {
    /// The body of `POST /swarm/init`.
    struct InitRequest {
        /// The address or network interface that other nodes connect to.
        "AdvertiseAddr" advertise_addr: String,
        /// True to continue alone with the existing state.
        "ForceNewCluster" force_new_cluster: bool,
        /// `active`, `pause` or `drain`; empty for `active`.
        "Availability" availability: String,
        /// The settings of the swarm.
        "Spec" spec: SwarmSpec,
        /// The ranges from which networks get their subnets.
        "DefaultAddrPool" default_addr_pool: Vec<String>,
        /// The prefix length of those subnets.
        "SubnetSize" subnet_size: u32,
        /// The UDP port of VXLAN.
        "DataPathPort" data_path_port: u32,
    }

    /// The body of `POST /swarm/join`.
    struct JoinRequest {
        /// The addresses of managers.
        "RemoteAddrs" remote_addrs: Vec<String>,
        /// The join token.
        "JoinToken" join_token: String,
        /// `active`, `pause` or `drain`; empty for `active`.
        "Availability" availability: String,
    }

    /// The body of `POST /swarm/unlock`.
    struct UnlockRequest {
        /// The unlock key.
        "UnlockKey" unlock_key: String,
    }
}
