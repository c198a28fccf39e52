//! Dumps as people bring them.
use std::time::{Duration, UNIX_EPOCH};

use dumps::{Dump, DumpError, DumpFile, Values};
use scenarios::{Scenario, ScenarioOptions};

/// A cluster with credentials in many places, each of which begins with `LEAK`.
const DUMP: &str = include_str!("../testdata/dump-with-credentials.json");

fn read(contents: impl Into<Vec<u8>>) -> Result<Dump, DumpError> {
    Dump::read(&[DumpFile { name: "dump.json".to_owned(), contents: contents.into() }])
}

#[test]
fn an_import_has_no_credentials_and_asks_for_a_look() {
    let dump = read(DUMP).unwrap();
    let imported = dump.to_scenario(Values::Remove);
    assert!(!imported.text.contains("LEAK"), "{}", imported.text);
    assert!(imported.remarks.iter().any(|remark| remark.contains("before you share")));
    // The error of a task is also that of the tasks to come.
    assert_eq!(dump.to_scenario(Values::Keep).text.matches("LEAK").count(), DUMP.matches("LEAK").count() + 1);

    let scenario = Scenario::parse(&imported.text, "imported", &ScenarioOptions::default()).unwrap();
    let (_, host) = scenario.setup.hosts.iter().next().unwrap();
    assert_eq!(host.labels["auth"], "primary", "a constraint asks for it");
}

#[test]
fn an_import_keeps_only_the_routes_of_proxies_and_no_value_in_a_name() {
    let service = r#"{"ID": "a", "Spec": {"Name": "a", "Mode": {"Global": {}}, "Labels": {
        "traefik.http.routers.auth.rule": "Host(`a.test`) && Header(`X-Key`, `LEAK`)", "traefik.zone": "public",
        "traefik.http.middlewares.a.headers.customrequestheaders.X-Id": "LEAK", "caddy_1.tls.dns": "cloudflare LEAK", "a:LEAK": ""
    }, "TaskTemplate": {"ContainerSpec": {"Image": "traefik:v3", "Env": ["A:LEAK", "B: LEAK=="],
        "Args": ["--providers.swarm.constraints=Label(`traefik.zone`,`public`)"]}}}}"#;
    let text = read(format!("{DUMP}{service}")).unwrap().to_scenario(Values::Remove).text;
    assert!(!text.contains("LEAK"), "{text}");
    for kept in ["Host(`a.test`) && Header(`(removed)`", "traefik.zone: public", "A:(removed)"] {
        assert!(text.contains(kept), "{kept} is missing in {text}");
    }
}

#[test]
fn the_time_of_a_dump_has_a_zone() {
    let noon = UNIX_EPOCH + Duration::new(1_772_366_400, 123_456_789);
    for time in ["07:00:00.123456789-05:00", "13:00:00.123456789+01:00", "12:00:00.123456789Z"] {
        assert_eq!(
            read(DUMP.replace("07:00:00.123456789-05:00", time)).unwrap().taken_at,
            Some(noon),
            "{time}"
        );
    }
}

#[test]
fn whole_numbers_may_have_an_exponent() {
    let with_exponents = DUMP.replace("4000000000", "4e+09").replace("8589934592", "8.589934592e+09");
    assert_eq!(read(with_exponents), read(DUMP));
    assert!(read(DUMP.replace("4000000000", "4.5")).is_err());
}

#[test]
fn joined_files_may_each_have_a_byte_order_mark() {
    assert_eq!(read(format!("\u{feff}{}", DUMP.replace("\n[", "\n\u{feff}["))), read(DUMP));
}

#[test]
fn foreign_text_is_located_and_never_quoted() {
    let end = DUMP.lines().count() + 1;
    let cases = [
        (format!("Welcome to Ubuntu\n{DUMP}"), "dump.json:1: this line is not JSON".to_owned()),
        (format!("[sudo] password for ops: {DUMP}"), "dump.json:1: this line is not JSON".to_owned()),
        (format!("{DUMP}Connection to m1 closed.\n"), format!("dump.json:{end}: this line is not JSON")),
        ("[{\nWARNING: No swap\n}]".to_owned(), "dump.json:2: this line is not JSON".to_owned()),
        (format!("```json\n{DUMP}```"), "dump.json:1: this is a Markdown code fence, not JSON".to_owned()),
        ("[\"A=LE\nAK\"]".to_owned(), "dump.json:2: a string goes on from the line before".to_owned()),
        ("[\"A=LEAK\" 1]".to_owned(), "dump.json:1: this is not JSON, at column 11".to_owned()),
    ];
    for (text, expected) in cases {
        assert_eq!(read(text).unwrap_err().to_string(), expected);
    }
    let error = read(b"[\n\"caf\xe9\"]".as_slice()).unwrap_err();
    assert_eq!(error.to_string(), "dump.json:2: this line is not UTF-8; it may be in Windows-1252");
}
