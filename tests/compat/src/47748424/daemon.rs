//! The public items that this release adds to `daemon`. Written by `pin_api.py`; never change it.
const _: () = { fn f(a0: &daemon::Session, a1: &str) { let _: daemon::Response = <daemon::Session>::measure(a0, a1); } };
