//! The two trials about assumptions of a plan: that all nodes have its images and paths, and that there are several nodes.
use std::sync::Arc;

use from_stack::assumption::Assumption;
use from_stack::inputs::assumed::{self, NodeSize};
use from_stack::inputs::stated::ClusterFlags;
use from_stack::inputs::{Inputs, Question};
use from_stack::trial::{DeployingNodeTrial, End, Runs, full_name};
use from_stack::words::{distinct, list, plain};
use scenarios::budget::Meter;

use super::PlanOptions;
use crate::findings::kinds::{image_of_client, path_of_client};
use crate::findings::{Evidence, Finding, Level, Topic};

/// The code of the assumption that names the findings which a single node does not have.
pub(crate) const SINGLE_NODE: &str = "single-node";

/// Adds the result of a trial to the findings about what only the deploying node has. A dump does not show which node that is.
pub(super) fn add_deploying_node(findings: &mut [Finding], runs: &Runs<'_>) {
    let prepared = runs.prepared;
    let is_meant = |finding: &&mut Finding| {
        [image_of_client::KIND.code, path_of_client::KIND.code].contains(&finding.code)
    };
    let meant: Vec<&mut Finding> = findings.iter_mut().filter(is_meant).collect();
    if meant.is_empty() || prepared.dump.is_some() {
        return;
    }
    let trial =
        DeployingNodeTrial::run(&prepared.setup, &[assumed::as_simulated(&prepared.setup, &prepared.deploy)]);
    for finding in meant {
        let sentence = finding.service.as_ref().and_then(|name| trial.sentence(&full_name(runs, name), name));
        finding.reasons.splice(0..0, sentence);
    }
}

/// Names the warnings and problems that the same deployment to a single node does not have. None if the user has named a cluster, if
/// the stack needs more nodes, or if no finding vanishes.
pub(super) fn on_single_node(
    question: &Question<'_>,
    options: &PlanOptions,
    evidence: &Evidence<'_>,
    findings: &[Finding],
) -> Option<Assumption> {
    let planned = evidence.runs;
    // One run does not show that a passing loss of requests is gone.
    let is_open =
        |finding: &&Finding| finding.level != Level::Note && !finding.is_accepted && !finding.is_transient;
    let open: Vec<&Finding> = findings.iter().filter(is_open).collect();
    if open.is_empty() || planned.prepared.dump.is_some() || !planned.prepared.stated.is_silent() {
        return None;
    }
    let inputs = Inputs { cluster: Some(ClusterFlags::nodes(1, 0)), ..options.inputs.clone() };
    let mut prepared = question.prepare(options.images.as_ref(), &inputs, NodeSize::AsNeeded).ok()?;
    Arc::make_mut(&mut prepared.setup).on_stop.extend(options.on_stop.clone());
    let mut runs = Runs::new(&prepared, Meter::SILENT);
    runs.add([1]);
    let is_stuck = |runs: &Runs<'_>, name: &str| runs.of(name).any(|run| matches!(run.end, End::Stuck(_)));
    if prepared.setup.hosts.len() > 1
        || runs.outcomes[0].services.keys().any(|name| is_stuck(&runs, name) && !is_stuck(planned, name))
    {
        return None;
    }
    let services = runs.services();
    let remaining = Evidence { runs: &runs, services: &services, ..*evidence }.findings();
    let remains = |finding: &Finding| {
        let is_of_service = |other: &&Finding| {
            other.service == finding.service
                || other.service.iter().any(|name| finding.other_services.contains(name))
        };
        // The same mistake can harm data in another way there.
        let is_of_data =
            |finding: &Finding| finding.topic() == Some(Topic::Data) && finding.level != Level::Note;
        remaining
            .iter()
            .filter(is_of_service)
            .any(|other| other.code == finding.code || is_of_data(other) && is_of_data(finding))
    };
    let label = |finding: &Finding| match &finding.service {
        Some(service) => format!("{} ({})", finding.code, plain(service)),
        None => finding.code.to_owned(),
    };
    let subjects = distinct(open.into_iter().filter(|finding| !remains(finding)).map(label));
    let text = format!("Only with several nodes: {}.", list(&subjects));
    (!subjects.is_empty()).then_some(Assumption { code: SINGLE_NODE, subjects, text })
}
