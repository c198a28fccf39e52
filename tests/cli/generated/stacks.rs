//! Generates a stack that works, and a change of it that may not.
use serde_json::{Map, Value, json};

/// SplitMix64.
pub(super) struct Dice(pub(super) u64);

impl Dice {
    pub(super) fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) % end as u64) as usize
    }

    pub(super) fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }

    fn pick<T: Into<Value> + Clone>(&mut self, values: &[T]) -> Value {
        values[self.below(values.len())].clone().into()
    }
}

/// The services of the old and the new file, and their cluster.
pub(super) struct Pair {
    pub(super) cluster: Value,
    pub(super) old: Map<String, Value>,
    pub(super) new: Map<String, Value>,
    pub(super) prunes: bool,
}

impl Pair {
    pub(super) fn of(dice: &mut Dice) -> Self {
        let worker = |number: usize| json!({ "name": format!("w{number}"), "labels": { "rack": format!("r{number}") } });
        let workers: Vec<Value> = (1..=1 + dice.below(3)).map(worker).collect();
        let cluster = json!({ "managers": dice.pick(&[1, 1, 3]), "workers": workers });
        let mut old = Map::new();
        old.insert("web".to_owned(), server(dice, 80));
        for name in ["api", "db", "job"] {
            if dice.one_in(if name == "db" { 2 } else { 4 }) {
                old.insert(name.to_owned(), service(name, dice));
            }
        }
        let mut new = old.clone();
        for _ in 0..=dice.below(3) {
            let name = ["web", "web", "db", "db", "api", "job"][dice.below(6)];
            match new.get_mut(name) {
                Some(_) if name != "web" && dice.one_in(12) => drop(new.remove(name)),
                Some(service) if name == "db" => change_database(service, dice),
                Some(service) if name == "job" => {
                    service["command"] = dice.pick(&["sleep 3", "sh -c 'sleep 1; exit 1'"])
                }
                Some(service) => change_server(service, dice),
                None if dice.one_in(3) => drop(new.insert(name.to_owned(), service(name, dice))),
                None => change_server(&mut new["web"], dice),
            }
        }
        Pair { cluster, old, new, prunes: dice.one_in(2) }
    }

    /// A stack file that states the cluster.
    pub(super) fn file(&self, services: &Map<String, Value>) -> String {
        let mut cluster = self.cluster.clone();
        (cluster["cpus"], cluster["memory"]) = (4.into(), "8g".into());
        let entries = [
            ("x-swarm-sim", cluster),
            ("services", services.clone().into()),
            ("volumes", json!({ "data": {}, "other": {}, "files": {} })),
        ];
        entries.iter().map(|(key, value)| scenarios::edit::yaml::entry(key, value)).collect()
    }
}

/// How the images behave of which a plan knows nothing by itself.
pub(super) fn images() -> Value {
    json!({
        "app:slow": { "cached": "none", "server": { "listens_after": "8s" } },
        "app:missing": { "missing": true },
        "app:crashes": { "cached": "none", "exit": { "code": 1, "after": "2s" } },
        "app:crashes-late": { "cached": "none", "exit": { "code": 1, "after": "20s" } },
    })
}

fn service(name: &str, dice: &mut Dice) -> Value {
    match name {
        "db" => database(dice),
        "job" => json!({ "image": "tool:1", "command": "sleep 2", "deploy": { "mode": "replicated-job" } }),
        _ => server(dice, 81),
    }
}

