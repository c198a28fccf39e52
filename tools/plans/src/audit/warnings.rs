//! The rows for warnings that the settings show: what only the deploying node has, and separate stores behind one name.
use std::cell::OnceCell;

use sim_core::kernel::SortedSet;

use super::broken::{down_case, problem_without_fix};
use super::model::Model;
use super::{Risk, RiskCase, scenario};
use crate::findings::kinds::separate_stores;
use crate::findings::{Level, ReportedFinding};
use crate::trial::DeployingNodeTrial;
use crate::words::{grouped, plain};

/// One risk for each kind of warning, and the number of trials for them. What is accepted has a risk of its own.
pub(super) fn risks(model: &Model) -> (Vec<Risk>, usize) {
    let trial = OnceCell::new();
    let by_kind = model.warnings.iter().map(|problem| {
        let finding = &problem.finding;
        ((finding.code, model.input.accepted.has(finding.service.as_deref(), finding.code)), problem)
    });
    let mut risks = Vec::new();
    for ((code, _), problems) in grouped(by_kind) {
        let findings: Vec<&ReportedFinding> = problems.iter().map(|problem| &problem.finding).collect();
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
    (risks, usize::from(trial.get().is_some()))
}

fn case(finding: &ReportedFinding) -> RiskCase {
    let case = down_case(finding.service.as_deref().unwrap_or_default(), Vec::new(), finding.text.clone());
    match finding.code == separate_stores::KIND.code {
        true => RiskCase { harm: "separate-data", ..case },
        false => RiskCase { event: "loss", until: Some("repair"), is_until_assumed: true, ..case },
    }
}
