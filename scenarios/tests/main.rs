//! All tests of this crate, as one test program, which builds faster than many.
mod api_round_trip;
mod cluster;
mod control_plane;
mod docs;
mod errors;
mod event_order;
mod flag_effects;
mod good;
mod option_values;
mod placement;
mod placement_flags;
mod robustness;
mod runner;
mod storm;
mod traffic;
mod update_flags;
mod wedge;
