//! What is wrong with a cluster, as a document and as JSON.
use from_stack::words::list;
use reports::document::{Block, Document, Entry, Finding, Fix, Language, markdown, terminal};
use reports::{Text, Tone, counted};
use serde_json::{Value, json};
use sim_core::model::obstacle::ObstacleKind;

use crate::doctor::{Checkup, Diagnosis, Repair};
use crate::findings::Level;

/// The lines of one screen.
const SCREEN_LINES: usize = 45;

impl Checkup {
    /// Without `has_details`, rows that do not fit on one screen have only their sentence. The first two are always whole.
    #[must_use]
    pub fn to_text(&self, has_details: bool) -> Text {
        let text = |explained| terminal::text(&self.document(explained).blocks);
        let fits = |explained: &usize| text(*explained).to_string().lines().count() <= SCREEN_LINES;
        text(if has_details { usize::MAX } else { 2 + (3..=self.diagnoses.len()).take_while(fits).count() })
    }

    /// Markdown that fits into a comment.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        markdown::comment([usize::MAX, 20, 0].into_iter().map(|explained| self.document(explained)))
    }

    /// One JSON object. `docs/reference/formats.md` lists its keys.
    #[must_use]
    pub fn to_json(&self) -> Value {
        let worst = self.diagnoses.iter().map(|diagnosis| diagnosis.level).max();
        json!({
            "schema": "swarm-sim/doctor/1",
            "verdict": worst.map_or("fine", Level::name),
            "whole_cluster": self.size.is_some(),
            "diagnoses": self.diagnoses.iter().map(Diagnosis::to_json).collect::<Value>(),
            "in_progress": self.in_progress,
            "caveats": self.caveats,
        })
    }

    /// The document in which the first `explained` diagnoses have their evidence, causes and repairs.
    fn document(&self, explained: usize) -> Document {
        let mut blocks = vec![Block::Heading(self.headline())];
        for (index, diagnosis) in self.diagnoses.iter().enumerate() {
            blocks.extend((index <= explained).then_some(Block::Gap));
            blocks.push(diagnosis.block(index < explained));
        }
        let mut notes = self.caveats.clone();
        notes.extend(
            (!self.in_progress.is_empty()).then(|| format!("Look again soon: {}.", list(&self.in_progress))),
        );
        notes.extend((explained < self.diagnoses.len()).then(|| "--details explains all rows.".to_owned()));
        if !notes.is_empty() {
            if !self.diagnoses.is_empty() {
                blocks.push(Block::Gap);
            }
            blocks.push(Block::Footnote(notes));
        }
        Document::new("doctor".to_owned(), blocks)
    }

    fn headline(&self) -> String {
        let count = |level: Level| {
            Some(self.diagnoses.iter().filter(|diagnosis| diagnosis.level == level).count() as u64)
                .filter(|count| *count > 0)
                .map(|count| counted(count, level.name()))
        };
        let found = [Level::Problem, Level::Warning]
            .into_iter()
            .filter_map(count)
            .reduce(|all, next| format!("{all}, {next}"));
        let subject = self.size.map_or("Partial input".to_owned(), |(nodes, services)| {
            format!("{} on {}", counted(services as u64, "service"), counted(nodes as u64, "node"))
        });
        format!("{subject}: {}.", found.as_deref().unwrap_or("no problem found"))
    }
}

impl Diagnosis {
    /// The diagnosis as text, with its evidence, causes and repairs.
    #[must_use]
    pub fn to_text(&self) -> Text {
        terminal::text(&[self.block(true)])
    }

    /// The diagnosis as one JSON object.
    #[must_use]
    pub fn to_json(&self) -> Value {
        let repair_json = |repair: &Repair| {
            json!({
                "text": repair.text,
                "commands": repair.commands,
                "assumption": repair.assumption,
                "tried": repair.tried,
            })
        };
        json!({
            "code": self.code,
            "obstacle": self.obstacle.map(ObstacleKind::name),
            "level": self.level.name(),
            "text": self.text,
            "services": self.services,
            "nodes": self.nodes,
            "evidence": self.evidence,
            "causes": self.causes.iter().map(|cause| json!({ "text": cause.text, "check": cause.check })).collect::<Value>(),
            "repairs": self.repairs.iter().map(repair_json).collect::<Value>(),
            "notes": self.notes,
        })
    }

    fn block(&self, is_explained: bool) -> Block {
        let mut body: Vec<Block> =
            self.evidence.iter().map(|line| Block::Paragraph(Tone::Faint, line.clone())).collect();
        for (number, cause) in (1..).zip(&self.causes) {
            let label =
                if self.causes.len() == 1 { "Cause".to_owned() } else { format!("Possible cause {number}") };
            body.push(Block::plain(format!("{label}: {}", cause.text)));
            body.extend(cause.check.clone().map(|check| Block::Code(Language::Shell, check)));
        }
        body.extend(self.notes.iter().map(Block::plain));
        for (index, Repair { text, commands, assumption, tried }) in self.repairs.iter().enumerate() {
            let label = if index == 0 { "Repair" } else { "Or" };
            let assumed =
                assumption.as_ref().map(|clause| format!(", assuming {clause}")).unwrap_or_default();
            body.push(match tried {
                Some(tried) => {
                    Block::Fix(format!("{label}:"), Fix::tried(format!("{text} Tried{assumed}: {tried}.")))
                }
                None => {
                    let assumed =
                        assumption.as_ref().map(|clause| format!(" Assuming {clause}.")).unwrap_or_default();
                    Block::Fix(format!("{label} (not tried):"), Fix::untried(format!("{text}{assumed}")))
                }
            });
            body.extend((!commands.is_empty()).then(|| Block::Code(Language::Shell, commands.join("\n"))));
        }
        body.retain(|_| is_explained);
        let finding = Finding::new(self.level, self.level.name().to_uppercase(), self.text.clone());
        Block::Entries(vec![Entry { finding, body, alert: None }])
    }
}
