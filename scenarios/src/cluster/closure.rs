//! A closure of the user that looks at a cluster, and can be cloned with its state.
use std::panic::{RefUnwindSafe, UnwindSafe};

use super::Cluster;

trait Call<T>: Send + Sync {
    fn call(&mut self, cluster: &Cluster) -> T;

    fn clone_boxed(&self) -> Box<dyn Call<T>>;
}

impl<T, F: FnMut(&Cluster) -> T + Clone + Send + Sync + 'static> Call<T> for F {
    fn call(&mut self, cluster: &Cluster) -> T {
        self(cluster)
    }

    fn clone_boxed(&self) -> Box<dyn Call<T>> {
        Box::new(self.clone())
    }
}

pub(super) struct Closure<T>(Box<dyn Call<T>>);

impl<T> Closure<T> {
    pub(super) fn new(call: impl FnMut(&Cluster) -> T + Clone + Send + Sync + 'static) -> Self {
        Closure(Box::new(call))
    }

    pub(super) fn call(&mut self, cluster: &Cluster) -> T {
        self.0.call(cluster)
    }
}

impl<T> Clone for Closure<T> {
    fn clone(&self) -> Self {
        Closure(self.0.clone_boxed())
    }
}

// Harnesses and builders only hold closures, and a cluster drops them if one of them panics.
impl<T> UnwindSafe for Closure<T> {}
impl<T> RefUnwindSafe for Closure<T> {}
