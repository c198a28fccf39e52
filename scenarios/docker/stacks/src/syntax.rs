//! A stack file as it is written, with its aliases and positions, for programs that edit its text.
use std::ops::Range;

use crate::schema;
use crate::yaml::parser::{self, Content};

/// A node of the syntax tree. Others refer to it by its index.
#[derive(Clone, Debug)]
pub struct Written {
    /// The bytes from its anchor or tag to the end of its first token: all of a scalar or an alias, the opening bracket of a
    /// flow collection, and nothing of a block map. A missing value has an empty range at the next token.
    pub head: Range<usize>,
    /// What it is.
    pub form: Form,
}

/// The kind and content of a node.
#[derive(Clone, Debug)]
pub enum Form {
    /// A single value.
    Scalar {
        /// Its content, without quotes and escapes.
        text: String,
        /// True if it has no quotes and does not begin with `|` or `>`.
        is_plain: bool,
    },
    /// An alias, with the node that has its anchor.
    Alias(usize),
    /// A list.
    List(Vec<usize>),
    /// Keys and their values, `<<` included.
    Map(Vec<(usize, usize)>),
}

/// The nodes of the first document of a text in their order, so that the root comes first. None if the text is not YAML.
#[must_use]
pub fn parse(text: &str) -> Option<Vec<Written>> {
    let node = |parser::Written { at, content }| {
        let form = match content {
            Content::Scalar { text, is_plain, .. } => Form::Scalar { text, is_plain },
            Content::Alias { target, .. } => Form::Alias(target),
            Content::List(items) => Form::List(items),
            Content::Map(entries) => Form::Map(entries),
        };
        Written { head: at.bytes.0..at.bytes.1, form }
    };
    Some(parser::parse(text).ok()?.into_iter().map(node).collect())
}

/// The first `version` that knows a key such as `["services", "web", "init"]`, if a file of this version does not.
#[must_use]
pub fn version_needed(version: &str, keys: &[&str]) -> Option<String> {
    let needed = schema::first_minor(keys);
    (schema::minor(version)? < needed).then(|| format!("3.{needed}"))
}
