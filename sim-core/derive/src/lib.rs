//! Derives for the types of sim-core: what their state hashes are made of, and what trace files show of facts.
mod attribute;
mod digest;
mod fact_part;

use proc_macro::TokenStream;
use syn::{DeriveInput, parse_macro_input};

/// Implements `StateDigest`: the fields in the order of their declaration, and for an enum the position of the variant
/// as one byte before them. Every field counts, so a field whose type has no digest does not compile.
///
/// An attribute changes what is added for a field. Expressions see all fields of the struct or variant as references
/// under their names, or as `_0`, `_1` and so on.
///
/// | Attribute | Adds |
/// |---|---|
/// | `#[digest(skip = "the reason")]` | nothing |
/// | `#[digest(value = task.meta.version)]` | the digest of this value |
/// | `#[digest(list = tasks.values())]` | the length of the field, then these items |
/// | `#[digest(items)]`, `#[digest(items = tasks.values())]` | every item, without their number |
/// | `#[digest(debug)]`, `#[digest(debug = (spec, status))]` | the `Debug` text |
///
/// `value` and `debug` can also be given for a whole type. They then stand for all of it, and expressions see
/// `self`. An enum can have `#[digest(tag = self.kind())]`, which is added instead of the position of the variant.
///
/// State hashes depend on the order of fields and variants: put a new variant last.
#[proc_macro_derive(StateDigest, attributes(digest))]
pub fn derive_state_digest(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    digest::implementation(&input).unwrap_or_else(|error| error.to_compile_error()).into()
}

/// Implements `FactPart`: the name of the variant as `kebab-case`, then the fields under their names, in the order of
/// their declaration. Durations and times have `_ns` at the end of their names.
///
/// The first field of a variant is its subject. If it is an id, it is not repeated among the fields.
///
/// | Attribute | Effect |
/// |---|---|
/// | `#[fact(key = "error")]` | another name, for a field or a variant |
/// | `#[fact(skip = "the reason")]` | the field is left out |
#[proc_macro_derive(FactPart, attributes(fact))]
pub fn derive_fact_part(input: TokenStream) -> TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    fact_part::implementation(&input).unwrap_or_else(|error| error.to_compile_error()).into()
}
