//! "Write the loop": levels in which a learner writes the function `reconcile`, and the search for faults that tests it.
//!
//! The function runs elsewhere, in a browser or in another process. It keeps no state of its own, so a `Test` plays many cases side
//! by side, and hands out their calls in batches.
mod call;
mod case;
mod controller;
mod history;
mod judge;
mod level;
mod play;
mod scenario;
mod score;
mod search;
mod swarm;
#[cfg(test)]
mod tests;
mod words;

pub use self::call::{Action, Answer, Call, Container, Desired, Mistake, Observed, ObservedNode, Order};
pub use self::history::{Counted, Delivery, Exchange, Failure, Node, NodeState, SentOrder, Step, Violation};
pub use self::level::{
    ANSWER_CALL, LEVELS, Language, Level, NODE_FOOTER, NODE_HEADER, SILENCE, STARTER, Source,
};
pub use self::score::{Comparison, Score};
pub use self::search::{CASES, Progress, Test, Verdict};
pub use self::words::LevelTexts;
