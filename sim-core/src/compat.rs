//! The released forms of set-ups, faults and facts.
mod commands;
pub mod events;
pub mod faults;
pub mod notes;
pub mod setup;
mod templates;
