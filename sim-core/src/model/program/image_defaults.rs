//! The commands and exposed ports of well-known images, as `docker ps` shows them.
use crate::model::ContainerSpec;
use crate::model::image::ImageReference;

const SCRIPT: &[&str] = &["docker-entrypoint.sh"];

/// The name of an image, and `ENTRYPOINT`, `CMD` and the TCP ports of `EXPOSE` in its current Dockerfile.
type Defaults = (&'static str, &'static [&'static str], &'static [&'static str], &'static [u16]);

const IMAGES: [Defaults; 22] = [
    ("alpine", &[], &["/bin/sh"], &[]),
    ("busybox", &[], &["sh"], &[]),
    ("debian", &[], &["bash"], &[]),
    ("ghost", SCRIPT, &["node", "current/index.js"], &[2368]),
    ("grafana/grafana", &["/run.sh"], &[], &[3000]),
    ("haproxy", SCRIPT, &["haproxy", "-f", "/usr/local/etc/haproxy/haproxy.cfg"], &[]),
    ("hello-world", &[], &["/hello"], &[]),
    ("httpd", &[], &["httpd-foreground"], &[80]),
    ("mariadb", SCRIPT, &["mariadbd"], &[3306]),
    ("memcached", SCRIPT, &["memcached"], &[11211]),
    ("mongo", SCRIPT, &["mongod"], &[27017]),
    ("mysql", SCRIPT, &["mysqld"], &[3306, 33060]),
    ("nginx", &["/docker-entrypoint.sh"], &["nginx", "-g", "daemon off;"], &[80]),
    ("node", SCRIPT, &["node"], &[]),
    ("postgres", SCRIPT, &["postgres"], &[5432]),
    ("python", &[], &["python3"], &[]),
    ("redis", SCRIPT, &["redis-server"], &[6379]),
    ("tomcat", &[], &["catalina.sh", "run"], &[8080]),
    ("traefik", &["/entrypoint.sh"], &["traefik"], &[80]),
    ("traefik/whoami", &["/whoami"], &[], &[80]),
    ("ubuntu", &[], &["/bin/bash"], &[]),
    ("wordpress", SCRIPT, &["apache2-foreground"], &[80]),
];

fn defaults(image: &str) -> Option<&'static Defaults> {
    let reference = ImageReference::parse(image)?;
    // These variants run another program.
    if reference.version().contains("fpm") {
        return None;
    }
    let name = reference.name().to_string();
    IMAGES.iter().find(|(known, ..)| *known == name)
}

/// The command of a container, as far as it is known: `entrypoint` and `arguments`, each of which replaces that of the
/// image unless it is empty. Another entry point also drops the arguments of the image.
#[must_use]
pub fn full_command(image: &str, entrypoint: &[String], arguments: &[String]) -> Vec<String> {
    let Some((_, own_entrypoint, own_arguments, _)) = defaults(image).filter(|_| entrypoint.is_empty())
    else {
        return [entrypoint, arguments].concat();
    };
    let own_arguments = if arguments.is_empty() { *own_arguments } else { &[] };
    let image_words = own_entrypoint.iter().chain(own_arguments).map(|word| (*word).to_owned());
    image_words.chain(arguments.iter().cloned()).collect()
}

pub(crate) fn command_of(spec: &ContainerSpec) -> Vec<String> {
    full_command(&spec.image, &spec.command, &spec.args)
}

/// The `Cmd` of a container: its own arguments, or else those of its image.
pub(crate) fn arguments_of(spec: &ContainerSpec) -> Vec<String> {
    let usual = defaults(&spec.image).filter(|_| spec.command.is_empty() && spec.args.is_empty());
    usual.map_or_else(
        || spec.args.clone(),
        |(_, _, words, _)| words.iter().map(|word| (*word).to_owned()).collect(),
    )
}

/// The TCP ports that an image is known to expose.
#[must_use]
pub fn exposed_ports(image: &str) -> &'static [u16] {
    defaults(image).map_or(&[], |(.., ports)| ports)
}
