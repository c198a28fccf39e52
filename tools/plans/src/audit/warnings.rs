//! The rows for warnings that the settings show: what only the deploying node has, separate stores behind one name, and ports
//! that wander.
use std::cell::OnceCell;

use from_stack::trial::DeployingNodeTrial;
use from_stack::words::{grouped, list, plain};
use sim_core::kernel::SortedSet;
use sim_core::model::ServiceMode;

use super::broken::{down_case, problem_without_fix};
use super::harm::Cause;
use super::model::{Model, Service};
use super::rows::Row;
use super::{Risk, RiskCase, scenario};
use crate::findings::kinds::separate_stores;
use crate::findings::risks::HOST_PORT_MOVES;
use crate::findings::{Finding, Level};

/// One risk for each kind of warning, and the number of trials for them. What is accepted has a risk of its own.
pub(super) fn risks(model: &Model, rows: &[Row]) -> (Vec<Risk>, usize) {
    let trial = OnceCell::new();
    let by_kind = model.warnings.iter().map(|problem| {
        let finding = &problem.finding;
        ((finding.code, model.input.accepted.has(finding.service.as_deref(), finding.code)), problem)
    });
    let mut risks = Vec::new();
    for ((code, _), problems) in grouped(by_kind) {
        let findings: Vec<&Finding> = problems.iter().map(|problem| &problem.finding).collect();
        let first = findings[0];
        let service = first.service.as_deref().unwrap_or_default();
        let (remedy, reasons) = first.reasons.split_last().expect("each of these kinds ends with its remedy");
        let mut cause = reasons.to_vec();
        if let Some(placer) = model.input.placer.as_ref().filter(|_| code != separate_stores::KIND.code) {
            let trial: &DeployingNodeTrial = trial.get_or_init(|| placer.try_on_deploying_node());
            cause.extend(trial.sentence(service, model.names().of(service)));
        }
        let others: SortedSet<&String> = findings[1..].iter().flat_map(|finding| &finding.service).collect();
        cause.extend(model.names().any(others).map(|others| format!("The same holds for {others}.")));
        let cases = findings.iter().map(|finding| case(finding)).collect();
        let scenario =
            scenario::without_event(model, code, &plain(&problems[0].text_with_full_names), Vec::new(), &[]);
        risks.push(Risk {
            level: Level::Warning,
            is_of_data: code == separate_stores::KIND.code,
            at: first.at.clone(),
            why_no_fix: format!("Not tried: {remedy}"),
            ..problem_without_fix(scenario, model, code, first.text.clone(), cause.join(" "), cases)
        });
    }
    risks.extend(wandering_ports(model, rows));
    (risks, usize::from(trial.get().is_some()))
}

/// The risk of replicas with a port in host mode that can move to nodes which their users do not know. One fault moves only one of them.
fn wandering_ports(model: &Model, rows: &[Row]) -> Option<Risk> {
    let with_row = rows.iter().filter(|row| row.cause == Cause::HostPort).flat_map(Row::services);
    let with_row: SortedSet<&str> = with_row.map(|(name, _)| name).collect();
    let can_wander = |(name, service): &(&String, &Service)| {
        let has_spare_nodes = (2..service.eligible.len()).contains(&service.hosts.len());
        service.has_fixed_users
            && service.spec.mode != ServiceMode::Global
            && has_spare_nodes
            && !with_row.contains(name.as_str())
    };
    let services: Vec<&String> = model.services.iter().filter(can_wander).map(|(name, _)| name).collect();
    let text = |names: &str| {
        format!(
            "If each replica of {names} has lost its node once, users may find its port on none of the old nodes."
        )
    };
    let case = |name: &&String| RiskCase {
        event: "loss",
        is_until_assumed: true,
        ..down_case(name, Vec::new(), text(model.names().of(name)))
    };
    let (code, names) = (HOST_PORT_MOVES.code, model.names().any(services.iter().copied())?);
    let scenario = scenario::without_event(model, code, &plain(&text(&list(&services))), Vec::new(), &[]);
    let cause = "A port in host mode moves with its task, and tasks do not move back. The settings show it; no trial confirms it.";
    Some(Risk {
        level: Level::Warning,
        why_no_fix: "Not tried: Use mode: global with a constraint for those nodes, or publish the port in the routing mesh. If a load \
                     balancer checks all nodes, write `x-swarm-sim: {load_balancer: true}`."
            .to_owned(),
        ..problem_without_fix(scenario, model, code, text(&names), cause.to_owned(), services.iter().map(case).collect())
    })
}

fn case(finding: &Finding) -> RiskCase {
    let case = down_case(finding.service.as_deref().unwrap_or_default(), Vec::new(), finding.text.clone());
    match finding.code == separate_stores::KIND.code {
        true => RiskCase { harm: "separate-data", ..case },
        false => RiskCase { event: "loss", until: Some("repair"), is_until_assumed: true, ..case },
    }
}
