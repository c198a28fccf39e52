//! Opaque data that a program attaches to a set-up.
use std::any::Any;
use std::fmt;
use std::panic::RefUnwindSafe;
use std::sync::Arc;

/// A value of the program that has made a set-up. The engine never reads it, so all values compare as equal.
#[derive(Clone, Default)]
#[non_exhaustive]
pub struct UserData(Option<Arc<dyn Any + Send + Sync + RefUnwindSafe>>);

impl UserData {
    pub(crate) const EMPTY: UserData = UserData(None);

    /// Wraps a value.
    #[must_use]
    pub fn new(value: impl Any + Send + Sync + RefUnwindSafe) -> Self {
        UserData(Some(Arc::new(value)))
    }

    /// The value, if there is one of this type.
    #[must_use]
    pub fn get<T: Any>(&self) -> Option<&T> {
        let value: &dyn Any = self.0.as_deref()?;
        value.downcast_ref()
    }
}

impl PartialEq for UserData {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for UserData {}

impl fmt::Debug for UserData {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("UserData")
    }
}
