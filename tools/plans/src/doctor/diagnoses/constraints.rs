//! Placement constraints that no node meets, explained by the nodes that each one matches.
//!
//! A repair corrects a constraint or labels a node. It never just drops a constraint, which would let tasks onto the very nodes
//! that it was written to exclude.
use advice::evidence::Evidence;
use advice::repairs::repairs_for;
use docker_api::Node;
use dumps::history::ServiceHistory;
use dumps::secrets::Secret;
use from_stack::words::{distinct, list};
use reports::WritableMount;
use reports::analysis::constraint_sets::{ConstraintSets, Mismatch};
use reports::locale::Locale;
use scenarios::Cluster;
use sim_core::kernel::SortedSet;
use sim_core::model::HostId;
use sim_core::model::constraint::{self, Constraint, Operator};
use sim_core::model::obstacle::PlacementFilter;
use sim_core::model::spec::Mount;

use super::nodes::successor;
use super::{filters, labels};
use crate::doctor::case::Case;
use crate::doctor::draft::{Candidate, Draft};
use crate::doctor::{copy, settings};

/// The names that images and nodes have for the same architecture.
const ARCHITECTURES: [(&str, &str); 2] = [("amd64", "x86_64"), ("arm64", "aarch64")];
/// Shorter words that differ by a letter, such as `cpu` and `gpu`, are meant to differ.
const TYPO_LETTERS_MIN: usize = 4;

/// The index of a constraint, and what takes its place.
type Correction = (usize, String);

/// Services that have the same constraints, and their data on the same nodes.
struct Excluded<'e, 'a> {
    case: &'e Case<'a>,
    services: &'e [&'e ServiceHistory<'a>],
    cluster: &'e Cluster,
    /// The constraints with the IDs that nodes have in the copy.
    simulated: Vec<Constraint>,
}

/// The constraints of a service as its spec spells them.
pub(super) fn written<'a>(service: &ServiceHistory<'a>) -> &'a [String] {
    &service.service.spec.task_template.placement.constraints
}

/// The nodes that meet the constraints of a service, without the old entries of hosts that have joined again.
pub(super) fn allowed_nodes<'a>(
    case: &Case<'a>,
    service: &ServiceHistory<'_>,
) -> impl Iterator<Item = &'a Node> {
    let nodes = case.dump.nodes.iter();
    nodes
        .filter(|node| case.allows(service.name(), &node.id) == Some(true) && successor(case, node).is_none())
}

/// True if the copy shows that no node meets the constraints of a service.
pub(super) fn exclude_all(case: &Case<'_>, service: &ServiceHistory<'_>) -> bool {
    let has_none =
        |hosts: &SortedSet<HostId>| hosts.is_empty() || allowed_nodes(case, service).next().is_none();
    case.allowed.get(service.name()).is_some_and(has_none)
}

/// Says why no node meets the constraints that these services share, and adds the repairs.
pub(super) fn explain<'a>(
    case: &Case<'a>,
    services: &[&ServiceHistory<'a>],
    cluster: &Cluster,
    draft: &mut Draft,
) {
    let Some((stored, store)) = copy::service(cluster, services[0].name()).zip(cluster.store()) else {
        return;
    };
    let Ok(real) = constraint::parse(written(services[0]).iter().map(String::as_str)) else { return };
    let excluded = Excluded { case, services, cluster, simulated: stored.spec.task.constraints() };
    if real.len() != excluded.simulated.len() {
        return;
    }
    let mut sets = ConstraintSets::of(&excluded.simulated, store, 0);
    let mismatches = sets.mismatches();
    // Sentences need the real IDs of nodes.
    for ((shown, _), real) in sets.sets.iter_mut().zip(real) {
        *shown = real;
    }
    let clauses: Vec<String> =
        mismatches.iter().map(|mismatch| sets.clause(mismatch, Locale::ENGLISH)).collect();
    let mut cause = clauses.join("; ") + ".";
    if let Some(first) = cause.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    draft.set_cause(cause);
    let corrections: Vec<Correction> =
        mismatches.iter().filter_map(|mismatch| excluded.correction(mismatch)).collect();
    match &mismatches[..] {
        [] => excluded.explain_old_entry(draft),
        _ if corrections.len() == mismatches.len() => {
            draft.candidates.extend(excluded.correcting("Correct the constraint.", &corrections));
        }
        [Mismatch::Contradiction { constraints }] => excluded.resolve(constraints, draft),
        [Mismatch::MissingNode { constraint }] => {
            "Let that node join, or name another one in the constraint. A service with data needs the node that has it."
                .clone_into(&mut draft.advice);
            draft.candidates.extend(excluded.other_node(*constraint));
        }
        [Mismatch::UnknownKey { .. }] => {
            "Correct the key. That of a label begins with `node.labels.` or `engine.labels.`."
                .clone_into(&mut draft.advice);
        }
        _ => draft.candidates.extend(excluded.labelling(&corrections)),
    }
}

