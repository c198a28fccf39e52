//! The public items that this release adds to `viewer`. Written by `pin_api.py`; never change it.
use viewer::Sessions as _;
const _: () = { fn f(a0: &viewer::Sessions, a1: &str, a2: &stacks::Client<'_>) { let _: String = <viewer::Sessions>::answer(a0, a1, a2); } };
implements!(viewer::Sessions: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Default);
