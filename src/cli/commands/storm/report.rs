//! What `swarm-sim storm FILE` prints: the verdict, each failure with its faults and its cause, and what was tried.
mod moments;

use std::path::PathBuf;

use reports::analysis::untested::{Untested, UntestedKind};
use reports::document::{Block, Language};
use reports::formats::controllers::{CONTROLLER_LINES_MAX, controllers_json, controllers_text};
use reports::formats::untested::UNTESTED_MAX;
use reports::locale::Locale;
use reports::phrases::list;
use reports::wording::sites::SITES_MAX;
use reports::{Tone, counted, on_one_line, plural};
use serde_json::{Value, json};
use sim_core::kernel::SortedSet;
use storms::around::{
    Base, ControllerReport, Exercised, Found, Need, RECOVERY_TICKS, Report, Situations, Window, coverage,
    noun,
};
use trials::whole_seconds;

use super::super::capacity;
use super::finding::{Finding, Findings, ServiceFailure};
use super::sites::SiteOutage;
use crate::output::quoted;
use crate::source::ScenarioSource;

/// The result of a search, with all that is needed to tell it.
pub(super) struct Answer<'a> {
    pub(super) base: &'a Base,
    pub(super) report: &'a Report,
    pub(super) findings: Findings,
    pub(super) source: &'a ScenarioSource,
    /// The file of each finding.
    pub(super) paths: &'a [PathBuf],
    /// The controllers with their commands.
    pub(super) commands: &'a [(String, String)],
    pub(super) untested: Vec<Untested>,
    /// True if anything that was not tested fails the search.
    pub(super) is_strict: bool,
}

