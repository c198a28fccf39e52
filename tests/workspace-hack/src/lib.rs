//! Has no code. Cargo unifies the features of all default members, so this crate gives the libraries of `cargo run` the
//! features that they have in `cargo test --workspace`, and they are built once. `cargo install` and pip do not see it.
