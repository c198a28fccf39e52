//! What commands take for granted because their inputs do not say.

/// Something that is taken for granted. The last lines of an answer have its sentence, and the JSON of a plan has all its parts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Assumption {
    /// Its kind, for programs: `proxy`.
    pub(crate) code: &'static str,
    /// The names of the services, images, variables or files that it is about.
    pub(crate) subjects: Vec<String>,
    /// The assumption in a whole, short sentence.
    pub(crate) text: String,
}