impl Answer<'_> {
    pub(super) fn has_passed(&self) -> bool {
        let fails_strictly = self.is_strict && !self.untested.is_empty();
        self.report.found.is_empty() && self.report.broken_anyway.is_empty() && !fails_strictly
    }

    pub(super) fn to_blocks(&self) -> Vec<Block> {
        let Answer { base, report, findings, source, paths, untested, .. } = self;
        let mut blocks = vec![Block::Paragraph(Tone::Heading, on_one_line(&self.verdict()))];
        if let Some(finding) = &findings.anyway {
            blocks.push(Block::Gap);
            if report.controllers.is_none() {
                blocks.push(Block::plain(
                    "These fail without any added fault, and were left out of the search:",
                ));
            }
            blocks.extend(finding_blocks(finding, None, "   "));
            blocks.extend(self.requests());
        }
        for (index, finding) in findings.found.iter().enumerate() {
            blocks.push(Block::Gap);
            blocks.extend(finding_blocks(finding, report.found[index].window, &format!("{}. ", index + 1)));
            blocks.extend(labelled(Tone::Faint, "   also:  ", &[evidence(&report.found[index])]));
            blocks.extend(self.requests());
            let option =
                |(name, command): &(String, String)| format!(" --controller {name}={}", quoted(command));
            let options: String = self.commands.iter().map(option).collect();
            blocks.push(Block::Code(
                Language::Text,
                format!("   swarm-sim run {}{options}", quoted(&paths[index])),
            ));
        }
        blocks.push(Block::Gap);
        let to_repeat = report.to_repeat.as_ref().filter(|_| !self.has_passed());
        blocks.extend(
            to_repeat.map(|variables| Block::plain(format!("To repeat this search, set {variables}"))),
        );
        if let Some(controllers) = &report.controllers {
            blocks.extend(self.untested_blocks());
            blocks.extend(limits_of_search(base, report, controllers).into_iter().map(Block::faint));
            return blocks;
        }
        blocks.extend(
            Some(what_held(base, report, untested)).filter(|text| !text.is_empty()).map(Block::plain),
        );
        if report.has_tried_anything() {
            blocks.push(Block::plain(report.tally.exercised.to_string()));
            // What was never reached only qualifies what has held.
            if report.found.is_empty() || base.goals().next().is_some() {
                blocks.push(Block::plain(report.situations.to_string()));
            }
        }
        blocks.extend(self.untested_blocks());
        blocks.extend(moments::sentences(report).into_iter().map(Block::plain));
        blocks.extend(capacity::site_lines(&base.sites, source).iter().map(Block::faint));
        blocks.extend(assumptions(base, report, source).iter().map(|line| Block::faint(on_one_line(line))));
        blocks
    }

    /// What the controllers have done in the run that fails.
    fn requests(&self) -> Option<Block> {
        let text =
            controllers_text(&self.report.controllers.as_ref()?.logs, CONTROLLER_LINES_MAX, Locale::ENGLISH);
        let lines: Vec<String> = text.to_string().lines().map(|line| format!("   {line}")).collect();
        Some(Block::Code(Language::Text, lines.join("\n")))
    }

    fn untested_blocks(&self) -> Vec<Block> {
        let mut lines: Vec<String> =
            self.untested.iter().take(UNTESTED_MAX).map(Untested::to_string).collect();
        if self.untested.len() > UNTESTED_MAX {
            lines.push(format!(
                "{} more items, which --format json lists",
                self.untested.len() - UNTESTED_MAX
            ));
        }
        lines.chunks(1).flat_map(|line| labelled(Tone::Fault, "Not tested: ", line)).collect()
    }

    /// `docs/reference/formats.md` lists the keys.
    pub(super) fn to_json(&self) -> Value {
        let Answer { base, report, findings, source, paths, untested, .. } = self;
        let mut found = Vec::new();
        for (index, finding) in findings.found.iter().enumerate() {
            let mut object = finding_json(finding);
            object["alike"] = report.found[index].alike.into();
            object["window"] = report.found[index].window.map(moments::window_json).into();
            object["scenario"] = paths[index].to_string_lossy().into();
            found.push(object);
        }
        let levels = report.levels.iter().zip(1..);
        let tried =
            levels.map(|(level, faults)| json!({ "faults": faults, "tried": level.tried, "all": level.all }));
        let mut answer = json!({
            "schema": "swarm-sim/storm/1",
            "passed": self.has_passed(),
            "verdict": self.verdict(),
            "without_faults": findings.anyway.as_ref().map(finding_json),
            "findings": found,
            "tried": tried.collect::<Value>(),
            "moments_ns": report.moments.iter().map(|time| time.as_nanos()).collect::<Value>(),
            "crash_points": moments::crash_points_json(&report.crash_points),
            "exercised": exercised_json(&report.tally.exercised),
            "situations": situations_json(&report.situations),
            "to_repeat": report.to_repeat,
            "untested": untested.iter().map(Untested::json).collect::<Value>(),
            "unchecked": base.unchecked,
            "assumptions": assumptions(base, report, source),
        });
        if let Some(controllers) = &report.controllers {
            answer["controllers"] = controllers_json(&controllers.logs);
        }
        capacity::with_sites(answer, &base.sites)
    }

    fn verdict(&self) -> String {
        let label = &self.source.label;
        match self.report.found.iter().map(|finding| finding.case.step_count()).min() {
            Some(1) => format!("One fault is enough to break {label}."),
            Some(steps) => format!("{steps} faults together break {label}."),
            None if self.findings.anyway.is_some() => format!("{label} fails even without an added fault."),
            None if !self.untested.is_empty() => {
                let count = self.untested.len() as u64;
                let effect =
                    if self.is_strict { "so the search fails" } else { "which would fail with --strict" };
                format!(
                    "No failure of {label} in {}. But {count} {} not tested, {effect}.",
                    coverage(self.report),
                    plural(count, "item was", "items were")
                )
            }
            None => format!(
                "No failure of {label} in {}. Faults at other moments may still break it.",
                coverage(self.report)
            ),
        }
    }
}

