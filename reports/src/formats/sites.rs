//! The sites of a stack as JSON, and as entries of a scenario file.
use serde_json::{Value, json};

use crate::analysis::sites::{Need, Site};

/// The entry of a site under `sites` in a scenario file, without the keys that are empty.
#[must_use]
pub fn site_entry(site: &Site) -> Value {
    let mut entry = site_json(site);
    if let Value::Object(keys) = &mut entry {
        keys.retain(|_, value| !value.is_null() && *value != json!([]));
    }
    entry
}

/// A site in JSON.
#[must_use]
pub fn site_json(site: &Site) -> Value {
    let [mut needs, mut assumed] = [Vec::new(), Vec::new()];
    for Need { services, is_assumed } in &site.needs {
        let list = if *is_assumed { &mut assumed } else { &mut needs };
        list.push(if let [only] = services.as_slice() { json!(only) } else { json!(services) });
    }
    let Site { name, proxy, service, data, traffic, .. } = site;
    json!({ "name": name, "proxy": proxy, "service": service, "needs": needs, "assumed": assumed, "data": data, "traffic": traffic })
}
