//! The program for [`fuzz::format`].
#![no_main]

libfuzzer_sys::fuzz_target!(|input: &[u8]| fuzz::format(input));
