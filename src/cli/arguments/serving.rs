//! Arguments of `open`, `serve` and `ctl`.
use std::net::SocketAddr;
use std::path::PathBuf;

use clap::{Args, ValueHint};

use super::{TiesArgument, whole_number};

#[derive(Args, Debug)]
pub(crate) struct OpenArguments {
    /// Scenario file, stack file, built-in scenario, `reconciliation` for the essay, or - for standard input [default: an empty playground]
    #[arg(value_name = "SCENARIO", value_hint = ValueHint::FilePath)]
    pub(crate) file: Option<String>,
    /// Read the file as a stack file, even if it is not recognized as one
    #[arg(long, requires = "file")]
    pub(crate) stack: bool,
    #[command(flatten)]
    pub(crate) ties: TiesArgument,
    /// Language of the web UI [default: from the environment variable LANG, or else from the browser]
    #[arg(long, value_parser = crate::language::parser())]
    pub(crate) lang: Option<reports::locale::Locale>,
    /// Port on localhost, open to all users of this machine [default: the first free one from 23770]
    #[arg(long, value_name = "N", value_parser = whole_number(1, u16::MAX))]
    pub(crate) port: Option<u16>,
    /// Print the URL, and do not open a browser
    #[arg(long)]
    pub(crate) no_browser: bool,
}

#[derive(Args, Debug)]
pub(crate) struct ServeArguments {
    /// Scenario file, stack file or built-in scenario to begin with [default: a new cluster]
    #[arg(value_name = "SCENARIO", value_hint = ValueHint::FilePath, conflicts_with_all = ["managers", "workers"])]
    pub(crate) file: Option<String>,
    /// Number of managers
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = whole_number(1, 99_u16))]
    pub(crate) managers: u16,
    /// Number of workers
    #[arg(long, value_name = "N", default_value_t = 5, value_parser = whole_number(0, 10_000_u16))]
    pub(crate) workers: u16,
    #[command(flatten)]
    pub(crate) ties: TiesArgument,
    /// Simulated seconds per real second; with 0, time passes only with `ctl run` and for clients that wait
    #[arg(long, value_name = "N", default_value_t = 1.0, value_parser = speed)]
    pub(crate) speed: f64,
    /// Port on localhost for the first manager and the web UI, open to all users of this machine [default: a free port that needs a token]
    #[arg(long, value_name = "N", value_parser = whole_number(1, u16::MAX))]
    pub(crate) port: Option<u16>,
    /// New folder for the Unix sockets of all hosts [default: a temporary folder]
    #[arg(long, value_hint = ValueHint::DirPath, value_name = "DIR")]
    pub(crate) sockets: Option<PathBuf>,
    /// Listen on this address instead of localhost, such as 0.0.0.0:2376
    #[arg(long, value_name = "ADDRESS:PORT", conflicts_with = "port")]
    pub(crate) address: Option<SocketAddr>,
    #[command(flatten)]
    pub(crate) tls: TlsArguments,
}

// The flags that docker's own daemon has for TLS.
#[derive(Args, Debug)]
pub(crate) struct TlsArguments {
    /// Use TLS on the port
    #[arg(long)]
    pub(crate) tls: bool,
    /// Use TLS, and require client certificates
    #[arg(long)]
    pub(crate) tlsverify: bool,
    /// CA certificates for verifying clients [default: ~/.docker/ca.pem]
    #[arg(long, value_name = "FILE")]
    pub(crate) tlscacert: Option<PathBuf>,
    /// Certificate of the server [default: ~/.docker/cert.pem]
    #[arg(long, value_name = "FILE")]
    pub(crate) tlscert: Option<PathBuf>,
    /// Private key of the server [default: ~/.docker/key.pem]
    #[arg(long, value_name = "FILE")]
    pub(crate) tlskey: Option<PathBuf>,
}

#[derive(Args, Debug)]
pub(crate) struct ControlArguments {
    /// A command with its arguments, for the cluster at DOCKER_HOST
    #[arg(value_name = "COMMAND", required = true, trailing_var_arg = true, allow_hyphen_values = true)]
    pub(crate) words: Vec<String>,
}

fn speed(text: &str) -> Result<f64, String> {
    let speed = text.parse().ok().filter(|speed| (0.0..=1e6).contains(speed));
    speed.ok_or_else(|| "expected a number from 0 to 1000000, such as 60".to_owned())
}
