//! Reads stack files as the docker client does, and converts them into the requests of `docker stack deploy`.
//!
//! The reference is the docker client 28.2.2: the same files give the same networks, secrets, configs and services, or
//! the same error. A [`Client`] provides the files and the environment.
#[doc(hidden)]
pub mod api;
mod client;
mod compat;
mod compose;
#[doc(hidden)]
pub mod conform;
mod convert;
mod deploy;
mod dotenv;
mod env_file;
mod error;
mod go;
mod image;
mod interpolate;
pub mod limits;
mod load;
mod networking;
mod paths;
mod placeholders;
mod ports;
mod preprocessed;
mod printer;
mod schema;
mod secret_errors;
mod source;
mod stack;
#[doc(hidden)]
pub mod syntax;
mod timestamp;
#[doc(hidden)]
pub mod units;
mod value;
mod yaml;

pub use client::{Client, FileError};
#[doc(hidden)]
pub use {
    compat::*,
    convert::{IMAGE_LABEL, STACK_LABEL},
    deploy::{
        DeployOptions, Deployment, Existing, ExistingNetwork, ExistingObject, Request, ResolveImage, Step,
        remove,
    },
    docker_api::{Nanoseconds, Version},
    error::{DetailedError, ErrorDetail, ErrorKind, Location, StackError},
    load::StackFile,
    networking::{BoundPort, IgnoredNetworking},
    placeholders::{Place, Placeholders},
    stack::{Objects, Stack},
    timestamp::Timestamp,
};

/// What only the other crates of the workspace need. It is not a part of the stable API.
#[doc(hidden)]
pub mod internal {
    pub use crate::client::environment_variables;
    pub use crate::dotenv::{Dotenv, InvalidLine, UnsetVariable};
    pub use crate::error::Hint;
    pub use crate::go::{bytes_per, nanos_per};
    pub use crate::interpolate::{Variables, substitute};
    pub use crate::paths::{local_path_of_mount, path_text, simplified_path};
}
