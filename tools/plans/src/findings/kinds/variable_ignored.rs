//! A variable changes that an image reads only when it creates its data.
use from_stack::dump::has_digest;
use from_stack::words::list;
use sim_core::model::ContainerSpec;
use sim_core::model::setup::image_name;

use crate::findings::commands::{file_name, variable};
use crate::findings::deployed::{self, DeployedService};
use crate::findings::places::{Place, contains};
use crate::findings::versions::printable_image;
use crate::findings::{Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "variable-ignored",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "a user, password or database name changes that the image reads only when it starts without data, such as `POSTGRES_PASSWORD`",
    ],
    find: |evidence| deployed::each(evidence, find),
};

/// Images that set up their data in the same way.
struct Family {
    /// The last parts of their names.
    images: &'static str,
    /// The folder that has their data, or a folder with it.
    folder: &'static str,
    /// The variables that the images read only when they create their data. Each may also end in `_FILE`.
    variables: &'static str,
}

const FAMILIES: [Family; 6] = [
    Family {
        images: "postgres postgis pgvector pgvecto-rs timescaledb",
        folder: "/var/lib/postgresql",
        variables: "POSTGRES_DB POSTGRES_USER POSTGRES_PASSWORD POSTGRES_INITDB_ARGS POSTGRES_HOST_AUTH_METHOD",
    },
    Family {
        images: "mysql mariadb percona percona-server",
        folder: "/var/lib/mysql",
        variables: "MYSQL_DATABASE MYSQL_USER MYSQL_PASSWORD MYSQL_ROOT_PASSWORD MYSQL_ROOT_HOST MARIADB_DATABASE \
                    MARIADB_USER MARIADB_PASSWORD MARIADB_ROOT_PASSWORD MARIADB_ROOT_HOST",
    },
    Family {
        images: "mongo percona-server-mongodb",
        folder: "/data/db",
        variables: "MONGO_INITDB_DATABASE MONGO_INITDB_ROOT_USERNAME MONGO_INITDB_ROOT_PASSWORD",
    },
    Family {
        images: "rabbitmq",
        folder: "/var/lib/rabbitmq",
        variables: "RABBITMQ_DEFAULT_USER RABBITMQ_DEFAULT_PASS RABBITMQ_DEFAULT_VHOST",
    },
    Family {
        images: "influxdb",
        folder: "/var/lib/influxdb2",
        variables: "DOCKER_INFLUXDB_INIT_USERNAME DOCKER_INFLUXDB_INIT_PASSWORD DOCKER_INFLUXDB_INIT_ORG \
                    DOCKER_INFLUXDB_INIT_BUCKET DOCKER_INFLUXDB_INIT_RETENTION DOCKER_INFLUXDB_INIT_ADMIN_TOKEN",
    },
    Family {
        images: "grafana grafana-oss grafana-enterprise",
        folder: "/var/lib/grafana",
        variables: "GF_SECURITY_ADMIN_USER GF_SECURITY_ADMIN_PASSWORD",
    },
];

fn find(service: &DeployedService<'_>) -> Option<Finding> {
    let old = service.old_container()?;
    let new = service.container();
    let image = printable_image(&new.image);
    let has_image =
        |family: &&Family| family.images.split(' ').any(|name| name == file_name(image_name(&image)));
    // Another entry point may apply the variables at each start.
    let family = FAMILIES.iter().find(has_image).filter(|_| new.command.is_empty())?;
    let place = lasting_data(service, family)?;
    let names =
        family.variables.split_whitespace().flat_map(|name| [name.to_owned(), format!("{name}_FILE")]);
    let changed: Vec<String> = names.filter(|name| changes(service, old, name)).collect();
    let first = changed.first()?;
    let name = service.name;
    let (change, them) = if changed.len() == 1 { ("changes", "it") } else { ("change", "them") };
    let text = format!(
        "{} of {name} {change}, but {image} reads {them} only when it starts without data.",
        list(&changed)
    );
    let reason = format!(
        "What is in {place} stays as it is, and clients with a new name or password fail. Make the same change inside {name}, \
         unless you have done so."
    );
    Some(service.finding(&KIND, text, &[&reason]).at_keys(&["environment", first]))
}

/// Where the new task finds the data of the old one.
fn lasting_data(service: &DeployedService<'_>, family: &Family) -> Option<Place> {
    let old = service.old_container()?;
    let new = service.container();
    let is_per_hostname = service.data_behaviour(service.after).is_some_and(|data| data.per_hostname);
    let keeps_hostname =
        old.hostname == new.hostname && !new.hostname.is_empty() && !new.hostname.contains(".Task.ID");
    if is_per_hostname && !keeps_hostname || variable(old, "PGDATA") != variable(new, "PGDATA") {
        return None;
    }
    let is_described = !service.data_paths(service.after).is_empty();
    let mut mounts = service.lasting_mounts().into_iter();
    let data_mount = mounts.find(|data_mount| {
        data_mount.is_declared || !is_described && contains(family.folder, &data_mount.mount.target)
    })?;
    Some(data_mount.place)
}

/// The value of a variable, or the name of the secret if it names the file of one.
fn value_or_secret<'a>(container: &'a ContainerSpec, name: &str) -> Option<&'a str> {
    let value = variable(container, name)?;
    if !name.ends_with("_FILE") {
        return Some(value);
    }
    let mut secrets = container.secrets.iter();
    let secret = secrets.find(|secret| {
        secret.target.as_ref().is_some_and(|target| file_name(&target.name) == file_name(value))
    });
    secret.map(|secret| secret.name.as_str())
}

/// True if both the `old` and the new container set the variable `name`, and the values are known to differ.
fn changes(service: &DeployedService<'_>, old: &ContainerSpec, name: &str) -> bool {
    value_or_secret(old, name).zip(value_or_secret(service.container(), name)).is_some_and(|(old, new)| {
        !(has_digest(old) && service.is_unknown(new)) && service.prepared.unknown.differ(old, new)
    })
}
