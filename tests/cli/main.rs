//! Tests of the program, as its users call it. They are one test program, which builds faster than many.
#[cfg(unix)]
mod action;
mod audit;
mod common;
mod data;
mod docs;
mod dump;
mod explain;
mod exports;
mod files;
#[cfg(unix)]
mod fix;
mod help;
mod known_images;
mod library;
mod limits;
mod list;
mod losses;
mod new;
mod news;
mod open;
mod plan;
mod plan_inputs;
mod public_reports;
mod released;
mod run;
mod serve;
mod serve_pacing;
mod shell;
mod stack_files;
mod storm;
mod story;
mod sweep;
mod test;
mod ties;
mod traefik;
mod why;
