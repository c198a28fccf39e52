//! All tests of this crate, as one test program, which builds faster than many.
mod causes;
mod control_plane;
mod kube_proxy;
mod kubelet;
mod oracle;
mod properties;
mod script;
