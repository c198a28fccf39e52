//! The sections of the answer of a run or a sweep.
//!
//! A terminal shows them in their order, which for a run ends with the verdict. A page orders them by topic, and so opens
//! on it.
use super::Block;

/// What a section is about. A page has the topics in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// Whether the expectations hold.
    Verdict,
    /// The first sentence of the answer.
    Lead,
    /// The few figures that matter most.
    Figures,
    /// What qualifies the verdict.
    Caveats,
    /// The statistics of many runs.
    Results,
    /// The expectations and invariants that do not hold.
    Failures,
    /// The comparison with another system.
    Comparison,
    /// The availability of services and sites.
    Services,
    /// Incidents and recoveries.
    Incidents,
    /// Charts.
    Charts,
    /// All expectations.
    Expectations,
    /// How to repeat the worst runs.
    WorstRuns,
    /// What the figures rest on.
    Assumptions,
    /// What was not tested.
    Untested,
    /// What identifies the run.
    Footer,
}

/// Blocks with one topic.
#[derive(Clone, Debug)]
pub struct Section {
    /// What it is about.
    pub topic: Topic,
    /// Without one, it continues the previous section of its topic. On a page, the first of them is named after the topic.
    pub title: Option<String>,
    /// Its content.
    pub blocks: Vec<Block>,
}

impl Section {
    /// A section without a title.
    #[must_use]
    pub fn new(topic: Topic, blocks: Vec<Block>) -> Self {
        Section { topic, title: None, blocks }
    }

    /// A section whose blocks a terminal indents below a title.
    #[must_use]
    pub fn titled(topic: Topic, title: String, blocks: Vec<Block>) -> Self {
        Section { topic, title: Some(title), blocks: vec![Block::Nested(blocks)] }
    }

    /// A section whose blocks a terminal indents below the title of an earlier one.
    pub(crate) fn continued(topic: Topic, blocks: Vec<Block>) -> Self {
        Section::new(topic, vec![Block::Nested(blocks)])
    }
}
