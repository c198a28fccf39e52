//! The shell language of the lab and of the commands of containers: a part of POSIX, with a few extensions of bash.
//!
//! The `parser` turns a text into the tree of `syntax`, and the `interpreter` runs that on a `Host`, which supplies all
//! commands but the `builtins`. Nothing runs on this machine. What is not supported is refused, not guessed.
//! For scripts that are only looked at, the parser also gives an `outline`.
//! `testdata/expressions.txt` has the cases, which the tests of `scenarios` run in both hosts.
mod host;
mod interpreter;
mod parser;
mod state;
mod syntax;

pub use self::host::{Host, MISUSE, Outcome, PathKind, Problem, Round, Stop, Work};
pub use self::interpreter::arithmetic::apply;
pub use self::interpreter::builtins::{BUILTINS, UTILITIES};
pub use self::interpreter::{call, captured, evaluate, in_subshell, print, run, with_environment};
pub use self::parser::outline::{Call, file_name, is_shell, outline, outline_of_check, script_at};
pub use self::parser::{DEPTH_MAX, LENGTH_MAX, SplitError, SyntaxError, first_lines, parse, split};
pub use self::state::{Dialect, Execution, Scope, Stream};
pub use self::syntax::{Script, assignment};
