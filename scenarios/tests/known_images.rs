//! Known images: which references are one, how `like` takes and fits them, and the tables of their page.
use std::fmt::Write as _;
use std::path::Path;

use expect_test::expect_file;
use scenarios::known_images::{self, KnownImage};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::model::setup::{DataBehaviour, ImageProfile, Reads};
use sim_core::model::{HostId, Setup, TransportProtocol};

const GENERATED: &str = "<!-- generated -->\n";
/// The tags that have a row of their own in the tables.
const VERSIONS: [&str; 3] = ["postgres:17", "influxdb:1", "influxdb:2"];

fn parsed(images: &str, commands: &[&str]) -> Result<Setup, String> {
    let timeline: String =
        commands.iter().map(|line| format!("\n  - {{ at: 0s, docker: {line:?} }}")).collect();
    let text = format!(
        "name: a\nparams: {{ db: mysql }}\ncluster: {{ managers: 1 }}\nimages: {{ {images} }}\ntimeline:{timeline}\n"
    );
    let scenario = Scenario::parse(&text, "a.yaml", &ScenarioOptions::default());
    scenario.map(|scenario| scenario.setup).map_err(|errors| errors.to_string())
}

/// The behaviour of an image after these commands.
fn described(images: &str, commands: &[&str], reference: &str) -> (ImageProfile, DataBehaviour) {
    let setup = parsed(images, commands).unwrap_or_else(|errors| panic!("{errors}"));
    let data = setup.data_of(reference).cloned().unwrap_or_default();
    (setup.images.profile(reference, HostId(0)).clone(), data)
}

#[test]
fn references_are_matched_by_their_repository() {
    let digest = format!("postgres:16@sha256:{}", "0a".repeat(32));
    let name = |reference| known_images::of_reference(reference).map(KnownImage::name);
    let mirrors =
        ["public.ecr.aws/docker/library/postgres:16", "cache.example.com:5000/hub/library/postgres"];
    for reference in ["postgres", "docker.io/library/postgres:16-alpine", &digest].into_iter().chain(mirrors)
    {
        assert_eq!(name(reference), Some("postgres"), "{reference}");
    }
    assert_eq!(name("quay.io/prometheus/node-exporter:v1.8.2"), Some("node-exporter"));
    for other in
        ["bitnami/redis", "shop/postgres", "localhost:5000/postgres", "mylibrary/postgres", "grafana", ""]
    {
        assert_eq!(name(other), None, "{other}");
    }
}

#[test]
fn own_keys_override_single_keys() {
    let entry = "db: { like: '${db}', server: { listens_after: 40s }, data: { reads: any } }";
    let (profile, data) = described(entry, &[], "db");
    assert_eq!(
        (profile.server.listens_after.as_secs(), profile.server.ports.map(|ports| ports[0].1)),
        (40, Some(3306))
    );
    assert_eq!((data.reads, data.paths), (Reads::Any, vec!["/var/lib/mysql".to_owned()]));
    assert!(profile.health.check.is_none(), "the image has no HEALTHCHECK");
    assert!(described("db: { like: mysql, data: ~ }", &[], "db").1.volumes.is_empty());
}

#[test]
fn each_tag_gets_the_keys_of_its_version() {
    let commands = ["service create --name db postgres:17.2", "service update --image postgres:18 db"];
    let volume =
        |reference| described("postgres: { like: postgres }", &commands, reference).1.volumes.remove(0);
    assert_eq!(
        [volume("postgres:17.2"), volume("postgres:18")],
        ["/var/lib/postgresql/data", "/var/lib/postgresql"]
    );
    let (_, private_data) =
        described("shop/db: { like: 'postgres:16' }", &["service create shop/db:20"], "shop/db:20");
    assert_eq!(
        (private_data.volumes[0].as_str(), private_data.reads),
        ("/var/lib/postgresql/data", Reads::Any)
    );
}

#[test]
fn postgres_18_exits_with_the_old_mount() {
    let exits = |flags: &str, image| {
        let line = format!("service create --mount src=db,dst=/var/lib/postgresql/data {flags} {image}");
        described("postgres: { like: postgres }", &[&line], image).0.exit.is_some()
    };
    assert!(exits("", "postgres:18"));
    assert!(!exits("", "postgres:17") && !exits("", "postgres"));
    assert!(!exits("-e PGDATA=/var/lib/postgresql/data", "postgres:18"));
}

