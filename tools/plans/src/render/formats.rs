//! The formats of documents. They know nothing of plans and audits.
pub(super) mod html;
pub(super) mod markdown;
pub(super) mod sarif;
pub(super) mod terminal;
