//! All tests of this crate, as one test program, which builds faster than many.
mod cluster;
mod control_plane;
mod docs;
mod errors;
mod event_order;
mod flag_effects;
mod good;
mod placement;
mod placement_flags;
mod robustness;
mod runner;
mod storm;
mod traffic;
mod update_flags;
mod wedge;
