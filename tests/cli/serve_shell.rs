//! The lab shell of a served cluster, through `ctl` and the page, and the commands of clients in the page's terminal.
#![cfg(unix)]
use std::os::unix::net::UnixStream;

use serde_json::{Value, json};

use crate::common::{command, exchange, finish, folder};
use crate::serve::Served;

const DOCKER: &str = "Host: docker\r\nUser-Agent: Docker-Client/29.5.2 (linux)\r\n";

impl Served {
    /// Runs a whole line, as in `swarm-sim ctl 'LINE'`. Returns the exit code, standard output and standard error.
    fn line(&self, line: &str) -> (i32, String, String) {
        let mut command = command(&self.folder, &["ctl", line]);
        command.env("DOCKER_HOST", &self.docker_host);
        let ran = finish(command);
        (ran.code, ran.stdout, ran.stderr)
    }

    /// The requests of one run of the docker program on a host. Returns the last response.
    fn docker(&self, host: &str, requests: &[(&str, &str)]) -> (u16, String) {
        let socket = std::path::Path::new(self.docker_host.trim_start_matches("unix://"))
            .with_file_name(format!("{host}.sock"));
        let send = |(line, body): &(&str, &str)| {
            exchange(UnixStream::connect(&socket).expect("it listens"), line, DOCKER, body)
        };
        let pinged = send(&("GET /_ping", ""));
        requests.iter().map(send).fold(pinged, |_, response| response)
    }

    fn page(&self, query: &str) -> Value {
        serde_json::from_str(&self.ask(&format!("GET /simulator/run{query}"), "").1)
            .expect("the page gets JSON")
    }

    /// The lines in the page's terminal, each after its exit code.
    fn terminal(&self) -> Vec<String> {
        let exchanges = self.page("")["shell"]["exchanges"].as_array().cloned().expect("the run has a shell");
        exchanges
            .iter()
            .map(|exchange| format!("{} {}", exchange["exit"], exchange["line"].as_str().expect("a line")))
            .collect()
    }

    /// What `swarm-sim run` prints for the saved session.
    fn saved_run(&self) -> String {
        assert_eq!(self.ctl("save --force session.yaml").code, 0);
        let again = finish(command(&self.folder, &["run", "session.yaml", "--no-advice"]));
        assert_eq!(again.code, 0, "{}", again.stderr);
        again.stdout
    }
}

#[test]
fn ctl_runs_lines_of_the_lab_shell_and_saves_what_they_did() {
    let served = Served::new("serve-shell");
    assert_eq!(served.line("PORT=8080; docker service create --name web -p $PORT:80 nginx").0, 0);
    assert_eq!(served.ctl("sleep 10").code, 0);
    assert_eq!(served.line("docker node ls | grep -c Ready"), (0, "8\n".to_owned(), String::new()));
    let answered = served.ctl("curl worker-1:8080");
    assert!(answered.code == 0 && answered.stdout.contains("web.1"), "{answered:?}");
    assert_eq!(served.ctl("curl worker-1:81").code, 1);
    assert_eq!(served.ctl("ssh worker-2").code, 0);
    assert!(served.ctl("docker node ls").stderr.contains("This node is not a swarm manager"));
    assert_eq!(served.ctl("fork before").code, 0);
    assert_eq!(served.line("ufw deny 2377/tcp; ufw --force enable; exit").0, 0);
    assert_eq!(served.ctl("run 1m").code, 0);
    let hash = format!("trace {}", served.page("")["hash"].as_str().expect("a run has a hash"));
    assert!(served.saved_run().contains(&hash), "{hash}");
    assert_eq!(served.ctl("hostname").stdout, "manager-1\n");
    assert_eq!(served.ctl("back before").code, 0);
    assert_eq!(served.ctl("hostname").stdout, "worker-2\n");
    assert!(served.ctl("ufw status").stdout.contains("inactive"));
    let stack = "cat > stack.yml <<'EOF'\nservices:\n  web:\n    image: nginx\n    command: echo-$$HOME\n    ports: ['8081:80']\nEOF";
    assert_eq!(served.ctl("exit").code, 0);
    assert_eq!(served.line(stack).0, 0);
    assert_eq!(served.ctl("docker stack deploy --detach -c stack.yml shop").code, 0);
    assert!(served.saved_run().contains("Creating service shop_web"));
    let compared = served.ctl("kubernetes");
    assert!(
        compared.code == 1 && compared.stderr.contains("not available in a served cluster"),
        "{compared:?}"
    );
    let unknown = served.ctl("frobnicate");
    assert!(unknown.code == 2 && unknown.stderr.contains("Unknown command `frobnicate`"), "{unknown:?}");
}

#[test]
fn the_input_of_a_docker_line_with_a_mistake_is_not_run() {
    let served = Served::new("ctl-mistake");
    let (code, _, error) =
        served.line("docker config create --lable a site -\ndocker service create -d --name web nginx");
    assert!(code != 0 && error.contains("--lable"), "{error}");
    assert_eq!(served.ask("GET /services/web", "").0, 404);
}

