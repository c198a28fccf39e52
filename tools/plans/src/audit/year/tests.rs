//! The availability of generated stacks: against theory, against the downtime of their services, against their audit, and with each
//! of its fixes.
//!
//! `STACKS=200` chooses the number of stacks.
use std::ops::Range;

use from_stack::trial::in_parallel;
use reports::analysis::leadership::Leadership;
use reports::analysis::sites::availability::{SiteImpact, SiteMeter};
use scenarios::budget::Meter;
use scenarios::runner::{self, NoRunObserver, RunOptions, RunOutcome};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::kernel::{SimTime, Stream};
use sim_core::model::Fault;
use sim_core::model::setup::Stimulus;
use stacks::{Client, StackFile};

use super::*;
use crate::audit::{AuditedStack, audit_of};
use crate::findings::Level;

const HOUR: u64 = 3_600;

fn seeds() -> Vec<u64> {
    (0..std::env::var("STACKS").map_or(4, |count| count.parse().expect("STACKS is a number"))).collect()
}

/// The year of a stack whose hosts are repaired after an hour.
fn year(stack: &Value, mtbf_hours: u64) -> Year {
    let files = [StackFile { name: "stack.yml".to_owned(), contents: format!("{stack:#}").into_bytes() }];
    let client = Client::without_files();
    let rates = FailureRates {
        mtbf: SimDuration::from_secs(mtbf_hours * HOUR),
        mttr: SimDuration::from_secs(HOUR),
        target: None,
    };
    let options = AuditOptions { workers: 4, ..AuditOptions::default() };
    Year::new(AuditTarget::Stacks(&[AuditedStack::new("shop", &files, &client)]), options, rates)
        .expect("the stack is valid")
}

fn options(seed: u64, hours: u64) -> ScenarioOptions {
    ScenarioOptions { seed: Some(seed), until: Some(SimTime::from_secs(hours * HOUR)), sets: Vec::new() }
}

fn run(year: &Year, options: &ScenarioOptions) -> RunOutcome {
    let scenario = Scenario::parse(&year.text(), "year.yaml", options).expect("the scenario is valid");
    runner::run(&scenario, RunOptions::default(), &mut NoRunObserver)
}

fn mean_and_error(values: &[f64]) -> (f64, f64) {
    let count = values.len() as f64;
    let mean = values.iter().sum::<f64>() / count;
    (mean, (values.iter().map(|value| (value - mean).powi(2)).sum::<f64>() / (count - 1.0) / count).sqrt())
}

/// A chain of global services, each of which runs on its own workers and needs the next.
fn chain(tiers: &[Range<u64>]) -> Value {
    let mut stack = json!({});
    for (index, workers) in tiers.iter().enumerate() {
        let others = (1..=4)
            .filter(|worker| !workers.contains(worker))
            .map(|worker| format!("node.hostname != worker-{worker}"));
        let constraints: Vec<String> = others.chain(["node.role == worker".to_owned()]).collect();
        stack["services"][format!("tier{index}")] = json!({
            "image": "shop/app:1",
            "depends_on": Vec::from_iter((index + 1 < tiers.len()).then(|| format!("tier{}", index + 1))),
            "deploy": { "mode": "global", "placement": { "constraints": constraints } },
        });
    }
    stack["services"]["tier0"]["ports"] = json!(["80:80"]);
    stack["x-swarm-sim"] =
        json!({ "managers": 3, "workers": ["worker-1", "worker-2", "worker-3", "worker-4"] });
    stack
}

/// The host and the second of each crash.
fn crashes(outcome: &RunOutcome) -> Vec<(String, u64)> {
    let setup = outcome.simulation.view().setup();
    let mut crashes = Vec::new();
    for entry in setup.timeline.iter().filter(|entry| entry.at < setup.until) {
        if let Stimulus::Fault(fault) = &entry.stimulus
            && let Fault::Crash { hosts } = &**fault
        {
            crashes.extend(
                hosts
                    .iter()
                    .map(|host| (setup.hosts[*host].name.clone(), entry.at.since(SimTime::ZERO).as_secs())),
            );
        }
    }
    crashes
}

