//! The program for [`fuzz::command_line`].
#![no_main]

libfuzzer_sys::fuzz_target!(|input: &[u8]| fuzz::command_line(input));
