//! Downtime, availability and slow periods, in cases whose answer is known.
use expect_test::expect;
use sim_core::kernel::{Ratio, SimTime};
use sim_core::metrics::impact::ServiceImpact;
use sim_core::model::TrafficId;

use super::series::run_with_series;
use super::{parse, run};

fn line(impact: &ServiceImpact) -> String {
    let (name, requests) = (&impact.name, impact.requests());
    let availability = impact.availability().map_or("none".to_owned(), Ratio::percent_text);
    let [down, failed_start] = [impact.downtime(), impact.failed_start].map(|span| span.as_secs());
    format!(
        "{name}: {availability}, down {down} s, failed start {failed_start} s, {} of {} requests harmed\n",
        requests.harmed(),
        requests.total()
    )
}

#[test]
fn only_a_service_that_should_serve_is_unavailable() {
    let text = "
name: kinds
cluster: { managers: [m1], workers: [w1] }
images:
  once: { exit: { code: 0, after: 1s }, server: { listens_after: 5s } }
  hangs: { server: { hangs_after: 50s } }
  thorough: { server: { takes: 5s } }
timeline:
  - at: 0s
    docker:
      - service create -d --name frozen --constraint node.role==worker nginx
      - service create -d --name unplaced --constraint node.labels.gpu==yes nginx
      - service create -d --name paused --constraint node.role==manager nginx
      - service create -d --name one-shot --restart-condition none once
      - service create -d --name job --mode replicated-job once
      - service create -d --name hangs --constraint node.role==manager -p 80:80 hangs
      - service create -d --name thorough --constraint node.role==manager -p 81:80 thorough
  - { at: 10s, traffic: { name: patient, to: 'hangs:80', through: [m1], rate: 1/s, timeout: 10m, for: 90s } }
  - { at: 10s, traffic: { name: users, to: 'thorough:81', through: [m1], rate: 1/s, for: 90s } }
  - { at: 20s, docker: service scale -d paused=0 }
  - { at: 40s, fault: { freeze: w1, for: 5s } }
  - { at: 60s, docker: service scale -d paused=1 }
until: 100s";
    let recording = run(&parse(text, "kinds")).recording;
    expect![[r#"
        frozen: 94.9 %, down 5 s, failed start 0 s, 0 of 0 requests harmed
        unplaced: 0 %, down 0 s, failed start 99 s, 0 of 0 requests harmed
        paused: 100 %, down 0 s, failed start 0 s, 0 of 0 requests harmed
        one-shot: none, down 0 s, failed start 0 s, 0 of 0 requests harmed
        job: none, down 0 s, failed start 0 s, 0 of 0 requests harmed
        hangs: 45.5 %, down 49 s, failed start 0 s, 49 of 90 requests harmed
        thorough: 100 %, down 0 s, failed start 0 s, 0 of 86 requests harmed
    "#]]
    .assert_eq(&recording.impact().iter().map(line).collect::<String>());
    let window = recording.impact_during(SimTime::from_secs(43)..SimTime::from_secs(53));
    assert_eq!(line(&window[0]), "frozen: 80 %, down 2 s, failed start 0 s, 0 of 0 requests harmed\n");
}

#[test]
fn a_slow_link_is_a_slow_period_although_no_answer_is_late() {
    let text = "
name: slow-link
cluster: { managers: [m1], workers: [w1] }
timeline:
  - { at: 0s, docker: service create -d --name web --constraint node.role==worker -p 80:80 nginx }
  - { at: 10s, traffic: { name: users, to: 'web:80', through: [m1], rate: 10/s, for: 60s } }
  - { at: 22s, fault: { slow: [m1, w1], by: 200ms, for: 21s } }
until: 80s";
    let recording = run_with_series(&parse(text, "slow-link"), 1).recording;
    assert_eq!(recording.impact()[0].availability(), Some(Ratio::ONE));
    let periods = recording.series().expect("they were asked for").slow_periods(TrafficId(0));
    let [slow] = &periods[..] else { panic!("{periods:?}") };
    assert_eq!(slow.period, SimTime::from_secs(22)..SimTime::from_secs(43));
    assert_eq!(slow.rise.to.saturating_sub(slow.rise.from).as_millis().next_multiple_of(10), 400);
}
