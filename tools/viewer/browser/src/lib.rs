//! The engine for a browser tab, as a WebAssembly module.
//!
//! A worker of the page writes a question into the memory at [`question`], calls [`answer`], and reads the answer at
//! [`text`]. Questions and answers are those of `viewer::Sessions`. If the module traps, the worker starts another one.
use std::cell::RefCell;

use stacks::Client;
use viewer::Sessions;

thread_local! {
    /// The question, and then its answer.
    static TEXT: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
    static SESSIONS: Sessions = Sessions::default();
}

/// Makes room for a question of this many bytes, and returns its address.
#[expect(unsafe_code, reason = "the page calls it by this name")]
#[unsafe(no_mangle)]
pub extern "C" fn question(length: usize) -> *mut u8 {
    TEXT.with_borrow_mut(|text| {
        text.clear();
        text.resize(length, 0);
        text.as_mut_ptr()
    })
}

/// Answers the question, and returns the length of the answer in bytes.
#[expect(unsafe_code, reason = "the page calls it by this name")]
#[unsafe(no_mangle)]
pub extern "C" fn answer() -> usize {
    // The terminal of the page shows what its user has typed, on that user's own screen.
    masking::reveal();
    TEXT.with_borrow_mut(|text| {
        let question = String::from_utf8_lossy(text).into_owned();
        *text = SESSIONS.with(|sessions| sessions.answer(&question, &Client::without_files())).into_bytes();
        text.len()
    })
}

/// The address of the answer.
#[expect(unsafe_code, reason = "the page calls it by this name")]
#[unsafe(no_mangle)]
pub extern "C" fn text() -> *const u8 {
    TEXT.with_borrow(|text| text.as_ptr())
}
