//! Stack files become a scenario: the cluster that they need, their images, their requests, and a first deployment.
//!
//! [`inputs`] reads the files, with a dump if there is one, and assumes what neither says. [`trial`] runs the deployment.
//! [`scenario`] writes a scenario file whose times come from such a run. The crate `plans` judges the same runs.
#![expect(
    missing_docs,
    reason = "much is public only for the crate `plans`, and plain fields say what they are"
)]

pub mod assumption;
pub mod dump;
pub mod error;
pub mod fields;
pub mod inputs;
pub mod scenario;
pub mod specs;
pub mod trial;
pub mod words;
