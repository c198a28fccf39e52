//! Reads stack files as the docker client does, and converts them into the requests of `docker stack deploy`.
//!
//! The reference is the docker client 28.2.2: the same files give the same networks, secrets, configs and services, or
//! the same error. A [`Client`] provides the files and the environment.
pub mod client;
mod compose;
pub mod conform;
mod convert;
mod deploy;
pub mod dotenv;
mod env_file;
pub mod error;
pub mod go;
mod image;
pub mod interpolate;
pub mod limits;
mod load;
mod networking;
pub mod paths;
mod placeholders;
mod ports;
mod preprocessed;
mod printer;
mod schema;
mod secret_errors;
mod source;
mod stack;
pub mod syntax;
mod timestamp;
pub mod units;
mod value;
mod yaml;

pub use client::{Client, FileError};
pub use convert::{IMAGE_LABEL, STACK_LABEL};
pub use deploy::{
    DeployOptions, Deployment, Existing, ExistingNetwork, ExistingObject, Request, ResolveImage, Step, remove,
};
pub use docker_api::{Nanoseconds, Version};
pub use error::{ErrorDetail, ErrorKind, Location, StackError};
pub use load::StackFile;
pub use networking::{BoundPort, IgnoredNetworking};
pub use placeholders::{Place, Placeholders};
pub use stack::{Objects, Stack};
pub use timestamp::Timestamp;
