//! Tests of the program, as its users call it. They are one test program, which builds faster than many.
mod common;
mod explain;
mod exports;
mod help;
mod library;
mod losses;
mod open;
mod plan;
mod run;
mod serve;
mod storm;
mod story;
mod sweep;
mod test;
mod why;
