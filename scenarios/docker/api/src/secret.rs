//! Secrets and configs.
use crate::{Driver, Pairs, Version};

objects! {
    /// A secret, as `GET /secrets/ID` returns it.
    struct Secret {
        /// Its ID.
        "ID" id: String,
        /// Its version, which an update must name.
        "Version" version: Version,
        /// When it was created, in RFC 3339.
        "CreatedAt" created_at: String,
        /// When it was last changed, in RFC 3339.
        "UpdatedAt" updated_at: String,
        /// Its spec, without the content.
        "Spec" spec: SecretSpec,
    }

    /// A config, as `GET /configs/ID` returns it.
    struct Config {
        /// Its ID.
        "ID" id: String,
        /// Its version, which an update must name.
        "Version" version: Version,
        /// When it was created, in RFC 3339.
        "CreatedAt" created_at: String,
        /// When it was last changed, in RFC 3339.
        "UpdatedAt" updated_at: String,
        /// Its spec.
        "Spec" spec: ConfigSpec,
    }

    /// The spec of a secret.
    struct SecretSpec {
        /// Its name.
        "Name" name: String,
        /// Its labels.
        "Labels" labels: Pairs,
        /// Its content; empty if a driver provides it.
        #[serde(serialize_with = "crate::read::serialize_base64")]
        "Data" data: Vec<u8>,
        /// The driver that provides it.
        "Driver" driver: Option<Driver>,
        /// The driver that expands its template.
        "Templating" templating: Option<Driver>,
    }

    /// The spec of a config.
    struct ConfigSpec {
        /// Its name.
        "Name" name: String,
        /// Its labels.
        "Labels" labels: Pairs,
        /// Its content.
        #[serde(serialize_with = "crate::read::serialize_base64")]
        "Data" data: Vec<u8>,
        /// The driver that expands its template.
        "Templating" templating: Option<Driver>,
    }
}
