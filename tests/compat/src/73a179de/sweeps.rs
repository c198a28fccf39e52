//! The public items that this release adds to `sweeps`. Written by `pin_api.py`; never change it.
const _: () = { fn f(a0: &sweeps::Shortfall) { let _: serde_json::Value = <sweeps::Shortfall>::to_json(a0); } };
const _: () = { fn f(v: &sweeps::Sizing) { let sweeps::Sizing { availability: f0, without_data: f1, without_some_data: f2, without_proxy: f3, .. } = v; let _: &sweeps::Availability = f0; let _: &Vec<String> = f1; let _: &Vec<String> = f2; let _: &Vec<String> = f3; } };
const _: () = { fn f(a0: &sweeps::Survival) { let _: serde_json::Value = <sweeps::Survival>::to_json(a0); } };
// Programs cannot name the arguments of <sweeps::Survival>::keeping.
const _: () = { fn f(a0: &sweeps::Survival, a1: &str, a2: &scenarios::Scenario) { let _: _ = <sweeps::Survival>::witnesses(a0, a1, a2); } };
// Programs cannot name the arguments of <sweeps::Sweep>::with_variants.
