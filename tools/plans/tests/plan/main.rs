//! Plans of deployments: the accidents that they are to prevent, and how they read.
mod accidents;
mod advice;
mod output;
mod rules;
mod world;
