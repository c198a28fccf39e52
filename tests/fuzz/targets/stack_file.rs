//! The program for [`fuzz::stack_file`].
#![no_main]

libfuzzer_sys::fuzz_target!(|input: &[u8]| fuzz::stack_file(input));
