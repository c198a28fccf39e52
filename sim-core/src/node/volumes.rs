//! The engine's answers to `docker volume` (spec volumes 1).
use super::SwarmNode;
use super::requests::EngineAnswer;
use crate::client::{EngineError, prune_filter};
use crate::protocol::{Effects, EngineResponse, VolumeRequest};
use crate::volumes::VolumeSite;

impl SwarmNode {
    pub(super) fn volume_request(&self, request: &VolumeRequest, effects: &mut Effects) -> EngineAnswer {
        let (setup, host) = (&*self.life.setup, self.life.host);
        let site = VolumeSite { setup, host, seed: self.life.seed, now: effects.now() };
        let name = match request {
            VolumeRequest::List => {
                return Ok(EngineResponse::Volumes(effects.volumes.on_host(host, setup).cloned().collect()));
            }
            VolumeRequest::Prune(filters) => {
                let is_chosen = prune_filter(filters)?;
                return Ok(EngineResponse::Pruned(
                    effects.change_volumes(|volumes| volumes.prune(is_chosen, site)),
                ));
            }
            VolumeRequest::Create(spec) => effects.change_volumes(|volumes| volumes.create(spec, site)),
            VolumeRequest::Remove { name, force } => {
                effects.change_volumes(|volumes| volumes.remove(name, *force, site)).map(|()| name.clone())
            }
        };
        name.map(EngineResponse::Done).map_err(|error| EngineError::from(&error).into())
    }
}
