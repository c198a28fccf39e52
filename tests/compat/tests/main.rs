//! All tests of this crate, as one test program, which builds faster than many.
mod corrected;
mod program;
mod properties;
mod scenario_files;
