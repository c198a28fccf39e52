//! The public items that this release adds to `docker_commands`. Written by `pin_api.py`; never change it.
const _: () = { fn f<'a>(a0: docker_commands::Surroundings<'a>, a1: bool) { let _: docker_commands::Surroundings<'a> = <docker_commands::Surroundings<'a>>::with_placeholders(a0, a1); } };
