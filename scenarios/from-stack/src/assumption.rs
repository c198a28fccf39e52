//! What commands take for granted because their inputs do not say.

/// Something that is taken for granted. The last lines of an answer have its sentence, and the JSON of a plan has all its parts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assumption {
    /// Its kind, for programs: `proxy`.
    pub code: &'static str,
    /// The names of the services, images, variables or files that it is about.
    pub subjects: Vec<String>,
    /// The assumption in a whole, short sentence.
    pub text: String,
}
