//! What a plan takes for granted because its inputs do not say.

/// Something that a plan takes for granted. The last lines of a plan have its sentence, and JSON has all its parts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Assumption {
    /// Its kind, for programs: `proxy`.
    pub(crate) code: &'static str,
    /// The names of the services, images, variables or files that it is about.
    pub(crate) subjects: Vec<String>,
    /// The assumption in a whole, short sentence.
    pub(crate) text: String,
}
