//! Text tests of the agent with a scripted dispatcher, unit tests, and random fault sequences.
//!
//! Some cases of `cases/control-plane.md` need more than an agent and are not covered here: AGT-006 (a starting node
//! gives up after several sessions), the root CA half of AGT-003 (there are no certificates here), the secrets,
//! configs and volumes of AGT-010, the raw database of AGT-013, the failing controller resolution of EXEC-001 and the
//! temporary errors of EXEC-009 (nothing in the model fails in these ways). AGT-001 holds by construction: an agent
//! cannot be started twice, as `a_running_agent_cannot_be_started` shows. The agent's part of DSP-038, DSP-039,
//! DSP-044 and CLU-042 is covered here too.
mod harness;
mod storm;
mod units;

use self::harness::run;

#[test]
fn sessions_are_kept_and_reopened() {
    run("worker/session.txt");
}

#[test]
fn task_status_reaches_the_dispatcher() {
    run("worker/report.txt");
}

#[test]
fn the_host_runs_exactly_the_assigned_tasks() {
    run("worker/assignments.txt");
}

#[test]
fn tasks_reach_their_desired_state() {
    run("worker/lifecycle.txt");
}

#[test]
fn containers_receive_connections_only_while_they_serve() {
    run("worker/network.txt");
}

#[test]
fn images_are_pulled_once_per_host() {
    run("worker/images.txt");
}

#[test]
fn stopping_respects_delays_and_grace_periods() {
    run("worker/stop.txt");
}

#[test]
fn health_checks_decide_when_a_task_starts_and_ends() {
    run("worker/health.txt");
}

#[test]
fn tasks_survive_host_faults() {
    run("worker/faults.txt");
}

#[test]
fn every_fact_names_its_cause() {
    run("worker/causes.txt");
}
