//! An engine's own answers about networks, for when it cannot reach a manager. They cover the swarm networks that
//! exist on the engine.
//!
//! A worker has the ingress network and those of its containers. An engine outside a swarm has none of them. The client
//! adds the networks that are local to its engine.
use super::{Engine, EngineState, NO_SWARM};
use crate::client::ClientError;
use crate::manager::api::{find_network_among, select_networks};
use crate::manager::bootstrap::PREDEFINED_NETWORKS;
use crate::model::details::ErrorKind;
use crate::protocol::{ApiRead, ApiRequest, ApiResponse, ApiWrite};

/// The networks that every engine creates for itself.
const OWN_NETWORKS: [&str; 3] = ["bridge", "host", "none"];

/// The error for a change that the engine rejects before it contacts a manager.
pub(super) fn refusal(request: &ApiRequest, engine: Engine) -> Option<ClientError> {
    let is_own = |name: &str| OWN_NETWORKS.contains(&name);
    match request {
        _ if engine == Engine::Down => None,
        ApiRequest::Write(ApiWrite::RemoveNetwork { network }) if is_own(network) => {
            Some(ClientError::engine(
                ErrorKind::Forbidden,
                format!("{network} is a pre-defined network and cannot be removed"),
            ))
        }
        // The swarm has its own objects for the first two, and a manager finds those first.
        ApiRequest::Write(ApiWrite::CreateNetwork(spec))
            if (is_own(&spec.annotations.name) || spec.annotations.name == "default")
                && (engine != Engine::Manager || !PREDEFINED_NETWORKS.contains(&&*spec.annotations.name)) =>
        {
            let name = &spec.annotations.name;
            Some(ClientError::engine(
                ErrorKind::Forbidden,
                format!("operation is not permitted on predefined {name} network "),
            ))
        }
        ApiRequest::Write(ApiWrite::CreateNetwork(spec)) => {
            let written = spec.subnets.iter().map(|request| request.subnet);
            let mut meant = written.map(|subnet| (subnet, subnet.aligned()));
            let (written, meant) = meant.find(|(written, meant)| written != meant)?;
            let text = format!("invalid network config:\ninvalid subnet {written}: it should be {meant}");
            Some(ClientError::engine(ErrorKind::Invalid, text))
        }
        ApiRequest::Read(_) | ApiRequest::Write(_) => None,
    }
}

/// The engine's own answer to a request that cannot reach a manager. `None` if the request is not about networks or
/// the engine can only refuse it.
pub(crate) fn answer(
    request: &ApiRequest,
    engine_state: &EngineState,
    seed: u64,
) -> Option<Result<ApiResponse, ClientError>> {
    let networks: Vec<_> = engine_state.networks.iter().collect();
    let known = |reference: &String| find_network_among(&networks, reference, seed);
    match request {
        _ if engine_state.engine == Engine::Down => None,
        ApiRequest::Read(ApiRead::ListNetworks(filters)) => {
            let selected = select_networks(engine_state.networks.iter(), filters, seed);
            Some(selected.map(ApiResponse::Networks).map_err(ClientError::Refused))
        }
        ApiRequest::Read(ApiRead::InspectNetworks { networks }) => {
            let details = networks.iter().map(|reference| known(reference).cloned());
            Some(Ok(ApiResponse::NetworkDetails(details.collect())))
        }
        ApiRequest::Write(ApiWrite::RemoveNetwork { network }) => {
            known(network).err().map(|unknown| Err(ClientError::Refused(unknown)))
        }
        ApiRequest::Write(ApiWrite::CreateNetwork(_)) if engine_state.engine == Engine::Worker => {
            Some(Err(ClientError::engine(ErrorKind::Unavailable, NO_SWARM)))
        }
        ApiRequest::Read(_) | ApiRequest::Write(_) => None,
    }
}
