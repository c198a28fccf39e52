//! The public items that this release adds to `side_by_side`. Written by `pin_api.py`; never change it.
const _: () = { fn f(v: &side_by_side::Value) { match v {
    side_by_side::Value::Count { 0: f0 } => { let _: &u64 = f0; }
    side_by_side::Value::Time { 0: f0 } => { let _: &sim_core::kernel::time::SimDuration = f0; }
    side_by_side::Value::PerNode { 0: f0 } => { let _: &Vec<u64> = f0; }
    side_by_side::Value::Unfinished {  } => {  }
    side_by_side::Value::Paused {  } => {  }
    side_by_side::Value::RolledBack {  } => {  }
    side_by_side::Value::NoUpdate {  } => {  }
    side_by_side::Value::NotSimulated {  } => {  }
    side_by_side::Value::NeverServed {  } => {  } _ => {}
} } };
const _: () = { fn f(v: &side_by_side::Settings) { let side_by_side::Settings { toleration: f0, min_ready: f1, budget: f2, pre_stop: f3, loses_counterpart: f4, .. } = v; let _: &Option<sim_core::kernel::time::SimDuration> = f0; let _: &Option<sim_core::kernel::time::SimDuration> = f1; let _: &Option<kubernetes::setup::Budget> = f2; let _: &Option<sim_core::kernel::time::SimDuration> = f3; let _: &bool = f4; } };
const _: () = { fn f(a0: &side_by_side::Comparison) { let _: Vec<String> = <side_by_side::Comparison>::lone_pulls(a0); } };
const _: () = { fn f<'a>(a0: &'a side_by_side::Comparison, a1: &'a side_by_side::Metric) { let _: Option<&'a str> = <side_by_side::Comparison>::hit_in_one(a0, a1); } };
const _: () = { fn f(a0: &side_by_side::Comparison, a1: usize) { let _: reports::Text = <side_by_side::Comparison>::assumptions(a0, a1); } };
const _: () = { fn f(a0: &side_by_side::Comparison) { let _: String = <side_by_side::Comparison>::verdict(a0); } };
const _: () = { fn f(a0: side_by_side::Comparison, a1: bool) { let _: side_by_side::Comparison = <side_by_side::Comparison>::with_details(a0, a1); } };
const _: () = { fn f(a0: side_by_side::Comparison, a1: sim_core::kernel::time::SimTime) { let _: side_by_side::Comparison = <side_by_side::Comparison>::rewound(a0, a1); } };
const _: () = { fn f(a0: &side_by_side::Comparison) { let _: Vec<String> = <side_by_side::Comparison>::withheld(a0); } };
