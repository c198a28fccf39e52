//! All tests of this crate, as one test program, which builds faster than many.
mod cases;
mod emptiness;
mod engine_outputs;
mod engines;
mod kubernetes_runs;
mod mesh;
mod orchestration;
mod proxy_stacks;
mod proxy_traefik;
mod refusals;
mod scheduler;
