//! The results of commands as values.
use sim_core::model::details::{ErrorKind, ErrorReason, ObjectKind};
use sim_core::model::{CommandId, ConstraintError, FileKind};

use super::{Played, cluster, machines};
use scenarios::cluster::secs;

#[test]
fn an_error_has_a_kind_whatever_its_message_contains() -> Played {
    let mut swarm = cluster(1, 1, 1);
    swarm.docker("service create -d --name web nginx")?;
    swarm.docker("network create -d overlay back")?;
    let missing = |kind, name: &str| Some(ErrorReason::Missing { kind, name: name.to_owned() });
    for (host, line, kind, reason) in [
        ("manager-1", "service rm ambiguous", ErrorKind::NotFound, missing(ObjectKind::Service, "ambiguous")),
        ("manager-1", "service ps api", ErrorKind::NotFound, missing(ObjectKind::Service, "api")),
        (
            "manager-1",
            "service create -d --secret key nginx",
            ErrorKind::NotFound,
            missing(ObjectKind::File(FileKind::Secret), "key"),
        ),
        (
            "manager-1",
            "service create -d --constraint a=b nginx",
            ErrorKind::Other,
            Some(ErrorReason::Constraint(ConstraintError::NoOperator)),
        ),
        ("manager-1", "service create -d --name web nginx", ErrorKind::Conflict, None),
        ("manager-1", "network create -d overlay back", ErrorKind::Conflict, None),
        ("manager-1", "network rm bridge", ErrorKind::Forbidden, None),
        ("manager-1", "node rm worker-1", ErrorKind::Invalid, None),
        ("manager-1", "kill nothing", ErrorKind::NotFound, None),
        ("worker-1", "node ls", ErrorKind::Unavailable, None),
    ] {
        let printed = swarm.docker_on(host, line).expect_err(line).to_string();
        let [error] = &swarm.last_command_details().errors[..] else { panic!("{line} has one error") };
        assert_eq!((error.kind, &error.reason), (kind, &reason), "{line}");
        assert!(printed.starts_with(&error.printed) && error.printed.ends_with(&error.description), "{line}");
    }
    Ok(())
}

#[test]
fn a_failed_deployment_lists_what_it_did_and_what_was_refused() {
    let mut swarm = cluster(1, 0, 1);
    let stack = "services: { a: { image: nginx, ports: ['80:80'] }, b: { image: nginx, ports: ['80:80'] } }";
    swarm.docker_with_input("stack deploy -c - shop", stack).expect_err("the port is taken");
    let details = swarm.last_command_details();
    let steps: Vec<String> = details.changes.iter().map(ToString::to_string).collect();
    assert_eq!(steps, ["create network shop_default", "create service shop_a"]);
    let error = &details.errors[0];
    assert_eq!(error.attempt.as_ref().map(ToString::to_string).as_deref(), Some("create service shop_b"));
    assert!(error.description.starts_with("port '80' is already in use"), "{error:?}");
    assert_eq!(swarm.recording().command_details(CommandId(0)), details);
}

#[test]
fn a_join_that_times_out_says_so() -> Played {
    let mut swarm = machines(1, 0, 1).start();
    let token = swarm.docker("swarm join-token -q worker")?;
    swarm.fault("cut: [guest-1, all]")?;
    swarm
        .docker_on("guest-1", &format!("swarm join --token {} manager-1", token.trim()))
        .expect_err("it is cut off");
    assert_eq!(swarm.last_command_details().errors[0].reason, Some(ErrorReason::JoinTimeout));
    Ok(())
}

#[test]
fn log_records_name_their_task() -> Played {
    let mut swarm = cluster(1, 0, 1);
    swarm.docker("service create -d --name say --restart-condition none alpine echo 'a | b'")?;
    swarm.run_for(secs(10));
    swarm.docker("service logs say")?;
    let [record] = &swarm.last_command_details().logs[..] else { panic!("there is one line") };
    assert_eq!((record.text.as_str(), swarm.objects().task_name(record.task).as_str()), ("a | b", "say.1"));
    Ok(())
}
