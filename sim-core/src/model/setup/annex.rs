//! A value that travels with a set-up without being a part of the run.
use std::any::Any;
use std::fmt;
use std::panic::RefUnwindSafe;
use std::sync::Arc;

/// A value of the program that has made a set-up. The engine never reads it, so all annexes compare as equal.
#[derive(Clone, Default)]
#[non_exhaustive]
pub struct Annex(Option<Arc<dyn Any + Send + Sync + RefUnwindSafe>>);

impl Annex {
    pub(crate) const EMPTY: Annex = Annex(None);

    /// An annex with this value.
    #[must_use]
    pub fn new(value: impl Any + Send + Sync + RefUnwindSafe) -> Self {
        Annex(Some(Arc::new(value)))
    }

    /// The value, if there is one of this type.
    #[must_use]
    pub fn get<T: Any>(&self) -> Option<&T> {
        let value: &dyn Any = self.0.as_deref()?;
        value.downcast_ref()
    }
}

impl PartialEq for Annex {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Annex {}

impl fmt::Debug for Annex {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Annex")
    }
}
