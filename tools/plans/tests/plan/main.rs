//! Plans of deployments: the accidents that they are to prevent, and how they read.
mod accidents;
mod output;
mod rules;
mod world;
