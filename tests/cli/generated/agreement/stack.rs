//! Small stacks of typical services.
use std::collections::BTreeMap;

use serde_json::{Map, Value, json};
use sim_core::kernel::Stream;

/// The content of a stack file.
#[derive(Clone)]
pub struct Stack(pub Value);

/// Draws from a few choices.
pub struct Dice(pub Stream);

impl Dice {
    pub fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.0.below(choices.len() as u64) as usize].clone()
    }

    pub fn one_in(&mut self, count: u64) -> bool {
        self.0.below(count) == 0
    }
}

impl Stack {
    /// Two or three services on one or three managers.
    pub fn generate(seed: u64) -> Self {
        let dice = &mut Dice(Stream::named(seed, "stack"));
        let mut stack = Stack::on(dice.pick(&[1, 3, 3]), dice.pick(&[2, 3]));
        for (name, port) in
            [("first", 8001), ("second", 8002), ("third", 8003)].into_iter().take(dice.pick(&[2, 3]))
        {
            let mut service = single_task(dice, name, port);
            if service["volumes"].is_null() {
                match dice.pick(&[1, 1, 2, 3, 0]) {
                    0 => service["deploy"]["mode"] = "global".into(),
                    replicas => service["deploy"]["replicas"] = replicas.into(),
                }
            }
            let constraint = dice.pick(&[
                "",
                "",
                "node.role == worker",
                "node.role == manager",
                "node.hostname == worker-1",
            ]);
            if !constraint.is_empty() {
                service["deploy"]["placement"] = json!({ "constraints": [constraint] });
            }
            stack.add(name, service);
        }
        stack
    }

    /// A generated stack in which some services have a setting that delays or prevents their recovery.
    pub fn with_obstacles(seed: u64) -> Self {
        let dice = &mut Dice(Stream::named(seed, "obstacles"));
        let mut stack = Stack::generate(seed);
        let settings = [
            ("restart_policy", json!({ "delay": "90s" })),
            ("restart_policy", json!({ "condition": "none" })),
            ("restart_policy", json!({ "max_attempts": 2 })),
            ("update_config", json!({ "failure_action": "rollback", "monitor": "500ms" })),
        ];
        for service in stack.0["services"].as_object_mut().expect("a table").values_mut() {
            let (key, value) = dice.pick(&settings);
            // An audit leaves out a service without users that is never restarted.
            let stays_judged = value["condition"].is_null() || !service["ports"].is_null();
            if dice.one_in(2) && stays_judged {
                service["deploy"][key] = value;
            }
        }
        stack
    }

    /// The service `main`, whose only task can be on either of two workers, beside one with two replicas.
    pub fn with_one_task_on_workers(seed: u64) -> Self {
        let dice = &mut Dice(Stream::named(seed, "single"));
        let mut stack = Stack::on(dice.pick(&[1, 3]), 2);
        let placement = json!({ "constraints": ["node.role == worker"] });
        let mut main = single_task(dice, "main", 8001);
        main["deploy"]["placement"] = placement.clone();
        stack.add("main", main);
        stack.add(
            "other",
            json!({ "image": "shop/other:1", "deploy": { "replicas": 2, "placement": placement } }),
        );
        stack
    }

    fn on(managers: u64, workers: u64) -> Self {
        Stack(
            json!({ "x-swarm-sim": { "managers": managers, "workers": workers }, "services": {}, "volumes": {} }),
        )
    }

    fn add(&mut self, name: &str, service: Value) {
        self.0["services"][name] = service;
        self.0["volumes"][name] = json!({});
    }

    pub fn text(&self) -> String {
        format!("{:#}\n", self.0)
    }

    /// The stack after a change that replaces the tasks of a service.
    pub fn with_changed_variable(&self, service: &str) -> Self {
        let mut stack = self.clone();
        stack.0["services"][service]["environment"]["RELEASE"] = "2".into();
        stack
    }

    /// The stack with its services in the opposite order, both in the file and in the alphabet. Also the old name for each new one.
    pub fn renamed_in_reverse(&self) -> (Self, BTreeMap<String, String>) {
        let mut services = Map::new();
        let mut originals = BTreeMap::new();
        let old = self.0["services"].as_object().expect("a table").iter().rev();
        for ((name, service), new_name) in old.zip(["one", "three", "two"]) {
            services.insert(new_name.to_owned(), service.clone());
            originals.insert(new_name.to_owned(), name.clone());
        }
        let mut stack = self.clone();
        stack.0["services"] = services.into();
        (stack, originals)
    }

    /// The stack with another service, which reserves nothing and comes first in the alphabet.
    pub fn with_unrelated_service(mut self) -> Self {
        self.0["services"]["aside"] = json!({ "image": "shop/aside:1" });
        self
    }
}

/// A service with one replica: a web server, a slow one, a background program, or a database on a local or a shared disk.
fn single_task(dice: &mut Dice, name: &str, port: u16) -> Value {
    let image = format!("shop/{name}:1");
    let mut service = match dice.pick(&["web", "web", "slow", "background", "local", "shared"]) {
        "web" => json!({ "image": image, "ports": [format!("{port}:80")] }),
        "slow" => json!({ "image": format!("kibana:8.{port}.0"), "ports": [format!("{port}:5601")] }),
        "background" => json!({ "image": image }),
        "local" => json!({
            "image": format!("postgres:16.{port}"),
            "environment": { "POSTGRES_PASSWORD": "example" },
            "volumes": [format!("{name}:/var/lib/postgresql/data")],
        }),
        _ => {
            json!({ "image": format!("mongo:7.0.{port}"), "volumes": [format!("/mnt/shared/{name}:/data/db")] })
        }
    };
    if dice.one_in(3) {
        service["deploy"]["update_config"]["order"] = "start-first".into();
    }
    if dice.one_in(4) {
        service["deploy"]["update_config"]["failure_action"] = "rollback".into();
    }
    if dice.one_in(4) {
        service["deploy"]["restart_policy"]["delay"] = dice.pick(&["1s", "20s"]).into();
    }
    if dice.one_in(3) {
        service["healthcheck"] = json!({ "test": ["CMD", "probe"], "interval": "5s", "start_period": "2m" });
    }
    service
}
