//! The public items that this release adds to `stacks`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
const _: () = { fn f(v: &stacks::limits::Limit) { let stacks::limits::Limit { what: f0, max: f1, help: f2, name: f3, .. } = v; let _: &&'static str = f0; let _: &u64 = f1; let _: &&'static str = f2; let _: &&'static str = f3; } };
use stacks::limits::RENDERED_COMMIT as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::RENDERED_COMMIT; } };
use stacks::limits::VAGRANTFILE_STEPS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::VAGRANTFILE_STEPS; } };
use stacks::limits::VAGRANTFILE_RANGE as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::VAGRANTFILE_RANGE; } };
use stacks::limits::SHELL_SCRIPT as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SHELL_SCRIPT; } };
use stacks::limits::SOLUTION_TASKS as _;
const _: () = { fn f() { let _: stacks::limits::Limit = stacks::limits::SOLUTION_TASKS; } };
const _: () = { fn f(v: &stacks::DetailedError) { let stacks::DetailedError { error: f0, detail: f1, hint: f2, .. } = v; let _: &stacks::StackError = f0; let _: &Option<stacks::ErrorDetail> = f1; let _: &Option<Box<_>> = f2; } };
use stacks::Placeholders as _;
impl stacks::Placeholders for Own {
    fn variable(self: &Self, _: &str, _: &str) -> String { loop {} }
    fn fit(self: &Self, _: &stacks::Place<'_>, _: &str) -> Option<String> { loop {} }
}
const _: () = { trait Has<'x, 'de>: serde::Deserialize<'de> where stacks::Objects: Default {} impl<'x, 'de> Has<'x, 'de> for stacks::Objects where stacks::Objects: Default {} };
const _: () = { fn f(a0: &[stacks::StackFile], a1: &stacks::Client<'_>, a2: Option<&dyn stacks::Placeholders>) { let _: std::result::Result<stacks::Stack, stacks::DetailedError> = <stacks::Stack>::read_with(a0, a1, a2); } };
const _: () = { fn f(a0: &stacks::Stack, a1: &str) { let _: serde_json::Map<String, serde_json::Value> = <stacks::Stack>::extension(a0, a1); } };
const _: () = { fn f(a0: &stacks::Stack, a1: &[&str]) { let _: bool = <stacks::Stack>::has_value(a0, a1); } };
