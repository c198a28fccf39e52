//! What `docker info` shows of a node (spec control-plane 8.9).
use super::join::MANAGER_PORT;
use super::{Components, Membership, Phase, SwarmNode};
use crate::protocol::{ContainerState, Effects, EngineInfo, LocalState};
use crate::worker::describe;

impl SwarmNode {
    pub(crate) fn local_state(&self) -> LocalState {
        match &self.life.phase {
            _ if self.life.is_locked() => LocalState::Locked,
            phase if phase.error().is_some() => LocalState::Error,
            Phase::Outside { .. } => LocalState::Inactive,
            Phase::Member(Membership { components: Components::Ready, .. }) => LocalState::Active,
            Phase::Joining { .. } | Phase::Member(_) => LocalState::Pending,
        }
    }

    /// True if the manager answers clients.
    pub(crate) fn manager_serves(&self) -> bool {
        self.manager.is_some() && !self.life.manager.is_opening()
    }

    /// True if the host connects to the manager whose address a user has given to join, because it has not been told any
    /// other.
    pub(crate) fn uses_given_address(&self) -> bool {
        self.identity().is_none()
            || self.agent.as_ref().is_some_and(|agent| agent.session.knows_given_address_only())
    }

    /// What the engine knows about itself.
    pub(crate) fn info(&self, effects: &Effects) -> EngineInfo {
        let containers = self.containers(effects);
        let running =
            containers.iter().filter(|container| container.state == ContainerState::Running).count();
        // After the components of a node have ended, the engine only knows the node's state.
        let join = self.life.phase.join();
        let is_over = join.is_none() && self.has_no_components();
        let managers = match (self.agent.as_ref().filter(|_| !is_over), join) {
            (Some(agent), _) => {
                let advertised = |host| {
                    effects.addresses.listed(host).filter(|_| !agent.session.knows_given_address_only())
                };
                let address = |host| {
                    advertised(host).map_or(self.life.address_of(host, effects), |foreign| foreign.address)
                };
                let managers = agent.session.known_managers().into_iter();
                managers.map(|host| format!("{}:{}", address(host), MANAGER_PORT)).collect()
            }
            (None, Some(join)) => vec![join.address.clone()],
            (None, None) => Vec::new(),
        };
        EngineInfo {
            state: if self.life.has_failed() && !self.life.is_locked() {
                LocalState::Error
            } else {
                self.local_state()
            },
            error: self.life.phase.error().map(str::to_owned),
            node: self.identity().filter(|_| !is_over).map(|identity| identity.node),
            control_available: self.manager_serves(),
            address: self.life.advertised_address(effects),
            managers,
            description: describe(self.life.host_setup(self.life.host)),
            live_restore: self.life.live_restores(),
            running,
            stopped: containers.len() - running,
        }
    }
}