impl Excluded<'_, '_> {
    /// What a constraint was meant to be, if the nodes have exactly one thing that it misspells.
    fn correction(&self, mismatch: &Mismatch) -> Option<Correction> {
        match mismatch {
            Mismatch::WrongKey { constraint, key, .. } => {
                Some((*constraint, format!("{key}=={}", self.simulated[*constraint].value())))
            }
            Mismatch::MissingNode { constraint } | Mismatch::NoMatch { constraint, .. } => {
                let wrong = &self.simulated[*constraint];
                let values = self.cluster.store()?.nodes().map(|node| wrong.found_on(node, 0).to_lowercase());
                let meant =
                    distinct(values.filter(|value| is_misspelling(&wrong.value().to_lowercase(), value)));
                let ([value], Operator::Equal) = (&meant[..], wrong.operator()) else { return None };
                Some((*constraint, format!("{}=={value}", wrong.key())))
            }
            Mismatch::UnknownKey { .. } | Mismatch::Contradiction { .. } => None,
        }
    }

    /// The updates that replace constraints.
    fn correcting(&self, text: &str, corrections: &[Correction]) -> Option<Candidate> {
        let setup = &self.case.copy.as_ref()?.bare_setup;
        let rules = repairs_for(filters::obstacle(PlacementFilter::Constraints)).rules;
        let mut updates = Vec::new();
        for service in self.services {
            let mut flags = Vec::new();
            for (index, new) in corrections {
                let evidence = Evidence {
                    unmet_constraint: Some(written(service)[*index].clone()),
                    corrected_constraint: Some(new.clone()),
                    ..Evidence::default()
                };
                let mut changes = rules
                    .iter()
                    .filter_map(|rule| settings::flags_of(rule, self.case, service, setup, &evidence));
                flags.extend(changes.find(|flags| flags.contains(new))?);
                // Docker would add a constraint that the service has a second time.
                if written(service).contains(new) {
                    flags.truncate(flags.len() - 2);
                }
            }
            updates.push(self.case.update(service, &flags.iter().map(String::as_str).collect::<Vec<_>>()));
        }
        Some(Candidate { completes_update: true, ..Candidate::new(text, updates) })
    }

    /// The repair that labels a node, together with the corrections of the other constraints.
    fn labelling(&self, corrections: &[Correction]) -> Option<Candidate> {
        let mut constraints = self.simulated.clone();
        for (index, new) in corrections {
            constraints[*index] = Constraint::parse(new).ok()?;
        }
        let mut candidate = labels::candidate(self.case, self.services, &constraints, self.cluster)?;
        if !corrections.is_empty() {
            candidate.commands.extend(self.correcting("", corrections)?.commands);
            candidate.repair.text += " Then correct the other constraint.";
        }
        Some(candidate)
    }

    /// Explains constraints that only the old entry of a host meets, which has joined again.
    fn explain_old_entry(&self, draft: &mut Draft) {
        let (case, service) = (self.case, self.services[0]);
        let mut old =
            case.dump.nodes.iter().filter(|node| case.allows(service.name(), &node.id) == Some(true));
        let hostnames = distinct(old.clone().map(|node| case.hostname(&node.id)));
        draft.set_cause(format!(
            "Only the old entry of {} meets {}. A host that joins again gets a new ID and no labels.",
            list(&hostnames),
            list(written(service))
        ));
        draft.candidates.extend(self.labelling(&[]));
        let by_id = self.simulated.iter().position(|constraint| {
            constraint.key().eq_ignore_ascii_case("node.id") && constraint.operator() == Operator::Equal
        });
        if let Some((index, new)) = by_id.zip(old.find_map(|node| successor(case, node))) {
            let correction = (index, format!("node.id=={}", new.id));
            draft.candidates.extend(self.correcting("Name the new ID of that host.", &[correction]));
        }
    }

