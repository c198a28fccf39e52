//! The program for [`fuzz::dump`].
#![no_main]

libfuzzer_sys::fuzz_target!(|input: &[u8]| fuzz::dump(input));
