//! The ids of objects: indices into the lists of the store.

macro_rules! ids {
    ($($id:ident $list:ident),*) => {$(
        #[doc = concat!("The index of one of the ", stringify!($list), " of a store, in order of creation.")]
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub struct $id(pub usize);
    )*};
}

ids!(NodeId nodes, WorkloadId workloads, SetId sets, PodId pods);