#[test]
fn series_and_parallel_designs_match_their_closed_forms() {
    const HOURS: u64 = 50;
    let results = in_parallel(seeds(), Meter::SILENT, |seed| {
        let sizes = [&[1][..], &[1, 1], &[2], &[2, 1], &[1, 1, 1, 1], &[2, 2], &[1, 3]][seed as usize % 7];
        let mut tiers: Vec<Range<u64>> = Vec::new();
        for size in sizes {
            let first = tiers.last().map_or(1, |tier| tier.end);
            tiers.push(first..first + size);
        }
        let year = year(&chain(&tiers), 14);
        let outcome = run(&year, &options(seed, HOURS));
        let impact = &SiteMeter::new(&outcome.recording, outcome.simulation.view()).impacts()[0];
        let measured = impact.as_time(impact.lost()).as_secs();

        // On these very failures, the site is down while all workers of some tier are. Swarm adds the time to notice and to restart.
        let crashes = crashes(&outcome);
        let is_down = |worker: u64, second: u64| {
            crashes
                .iter()
                .any(|(host, at)| (*at..at + HOUR).contains(&second) && *host == format!("worker-{worker}"))
        };
        let seconds = (year.opening()..HOURS * HOUR).step_by(5);
        let least = 5 * seconds
            .filter(|second| tiers.iter().any(|tier| tier.clone().all(|worker| is_down(worker, *second))))
            .count() as u64;
        let most =
            least + 20 * crashes.len() as u64 + Leadership::of(&outcome.recording).without_leader.as_secs();
        assert!(
            (least..=most).contains(&(measured + 15)),
            "seed {seed}: {measured} s instead of {least} to {most} s"
        );

        let closed_form: f64 = sizes.iter().map(|size| 1.0 - (1.0_f64 / 15.0).powi(*size as i32)).product();
        (impact.availability().expect("it has users").to_f64() - closed_form, measured.saturating_sub(least))
    });
    let (differences, excesses): (Vec<f64>, Vec<u64>) = results.into_iter().unzip();
    let (mean, error) = mean_and_error(&differences);
    println!(
        "less the closed form: {mean:.4} with a standard error of {error:.4}; the greatest excess is {:?} s",
        excesses.iter().max()
    );
    assert!(mean.abs() <= 4.0 * error, "{mean} with a standard error of {error}");
}

/// An application, perhaps behind a proxy and with a database, with the settings that people choose well or badly.
fn generated_stack(seed: u64) -> Value {
    let mut stream = Stream::named(seed, "stack");
    let mut pick = |choices: Value| {
        choices[stream.below(choices.as_array().map_or(1, Vec::len) as u64) as usize].clone()
    };
    let ports = pick(json!([["80:80"], ["80:80"], [{ "target": 80, "published": 80, "mode": "host" }]]));
    let mut services =
        json!({ "app": { "image": "shop/app:1", "volumes": pick(json!([[], [], [], ["files:/srv"]])) } });
    let front = pick(json!([null, "nginx:1.27", "traefik:v3.6"]));
    services[if front.is_null() { "app" } else { "front" }]["ports"] = ports;
    if let Some(image) = pick(json!([null, "postgres:16.4", "mariadb:11.4", "redis:7"])).as_str() {
        let path = if image == "mariadb:11.4" { "/var/lib/mysql" } else { "/var/lib/postgresql/data" };
        let passwords = json!({ "POSTGRES_PASSWORD": "example", "MARIADB_ROOT_PASSWORD": "example" });
        services["db"] = json!({ "image": image, "environment": passwords, "volumes": pick(json!([[format!("data:{path}")], []])) });
        services["app"]["environment"] = json!({ "DB_HOST": "db" });
    }
    for (name, service) in services.as_object_mut().into_iter().flatten() {
        let constraints =
            json!([[], [], ["node.role == manager"], [format!("node.hostname == {name}-host")]]);
        service["deploy"] = json!({
            "replicas": if name == "db" { json!(1) } else { pick(json!([1, 1, 2])) },
            "placement": { "constraints": pick(constraints) },
            "restart_policy": pick(json!([{}, {}, { "condition": "on-failure" }, { "max_attempts": 1 }, { "delay": "60s" }])),
        });
    }
    if front == "traefik:v3.6" {
        services["front"]["command"] =
            json!(["--providers.swarm.exposedByDefault=false", "--entrypoints.web.address=:80"]);
        services["front"]["volumes"] = json!(["/var/run/docker.sock:/var/run/docker.sock:ro"]);
        services["front"]["deploy"]["placement"]["constraints"] = json!(["node.role == manager"]);
        services["app"]["deploy"]["labels"] = json!({
            "traefik.enable": "true",
            "traefik.http.routers.app.rule": "Host(`shop.example`)",
            "traefik.http.services.app.loadbalancer.server.port": "8000",
        });
    }
    if !front.is_null() {
        services["front"]["image"] = front;
    }
    json!({ "services": services, "volumes": { "files": {}, "data": {} } })
}

