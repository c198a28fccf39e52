//! What `doctor` concludes from the dumps of a real swarm (Engine 26.1.5), and from clusters that are broken at random.
use std::fs;
use std::path::Path;

use expect_test::expect_file;
use scenarios::cluster::secs;
use serde_json::Value;

use super::{checkup, started};
use crate::common::{folder, run};

#[test]
fn dumps_of_a_real_swarm_are_diagnosed() {
    effort::check_files("tests/testdata/doctor/real", ["json", "txt"], |[dump, expected]| {
        let ran = run(Path::new("."), &["doctor", "--details", dump.to_str().expect("the path is text")]);
        let is_healthy = dump.file_name().is_some_and(|name| name.to_string_lossy().starts_with("healthy-"));
        assert!(
            if is_healthy { ran.code == 0 } else { !ran.stdout.contains("no problem found") },
            "{}",
            ran.stdout
        );
        expect_file![expected].assert_eq(&ran.stdout);
    });
}

#[test]
fn the_simulator_does_what_the_real_swarm_does() {
    let ran = run(Path::new("."), &["test", "tests/real-swarm/scenarios", "--fail-on", "expectations"]);
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
}

#[test]
fn every_service_that_lacks_tasks_is_named() {
    const IMAGES: [&str; 4] = ["nginx", "alpine true", "alpine false", "alpine sleep 20"];
    const FLAGS: [&str; 7] = [
        "",
        "--restart-condition none",
        "--restart-condition on-failure",
        "--restart-delay 40s",
        "--restart-max-attempts 1",
        "--constraint node.hostname==w1",
        "--replicas-max-per-node 1",
    ];
    const EVENTS: [&str; 4] = [
        "docker: node ls",
        "fault: { crash: w1 }",
        "docker: node update --availability drain w1",
        "fault: { kill_task: a.1 }",
    ];
    let mut shortfalls = 0;
    for seed in 0..if effort::runs_all() { 600 } else { 40_usize } {
        // The lengths of the lists have no common factor with the steps, so the seeds meet all pairs.
        let service = |name: &str, step: usize| {
            let (flags, image) = (FLAGS[seed * step % FLAGS.len()], IMAGES[seed / step % IMAGES.len()]);
            format!(
                "{{ at: 0s, docker: service create -d --name {name} --replicas {} {flags} {image} }}",
                1 + seed / step % 3
            )
        };
        let text = format!(
            "name: s\nseed: {seed}\ncluster: {{ managers: [m1], workers: [w1] }}\ntimeline:\n\
             - {{ at: 0s, docker: swarm update --task-history-limit {} }}\n- {}\n- {}\n- {{ at: 15s, {} }}\n",
            [5, 1, 2][seed / 2 % 3],
            service("a", 1),
            service("b", 5),
            EVENTS[seed / 3 % EVENTS.len()],
        );
        let mut cluster = started(&text).0;
        cluster.run_for(secs(16 + seed as u64 * 13 % 90));
        let found = checkup(&cluster);
        let said: Vec<String> =
            found.caveats.iter().chain(&found.in_progress).map(|sentence| format!(" {sentence}")).collect();
        let listed =
            cluster.docker("service ls --format '{{.Name}} {{.Replicas}}'").expect("there is a leader");
        for line in listed.lines() {
            let [name, running, wanted, ..] = line.split([' ', '/']).collect::<Vec<_>>()[..] else {
                panic!("{line}")
            };
            let has_row =
                found.diagnoses.iter().any(|row| row.services.iter().any(|service| service == name));
            let is_mentioned = said.iter().any(|sentence| {
                [format!(" {name} ("), format!("of {name} "), format!("({name}.")]
                    .iter()
                    .any(|form| sentence.contains(form))
            });
            shortfalls += usize::from(running < wanted);
            assert!(running >= wanted || has_row || is_mentioned, "{text}{listed}{}", found.to_text(true));
        }
    }
    assert!(shortfalls > 20, "{shortfalls}");
}

/// The codes of the diagnoses of a pasted text. None if it is refused.
fn codes(text: &str) -> Option<Vec<String>> {
    let folder = folder("doctor-sources");
    fs::write(folder.join("pasted.txt"), text).expect("the file can be written");
    let json: Value =
        serde_json::from_str(&run(&folder, &["doctor", "pasted.txt", "--format", "json"]).stdout).ok()?;
    Some(
        json["diagnoses"]
            .as_array()?
            .iter()
            .filter_map(|row| Some(row["code"].as_str()?.to_owned()))
            .collect(),
    )
}

