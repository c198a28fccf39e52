//! What an import removes: the values that a dump replaces by digests, and credentials in the labels of nodes.
use docker_api::ServiceSpec;
use masking::credential_ends;

use super::conceal::{Addresses, concealer, replace_node_labels};
use super::proxies::LabelReaders;
use super::readable::is_place;
use super::{Place, Secret, places};
use crate::Dump;

/// What stands in place of a value.
const REMOVED: &str = "(removed)";

/// If values that may be secret are copied from a dump.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Values {
    /// Variables, labels and arguments lose values that may be secret, and configs their content.
    #[default]
    Remove,
    /// Everything is copied.
    Keep,
}

/// A copy without values that may be secret. Specs are left to [`from_service`], since tasks are told apart by them.
pub(crate) fn from_all_but_specs(original: &Dump, readers: &LabelReaders) -> Dump {
    let mut dump = original.clone();
    places::visit_all_but_specs(&mut dump, &mut remover(readers));
    dump.secrets.iter_mut().for_each(|secret| secret.data.clear());
    dump.configs.iter_mut().for_each(|config| config.data.clear());
    let may_be_secret = |name: &str, value: &str| {
        let is_suspect = !credential_ends(name).is_empty() || !value.split(',').all(is_place);
        is_suspect && !matches!(value, "" | "true" | "false")
    };
    replace_node_labels(&mut dump, may_be_secret, |_, _| REMOVED.to_owned());
    dump
}

pub(crate) fn from_service(spec: &mut ServiceSpec, readers: &LabelReaders) {
    places::visit_service("", spec, &mut remover(readers));
}

pub(super) fn remover(readers: &LabelReaders) -> impl FnMut(Place<'_>, Secret) -> String {
    static NO_ADDRESSES: Addresses = Addresses::new();
    concealer(&|_, _| REMOVED.to_owned(), &NO_ADDRESSES, readers)
}
