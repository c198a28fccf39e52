//! What the flags of docker and of common programs take as their values.

/// Docker's flags whose values are `NAME=VALUE` with any name, without `-add`.
pub(crate) const PAIR_FLAGS: [&str; 11] = [
    "-e",
    "--env",
    "-l",
    "--label",
    "--container-label",
    "-o",
    "--opt",
    "--log-opt",
    "--sysctl",
    "--build-arg",
    "--set",
];
/// Docker's flags whose values are command lines.
pub(crate) const COMMAND_FLAGS: [&str; 3] = ["--args", "--entrypoint", "--health-cmd"];
/// Docker's flags with a word for credentials that only refer to one.
pub(crate) const REFERENCE_FLAGS: [&str; 7] = [
    "--secret",
    "--secret-rm",
    "--credential-spec",
    "--with-registry-auth",
    "--tlskey",
    "--ca-key",
    "--detach-keys",
];
/// The flags without a value that commonly precede an image.
pub(crate) const SWITCHES: [&str; 17] = [
    "-d",
    "-i",
    "-t",
    "-q",
    "-it",
    "-ti",
    "-itd",
    "-dit",
    "--detach",
    "--quiet",
    "--init",
    "--rm",
    "--tty",
    "--read-only",
    "--no-healthcheck",
    "--no-resolve-image",
    "--with-registry-auth",
];
/// Programs, and their short flags for a password.
pub(crate) const PASSWORD_FLAGS: [(&str, &str); 11] = [
    ("login", "-p"),
    ("mysql", "-p"),
    ("mariadb", "-p"),
    ("mongo", "-p"),
    ("cqlsh", "-p"),
    ("sqlcmd", "-P"),
    ("ldap", "-w"),
    ("sshpass", "-p"),
    ("redis-cli", "-a"),
    ("valkey-cli", "-a"),
    ("mosquitto_", "-P"),
];
