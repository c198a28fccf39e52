//! The public items that this release adds to `viewer`. Written by `pin_api.py`; never change it.
use viewer::first_run_in as _;
const _: () = { fn f(a0: viewer::RunSource<'_>, a1: &stacks::Client<'_>, a2: reports::locale::Locale) { let _: std::result::Result<String, scenarios::ScenarioErrors> = viewer::first_run_in(a0, a1, a2); } };
use viewer::report_of as _;
const _: () = { fn f(a0: viewer::RunSource<'_>) { let _: std::result::Result<String, scenarios::ScenarioErrors> = viewer::report_of(a0); } };
