//! The public items that this release adds to `sweeps`. Written by `pin_api.py`; never change it.
const _: () = { fn f(v: &sweeps::Sizing) { let sweeps::Sizing { by_service: f0, availability: f1, without_data: f2, without_some_data: f3, without_proxy: f4, .. } = v; let _: &Vec<(String, f64)> = f0; let _: &sweeps::Availability = f1; let _: &Vec<String> = f2; let _: &Vec<String> = f3; let _: &Vec<String> = f4; } };
const _: () = { fn f(a0: &sweeps::Survival) { let _: Vec<reports::document::Block> = <sweeps::Survival>::to_blocks(a0); } };
const _: () = { fn f(v: &sweeps::Sweep) { let sweeps::Sweep { label: f0, is_stack: f1, stack_flags: f2, vary: f3, .. } = v; let _: &String = f0; let _: &bool = f1; let _: &Vec<String> = f2; let _: &Vec<sweeps::Varied> = f3; } };