fn server(dice: &mut Dice, port: u16) -> Value {
    let mut service = json!({ "image": "app:1", "deploy": {} });
    match dice.below(6) {
        0 => service["deploy"]["mode"] = "global".into(),
        _ => service["deploy"]["replicas"] = dice.pick(&[1, 1, 2, 2, 3]),
    }
    let fits_on_hosts = service["deploy"]["replicas"].as_u64().is_none_or(|count| count <= 2);
    match dice.below(6) {
        0 => {}
        1 if fits_on_hosts => service["ports"] = json!([{ "target": 80, "published": port, "mode": "host" }]),
        _ => service["ports"] = json!([format!("{port}:80")]),
    }
    if fits_on_hosts && dice.one_in(6) {
        service["deploy"]["resources"] =
            json!({ "reservations": { "memory": if port == 80 { "5g" } else { "2g" } } });
    }
    if dice.one_in(6) {
        service["volumes"] = json!(["files:/files"]);
    }
    for _ in 0..dice.below(4) {
        change_rollout(&mut service, dice);
    }
    service
}

/// A setting that cannot keep tasks from running.
fn change_rollout(service: &mut Value, dice: &mut Dice) {
    let (key, value) = match dice.below(8) {
        0..=2 => ("order", dice.pick(&["start-first", "start-first", "stop-first"])),
        3 => ("failure_action", dice.pick(&["rollback", "rollback", "continue"])),
        4 => ("parallelism", dice.pick(&[0, 2])),
        5 => (["delay", "monitor"][dice.below(2)], "10s".into()),
        6 => {
            return service["healthcheck"] =
                json!({ "test": ["CMD", "check"], "interval": "3s", "start_period": "20s" });
        }
        _ => {
            return service["deploy"]["restart_policy"] =
                json!({ "condition": dice.pick(&["on-failure", "none"]) });
        }
    };
    service["deploy"]["update_config"][key] = value;
}

fn change_server(service: &mut Value, dice: &mut Dice) {
    match dice.below(16) {
        0..=3 => service["image"] = dice.pick(&["app:2", "app:2", "app:slow"]),
        4 | 5 => service["image"] = dice.pick(&["app:missing", "app:crashes", "app:crashes-late"]),
        6 => service["environment"] = json!({ "LEVEL": "2" }),
        7 if service["deploy"]["mode"].is_null() => service["deploy"]["replicas"] = dice.pick(&[0, 1, 2, 4]),
        8 => service["deploy"]["placement"]["constraints"] = constraint(dice),
        9 => {
            service["deploy"]["resources"] =
                json!({ "reservations": { "memory": dice.pick(&["1g", "5g", "20g"]) } })
        }
        10 => service["healthcheck"] = json!({ "test": ["CMD-SHELL", "exit 1"], "interval": "2s" }),
        11 => service["deploy"]["labels"] = json!({ "team": "shop" }),
        12 if service["deploy"]["mode"].is_null() => {
            service["deploy"]["placement"]["max_replicas_per_node"] = 1.into()
        }
        13 if service["deploy"]["replicas"].is_null() => service["deploy"]["mode"] = "replicated".into(),
        _ => change_rollout(service, dice),
    }
}

fn constraint(dice: &mut Dice) -> Value {
    json!([dice.pick(&[
        "node.role==manager",
        "node.role==worker",
        "node.labels.rack==r1",
        "node.labels.rack==r2"
    ])])
}

fn database(dice: &mut Dice) -> Value {
    let mut service = json!({
        "image": "postgres:16.3",
        "environment": { "POSTGRES_PASSWORD": "example" },
        "volumes": ["data:/var/lib/postgresql/data"],
        "deploy": {},
    });
    if !dice.one_in(3) {
        service["deploy"]["placement"]["constraints"] = json!(["node.labels.rack==r1"]);
    }
    if dice.one_in(2) {
        change_rollout(&mut service, dice);
    }
    service
}

fn change_database(service: &mut Value, dice: &mut Dice) {
    match dice.below(9) {
        0..=2 => service["image"] = "postgres:16.4".into(),
        3 => service["image"] = "postgres:17.0".into(),
        4 => service["volumes"] = json!([dice.pick(&["other:/var/lib/postgresql/data", "data:/backup"])]),
        5 => service["deploy"]["placement"]["constraints"] = constraint(dice),
        6 => service["deploy"]["replicas"] = 2.into(),
        _ => change_rollout(service, dice),
    }
}
