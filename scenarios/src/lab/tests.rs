use std::sync::Arc;

use proptest::prelude::*;
use sim_core::record::Keep;

use super::*;
use crate::ScenarioOptions;

fn playground() -> Lab {
    Lab::new(PLAYGROUND, PLAYGROUND_NAME, &ScenarioOptions::default(), &Client::without_files())
        .expect("it is correct")
}

/// Lines of all kinds, of which any order has to work.
const LINES: &[&str] = &[
    "docker service create -d --name web -p 80:80 --replicas 3 nginx",
    "docker service create --name api -p 81:80 nginx",
    "docker service update --image nginx:1.29 web",
    "docker service rm web",
    "docker node promote worker1 worker2",
    "docker swarm leave --force",
    "docker swarm init --advertise-addr 10.9.8.7",
    "docker kill $(docker ps -q)",
    "docker volume create data",
    "curl worker1",
    "curl -m 1 localhost:81",
    "traffic to: web:80, for: 5s",
    "ssh worker1",
    "exit",
    "ufw enable",
    "ufw allow 4789/udp",
    "ufw disable",
    "poweroff",
    "reboot -f",
    "systemctl restart docker",
    "restart all",
    "fault cut: [worker2, all], for: 3s",
    "fault disk_full: worker1, for: 2s",
    "heal worker1 all",
    "docker-machine create extra",
    "docker run -d --restart always -p 82:80 nginx",
    "docker network create -d overlay --attachable net; docker run -d --network net --name near nginx",
    "docker run --rm --network net alpine sh -c 'nslookup near; ping -c 1 near'",
    "docker run -it alpine",
    "docker rm -f $(docker ps -aq)",
    "docker run -d -p 5000:5000 registry:2; docker build -t localhost:5000/mine .; docker push localhost:5000/mine",
    "docker service create -d --name mine --replicas 3 localhost:5000/mine",
    "sleep 2",
    "why web",
];

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn a_saved_session_repeats_every_fact_and_every_line(lines in proptest::collection::vec(proptest::sample::select(LINES), 1..16)) {
        let (mut lab, client) = (playground(), Client::without_files());
        let join = "docker swarm init\nfor w in worker1 worker2; do ssh $w docker swarm join --token worker-token manager1; done";
        let typed: Vec<Exchange> = [join].iter().chain(&lines).flat_map(|line| lab.enter(line, &client)).collect();
        let saved = Scenario::parse(&lab.scenario().expect("it can be saved"), "saved", &ScenarioOptions::default());
        let saved = saved.unwrap_or_else(|errors| panic!("{errors}"));
        let printed = |all: &[Exchange]| all.iter().map(|exchange| (exchange.at, exchange.exit, exchange.line.clone())).collect::<Vec<_>>();
        prop_assert_eq!(printed(transcript(&saved)), printed(&typed));
        lab.advance_to(saved.setup.until);
        let mut repeated = Cluster::new(Arc::new(saved.setup.clone()), saved.seed, Keep::Nothing);
        repeated.run_for(saved.setup.until.since(SimTime::ZERO));
        prop_assert_eq!(repeated.simulation().trace_hash(), lab.cluster().simulation().trace_hash());
    }
}

proptest! {
    #[test]
    fn no_text_makes_it_panic(words in proptest::collection::vec(proptest::sample::select(&[
        " ", " ", "\n", ";", "|", "&&", "$", "(", ")", "$(", "$((", "${", "}", "{", "'", "\"", "`", "\\", "<", "<<", ">", "2>&1", "#",
        "a", "=", "-", "1", "..", "é", "—", "for ", " in ", "do ", "done", "if ", "then ", "fi", "echo ", "grep ", "ssh ", "docker ",
        "curl ", "xargs ", "eval ", "printf ", "ufw ", "fault ", "traffic ", "[ ", " ]", "secret create ",
        "sed ", "awk ", "jq ", "s/", "/", ".", "```\n", "run alpine ", "read ", "nc -z ",
    ][..]), 0..14)) {
        playground().enter(&words.concat(), &Client::without_files());
    }
}

#[test]
fn lines_and_names_are_completed() {
    let mut lab = playground();
    lab.enter("docker swarm init; docker service create --name web nginx", &Client::without_files());
    let complete = |line| completions(line, lab.cluster().objects()).join(" ");
    assert_eq!(complete("docker-"), "docker-compose docker-machine");
    assert_eq!(complete("echo x | sudo docker service sc"), "scale");
    assert_eq!(complete("docker service create --replicas-"), "--replicas-max-per-node");
    assert_eq!(complete("docker service ps w"), "web web.1 worker1 worker2");
    assert_eq!(complete("kubernetes t"), "toleration:");
}
