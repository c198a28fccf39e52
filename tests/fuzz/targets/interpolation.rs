//! The program for [`fuzz::interpolation`].
#![no_main]

libfuzzer_sys::fuzz_target!(|input: &[u8]| fuzz::interpolation(input));