#[test]
fn the_page_types_lines_that_cannot_read_files() {
    let served = Served::new("serve-ask");
    let file = served.folder.join("stack.yml");
    std::fs::write(&file, "services: { web: { image: from-this-machine } }").expect("the folder is there");
    let enter =
        |line: &str| served.ask("POST /simulator/ask", &json!({ "ask": "shell", "line": line }).to_string());
    let deploy = format!("docker stack deploy -c {} shop", file.display());
    for line in ["echo hunter2 | docker secret create password -", "cat stack.yml", &deploy, "dokcer ps"] {
        assert_eq!(enter(line), (200, "{}".to_owned()));
    }
    let exits: Vec<String> = served.terminal().iter().map(|line| line.split(' ').take(1).collect()).collect();
    assert_eq!(exits, ["0", "1", "1", "127"]);
    let (english, korean) = (served.page(""), served.page("?lang=ko"));
    assert!(!english.to_string().contains("hunter2") && !english.to_string().contains("from-this-machine"));
    assert_ne!(english["shell"]["exchanges"][3]["out"], korean["shell"]["exchanges"][3]["out"]);
    assert!(served.ask("POST /simulator/ask", r#"{"ask":"run"}"#).1.contains("problem"));
    assert_eq!(served.ask("GET /simulator/run?lang=xx", "").0, 400);
}

#[test]
fn the_page_shows_each_command_of_each_client_once_and_without_secrets() {
    let served = Served::new("serve-clients");
    let web = r#"{"Name":"web","TaskTemplate":{"ContainerSpec":{"Image":"nginx:latest","Env":["KEY=hunter2"]}},"Mode":{"Replicated":{"Replicas":2}}}"#;
    served.docker("manager-1", &[("GET /nodes", ""), ("GET /info", "")]);
    served.docker(
        "manager-1",
        &[("POST /services/create", web), ("GET /services/web", ""), ("GET /nodes", "")],
    );
    let service: Value =
        serde_json::from_str(&served.docker("manager-1", &[("GET /services/web?insertDefaults=1", "")]).1)
            .expect("JSON");
    let update = format!("POST /services/web/update?version={}", service["Version"]["Index"]);
    served.docker("manager-1", &[("GET /services/web", ""), (&update, &web.replace(":2}", ":3}"))]);
    served.docker("manager-1", &[("GET /services/wbe", "")]);
    served.docker("manager-1", &[("POST /secrets/create", r#"{"Name":"key","Data":"aHVudGVyMg=="}"#)]);
    served.docker(
        "manager-1",
        &[("POST /containers/create?name=one", r#"{"Image":"nginx"}"#), ("POST /containers/one/start", "")],
    );
    served.docker("worker-1", &[("GET /services?status=true", "")]);
    for _ in 0..3 {
        served.ask("GET /networks", "");
        served.ask("GET /containers/json", "");
    }
    served.ctl("crash worker-2");
    let lines = [
        "0 docker node ls",
        "0 docker service create --name web --replicas 2 --env ... nginx",
        "0 docker service inspect web",
        "0 docker service scale web=3",
        "1 docker service scale|update wbe",
        "0 docker secret create key ...",
        "0 docker run --name one nginx",
        "1 docker service ls",
        "0 docker network ls",
        "0 docker ps",
        "0 crash worker-2",
    ];
    assert_eq!(served.terminal(), lines);
    let shell = served.page("")["shell"].to_string();
    assert!(shell.contains("MANAGER STATUS") && shell.contains("not a swarm manager"), "{shell}");
    assert!(!shell.contains("hunter2") && !shell.contains("aHVudGVyMg"), "{shell}");
    for number in 0..400 {
        served.ask(&format!("GET /volumes/v{number}"), "");
    }
    let bounded = served.terminal();
    assert!(bounded.len() == 300 && bounded[0] == lines[1], "{bounded:?}");
}

#[test]
fn hosts_adopt_the_addresses_that_clients_advertise() {
    let file = folder("serve-adopts-file").join("lab.yaml");
    std::fs::write(&file, "name: lab\ncluster: { start: empty, managers: [master], workers: [worker1] }")
        .expect("it is written");
    let served = Served::with("serve-adopts", &[file.to_str().expect("the path is text"), "--speed", "0"]);
    let init = r#"{"ListenAddr":"0.0.0.0:2377","AdvertiseAddr":"192.168.56.10"}"#;
    let (_, swarm) = served.docker("master", &[("POST /swarm/init", init), ("GET /swarm", "")]);
    let token = &serde_json::from_str::<Value>(&swarm).expect("JSON")["JoinTokens"]["Worker"];
    let join = json!({ "AdvertiseAddr": "192.168.56.11", "RemoteAddrs": ["192.168.56.10:2377"], "JoinToken": token });
    assert_eq!(served.docker("worker1", &[("POST /swarm/join", &join.to_string())]).0, 200);
    assert!(served.ask("GET /nodes/worker1", "").1.contains(r#""Addr":"192.168.56.11""#));
    assert_eq!(
        served.terminal()[1],
        "0 docker swarm join --advertise-addr 192.168.56.11 --token ... 192.168.56.10:2377"
    );
    served.ctl("run 10s");
    assert!(served.saved_run().contains("worker1 is Ready"));
}

#[test]
fn clients_get_the_logs_of_ping_and_the_command_and_platforms_of_an_image() {
    let served = Served::new("serve-logs");
    served.ctl("docker service create -d --name hello alpine ping docker.com");
    served.ctl("docker service create -d --name web --mode global nginx");
    served.ctl("run 10s");
    let (_, logs) = served.ask("GET /services/hello/logs?stdout=1&tail=1", "");
    assert!(logs.contains("seq=9 ttl=54") && logs.lines().count() == 1, "{logs}");
    let (_, containers) = served.ask("GET /containers/json", "");
    assert!(containers.contains("/docker-entrypoint.sh nginx -g 'daemon off;'"), "{containers}");
    assert!(
        served.ask("GET /distribution/nginx/json", "").1.contains(r#"{"architecture":"amd64","os":"linux"}"#)
    );
}
