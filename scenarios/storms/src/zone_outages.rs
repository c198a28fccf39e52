//! Adds outages of whole zones to a storm. They have their own random stream, so its other steps stay as they are.
use scenarios::{Scenario, ScenarioOptions, zones};
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, Stream};

use super::around::{FaultKind, PlannedStep, StepKind, Target};
use super::fault_generator::FaultGenerator;
use super::plan::{Step, StormPlan};

/// The outages start when the services have been created.
const START: SimTime = SimTime::from_secs(20);
/// The longest time between two outages.
const GAP: SimDuration = SimDuration::from_secs(300);

impl StormPlan {
    /// Adds zone outages to the plan: at random times, all hosts of one zone lose power together. A zone is the set of hosts with one
    /// value of the label `zone`. A plan with fewer than two zones gets no outage.
    #[must_use]
    pub fn with_zone_outages(mut self) -> Self {
        let scenario = Scenario::parse(&self.text(), "storm", &ScenarioOptions::default());
        let zones = zones::hosts(&scenario.expect("a storm is a correct scenario").setup);
        let zones: Vec<Vec<String>> = zones.into_values().collect();
        let mut random = Stream::named(self.seed, "storm/zones");
        let mut generator = FaultGenerator::new(&self, &mut random);
        let (mut steps, mut planned) = (Vec::new(), Vec::new());
        // A short storm gets its outage too.
        let gap = GAP.min(SimDuration::from_nanos(self.healed.since(START).as_nanos() / 2));
        let mut at = START;
        while zones.len() > 1 && generator.advance(&mut at, gap) {
            // The file has whole milliseconds.
            at = SimTime::ZERO + SimDuration::from_millis(at.since(SimTime::ZERO).as_millis());
            let hosts = &zones[generator.random.below(zones.len() as u64) as usize];
            let what = format!("fault: {{ crash: [{}], for: {} }}", hosts.join(", "), generator.lasts(at));
            steps.push(Step { at, what, loses: None });
            let kind = StepKind::Fault(FaultKind::ZoneOutage);
            planned.push(PlannedStep { at, kind, target: Target::Hosts(hosts.clone()), text: String::new() });
        }
        self.steps.extend(steps);
        self.steps.sort_indirect_by_key(|step| step.at);
        StormPlan { zone_outages: Some(planned), ..self }
    }
}