fn finding_json(finding: &Finding) -> Value {
    let service = |service: &ServiceFailure| {
        json!({
            "service": service.name,
            "loses_data": service.needs.contains(&Need::Data),
            "lacks_replicas": service.needs.iter().any(|need| matches!(need, Need::Recovery(_))),
            "downtime_ns": service.downtime.as_nanos(),
            "unfinished": service.is_unfinished,
        })
    };
    let site = |site: &SiteOutage| json!({ "name": site.name, "loses_data": site.loses_data, "assumed": !site.assumed.is_empty() });
    json!({
        "failures": finding.failures,
        "sites": finding.sites.iter().map(site).collect::<Value>(),
        "services": finding.services.iter().map(service).collect::<Value>(),
        "expectation_lines": finding.lines,
        "faults": finding.faults,
        "causes": finding.causes,
    })
}

/// How many of the properties that were tested no fault has broken. Empty if there is nothing to say.
fn what_held(base: &Base, report: &Report, untested: &[Untested]) -> String {
    let found = report.found.iter().flat_map(|finding| &finding.broken);
    let broken: SortedSet<usize> = found.chain(&report.broken_anyway).copied().collect();
    let binding = (0..base.property_count()).filter(|index| base.has_to_hold(*index)).count();
    let idle = untested.iter().filter(|entry| entry.kind == UntestedKind::Expectation).count();
    let held = (binding + base.missed_goals(report).min(idle) - broken.len() - idle) as u64;
    let tried = coverage(report);
    match (!report.has_tried_anything(), broken.is_empty()) {
        (true, _) => String::new(),
        (false, true) if held == 0 => String::new(),
        (false, true) => format!("{} held in all of them.", properties(base, held, "")),
        (false, false) if held == 0 => format!("Tried {tried}."),
        (false, false) => format!("Tried {tried}. {} held in all of them.", properties(base, held, "other ")),
    }
}

fn exercised_json(exercised: &Exercised) -> Value {
    let kinds = exercised.by_name().map(|(kind, cases)| json!({ "kind": kind, "cases": cases }));
    json!({
        "cases": exercised.cases,
        "tasks_placed": exercised.tasks_placed,
        "cases_with_tasks": exercised.cases_with_tasks,
        "cases_with_hits": exercised.cases_with_hits,
        "took_effect": kinds.collect::<Value>(),
    })
}

fn situations_json(Situations { reached, never, .. }: &Situations) -> Value {
    let reached =
        reached.iter().map(|(conditions, cases)| json!({ "conditions": conditions, "cases": cases }));
    json!({ "reached": reached.collect::<Value>(), "never": never })
}

/// A sentence for each assumption and limit of the search.
fn assumptions(base: &Base, report: &Report, source: &ScenarioSource) -> Vec<String> {
    const SURVIVAL: &str =
        "The search looks for a service that has downtime, loses its data, or does not recover.";
    const PROGRAMS: &str = "Programs are assumed to run until they are stopped, unless the stack, a known image or --images says otherwise.";
    if let Some(controllers) = &report.controllers {
        return limits_of_search(base, report, controllers);
    }
    let mut lines = Vec::new();
    if !base.survival.is_empty() {
        lines.push(SURVIVAL.to_owned());
    }
    for check in base.survival.iter().filter(|check| !check.own_downtime.is_zero()) {
        let (name, seconds) = (&check.service, whole_seconds(check.own_downtime));
        lines.push(format!("{name} is down for {seconds} s without any added fault, which does not count."));
    }
    if !base.unchecked.is_empty() {
        lines.push(format!(
            "Not checked, as nothing has to keep running there: {}.",
            list(base.unchecked.clone())
        ));
    }
    if report.has_tried_anything() {
        let repairs =
            if base.bounds.are_repaired { "Each fault is repaired." } else { "No fault is repaired." };
        lines.push(format!("{repairs} With another placement of the tasks, other hosts can matter."));
    }
    if source.is_stack {
        lines.push(capacity::sentence(&base.scenario.setup));
    }
    lines.extend(source.assumptions(&base.scenario));
    if source.is_stack {
        lines.push(PROGRAMS.to_owned());
    }
    lines
}

