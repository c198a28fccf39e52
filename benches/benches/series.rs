//! What recording the time series costs: whole runs with and without them, in turns.
use std::hint::black_box;
use std::time::Instant;

use scenarios::runner::{self, NoRunObserver, RunObserver, RunOptions};
use scenarios::{Scenario, ScenarioOptions, library};

const PAIRS: usize = 41;

/// Hardly anything but requests, with many different latencies.
const QUEUES: &str = "
name: queues
cluster: { managers: 1, workers: 3 }
images: { app: { server: { takes: { exponential: 20ms }, at_once: 1, queue: 1000 } } }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 3 -p 80:80 app }
  - { at: 10s, traffic: { name: users, to: 'web:80', through: all, rate: 105/s, arrivals: poisson, for: 19m } }
until: 20m";

const HEAVY_TRAFFIC: &str = "
name: heavy-traffic
cluster: { managers: 3, workers: 7 }
images: { app: { server: { takes: { exponential: 5ms } } } }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 50 -p 80:80 app }
  - { at: 10s, traffic: { name: users, to: 'web:80', through: all, rate: 20000/s, for: 10s } }
until: 30s";

const LARGE_CLUSTER: &str = "
name: large-cluster
cluster: { managers: 3, workers: 997 }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 10000 --reserve-memory 100m nginx }
  - { at: 30s, fault: { crash: worker-1 } }
until: 120s";

const IDLE_HOURS: &str = "
name: idle-hours
cluster: { managers: 3, workers: 3 }
timeline: [{ at: 0s, docker: service create -d --name web --replicas 2 nginx }]
until: 6h";

fn seconds(scenario: &Scenario, observer: &mut dyn RunObserver) -> f64 {
    let began = Instant::now();
    black_box(runner::run(scenario, RunOptions::default(), observer));
    began.elapsed().as_secs_f64()
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

fn main() {
    let shop = library::text("shop").expect("the library has it");
    for text in [shop, QUEUES, HEAVY_TRAFFIC, LARGE_CLUSTER, IDLE_HOURS] {
        let scenario = Scenario::parse(text, "series.yaml", &ScenarioOptions::default());
        let scenario = scenario.unwrap_or_else(|errors| panic!("{errors}"));
        let (mut plain, mut ratios) = (Vec::new(), Vec::new());
        for pair in 0..PAIRS {
            // The second run of a pair finds warmer caches, so the order alternates.
            let (without, with) = if pair % 2 == 0 {
                let without = seconds(&scenario, &mut NoRunObserver);
                (without, seconds(&scenario, &mut scenario.default_series()))
            } else {
                let with = seconds(&scenario, &mut scenario.default_series());
                (seconds(&scenario, &mut NoRunObserver), with)
            };
            ratios.push(with / without);
            plain.push(without);
        }
        println!("series {} seconds_without={:.4} ratio={:.3}", scenario.name, median(plain), median(ratios));
    }
}