#[test]
fn a_phrase_counts_only_for_its_own_source_and_no_piece_spoils_another() {
    let pending = "abcdefghijkl web.1 nginx Running Pending 3 minutes ago \"no suitable node (insufficient resources on 2 nodes)\"\n";
    let too_old = "client version 1.24 is too old. Minimum supported API version is 1.44";
    let cases: [(String, Option<&str>); 27] = [
        ("Error: EACCES: permission denied, chown '/data'\n".into(), Some("permission-denied")),
        ("2026-03-02T10:00:00Z x509: certificate has expired or is not yet valid\n".into(), None),
        ("time=\"2026-03-02T10:00:00Z\" level=fatal msg=\"error while loading TLS Certificate in swarm-node.crt\"\n".into(), Some("certificate-invalid")),
        ("services.web.ports.0.published must be a integer\n".into(), Some("stack-value-invalid")),
        ("(root) Additional property name is not allowed\n".into(), Some("stack-key-unknown")),
        ("api.1.abcdefghijkl@m1 | 400 Additional property colour is not allowed\n".into(), None),
        ("Error: connect ECONNREFUSED 10.0.1.5:5432\n".into(), Some("connection-refused")),
        ("2026/03/02 10:00:00 dial tcp 10.0.1.5:5432: i/o timeout\n".into(), Some("connection-timeout")),
        ("m1 dockerd[7]: level=warning msg=\"dial tcp 192.0.2.9:514: i/o timeout\"\n".into(), None),
        ("Error response from daemon: Get \"https://r.example/v2/\": dial tcp 192.0.2.9:443: i/o timeout\n".into(), Some("registry-unreachable")),
        ("m1 dockerd[7]: level=error error=\"error creating vxlan interface: operation not supported\"\n".into(), Some("kernel-module-missing")),
        ("Error response from daemon: could not choose an IP address to advertise since this system has multiple addresses\n".into(), Some("advertise-address")),
        ("Mar 10 14:57:43 w1 app[812]: rpc error: code = DeadlineExceeded desc = context deadline exceeded\n".into(), None),
        ("overall progress: 0 out of 1 tasks\nverify: Detected task failure\n".into(), Some("tasks-fail")),
        ("Error response from daemon: service shop_db not found\n".into(), Some("service-unknown")),
        ("web.1.abcdefghijkl@m1    | + chown -R www-data /var/www\n".into(), None),
        ("GET /admin 403 Forbidden\n".into(), None),
        ("2026/03/02 10:00:00 snapshot failed (err=Cannot connect to the Docker daemon at tcp://tasks.agent:9001)\n".into(), None),
        ("m1 dockerd[7]: level=warning msg=\"exec: \\\"xz\\\": executable file not found in $PATH\"\n".into(), None),
        ("Cannot connect to the Docker daemon at unix:///var/run/docker.sock\n".into(), Some("no-engine")),
        ("2026-03-02T10:00:00Z Error response from daemon: no space left on device\n".into(), Some("disk-full")),
        ("api.1.abcdefghijkl@m1 | Error: getaddrinfo ENOTFOUND db\n".into(), Some("name-unknown")),
        (format!("{{\"level\":\"error\",\"error\":\"{too_old}\"}}\n"), Some("version-conflict")),
        ("{\"State\":\"pending\",\"Err\":\"no suitable node (host-mode port already in use on 1 node)\"}\n".into(), Some("no-node-port")),
        (format!("{pending}[\n {{ \"Spec\": {{ \"Name\": \"web\", \"TaskTemplate\": {{}} }} }}\n]\n"), Some("no-node-resources")),
        (format!("web.2.abcdefghijkl@m1 | GET / 403 Forbidden\n{{ \"cut\": \n{pending}"), Some("no-node-resources")),
        ("Client:\n Version: 29.1.0\nServer: Docker Engine\n Engine:\n  Version: 28.2.2\n".into(), Some("engine-version")),
    ];
    for (text, code) in cases {
        assert_eq!(codes(&text), code.map(|code| vec![code.to_owned()]), "{text}");
    }
}

#[test]
fn doctor_and_plan_know_that_an_old_traefik_does_not_work_with_the_engines_of_a_dump() {
    let folder = folder("doctor-version-conflict");
    fs::copy("tests/testdata/doctor/old-traefik.json", folder.join("cluster.json")).expect("it is there");
    assert!(run(&folder, &["doctor", "cluster.json"]).stdout.contains("Use Traefik 3.6.1 or later"));
    for (tag, is_reported) in [("v3.5", true), ("v3.6.1", false)] {
        fs::write(folder.join("edge.yml"), format!("services:\n  proxy:\n    image: traefik:{tag}\n"))
            .expect("the file can be written");
        let plan = run(&folder, &["plan", "-c", "edge.yml", "--stack", "other", "--cluster", "cluster.json"]);
        assert_eq!(
            plan.stdout.contains("known not to work with Engine 29"),
            is_reported,
            "{}{}",
            plan.stdout,
            plan.stderr
        );
    }
}
