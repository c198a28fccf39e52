//! Rules that hold for every plan.
use from_stack::trial::Action;
use plans::Verdict;

use crate::world::{Case, found};

const STACK: &str = "
services:
  web:
    image: shop/web:1.4
    ports: ['80:80']
    environment: {B: '2', A: '1'}
    deploy: {replicas: 3, resources: {limits: {memory: 1g, cpus: '0.50'}}}
  db:
    image: postgres:16
    command: postgres -c fsync=on
    healthcheck: {test: pg_isready, interval: 10s}
    networks: [back]
networks: {back: {}}
version: '3.9'
";

#[test]
fn the_same_file_changes_nothing() {
    let places: &[(&str, &[&str])] = &[("web", &["w1", "w2", "w3"]), ("db", &["m1"])];
    for case in [Case::was(STACK), Case::runs(STACK, places)] {
        let plan = case.plan(STACK);
        assert_eq!(plan.verdict(), Verdict::Unchanged, "{}", plan.to_text(true));
        assert!(plan.services.iter().all(|service| service.action == Action::None && service.replaced == 0));
    }
}

#[test]
fn order_and_spelling_are_no_change() {
    let same =
        STACK.replace("{B: '2', A: '1'}", "[A=1, B=2]").replace("1g", "1024m").replace("'0.50'", "'0.5'");
    assert_eq!(Case::was(STACK).plan(&same).verdict(), Verdict::Unchanged);
}

#[test]
fn an_accepted_outage_is_no_problem() {
    let text = "services: {web: {image: 'shop/w:1', ports: ['80:80'], x-swarm-sim: {accept: [outage]}}}\nversion: '3.9'";
    let plan = Case::was(text).plan(&text.replace("w:1", "w:2"));
    assert!(found(&plan, "outage").is_accepted);
    assert_eq!(plan.verdict(), Verdict::Fine);
}

#[test]
fn lines_fit_a_terminal() {
    let first_deployment = Case::default().plan(STACK);
    let changed =
        STACK.replace("1.4", "1.5").replace("16", "17").replace("  web:\n", "  web:\n    shm_size: 1g\n");
    let update = Case::was(STACK).plan(&changed);
    for (plan, rows) in [(first_deployment, ["+ db", "+ web"]), (update, ["~ db", "~ web"])] {
        let text = plan.to_text(false).to_string();
        assert!(rows.iter().all(|row| text.contains(row)), "{text}");

        // A finding that is too long for one line is wrapped, and loses no word.
        let unwrapped = text.split_whitespace().collect::<Vec<_>>().join(" ");
        let is_wrapped = |sentence: &String| unwrapped.contains(sentence) && !text.contains(sentence);
        let mut sentences =
            plan.findings.iter().flat_map(|finding| finding.reasons.iter().chain([&finding.text]));
        assert!(sentences.any(is_wrapped), "{text}");

        let long = text.lines().find(|line| line.chars().count() > 100);
        assert_eq!(long, None, "{text}");
    }
}
