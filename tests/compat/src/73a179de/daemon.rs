//! The public items that this release adds to `daemon`. Written by `pin_api.py`; never change it.
const _: () = { fn f(a0: &mut daemon::Request) { let _: () = <daemon::Request>::note_credentials(a0); } };
