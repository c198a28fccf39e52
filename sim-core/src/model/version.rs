//! The release of Docker whose behaviour is simulated. Every engine and every client reports it.

/// The version of the engine and of the client.
pub const ENGINE_VERSION: &str = "29.7.2";
/// The newest version of the Engine API that this release supports.
pub const API_VERSION: &str = "1.55";
/// The oldest version of the Engine API that this release supports by default.
pub const MIN_API_VERSION: &str = "1.40";
/// The version of Go that this release is built with.
pub const GO_VERSION: &str = "go1.26.6";
