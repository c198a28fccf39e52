//! The public items that this release adds to `reports`. Written by `pin_api.py`; never change it.
use reports::phrases::joined as _;
const _: () = { fn f<S: AsRef<str>>(a0: &[S], a1: &str) { let _: String = reports::phrases::joined(a0, a1); } };
const _: () = { fn f<'a>(a0: &reports::Answer<'a>) { let _: &[String] = <reports::Answer<'a>>::conclusions(a0); } };
const _: () = { fn f(a0: reports::LossCounts, a1: reports::LossCounts) { let _: reports::LossCounts = <reports::LossCounts>::or_else(a0, a1); } };