#[test]
fn less_is_claimed_about_a_service_that_differs() {
    let mysql =
        |rest: &str| described("mysql: { like: mysql }", &[&format!("service create {rest}")], "mysql:8");
    assert!(mysql("mysql:8").0.server.ports.is_some());
    assert!(mysql("mysql:8 --port 3307").0.server.ports.is_none());
    assert!(mysql("-e MYSQL_TCP_PORT=3307 mysql:8").0.server.ports.is_none());
    let (_, moved) = mysql("--mount src=db,dst=/db mysql:8 --datadir=/db");
    assert_eq!((moved.paths.len(), moved.volumes.len()), (0, 1));
    assert_eq!(mysql("--mount src=db,dst=/db mysql:8").1.paths.len(), 1, "nothing points to this volume");
    let impatient = mysql("--health-cmd check --health-interval 2s --health-retries 3 mysql:8");
    assert_eq!(impatient.0.server.listens_after.as_secs(), 6);
}

#[test]
fn an_unknown_name_gets_a_suggestion() {
    let error = parsed("db: { like: postgress }", &[]).expect_err("it is misspelled");
    assert!(error.contains("a.yaml:4") && error.contains("did you mean `postgres`?"), "{error}");
    let error =
        parsed("db: { on: { manager-1: { like: postgres } } }", &[]).expect_err("it is for all hosts");
    assert!(error.contains("`like`"), "{error}");
}

#[test]
fn every_variant_is_valid() {
    let variables =
        "-e RABBITMQ_NODENAME=a -e REGISTRY_STORAGE=s3 -e GF_DATABASE_URL=a -e GF_DATABASE_HOST=a";
    for image in known_images::all() {
        for tag in ["1", "2-management-fpm-fastcgi", "9", "18"] {
            let commands = [
                format!("service create --name a {variables} --mount src=a,dst=/var/lib/postgresql/data a --configsvr"),
                "service create --name b --mount src=a,dst=/elsewhere b /elsewhere --storage.tsdb.no-lockfile".to_owned(),
            ];
            let like = format!("{{ like: '{}:{tag}' }}", image.name());
            let result = parsed(&format!("a: {like}, b: {like}"), &[&commands[0], &commands[1]]);
            result.unwrap_or_else(|errors| panic!("{like}: {errors}"));
        }
    }
}

#[test]
fn the_page_has_the_tables_of_the_data_file() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/swarm/images.md");
    let page = std::fs::read_to_string(&path).expect("the page exists");
    let (text, _) = page.split_once(GENERATED).expect("the page has the mark");
    let mut behaviour = "| `like` | ports | starts in | data | `VOLUME` | second writer | reads |\n|---|---|---|---|---|---|---|\n".to_owned();
    let mut sources = "| `like` | repositories | health check | sources |\n|---|---|---|---|\n".to_owned();
    for image in known_images::all() {
        let name = image.name();
        let versions = VERSIONS.into_iter().filter(|version| version.split(':').next() == Some(name));
        std::iter::once(name).chain(versions).for_each(|like| behaviour.push_str(&row(like)));
        let check = match image.health_check(name) {
            Some(check) => format!("`{}`", check.replace('|', "\\|")),
            None if described(&format!("a: {{ like: {name} }}"), &[], "a").0.health.check.is_some() => {
                "built in".to_owned()
            }
            None => String::new(),
        };
        let links = image.sources().enumerate().map(|(index, address)| format!("[{}]({address})", index + 1));
        let links: Vec<String> = links.collect();
        assert!(!links.is_empty(), "{name} has no source");
        let _ = writeln!(
            sources,
            "| `{name}` | {} | {check} | {} |",
            as_code(image.repositories()),
            links.join(" ")
        );
    }
    expect_file![path].assert_eq(&format!("{text}{GENERATED}\n{behaviour}\n{sources}"));
}

fn row(like: &str) -> String {
    let (profile, data) = described(&format!("'{like}': {{ like: '{like}' }}"), &[], like);
    let port = |(protocol, port): &(TransportProtocol, u16)| match protocol {
        TransportProtocol::Tcp => port.to_string(),
        TransportProtocol::Udp | TransportProtocol::Sctp => format!("{port}/{}", protocol.name()),
    };
    let ports = profile
        .server
        .ports
        .map_or("all".to_owned(), |ports| ports.iter().map(port).collect::<Vec<_>>().join(", "));
    let writer = data.second_writer.map_or(String::new(), |outcome| format!("{outcome:?}").to_lowercase());
    let reads = match format!("{:?}", data.reads).to_lowercase().replace("major", " major") {
        _ if data.reads == Reads::Any => String::new(),
        words => words,
    };
    let [paths, volumes] =
        [&data.paths, &data.volumes].map(|paths| as_code(paths.iter().map(String::as_str)));
    format!(
        "| `{like}` | {ports} | {} | {paths} | {volumes} | {writer} | {reads} |\n",
        profile.server.listens_after
    )
}

fn as_code<'a>(texts: impl Iterator<Item = &'a str>) -> String {
    texts.map(|text| format!("`{text}`")).collect::<Vec<_>>().join(", ")
}
