//! Which risks of an assumed cluster the same stacks do not have on a single node.
use from_stack::inputs::stated::ClusterFlags;
use scenarios::budget::Meter;
use sim_core::kernel::SortedSet;
use sim_core::model::ServiceMode;

use super::model::{Model, Service};
use super::{Audit, AuditOptions, AuditTarget, Risk, Trials, events, model_of, rows};
use crate::findings::risks;

/// The result of the same events on a single node.
#[derive(Clone, Debug)]
pub(crate) enum SingleNode {
    /// Some service cannot run there.
    TooSmall,
    /// The risks with these indices are gone. Inherent and accepted risks are left out.
    Without(Vec<usize>),
}

/// The stacks of an assumed cluster on a single node. None unless all replicas run there that run on the `assumed` nodes.
pub(super) fn model(target: AuditTarget<'_>, options: &AuditOptions, assumed: &Model) -> Option<Model> {
    let cluster = Some(ClusterFlags { managers: Some(1), workers: Some(0), ..assumed.input.stated.flags });
    let model = model_of(target, &AuditOptions { cluster, ..options.clone() }).ok()?;
    let runs_whole = |name: &String, service: &Service| {
        model.is_judged(name)
            && (service.spec.mode == ServiceMode::Global
                || model.services[name].hosts.len() >= service.hosts.len())
    };
    let has_all =
        assumed.services.iter().all(|(name, service)| !service.is_judged || runs_whole(name, service));
    (has_all && model.hosts.len() == 1).then_some(model)
}

impl SingleNode {
    /// Tries each event once on the `single` node, without any remedy.
    pub(super) fn of(audit: &Audit, single: Option<&Model>, meter: Meter<'_>) -> Self {
        let Some(model) = single else { return SingleNode::TooSmall };
        let mut trials = Trials::new(model, meter);
        let cases = trials.add_unless_equivalent(events::all(model));
        let mut remaining = SortedSet::new();
        for row in rows::group_into_rows(&trials, &cases).iter().filter(|row| row.inherent(model).is_none()) {
            remaining.extend(row.services().into_iter().map(|(name, _)| (name.to_owned(), row.cause.code())));
        }
        for finding in model.warnings.iter().chain(&model.unreachable).map(|problem| &problem.finding) {
            remaining.extend(finding.service.clone().map(|name| (name, finding.code)));
        }
        let is_gone = |risk: &Risk| {
            // A service without tasks and an update that hangs were not looked for.
            let was_tried = risk.at.is_some()
                || risk.code != risks::UPDATE_HANGS.code
                    && risk.cases.iter().all(|case| case.event != "none");
            was_tried && risk.services.iter().all(|name| !remaining.contains(&(name.clone(), risk.code)))
        };
        let open = audit.risks.iter().enumerate().filter(|(_, risk)| !risk.is_inherent && !risk.is_accepted);
        SingleNode::Without(open.filter(|(_, risk)| is_gone(risk)).map(|(index, _)| index).collect())
    }
}
