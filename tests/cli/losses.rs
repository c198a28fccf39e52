//! The section "Requests lost" of reports: one scenario and its expected text for each way to lose requests.
use std::fs;
use std::path::Path;

use crate::common::{folder, run, section};
use expect_test::expect_file;
use test_each_file::test_each_path;

test_each_path! { for ["yaml", "txt"] in "./tests/testdata/losses" => losses_have_their_causes_and_what_prevents_them }

fn losses_have_their_causes_and_what_prevents_them([file, expected]: [&Path; 2]) {
    expect_file![expected].assert_eq(&section("Requests lost", file));
}

#[test]
fn failed_commands_and_requests_to_a_wrong_port_are_named_for_what_they_are() {
    let folder = folder("wrong-names");
    let text = "name: wrong\ncluster: { managers: 1 }\ntimeline:\n  \
                - { at: 0s, docker: \"service create --name web --publish 8080:80 web:1\" }\n  \
                - { at: 5s, traffic: { name: users, to: \"web:80\", through: all, rate: 10/s, for: 20s } }\n  \
                - { at: 10s, docker: \"service update --image web:2 web\" }\n  \
                - { at: 12s, docker: \"service rm wbe\" }\nuntil: 30s\n";
    fs::write(folder.join("wrong.yaml"), text).expect("the file can be written");
    let ran = run(&folder, &["run", "wrong.yaml"]);
    assert_eq!(ran.stderr, "a docker command failed: Error response from daemon: service wbe not found\n");
    let losses = ran.stdout.split("\n\n").find(|part| part.starts_with("Requests lost"));
    expect_test::expect![[r#"
        Requests lost
          not caused by a command or a fault
            source  sent from            lost        cause    why
            users   5.000 s to 24.900 s  200 of 200  refused  nothing listens there: web does not publish this port
            avoidable with --publish 80:80 and --update-order start-first: 0 instead of 200 lost
            avoidable with --publish 80:80 and --replicas 2: 0 instead of 200 lost"#]].assert_eq(losses.expect("there are losses"));
    assert_eq!(run(&folder, &["run", "wrong.yaml", "--format", "json"]).stderr, "");
}
