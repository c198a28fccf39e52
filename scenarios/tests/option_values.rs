//! Values of flags that are easy to misread: list entries with separators, and times far from the run.
use scenarios::cluster::{Cluster, secs};
use sim_core::model::setup::{ImageLogs, ImageProfile};

#[test]
fn entries_of_lists_keep_their_commas_and_quotes() {
    let mut swarm = Cluster::builder().managers(1).start();
    let shown = |swarm: &mut Cluster, field: &str| {
        let template = format!("{{{{json .Spec.TaskTemplate.ContainerSpec.{field}}}}}");
        swarm.docker(&format!("service inspect --format '{template}' web")).unwrap().trim().to_owned()
    };
    let flags = r#"--sysctl ports=8080,9090 --sysctl 'a="b",c=d' --group x,y --group '"z"' --cap-add a,b"#;
    swarm.docker(&format!("service create --name web {flags} nginx")).unwrap();
    assert_eq!(shown(&mut swarm, "Sysctls"), r#"{"a":"\"b\",c=d","ports":"8080,9090"}"#);
    assert_eq!(shown(&mut swarm, "Groups"), r#"["\"z\"","x,y"]"#);
    assert_eq!(shown(&mut swarm, "CapabilityAdd"), r#"["CAP_A,B"]"#);
    swarm.docker("service update --sysctl-rm a --sysctl-add ports=1,2 --group-rm x,y web").unwrap();
    assert_eq!(shown(&mut swarm, "Sysctls"), r#"{"ports":"1,2"}"#);
    assert_eq!(shown(&mut swarm, "Groups"), r#"["\"z\""]"#);
}

#[test]
fn logs_are_limited_by_any_time_that_docker_accepts() {
    let logs = Some(ImageLogs::Every { interval: secs(10), line: "tick".to_owned() });
    let clock = ImageProfile { logs, ..ImageProfile::default() };
    let mut swarm = Cluster::builder().managers(1).image("clock", clock).start();
    swarm.docker("service create --name clock clock").unwrap();
    swarm.run_for(secs(39));
    let mut lines =
        |flags: &str| swarm.docker_on("manager-1", &format!("logs {flags} clock.1")).unwrap().lines().count();
    for (flags, count) in [
        ("--since 0 --until 0", 4),
        ("--since 1999-01-01 --until 9999-01-01", 4),
        ("--since 2026-01-01T09:00:19.5+09:00", 2),
        ("--until 1767225629.5", 3),
        ("--since 1767225600000", 0),
        ("--until 1999-01-01", 0),
    ] {
        assert_eq!(lines(flags), count, "{flags}");
    }
    for line in ["logs --since 2026-02-31 clock.1", "stop -t 99999999999999 clock.1"] {
        assert!(swarm.parse_command(line, None).is_err(), "{line}");
    }
}
