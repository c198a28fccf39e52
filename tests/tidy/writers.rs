//! All output of the program passes through the two places that mask secrets and protect files.
use crate::sources::sources;

/// What changes a file or prints without these places.
const DIRECT_WRITES: [&str; 17] = [
    "fs::write",
    "fs::copy",
    "fs::rename",
    "fs::hard_link",
    "fs::remove_file",
    "fs::remove_dir",
    "File::create",
    "File::options",
    "OpenOptions",
    "print!(",
    "println!(",
    "dbg!(",
    "stdout().lock()",
    "stderr().lock()",
    "stdout().write",
    "stderr().write",
    "anstream::",
];

/// The two places, and the files that write only into temporary folders or a namespace of their own.
const ALLOWED: [&str; 7] = [
    "src/cli/output.rs",
    "src/cli/files",
    "src/cli/children/namespace.rs",
    "src/cli/commands/plan/checkout.rs",
    "src/cli/controllers/command.rs",
    "src/cli/controllers/sockets.rs",
    "src/cli/editor.rs",
];

#[test]
fn no_command_writes_a_file_or_prints_by_itself() {
    let mut found = Vec::new();
    for folder in ["src/cli", "reports", "scenarios", "tools"] {
        for source in sources(folder, ".rs") {
            let is_allowed = ALLOWED.iter().any(|allowed| source.path.starts_with(allowed));
            if is_allowed || source.path.ends_with("build.rs") {
                continue;
            }
            let code = source.code();
            let used = DIRECT_WRITES.iter().filter(|call| has_call(&code, call));
            found.extend(used.map(|call| format!("{}: {call}", source.path.display())));
        }
    }
    assert!(found.is_empty(), "use `output` or a `files::Transaction`:\n{}", found.join("\n"));
}

/// `NewFile::create` is no call of `File::create`.
fn has_call(code: &str, call: &str) -> bool {
    let continues_name = |at: usize| call.starts_with("File") && code[..at].ends_with(char::is_alphabetic);
    code.match_indices(call).any(|(at, _)| !continues_name(at))
}
