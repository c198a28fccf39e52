//! Volumes.
use crate::Pairs;

objects! {
    /// The body of `POST /volumes/create`.
    struct VolumeCreateRequest {
        /// Its name; empty for an anonymous volume.
        "Name" name: String,
        /// Its driver; empty for `local`, or for that of a volume that exists.
        "Driver" driver: String,
        /// The options of the driver.
        "DriverOpts" driver_opts: Pairs,
        /// Its labels.
        "Labels" labels: Pairs,
    }
}
