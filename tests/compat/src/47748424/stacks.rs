//! The public items that this release adds to `stacks`. Written by `pin_api.py`; never change it.
use stacks::limits::TEMPLATE_STEPS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::TEMPLATE_STEPS; } };
use stacks::limits::REPEATED_ENTRIES as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::REPEATED_ENTRIES; } };
use stacks::limits::FAST_FORWARD_REQUESTS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::FAST_FORWARD_REQUESTS; } };
use stacks::limits::RATE_POINTS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::RATE_POINTS; } };
const _: () = { fn f(a0: &stacks::Stack) { let _: Vec<String> = <stacks::Stack>::images(a0); } };
const _: () = { fn f(a0: &stacks::Stack, a1: &str, a2: &str) { let _: bool = <stacks::Stack>::is_from_shared_env_file(a0, a1, a2); } };
