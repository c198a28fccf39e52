//! `docker secret` and `docker config`.
use std::fmt::Write;
use std::sync::Arc;

use super::DisplayContext;
use super::calendar::date_and_time;
use super::json::{Json, Object};
use super::natural::natural_order;
use super::service_json::{driver_json, labels_json, meta};
use super::table::TextTable;
use super::words::human_duration;
use crate::kernel::{SimTime, SortIndirect};
use crate::model::command::Listing;
use crate::model::{File, FileKind};

const SECRET_COLUMNS: [(&str, &str); 6] = [
    ("ID", "ID"),
    ("Name", "NAME"),
    ("Driver", "DRIVER"),
    ("CreatedAt", "CREATED"),
    ("UpdatedAt", "UPDATED"),
    ("Labels", "LABELS"),
];
const CONFIG_COLUMNS: [(&str, &str); 5] = [
    ("ID", "ID"),
    ("Name", "NAME"),
    ("CreatedAt", "CREATED"),
    ("UpdatedAt", "UPDATED"),
    ("Labels", "LABELS"),
];
/// The fields of a secret or config in the engine's API.
pub(super) const FIELDS: [&str; 5] = ["ID", "Version", "CreatedAt", "UpdatedAt", "Spec"];

/// The columns of a list.
pub(super) fn columns(kind: FileKind) -> &'static [(&'static str, &'static str)] {
    match kind {
        FileKind::Secret => &SECRET_COLUMNS,
        FileKind::Config => &CONFIG_COLUMNS,
    }
}

/// Secrets or configs as a list.
pub(super) fn file_table(
    kind: FileKind,
    files: &[Arc<File>],
    listing: &Listing,
    view: DisplayContext,
) -> Result<String, String> {
    let mut files: Vec<&Arc<File>> = files.iter().collect();
    files.sort_indirect_by(|one, other| natural_order(one.name(), other.name()));
    let columns = columns(kind);
    let mut table = TextTable::new(columns, columns.len() - 1);
    let age = |time: SimTime| format!("{} ago", human_duration(view.now.since(time)));
    for file in files {
        let labels = file.spec.annotations.labels.iter().map(|(name, value)| format!("{name}={value}"));
        let labels = labels.collect::<Vec<_>>().join(",");
        let (id, created, updated) =
            (file.id.text(view.seed), age(file.meta.created_at), age(file.meta.updated_at));
        match kind {
            FileKind::Secret => table.add([
                id.into(),
                file.name().into(),
                driver_name(file).into(),
                created.into(),
                updated.into(),
                labels.into(),
            ]),
            FileKind::Config => {
                table.add([id.into(), file.name().into(), created.into(), updated.into(), labels.into()]);
            }
        }
    }
    table.print(listing)
}

/// A secret or config as the engine's API returns it. Only configs show their content.
pub(super) fn file_json(file: &File, view: DisplayContext) -> Json {
    let spec = &file.spec;
    let data = Some(&spec.data).filter(|_| spec.kind == FileKind::Config).map(|data| base64(data));
    let spec = Object::new()
        .set("Name", file.name())
        .set("Labels", labels_json(&spec.annotations.labels))
        .set_some("Data", data)
        .set_some("Driver", spec.driver.as_ref().map(driver_json))
        .set_some("Templating", spec.templating.as_ref().map(driver_json));
    meta(file.id.text(view.seed), file.meta).set("Spec", spec).into()
}

/// `inspect --pretty`.
pub(super) fn file_pretty(file: &File, view: DisplayContext) -> String {
    let (id, name) = (file.id.text(view.seed), file.name());
    let [created, updated] = [file.meta.created_at, file.meta.updated_at].map(date_and_time);
    let mut labels = String::new();
    for (name, value) in &file.spec.annotations.labels {
        let title = if labels.is_empty() { "Labels:\n" } else { "" };
        let equals = if value.is_empty() { "" } else { "=" };
        let _ = writeln!(labels, "{title} - {name}{equals}{value}");
    }
    match file.spec.kind {
        FileKind::Secret => format!(
            "ID:              {id}\nName:              {name}\n{labels}Driver:            {}\nCreated at:        {created}\nUpdated at:        {updated}\n",
            driver_name(file)
        ),
        FileKind::Config => format!(
            "ID:\t\t\t{id}\nName:\t\t\t{name}\n{labels}Created at:            \t{created}\nUpdated at:            \t{updated}\nData:\n{}\n",
            String::from_utf8_lossy(&file.spec.data)
        ),
    }
}

fn driver_name(file: &File) -> &str {
    file.spec.driver.as_ref().map_or("", |driver| &driver.name)
}

/// Bytes as text in base 64, with padding.
fn base64(bytes: &[u8]) -> String {
    const DIGITS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    let mut text = String::with_capacity(bytes.len().div_ceil(3) * 4);
    for group in bytes.chunks(3) {
        let bits =
            group.iter().fold(0u32, |bits, byte| bits << 8 | u32::from(*byte)) << (8 * (3 - group.len()));
        for place in 0..4 {
            let digit = DIGITS[(bits >> (18 - 6 * place)) as usize % 64];
            text.push(if place > group.len() { '=' } else { char::from(digit) });
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn base64_pads_the_last_group() {
        let texts = ["", "f", "fo", "foo", "foob", "fooba", "foobar"].map(|text| base64(text.as_bytes()));
        assert_eq!(texts, ["", "Zg==", "Zm8=", "Zm9v", "Zm9vYg==", "Zm9vYmE=", "Zm9vYmFy"]);
    }
}
