//! The IDs that docker prints depend on the seed. A learner has seen those of one seed, and is tested with many.
use sim_core::kernel::SortIndirect;
use sim_core::model::{FileId, NetworkId, NodeId, ServiceId, TaskId};

/// The most objects of each kind whose IDs are recognized.
const OBJECTS_MAX: u32 = 500;
/// The shortest prefix of an ID that is recognized. A shorter word could be one by chance.
const LENGTH_MIN: usize = 6;

/// The ID of the object with a number, for a seed.
type IdOf = fn(u32, u64) -> String;

const KINDS: [IdOf; 6] = [
    |number, seed| NodeId(number).text(seed),
    |number, seed| ServiceId(number).text(seed),
    |number, seed| TaskId(number).text(seed),
    |number, seed| TaskId(number).container_id(seed),
    |number, seed| NetworkId(number).text(seed),
    |number, seed| FileId(number).text(seed),
];

/// A word, or the text between two. A word that is an ID or its prefix comes with the kind and number of its object.
type Piece<'a> = (&'a str, Option<(IdOf, u32)>);

/// The scripts of a solution, split into pieces.
pub(super) struct Solution<'a>(Vec<Vec<Piece<'a>>>);

impl<'a> Solution<'a> {
    /// Finds the IDs of a seed in some scripts.
    pub(super) fn read(scripts: impl Iterator<Item = &'a str>, seed: u64) -> Self {
        let objects = KINDS.into_iter().flat_map(|kind| (0..OBJECTS_MAX).map(move |number| (kind, number)));
        let mut ids: Vec<_> = objects.map(|(kind, number)| (kind(number, seed), (kind, number))).collect();
        ids.sort_indirect_by(|(left, _), (right, _)| left.cmp(right));
        let object = |word: &str| {
            let (id, object) = ids.get(ids.partition_point(|(id, _)| id.as_str() < word))?;
            (word.len() >= LENGTH_MIN && id.starts_with(word)).then_some(*object)
        };

        let split = |mut rest: &'a str| {
            let mut pieces = Vec::new();
            while let Some(first) = rest.chars().next() {
                let length = rest.find(|c: char| c.is_alphanumeric() != first.is_alphanumeric());
                let (piece, after) = rest.split_at(length.unwrap_or(rest.len()));
                pieces.push((piece, object(piece)));
                rest = after;
            }
            pieces
        };
        Solution(scripts.map(split).collect())
    }

    /// The scripts with the IDs that the same objects have with a seed.
    pub(super) fn with_seed(&self, seed: u64) -> Vec<String> {
        let mut scripts = vec![String::new(); self.0.len()];
        for (text, pieces) in scripts.iter_mut().zip(&self.0) {
            for (piece, object) in pieces {
                match object {
                    Some((kind, number)) => *text += &kind(*number, seed)[..piece.len()],
                    None => *text += piece,
                }
            }
        }
        scripts
    }
}
