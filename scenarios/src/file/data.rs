//! The key `data` of an image.
use super::shapes::tables;
use super::{ExitFile, NameList, YamlText};

tables! {
    /// Where the program of an image keeps its data, and what it tolerates there.
    struct DataFile like "{ paths: [/var/lib/postgresql/data], second_writer: fails }" {
        /// The folders in the container where the program keeps its data. Default: those under `volumes`.
        paths: Option<NameList>,
        /// The environment variable whose value replaces the first path, such as `PGDATA`.
        variable: Option<YamlText>,
        /// `true`: the data is in a folder that is named after the host name of the container, as with RabbitMQ.
        per_hostname: Option<YamlText>,
        /// The commands that run the program, such as `[mysqld]`. A container with another one has no data of the image.
        commands: Option<NameList>,
        /// The `VOLUME` lines of the image. Each gets a new anonymous volume, unless the service mounts something right there.
        volumes: Option<NameList>,
        /// If another task has the data open, the program exits (`fails`), spoils the data (`damages`), or does no harm
        /// (`shares`). Default: not known.
        second_writer: Option<YamlText>,
        /// The versions whose data it can read: `any` (the default), `same_major`, `same_minor`, `previous_major`, `older`,
        /// or a range such as `8.0..8.4`, or `7.17..` up to its own.
        reads: Option<YamlText>,
        /// The version of the program, such as `17`, if the tag does not begin with it.
        version: Option<YamlText>,
        /// How the program exits if it cannot use its data. Default: `{ code: 1, after: 500ms }`.
        exit: Option<ExitFile>,
        /// Environment variables of which the program needs one to start without data. Each may also end in `_FILE`.
        requires: Option<NameList>,
        /// How the program exits after it has started beside its predecessor, which removes their lock file. Default: never.
        after_overlap: Option<ExitFile>,
    }
}