    /// Adds the repairs for constraints that have no node in common. Of two with the same key, the newer one is meant.
    fn resolve(&self, constraints: &[usize], draft: &mut Draft) {
        let service = self.services[0];
        "A node must meet all constraints at once. Remove the one that you do not mean, or add such a node."
            .clone_into(&mut draft.advice);
        let key = |index: usize| self.simulated[index].key();
        let pair = match *constraints {
            [first, second] if key(first).eq_ignore_ascii_case(key(second)) => {
                [(first, second), (second, first)]
            }
            _ => return draft.candidates.extend(self.labelling(&[])),
        };
        let texts = written(service);
        let previous =
            service.service.previous_spec.as_ref().map(|spec| &spec.task_template.placement.constraints);
        let is_old = |index: usize| previous.is_some_and(|previous| previous.contains(&texts[index]));
        for (kept, removed) in pair {
            if is_old(kept) && !is_old(removed) {
                continue;
            }
            let (new, old) = (&texts[kept], &texts[removed]);
            // Two exclusions do not replace each other.
            if [kept, removed].iter().all(|index| self.simulated[*index].operator() == Operator::NotEqual) {
                continue;
            }
            let is_move = is_old(removed) && !is_old(kept);
            if is_move {
                draft
                    .row
                    .notes
                    .push(format!("The last update has added `{new}`, which does not replace `{old}`."));
            }
            if let Some(mount) = self.data_mount().filter(|_| is_move) {
                draft.row.notes.push(format!(
                    "To finish the move, first copy the files of `{}` to the new node, and then remove `{old}` with `--constraint-rm`.",
                    Secret::new(&*mount.source).address()
                ));
                continue;
            }
            let text = if is_move {
                "Finish the move.".to_owned()
            } else {
                format!("If `{new}` is meant, keep only that.")
            };
            draft.candidates.extend(self.correcting(&text, &[(removed, new.clone())]));
        }
    }

    /// The repair that names a node of the user's choice in place of a missing one. None if that node may have had data.
    fn other_node(&self, index: usize) -> Option<Candidate> {
        if self.data_mount().is_some() {
            return None;
        }
        let mut others = self.simulated.clone();
        others.remove(index);
        let id = labels::nodes(self.case, self.cluster)
            .find(|(dumped, node)| labels::is_available(dumped) && constraint::node_matches(&others, node, 0))
            .map(|(dumped, _)| &dumped.id)?;
        let candidate =
            self.correcting("Name the node that takes its place.", &[(index, self.case.pin(id))])?;
        let candidate = candidate.assuming(format!("that is {}", self.case.hostname(id)));
        Some(Candidate { stand_in: Some(self.case.argument(id)), completes_update: false, ..candidate })
    }

    /// A mount with local data of one of the services.
    fn data_mount(&self) -> Option<&Mount> {
        self.services.iter().find_map(|service| match service.is_per_node() {
            true => WritableMount::of(self.case.spec(service.name())?).map(WritableMount::mount),
            false => self.case.local_mount(service),
        })
    }
}

/// True if two values in lower case differ by one typo inside a word. Values such as `db1` and `db2`, or `zone-a` and `zone-b`,
/// name different things.
fn is_misspelling(written: &str, found: &str) -> bool {
    let is_separator = |c: char| !c.is_ascii_alphabetic();
    let is_typo = |(left, right): (&str, &str)| {
        left == right
            || left.len().min(right.len()) >= TYPO_LETTERS_MIN
                && left[..left.len() - 1] != right[..right.len() - 1]
    };
    ARCHITECTURES.contains(&(written, found))
        || strsim::osa_distance(written, found) == 1
            && written.matches(is_separator).eq(found.matches(is_separator))
            && written.split(is_separator).zip(found.split(is_separator)).all(is_typo)
}
