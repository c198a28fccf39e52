//! Compares the simulation with recordings of the real system.
//!
//! Each set of recordings has a module: a reader of its cases, a replay on the simulation, and a comparison
//! that checks only what the recording marks as stable. The command line prints the reports.
mod cases;
mod distributions;
pub mod engines;
pub mod gossip;
pub mod kubernetes;
pub mod mesh;
pub mod objects;
pub mod orchestration;
pub mod proxy;
mod recordings;
pub mod report;
mod scenario;
pub mod scheduler;
pub mod timelines;

pub use self::recordings::RecordingError;
