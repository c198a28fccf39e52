//! Reads stack files as the docker client does, and converts them into the requests of `docker stack deploy`.
//!
//! The reference is the docker client 28.2.2: the same files give the same networks, secrets, configs and services, or
//! the same error. A [`Client`] provides the files and the environment.
pub mod api;
mod client;
mod compat;
mod compose;
pub mod conform;
mod convert;
mod deploy;
mod env_file;
mod error;
mod go;
mod image;
mod interpolate;
pub mod limits;
mod load;
mod networking;
mod placeholders;
mod ports;
mod printer;
mod schema;
mod source;
mod stack;
pub mod syntax;
mod timestamp;
pub mod units;
mod value;
mod yaml;

pub use client::{Client, FileError};
pub use compat::*;
pub use convert::{IMAGE_LABEL, STACK_LABEL};
pub use deploy::{
    DeployOptions, Deployment, Existing, ExistingNetwork, ExistingObject, Request, ResolveImage, Step, remove,
};
pub use docker_api::{Nanoseconds, Version};
pub use error::{DetailedError, ErrorDetail, ErrorKind, Location, StackError};
pub use load::StackFile;
pub use networking::{BoundPort, IgnoredNetworking};
pub use placeholders::{Place, Placeholders};
pub use stack::{Objects, Stack};
pub use timestamp::Timestamp;