/// What a search of controllers has tried, and what it could not.
fn limits_of_search(base: &Base, report: &Report, controllers: &ControllerReport) -> Vec<String> {
    if !report.has_tried_anything() {
        return vec!["No fault was tried.".to_owned()];
    }
    if !report.found.is_empty() {
        return vec![format!(
            "The search has stopped at this first counterexample, after {}.",
            coverage(report)
        )];
    }
    let mut lines = vec![format!(
        "After a fault, each controller gets {RECOVERY_TICKS} ticks before a state is expected."
    )];
    if base.bounds.are_repaired {
        lines.push("No host fails for longer than a minute.".to_owned());
    }
    if report.levels.first().is_some_and(|singles| singles.all > Some(singles.tried)) {
        lines.push("To try all single faults, raise --runs.".to_owned());
    }
    if controllers.recovered_late > 0 {
        let cases = counted(controllers.recovered_late as u64, "case");
        lines.push(format!("Not judged: {cases} with a late election. Expect the result some ticks later."));
    }
    if controllers.lost_command > 0 {
        let cases = counted(controllers.lost_command as u64, "case");
        lines.push(format!(
            "Not judged: {cases} in which a fault made a docker command of the timeline fail."
        ));
    }
    if controllers.lacks_rival {
        lines.push("Not tried: a lost update. Add a docker command between two ticks, and expect that its effect stays.".to_owned());
    }
    lines
}

fn properties(base: &Base, count: u64, other: &str) -> String {
    counted(count, &format!("{other}{}", if base.survival.is_empty() { "expectation" } else { "check" }))
}

/// A block for each of some lines, of which only the first has the label.
fn labelled(tone: Tone, label: &str, lines: &[String]) -> Vec<Block> {
    let mut blocks = Vec::new();
    for line in lines {
        let label = if blocks.is_empty() { label.to_owned() } else { " ".repeat(label.len()) };
        blocks.push(Block::Labelled { tone, label, text: on_one_line(line) });
    }
    blocks
}

/// What a case breaks, its faults, and the causes. `number` begins the first line.
fn finding_blocks(finding: &Finding, window: Option<Window>, number: &str) -> Vec<Block> {
    let mut blocks = labelled(Tone::Bad, number, &finding.failures);
    for (index, fault) in finding.faults.chunks(1).enumerate() {
        blocks.extend(labelled(Tone::Fault, if index == 0 { "   if:    " } else { "   and:   " }, fault));
    }
    if let Some(window) = window {
        blocks.extend(labelled(Tone::Plain, "   when:  ", &[window.to_string()]));
    }
    blocks.extend(labelled(Tone::Plain, "   why:   ", &finding.causes));
    let mut sites: Vec<String> = finding.sites.iter().take(SITES_MAX).map(SiteOutage::clause).collect();
    if finding.sites.len() > SITES_MAX {
        sites.push(format!("and {} more", finding.sites.len() - SITES_MAX));
    }
    blocks.extend(labelled(Tone::Plain, "   site:  ", &sites));
    blocks
}

/// What the other runs say about a finding.
fn evidence(Found { case, alike, .. }: &Found) -> String {
    let steps = case.step_count();
    let needs_all =
        (steps > 1).then(|| format!("it takes {} faults", if steps == 2 { "both" } else { "all these" }));
    let others = (*alike > 0).then(|| {
        let cases = if case.is_at_point() {
            plural(*alike as u64, "timed crash", "timed crashes").to_owned()
        } else {
            noun(steps, *alike)
        };
        format!("{alike} other {cases} {} the same", plural(*alike as u64, "does", "do"))
    });
    needs_all.into_iter().chain(others).collect::<Vec<_>>().join("; ")
}
