//! The `swarm-sim-conform` command: compares the simulation with recordings of the real system.
use std::error::Error;
use std::io::{ErrorKind, Write};
use std::ops::Range;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::{CommandFactory, Parser, ValueEnum};
use conformance::{engines, gossip, kubernetes, mesh, orchestration, proxy, scheduler, timelines};
use sim_core::kernel::random::seed_range;

/// Compare the simulation with recordings of the real system.
#[derive(Debug, Parser)]
#[command(name = "swarm-sim conform", bin_name = "swarm-sim conform", version, arg_required_else_help = true)]
struct Arguments {
    /// The set that the recordings belong to.
    #[arg(value_enum)]
    set: RecordingSet,
    /// Recording files, or folders of them.
    #[arg(value_name = "PATH", required = true)]
    paths: Vec<PathBuf>,
    /// Seeds for everything that is random in the real system: 0..50 is fifty seeds.
    #[arg(long, value_name = "A..B", value_parser = seed_range)]
    seeds: Option<Range<u64>>,
}

/// A set of recordings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum RecordingSet {
    /// Decisions of the real scheduler.
    Scheduler,
    /// Decisions of the real orchestrators.
    Orchestration,
    /// Timelines of real clusters.
    Timelines,
    /// Gossip between real engines.
    Gossip,
    /// What real engines do when hosts, engines and containers fail.
    Engines,
    /// Requests through the routing mesh of real engines.
    Mesh,
    /// Requests through a real Traefik, and stacks on real engines.
    Proxy,
    /// What the docker client makes of stack files.
    Stacks,
    /// Decisions and whole runs of the real control plane of Kubernetes.
    Kubernetes,
}

fn main() -> ExitCode {
    let (text, passed) = match compare(Arguments::parse()) {
        Ok(report) => report,
        Err(error) => {
            eprintln!("error: {error}\nhelp: each path must be a recording of this set, or a folder of them");
            return ExitCode::from(2);
        }
    };
    let mut stdout = std::io::stdout().lock();
    match stdout.write_all(text.as_bytes()).and_then(|()| stdout.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            eprintln!("error: cannot write standard output: {error}");
            ExitCode::from(2)
        }
        // A closed pipe does not change the verdict.
        Ok(()) | Err(_) => ExitCode::from(u8::from(!passed)),
    }
}

/// The report, and whether everything that was compared agrees.
fn compare(Arguments { set, paths, seeds }: Arguments) -> Result<(String, bool), Box<dyn Error>> {
    Ok(match set {
        RecordingSet::Scheduler => {
            let report = scheduler::run(&paths, &scheduler::CaseOptions { seeds })?;
            (report.to_string(), report.passed())
        }
        RecordingSet::Orchestration => {
            let report = orchestration::run(&paths, &orchestration::CaseOptions { seeds })?;
            (report.to_string(), report.passed())
        }
        RecordingSet::Timelines => {
            let standard = timelines::TimelineOptions::default();
            let options = seeds.map_or(standard, |seeds| timelines::TimelineOptions { seeds });
            let report = timelines::run(&paths, &options)?;
            (report.text(), report.passed())
        }
        RecordingSet::Gossip => {
            let all = gossip::GossipOptions::all();
            let options = gossip::GossipOptions { seeds: seeds.unwrap_or(all.seeds.clone()), ..all };
            let report = gossip::run(&paths, &options)?;
            (report.text(), report.passed())
        }
        RecordingSet::Engines => {
            let standard = engines::EngineOptions::default();
            let options = seeds.map_or(standard, |seeds| engines::EngineOptions { seeds });
            let report = engines::run(&paths, &options)?;
            (report.text(), report.passed())
        }
        RecordingSet::Mesh => {
            let mut options = mesh::MeshOptions::default();
            options.seeds = seeds.unwrap_or(options.seeds);
            let report = mesh::run(&paths, &options)?;
            (report.text(), report.passed())
        }
        RecordingSet::Proxy => {
            let report = proxy::run_with_seeds(&paths, &seeds.unwrap_or(0..1))?;
            (report.text(), report.passed())
        }
        RecordingSet::Kubernetes => {
            let mut options = kubernetes::KubernetesOptions::default();
            options.seeds = seeds.unwrap_or(options.seeds);
            let report = kubernetes::run(&paths, &options)?;
            (report.text(), report.passed())
        }
        RecordingSet::Stacks => {
            if seeds.is_some() {
                let problem = "nothing about stack files is random: leave out --seeds";
                Arguments::command().error(clap::error::ErrorKind::ArgumentConflict, problem).exit();
            }
            let mut verdicts = Vec::new();
            for path in &paths {
                verdicts.extend(stacks::conform::conform(path)?);
            }
            let agree = verdicts.iter().filter(|verdict| verdict.differences.is_empty()).count();
            let lines: String = verdicts.iter().map(ToString::to_string).collect();
            (format!("{lines}\n{agree} of {} agree\n", verdicts.len()), agree == verdicts.len())
        }
    })
}
