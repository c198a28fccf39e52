//! Names of earlier versions, kept so that existing programs still compile.
pub use crate::Placeholders as StandIns;