#[test]
fn a_site_is_no_more_available_than_its_needs_and_no_fix_lowers_it() {
    const HOURS: u64 = 480;
    /// A change of placement moves a failover or two.
    const NOISE: f64 = 120.0 / (HOURS * HOUR) as f64;
    let results = in_parallel(seeds(), Meter::SILENT, |seed| {
        let stack = generated_stack(seed);
        let year = year(&stack, 240);
        let outcome = run(&year, &options(seed, HOURS));
        let impact = &SiteMeter::new(&outcome.recording, outcome.simulation.view()).impacts()[0];
        let mut wrong = Vec::new();
        // The site needs every service of these stacks. Requests are counted by the second.
        for service in
            outcome.recording.impact_during(SimTime::from_secs(year.opening())..outcome.recording.ended)
        {
            if service.downtime().as_secs()
                > impact.as_time(impact.lost()).as_secs() + service.outages.len() as u64
            {
                wrong.push(format!("seed {seed}: the site is more available than {}: {stack}", service.name));
            }
        }
        let with = |commands: &[String], seed| {
            Some(year.availabilities_with(commands, &options(seed, HOURS))?[&impact.site.name].to_f64())
        };
        let risks = audit_of(&year.model, &year.options, Meter::SILENT).risks;
        let fixes: SortedSet<Vec<String>> =
            risks.into_iter().filter_map(|risk| Some(risk.fix?.tried)).collect();
        for commands in &fixes {
            if with(commands, seed) >= impact.availability().map(|before| before.to_f64() - NOISE) {
                continue;
            }
            let gains: Vec<f64> =
                (1_000..1_008).filter_map(|seed| Some(with(commands, seed)? - with(&[], seed)?)).collect();
            let (gain, error) = mean_and_error(&gains);
            if gains.len() < 4 || gain + 2.4 * error < -NOISE {
                wrong.push(format!("seed {seed}: {commands:?} gains {gains:?}: {stack}"));
            }
        }
        (wrong, fixes.len())
    });
    let (wrong, fixes): (Vec<Vec<String>>, Vec<usize>) = results.into_iter().unzip();
    println!("{} fixes of {} stacks", fixes.iter().sum::<usize>(), fixes.len());
    assert!(fixes.iter().any(|count| *count > 0));
    assert!(wrong.concat().is_empty(), "{}", wrong.concat().join("\n"));
}

/// A stack that follows all advice, except in up to two settings.
fn careful_stack(seed: u64) -> Value {
    let mut stream = Stream::named(seed, "careful");
    let update = json!({ "order": "start-first", "failure_action": "rollback" });
    let check = json!({ "test": ["CMD", "curl", "-f", "localhost"], "interval": "5s" });
    let program = json!({ "image": "shop/app:1", "healthcheck": check, "deploy": { "replicas": 2, "update_config": update } });
    let mut services = json!({ "web": program, "api": program });
    services["web"]["ports"] = json!(["80:80"]);
    services["web"]["environment"] = json!({ "API_URL": "http://api" });
    let host_port = json!([{ "target": 80, "published": 80, "mode": "host" }]);
    let lapses = [
        ("restart_policy", json!({ "max_attempts": 1 + stream.below(40) })),
        (
            "restart_policy",
            json!({ "max_attempts": 1 + stream.below(5), "window": format!("{}s", 60 << stream.below(20)) }),
        ),
        ("restart_policy", json!({ "condition": "none" })),
        ("restart_policy", json!({ "condition": "on-failure" })),
        ("restart_policy", json!({ "delay": format!("{}s", 10 << stream.below(14)) })),
        ("replicas", json!(1)),
        ("replicas", json!(3)),
        ("placement", json!({ "constraints": ["node.role == manager"] })),
        ("placement", json!({ "max_replicas_per_node": 1 })),
        ("placement", json!({ "constraints": ["node.hostname == worker-2"] })),
        ("volumes", json!(["files:/srv"])),
        ("volumes", json!(["files:/var/log/app"])),
        ("volumes", json!(["/srv/app.conf:/etc/app.conf"])),
        ("volumes", json!(["/srv/files:/srv"])),
        ("ports", host_port),
    ];
    for _ in 0..1 + seed % 2 {
        let (key, value) = lapses[stream.below(lapses.len() as u64) as usize].clone();
        match (key, ["web", "api"][stream.below(2) as usize]) {
            ("ports", _) => services["web"][key] = value,
            ("volumes", name) => services[name][key] = value,
            (_, name) => services[name]["deploy"][key] = value,
        }
    }
    json!({ "services": services, "volumes": { "files": {} } })
}

#[test]
fn no_stack_passes_its_audit_without_a_warning_while_its_year_is_below_99_percent() {
    let results = in_parallel(seeds(), Meter::SILENT, |seed| {
        let stack = careful_stack(seed);
        let year = year(&stack, 30 * 24);
        if audit_of(&year.model, &year.options, Meter::SILENT).level() > Some(Level::Note) {
            return None;
        }
        let outcome = run(&year, &options(seed, 365 * 24));
        let impacts = SiteMeter::new(&outcome.recording, outcome.simulation.view()).impacts();
        let least =
            impacts.iter().filter_map(SiteImpact::availability).min().expect("it has a site").to_f64();
        Some((least, format!("seed {seed}: {least}: {stack}")))
    });
    let passed: Vec<&(f64, String)> = results.iter().flatten().collect();
    let least = passed.iter().map(|(least, _)| *least).min_by(f64::total_cmp);
    println!("{} of {} stacks pass; the least available has {least:?}", passed.len(), results.len());
    let wrong: Vec<&str> =
        passed.iter().filter(|(least, _)| *least < 0.99).map(|(_, case)| case.as_str()).collect();
    assert!(!passed.is_empty() && wrong.is_empty(), "{}", wrong.join("\n"));
}
