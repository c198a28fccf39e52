//! Plans of deployments: the accidents that they are to prevent, and how they read.
mod accidents;
mod advice;
mod data;
mod fixes;
mod long;
mod one_sided;
mod output;
mod reach;
mod reading;
mod rules;
mod secrets;
mod settings;
mod traffic;
mod world;
