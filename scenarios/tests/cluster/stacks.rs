//! Stacks, secrets and configs, from the command to the containers.
use scenarios::cluster::{Cluster, Fact, TaskState, secs};
use sim_core::kernel::SimTime;

use super::{Played, cluster, failure};

const SHOP: &str = "
services:
  web:
    image: shop/web:1.4
    ports: ['80:80']
    secrets: [key]
    deploy: { replicas: 3, update_config: { order: start-first } }
  db:
    image: postgres:16
    environment: [POSTGRES_PASSWORD=x]
    configs: [{ source: settings, target: /etc/db.conf }]
secrets: { key: { external: true } }
configs: { settings: { external: true, name: db-1 } }
";

/// A cluster with the objects that the stack needs from outside.
fn prepared() -> Result<Cluster, Box<dyn std::error::Error>> {
    let mut swarm = cluster(1, 2, 1);
    swarm.docker_with_input("secret create key -", "s3cret")?;
    swarm.docker_with_input("config create db-1 -", "a = 1")?;
    Ok(swarm)
}

fn created_tasks(swarm: &Cluster, since: SimTime) -> usize {
    swarm.facts_since(since).iter().filter(|record| matches!(record.fact, Fact::TaskCreated { .. })).count()
}

#[test]
fn a_stack_is_deployed_once_and_again() -> Played {
    let mut swarm = prepared()?;
    let printed = swarm.docker_with_input("stack deploy -c - shop", SHOP)?;
    assert_eq!(
        printed,
        "Creating network shop_default\nCreating service shop_db\nCreating service shop_web\n"
    );
    swarm.run_until(|swarm| swarm.service("shop_web").running() == 3, secs(10))?;
    swarm.run_until(|swarm| swarm.service("shop_db").running() == 1, secs(10))?;
    assert_eq!(swarm.docker("stack ls")?, "NAME      SERVICES\nshop      2\n");

    let settled = swarm.now();
    swarm.docker_with_input("stack deploy -c - shop", SHOP)?;
    swarm.run_for(secs(30));
    assert_eq!(created_tasks(&swarm, settled), 0, "the same file again changes nothing");

    let newer = SHOP.replace("1.4", "1.5").replace("image: postgres:16", "image: postgres:16 # same");
    swarm.docker_with_input("stack deploy -c - shop", &newer)?;
    swarm.run_for(secs(60));
    assert_eq!(created_tasks(&swarm, settled), 3, "only the tasks of web are replaced");

    let without_db = newer.replace("  db:", "  cache:");
    let printed = swarm.docker_with_input("stack deploy --prune -c - shop", &without_db)?;
    assert!(printed.starts_with("Removing service shop_db\nCreating service shop_cache\n"), "{printed}");

    let printed = swarm.docker("stack rm shop")?;
    assert_eq!(
        printed,
        "Removing service shop_cache\nRemoving service shop_web\nRemoving network shop_default\n"
    );
    swarm.run_for(secs(30));
    assert_eq!(failure(swarm.docker("stack ps shop")).0, "nothing found in stack: shop\n");
    Ok(())
}

#[test]
fn a_deployment_stops_at_its_first_error() -> Played {
    let mut swarm = cluster(1, 1, 1);
    let (error, _) = failure(swarm.docker_with_input("stack deploy --detach=true -c - shop", SHOP));
    assert_eq!(error, "service db: config not found: db-1\n");
    assert!(swarm.docker("network ls")?.contains("shop_default"), "networks come first, and stay");
    let (error, _) = match swarm.docker_on("worker-1", "stack ls") {
        Err(error) => (error.to_string(), ()),
        Ok(printed) => panic!("{printed}"),
    };
    assert!(error.contains("This node is not a swarm manager"), "{error}");
    Ok(())
}

#[test]
fn a_secret_is_rotated_and_a_rollback_misses_the_old_one() -> Played {
    let mut swarm = cluster(1, 1, 1);
    swarm.docker_with_input("secret create key-1 -", "old")?;
    swarm.docker("service create --name db --secret source=key-1,target=key app")?;
    swarm.run_until(|swarm| swarm.service("db").running() == 1, secs(10))?;
    let (error, _) = failure(swarm.docker("secret rm key-1"));
    assert!(error.ends_with("secret 'key-1' is in use by the following service: db\n"), "{error}");

    swarm.docker_with_input("secret create key-2 -", "new")?;
    let (error, _) = failure(
        swarm.docker("service create --secret source=key-1,target=k --secret source=key-2,target=k app"),
    );
    assert!(error.ends_with("duplicate secret target for key-2 not allowed\n"), "{error}");
    swarm.docker("service update --secret-rm key-1 --secret-add source=key-2,target=key db")?;
    swarm.run_for(secs(30));
    assert_eq!(swarm.service("db").running(), 1);
    swarm.docker("secret rm key-1")?;

    // The manager checks the present spec, not the one to which it returns.
    swarm.docker("service rollback db")?;
    swarm.run_for(secs(30));
    assert_eq!(swarm.service("db").running(), 0);
    let tasks = swarm.docker("service ps --no-trunc db")?;
    assert!(tasks.contains("unable to get secret from secret store: secret "), "{tasks}");
    Ok(())
}

#[test]
fn agents_get_their_secrets_again_after_a_restart() -> Played {
    let mut swarm = cluster(1, 1, 1);
    swarm.docker_with_input("secret create key -", "s3cret")?;
    swarm.docker("service create --name db --secret key --constraint node.role==worker app")?;
    swarm.run_until(|swarm| swarm.service("db").running() == 1, secs(10))?;
    swarm.fault("crash: worker-1, for: 5s")?;
    swarm.run_for(secs(90));
    assert_eq!(swarm.service("db").running(), 1);
    let failed = swarm.tasks("db").into_iter().filter(|task| task.state == TaskState::Failed);
    assert!(failed.into_iter().all(|task| !task.error.contains("secret")));
    Ok(())
}

#[test]
fn options_of_users_do_not_reach_the_settings_that_are_stored_beside_them() -> Played {
    let mut swarm = cluster(1, 0, 1);
    swarm.docker("network create -d overlay --opt swarm-sim.extra.ipv6=false typed")?;
    let file = "services: { web: { image: nginx } }
networks: { default: { driver_opts: { swarm-sim.extra.ipv6: 'false' } } }";
    swarm.docker_with_input("stack deploy -c - shop", file)?;
    for name in ["typed", "shop_default"] {
        let shown = swarm.docker(&format!(
            "network inspect --format '{{{{.EnableIPv6}}}} {{{{json .Options}}}}' {name}"
        ))?;
        assert!(
            shown.starts_with("false {") && shown.contains(r#""swarm-sim.extra.ipv6":"false""#),
            "{shown}"
        );
    }
    Ok(())
}
