//! All tests of this crate, as one test program, which builds faster than many.
mod deployments;
mod errors;
mod properties;
mod recorded;
