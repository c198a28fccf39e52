//! The objects of the Docker Engine API as Rust types.
