//! Finds the audit's fix for what costs each site most, and runs the year again with it.
use from_stack::trial::in_parallel;
use from_stack::words::list;
use reports::analysis::sites::availability::{SiteCost, SiteImpact, SiteMeter, SiteObstacle};
use reports::analysis::sites::fixes::{SiteFix, SiteFixes};
use scenarios::budget::{Meter, Share, work};
use scenarios::runner::{self, RunOptions, RunOutcome, StateHashes};
use scenarios::{Cluster, Scenario, ScenarioOptions};
use sim_core::kernel::{Ratio, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::model::FailureCause;
use sim_core::model::obstacle::ObstacleKind;
use sim_core::record::Keep;

use super::Year;
use crate::audit::trial::hosts_of;
use crate::audit::{Audit, Risk, RiskCase, audit_of};
use crate::findings::risks;

/// The most fixes with which the year is run again. One is tried even beyond the budget.
const RUNS_MAX: u64 = 3;

/// The fixes of one or more risks.
struct Change {
    /// `db: pin it to its node`
    text: String,
    commands: Vec<String>,
}

impl Change {
    /// The fix for the greatest cost of a site. Against lost data it has the fixes for all data of the site, because each loss
    /// would hide the gain from the other fixes.
    fn against(audit: &Audit, impact: &SiteImpact<'_>) -> Option<Self> {
        let mut chosen = vec![risk_behind(audit, impact).filter(|risk| risk.fix.is_some())?];
        if impact.costs[0].reason == SiteObstacle::Data {
            let loses_data = |case: &RiskCase| {
                case.harm == "data-lost" && case.service.iter().any(|name| impact.site.data.contains(name))
            };
            chosen = audit.risks.iter().filter(|risk| risk.cases.iter().any(loses_data)).collect();
        }
        let (mut texts, mut commands) = (Vec::new(), Vec::new());
        for risk in chosen {
            let Some(fix) = &risk.fix else { continue };
            // The run only shows that requests were refused.
            let reason = if risk.code == risks::HOST_PORT_MOVES.code {
                ", because a port in host mode moves with its task"
            } else {
                ""
            };
            texts.push(format!("{}: {}{reason}", list(&risk.services), fix.text_outside_audit));
            commands.extend(fix.tried.iter().cloned());
        }
        let mut seen = SortedSet::new();
        commands.retain(|command| seen.insert(command.clone()));
        Some(Change { text: texts.join("; for "), commands })
    }
}

impl Year {
    /// What can be done for each site that has lost anything in `outcome`, a run of this year with `options`.
    #[must_use]
    pub fn fixes(&self, outcome: &RunOutcome, options: &ScenarioOptions, meter: Meter<'_>) -> SiteFixes {
        let mut impacts = SiteMeter::new(&outcome.recording, outcome.simulation.view()).impacts();
        impacts.retain(|impact| !impact.costs.is_empty());
        impacts.sort_indirect_by_key(SiteImpact::availability);
        let on_single_node =
            in_parallel(Vec::from_iter(&self.on_single_node), meter, |year| year.worst_availability(options));
        let mut fixes =
            SiteFixes { on_single_node: on_single_node.into_iter().flatten().next(), ..SiteFixes::default() };
        if impacts.is_empty() {
            return fixes;
        }
        let audit = audit_of(&self.model, &self.options, meter);
        let changes: Vec<Option<Change>> =
            impacts.iter().map(|impact| Change::against(&audit, impact)).collect();
        let runs = Share::YearFixes.runs(work(&outcome.simulation)).clamp(1, RUNS_MAX) as usize;
        let mut candidates: Vec<&Vec<String>> = Vec::new();
        for Change { commands, .. } in changes.iter().flatten() {
            if candidates.len() < runs && !commands.is_empty() && !candidates.contains(&commands) {
                candidates.push(commands);
            }
        }
        let results = in_parallel(candidates, meter, |commands| {
            Some((commands, self.availabilities_with(commands, options)?))
        });
        let results: SortedMap<_, _> = results.into_iter().flatten().collect();
        for (impact, change) in impacts.iter().zip(&changes) {
            let name = &impact.site.name;
            let fix = match (change, risk_behind(&audit, impact)) {
                (Some(Change { text, commands }), _) => SiteFix::Change(
                    text.clone(),
                    results.get(commands).and_then(|sites| sites.get(name).copied()),
                ),
                (None, Some(risk)) if self.needs_replication(risk, &impact.costs[0]) => SiteFix::Application,
                (None, Some(risk)) => {
                    SiteFix::Withheld(format!("{} {} {}", risk.text, risk.cause, risk.why_no_fix))
                }
                (None, None) => SiteFix::Unknown,
            };
            fixes.by_site.insert(name.clone(), fix);
        }
        fixes
    }

    /// The availability of the worst site. None if the stack needs more nodes.
    fn worst_availability(&self, options: &ScenarioOptions) -> Option<Ratio> {
        self.availabilities_with(&[], options)?.into_values().min()
    }

    /// True if only a second task would help, and the service has data.
    fn needs_replication(&self, risk: &Risk, cost: &SiteCost) -> bool {
        [risks::TIED_TO_NODE.code, risks::SINGLE_REPLICA.code].contains(&risk.code)
            && self.model.hosts.len() > 1
            && self.model.site_model.list.sites.iter().any(|site| site.data.contains(&cost.service))
    }

    /// The availability of each site if these commands are run first. None if a failure keeps them from taking effect.
    pub(super) fn availabilities_with(
        &self,
        commands: &[String],
        options: &ScenarioOptions,
    ) -> Option<SortedMap<String, Ratio>> {
        let parse = |hosts: &dyn Fn(&str) -> Vec<String>| {
            Scenario::parse(&self.text_with(commands, hosts), "the fix", options).ok()
        };
        // Users are told the nodes that have a port in host mode after the fix.
        let draft = parse(&|service| self.model.services[service].hosts.clone())?;
        let mut fixed = Cluster::new(draft.setup.into(), draft.seed, Keep::Nothing);
        fixed.run_for(SimTime::from_secs(self.opening()).since(fixed.now()));
        let outcome = runner::run(
            &parse(&|service| hosts_of(&fixed, service))?,
            RunOptions::default(),
            &mut StateHashes::None,
        );
        let impacts = SiteMeter::new(&outcome.recording, outcome.simulation.view()).impacts();
        let figures =
            impacts.iter().filter_map(|impact| Some((impact.site.name.clone(), impact.availability()?)));
        outcome.command_errors.is_empty().then(|| figures.collect())
    }
}

/// The first risk with a case that shows the greatest cost of a site: without any event, or at the loss of a host.
fn risk_behind<'a>(audit: &'a Audit, impact: &SiteImpact<'_>) -> Option<&'a Risk> {
    let SiteCost { service, reason, .. } = &impact.costs[0];
    let shows_cost = |risk: &Risk, case: &RiskCase| {
        let is_of_service = case.service.as_ref() == Some(service);
        let is_on_the_way = is_of_service || case.service.as_ref() == Some(&impact.site.service);
        let is_loss = case.event == "loss" && !case.lacks_registry;
        match reason {
            SiteObstacle::Data => is_of_service && case.harm == "data-lost",
            SiteObstacle::Absent => is_of_service && case.event == "none",
            SiteObstacle::Waits(kind) => {
                is_of_service
                    && (is_loss || *kind == ObstacleKind::RestartsGivenUp)
                    && (case.obstacle == Some(*kind) || !case.breakdown.time_of(*kind).is_zero())
            }
            // The users of an audit avoid a lost node.
            SiteObstacle::Failed(FailureCause::EntryDown) => {
                is_of_service && risk.code == risks::HOST_PORT_MOVES.code
            }
            SiteObstacle::Failed(_) | SiteObstacle::Late => {
                is_on_the_way && (is_loss || case.event == "none") && !case.sites.is_empty()
            }
        }
    };
    audit.risks.iter().find(|risk| risk.cases.iter().any(|case| shows_cost(risk, case)))
}
