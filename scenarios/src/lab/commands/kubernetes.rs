//! `kubernetes`: the session so far under both systems, and the settings that only Kubernetes has.
use side_by_side::{Comparison, End, Settings};
use sim_core::kernel::SimTime;
use sim_core::model::Setup;

use super::super::job::{Job, Outcome};
use crate::{resolve, suggest};

/// What can follow `kubernetes`.
pub(in crate::lab) const WORDS: [&str; 7] =
    ["--details", "why", "reset", "toleration:", "min_ready:", "budget:", "pre_stop:"];
const USAGE: &str = "kubernetes [--details | why NAME | reset | toleration: 30s | min_ready: 10s | pre_stop: 5s | budget: { max_unavailable: 1 }]";
/// A transcript is the same in every terminal. This is wide enough for two columns.
const COLUMNS: usize = 100;

pub(super) fn kubernetes(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    if !job.has_whole_past() {
        let code = job.fail("kubernetes: not available in a served cluster");
        job.note("shell-kubernetes-served", &[]);
        return Ok(code);
    }
    match arguments {
        [] | ["--details"] => {
            let text = compare(job).with_details(!arguments.is_empty()).text(COLUMNS).to_string();
            job.print(text.trim_start_matches('\n'));
        }
        ["why", name] => return Ok(why(job, name)),
        ["reset"] => set(job, Settings::default()),
        [first, ..] if first.contains(':') => {
            let changed = resolve::kubernetes::changed(settings(job), &arguments.join(" "));
            let changed = changed.map_err(|errors| job.reject("kubernetes", &errors))?;
            set(job, changed);
        }
        _ => return job.usage(USAGE),
    }
    Ok(0)
}

fn settings(job: &Job<'_>) -> Settings {
    job.shell.kubernetes.unwrap_or_else(|| job.view().setup().kubernetes)
}

fn set(job: &mut Job<'_>, settings: Settings) {
    job.shell.kubernetes = Some(settings);
    match settings.keys().join(", ") {
        keys if keys.is_empty() => job.note("shell-kubernetes-defaults", &[]),
        keys => job.note("shell-kubernetes-settings", &[("settings", &keys)]),
    }
}

/// Compares the session so far under both systems. A fork runs on until Kubernetes has settled; the session's clock stands still.
fn compare(job: &Job<'_>) -> Comparison {
    let mut setup = Setup { until: job.now(), ..job.view().setup().clone() };
    setup.changed_kubernetes = Some(settings(job));
    let record = |until: SimTime| {
        let mut copy = job.cluster().fork();
        copy.run_for(until.since(copy.now()));
        copy.recording()
    };
    let end = End::WhenSettled.time(&setup, &job.cluster().recording(), record);
    Comparison::new(&setup, &record(end), End::WhenSettled)
}

fn why(job: &mut Job<'_>, name: &str) -> u8 {
    let comparison = compare(job).with_details(true);
    match comparison.why(name) {
        Ok(explanation) => {
            job.print(&format!("{}\n{}", explanation.text(COLUMNS), comparison.notes(COLUMNS)));
            0
        }
        Err(unknown) => {
            let code = job.fail(&format!("kubernetes: no pod, workload or node is called `{name}`"));
            let help = suggest::help(name, unknown.known.iter().map(String::as_str), "names");
            let (kind, names) =
                super::faults::offered(name, unknown.known.iter().map(String::as_str).collect());
            job.note("shell-hint", &[("hint", &help), ("kind", kind), ("names", &names)]);
            code
        }
    }
}
