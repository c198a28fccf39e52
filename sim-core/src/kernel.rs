//! The parts of a simulator that are independent of Swarm: time, random streams, digests, the event queue and the
//! trace.
mod bits;
pub mod decimal;
pub mod digest;
mod logarithm;
mod lookup;
pub mod queue;
pub mod random;
pub(crate) mod ratio;
mod shared;
pub(crate) mod sort;
pub mod sorted;
pub mod time;
pub mod trace;

pub(crate) use sim_derive::StateDigest;

pub(crate) use bits::BitSet;
pub(crate) use digest::{DebugText, Renamed};
pub use digest::{Digest, StateDigest};
pub(crate) use lookup::LookupMap;
pub use queue::{EventQueue, TimerId};
pub use random::{Ppm, Stream, Streams};
pub use ratio::Ratio;
pub(crate) use shared::Shared;
pub use sort::SortIndirect;
pub use sorted::{SortedMap, SortedSet};
pub use time::{SimDuration, SimTime};

/// Makes boxes of a trait cloneable: `clone_boxed!(pub CloneShape for Shape);` declares a supertrait that each type with
/// the trait and `Clone` has.
macro_rules! clone_boxed {
    ($visibility:vis $clone:ident for $object:ident) => {
        /// Copies a value without knowing its type.
        $visibility trait $clone {
            /// A copy with the same state.
            fn clone_boxed(&self) -> Box<dyn $object>;
        }

        impl<T: $object + Clone + 'static> $clone for T {
            fn clone_boxed(&self) -> Box<dyn $object> {
                Box::new(self.clone())
            }
        }

        impl Clone for Box<dyn $object> {
            fn clone(&self) -> Self {
                (**self).clone_boxed()
            }
        }
    };
}
pub(crate) use clone_boxed;
