//! Templates of `--format`, against what docker's own client (28.2.2) printed for them.
use serde_json::Value;

use crate::common::folder;
use crate::lab::shell;

/// The service that the recording inspects.
const SERVICE: &str = "docker swarm init >/dev/null\n\
    docker service create -d --name web --replicas 2 -l 'tier=front end' -l com.example.team=blue \
    -e A=1 -e B=x,y -p 8080:80 -p 8443:443 nginx >/dev/null\n";

#[test]
fn a_template_prints_what_docker_prints_and_fails_where_docker_fails() {
    let recording = include_str!("../testdata/templates.jsonl");
    let folder = folder("templates");
    for line in effort::rows(recording.lines()) {
        let case: Value = serde_json::from_str(line).expect("each line is JSON");
        let template = case["template"].as_str().expect("each case has a template");
        let quoted = template.replace('\'', r"'\''");
        let ran = shell(&folder, &[], &format!("{SERVICE}docker service inspect web -f '{quoted}'\n"));
        match case["output"].as_str() {
            Some(output) => assert_eq!((ran.code, ran.stdout.as_str()), (0, output), "{template}"),
            None => assert!(ran.code != 0 && ran.stdout.trim().is_empty(), "{template}: {}", ran.stdout),
        }
    }
}

#[test]
fn a_template_that_would_run_for_very_long_is_stopped() {
    let loops = "{{range split \"0123456789\" \"\"}}".repeat(12) + &"{{end}}".repeat(12);
    let lines = format!("{SERVICE}docker service inspect web -f '{loops}'\n");
    let ran = shell(&folder("templates-long"), &[], &lines);
    let limit = stacks::limits::TEMPLATE_STEPS.max.to_string();
    assert!(ran.code != 0 && ran.stderr.contains(&limit), "{}", ran.stderr);
}

#[test]
fn a_field_that_the_json_leaves_out_has_its_zero_value() {
    const OBJECTS: &str = "docker swarm init >/dev/null\n\
        docker service create -d --name bare --constraint node.labels.a==b \
        --mount type=volume,target=/data nginx >/dev/null\n\
        docker network create -d overlay back >/dev/null\nsleep 1\n";
    let service = "service inspect bare";
    let mounts = "{{range .Spec.TaskTemplate.ContainerSpec.Mounts}}\
        {{if .BindOptions}}bind{{end}} {{json .VolumeOptions}} {{.TmpfsOptions}}{{end}}";
    let pools = "{{range .IPAM.Config}}[{{.IPRange}}] {{len .AuxAddress}}{{end}} {{.Peers}}";
    let folder = folder("templates-zero");
    for (command, template, expected) in [
        (service, "{{range .Endpoint.Ports}}{{.PublishedPort}}{{else}}none{{end}}", "none"),
        (
            service,
            "{{len .Endpoint.VirtualIPs}} {{json .Endpoint.Ports}} {{.Endpoint.Spec.Ports}}",
            "0 null []",
        ),
        (service, "[{{.Endpoint.Spec.Mode}}] {{json .Endpoint}}", r#"[] {"Spec":{}}"#),
        (service, "{{if .Spec.TaskTemplate.ContainerSpec.Privileges}}yes{{else}}no{{end}}", "no"),
        (service, mounts, " null <nil>"),
        ("network inspect back", pools, "[] 0 []"),
        ("network inspect bridge", pools, "[] 0 []"),
        ("inspect $(docker service ps -q bare)", "[{{.NodeID}}]", "[]"),
    ] {
        let ran = shell(&folder, &[], &format!("{OBJECTS}docker {command} -f '{template}'\n"));
        assert_eq!((ran.code, ran.stdout.trim_end()), (0, expected), "{template}: {}", ran.stderr);
    }
}
