//! Counts the calls that one request leads to, directly or through other calls.
//!
//! Services that call each other in a cycle never finish, and with retries their calls multiply.

/// The most calls that one request may lead to, retries included. A further call fails at once.
pub const CALLS_MAX: u32 = 1_000;

/// Identifies a request together with all calls that it has led to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct CallTreeId(u32);

#[derive(Clone, Copy, Debug, Default)]
struct CallTree {
    calls: u32,
    /// Its attempts in flight, including abandoned ones.
    open: u32,
}

/// The trees that have attempts in flight, in reusable slots.
#[derive(Clone, Debug, Default)]
pub(super) struct CallTrees {
    trees: Vec<CallTree>,
    free: Vec<CallTreeId>,
}

impl CallTrees {
    /// Starts a tree whose root is in flight.
    pub(super) fn start(&mut self) -> CallTreeId {
        let id = self.free.pop().unwrap_or_else(|| {
            self.trees.push(CallTree::default());
            CallTreeId(u32::try_from(self.trees.len() - 1).expect("there are fewer trees than requests"))
        });
        self.trees[id.0 as usize] = CallTree { calls: 0, open: 1 };
        id
    }

    /// Counts a call. False if the tree has reached [`CALLS_MAX`].
    pub(super) fn admits_call(&mut self, id: CallTreeId) -> bool {
        let calls = &mut self.trees[id.0 as usize].calls;
        let is_admitted = *calls < CALLS_MAX;
        *calls += u32::from(is_admitted);
        is_admitted
    }

    /// Adds an attempt. The retry of a tree's only attempt takes back the slot that was freed just before.
    pub(super) fn join(&mut self, id: CallTreeId) {
        let open = &mut self.trees[id.0 as usize].open;
        if *open == 0 {
            assert_eq!(self.free.pop(), Some(id), "a retry follows its failed attempt at once");
        }
        *open += 1;
    }

    /// Removes an attempt.
    pub(super) fn leave(&mut self, id: CallTreeId) {
        let open = &mut self.trees[id.0 as usize].open;
        *open -= 1;
        if *open == 0 {
            self.free.push(id);
        }
    }
}
