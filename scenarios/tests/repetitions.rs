//! A long crash loop is reported alike whether its repetitions are kept or not.
use reports::locale::Locale;
use reports::{PageView, Text, metrics_csv, page_json_value, report_in, run_json, story};
use scenarios::reporting::{describe, finished_run};
use scenarios::runner::{RunObserver, RunOptions, run_for_story};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::View;
use sim_core::kernel::SimTime;
use sim_core::record::Keep;

struct Observer {
    omits_from: Option<usize>,
    page: PageView,
}

impl RunObserver for Observer {
    fn instant_over(&mut self, time: SimTime, view: View<'_>) {
        self.page.look(time, view);
    }

    fn omits_repetitions_from(&self) -> Option<usize> {
        self.omits_from
    }
}

/// What a user can get of a run, and the number of facts that were kept for it.
struct Outputs {
    story: String,
    after_story: String,
    json: String,
    csv: String,
    facts: usize,
}

fn outputs(scenario: &Scenario, omits_from: Option<usize>) -> Outputs {
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    let outcome = run_for_story(scenario, options, &mut Observer { omits_from, page: PageView::default() });
    let (info, recording) = (describe(scenario, "loop.yaml"), &outcome.recording);
    let run = finished_run(&info, &outcome, &[]);
    let report = report_in(&run, &[], Text::new(), Locale::ENGLISH).to_string();
    Outputs {
        story: story(recording).to_string(),
        after_story: report.split_once("\nAt the end\n").expect("a report has this section").1.to_owned(),
        json: run_json(&run),
        csv: metrics_csv(recording),
        facts: recording.facts.len(),
    }
}

/// 40 minutes of a timeline with the image `app`.
fn scenario(image: &str, timeline: &[&str]) -> Scenario {
    let text = format!(
        "name: loop\ncluster: {{ managers: 1, workers: 2 }}\nuntil: 40m\n\
         images: {{ app: {image}, traefik: {{ proxy: traefik }} }}\ntimeline: [ {} ]",
        timeline.join(", ")
    );
    Scenario::parse(&text, "loop.yaml", &ScenarioOptions::default())
        .unwrap_or_else(|errors| panic!("{errors}"))
}

/// Runs it with and without repetitions.
#[track_caller]
fn check(image: &str, timeline: &[&str]) {
    let scenario = scenario(image, timeline);
    let (all, few) = (outputs(&scenario, None), outputs(&scenario, Some(500)));
    assert!(few.facts * 10 < all.facts * 8, "{} of {} facts are kept", few.facts, all.facts);
    assert!(few.story == all.story, "with all facts:\n{}\nwithout repetitions:\n{}", all.story, few.story);
    assert_eq!(few.after_story, all.after_story);
    assert!(few.json == all.json && few.csv == all.csv);
}

const EXITS: &str = "{ exit: { code: 1, after: 2s } }";
const CREATE: &str = "{ at: 0s, docker: 'service create -d --name web -p 80:80 app' }";
const USERS: &str =
    "{ at: 5s, traffic: { name: users, to: 'web:80', through: [worker-1], rate: 1/s, for: 39m } }";

#[test]
fn a_program_that_exits() {
    check(EXITS, &[CREATE, USERS]);
}

#[test]
fn a_program_that_completes_without_traffic() {
    check("{ exit: { code: 0, after: 1s } }", &[CREATE]);
}

#[test]
fn a_program_that_becomes_unhealthy() {
    check(
        "{ health: { until: 6s, interval: 2s, retries: 1 }, server: { listens_after: 1s } }",
        &[CREATE, USERS],
    );
}

#[test]
fn a_program_that_runs_out_of_memory() {
    let create = "{ at: 0s, docker: 'service create -d --name web -p 80:80 --limit-memory 100M app' }";
    check("{ memory: { start: 90M, grows: 120M/m, up_to: 1G } }", &[create, USERS]);
}

#[test]
fn an_image_that_is_missing() {
    check("{ missing: true }", &[CREATE, USERS]);
}

#[test]
fn several_replicas() {
    check(EXITS, &["{ at: 0s, docker: 'service create -d --name web --replicas 3 -p 80:80 app' }", USERS]);
}

#[test]
fn a_global_service() {
    check(EXITS, &["{ at: 0s, docker: 'service create -d --name web --mode global -p 80:80 app' }", USERS]);
}

#[test]
fn a_loop_with_a_fault_in_its_middle() {
    check(EXITS, &[CREATE, USERS, "{ at: 20m, fault: { crash: worker-2, for: 30s } }"]);
}

#[test]
fn a_loop_that_an_update_ends() {
    check(EXITS, &[CREATE, USERS, "{ at: 30m, docker: 'service update -d --image fixed web' }"]);
}

#[test]
fn a_program_that_hangs_for_good() {
    check("{ server: { hangs_after: 1m } }", &[CREATE, USERS]);
}

#[test]
fn the_page_says_of_which_service_it_lacks_tasks() {
    let healthy = "{ at: 0s, docker: 'service create -d --name db shop/db' }";
    let scenario = scenario(EXITS, &[CREATE, healthy, USERS]);
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    let mut observer = Observer { omits_from: Some(500), page: PageView::default() };
    let outcome = run_for_story(&scenario, options, &mut observer);
    let info = describe(&scenario, "loop.yaml");
    let page = page_json_value(&finished_run(&info, &outcome, &[]), &observer.page, &[], Locale::ENGLISH);
    let [web, db] = [0, 1].map(|service| &page["services"][service]["omitted"]);
    let [from, to] = [0, 1].map(|edge| web[0][edge].as_u64().expect("web has a span") / 1_000_000);
    assert!((300..400).contains(&from) && (2_070..2_100).contains(&to) && db.is_null(), "{web} and {db}");
    let headlines = page["headlines"].as_array().expect("a list");
    let in_between =
        headlines.iter().rfind(|step| step[0].as_u64() < Some(1_200_000_000)).expect("one holds");
    assert_eq!(
        in_between[1],
        "The tasks of web end again and again, and are not shown here. Apart from that: The only task of db is running."
    );
}

#[test]
fn a_loop_behind_a_proxy() {
    check(
        "{ exit: { code: 1, after: 8s } }",
        &[
            "{ at: 0s, docker: 'network create -d overlay front' }",
            "{ at: 1s, docker: 'service create -d --name proxy -p 80:80 --network front --constraint node.role==manager \
             --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock \
             traefik --providers.swarm --entrypoints.web.address=:80' }",
            "{ at: 1s, docker: 'service create -d --name web --network front \
             -l traefik.http.routers.web.rule=\"PathPrefix(\\`/\\`)\" \
             -l traefik.http.services.web.loadbalancer.server.port=80 app' }",
            "{ at: 5s, traffic: { name: users, to: 'proxy:80', through: [worker-1], rate: 1/s, for: 39m } }",
        ],
    );
}
