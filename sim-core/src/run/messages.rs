//! Turns on the capture of messages.
use super::Simulation;
use crate::protocol::capture::RpcCapture;

/// Like [`Simulation::start_capture`], and also captures every message between agents and managers. Each heartbeat is
/// then an event of its own, which suits short runs of small clusters.
pub fn capture_messages(simulation: &mut Simulation) {
    simulation.start_capture();
    let capture = simulation.effects.capture.as_deref_mut().expect("the capture has started");
    capture.rpc = Some(RpcCapture::default());
}
