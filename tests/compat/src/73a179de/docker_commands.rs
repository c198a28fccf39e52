//! The public items that this release adds to `docker_commands`. Written by `pin_api.py`; never change it.
use docker_commands::api::convert::stack as _;
const _: () = { fn f(a0: &str, a1: stacks::Objects) { let _: std::result::Result<sim_core::model::command::StackDeploy, String> = docker_commands::api::convert::stack(a0, a1); } };
use docker_commands::api::convert::RESOLVE_IMAGE as _;
const _: () = { fn f() { let _: [(&str, sim_core::model::command::ResolveImage); 3] = docker_commands::api::convert::RESOLVE_IMAGE; } };
use docker_commands::api::convert::resolve_image as _;
const _: () = { fn f(a0: &str) { let _: std::result::Result<sim_core::model::command::ResolveImage, &'static str> = docker_commands::api::convert::resolve_image(a0); } };
use docker_commands::suggest::listed as _;
const _: () = { fn f(a0: &[&str]) { let _: String = docker_commands::suggest::listed(a0); } };
const _: () = { fn f(v: &docker_commands::CommandError) { let docker_commands::CommandError { problem: f0, part: f1, help: f2, hint: f3, .. } = v; let _: &docker_commands::CommandProblem = f0; let _: &String = f1; let _: &String = f2; let _: &Option<Box<_>> = f3; } };
use docker_commands::placeholder as _;
const _: () = { fn f(a0: &[String]) { let _: Option<docker_commands::CommandError> = docker_commands::placeholder(a0); } };
