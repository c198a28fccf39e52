//! Draws the plan of a storm from a seed.
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, Stream};

use super::plan::StormPlan;
use super::{application, fault_generator, programs, scheduling};

impl StormPlan {
    /// The storm that `swarm-sim storm --seeds` runs: [that with an application](Self::with_application) on unequal hosts,
    /// and further services with tight reservations, placement rules, restart policies, update settings and bad releases.
    #[must_use]
    pub fn with_scheduling(seed: u64, minutes: u32) -> Self {
        let mut plan = Self::with_application(seed, minutes);
        let mut random = Stream::named(seed, "storm/scheduling");
        plan.settings += &scheduling::settings(&mut random);
        plan.host_entries = Some(scheduling::hosts(&plan, &mut random));
        plan.steps.extend(scheduling::steps(&plan, &mut random));
        plan.steps.sort_indirect_by_key(|step| step.at);
        plan
    }

    /// The storm of a seed, with this many minutes of faults: its [basic storm](Self::drawn), and an application with a
    /// stack, chains of calls, secrets, configs, jobs, networks that are removed and a registry that fails, and programs
    /// behind proxies, with data, needs and memory.
    #[must_use]
    pub fn with_application(seed: u64, minutes: u32) -> Self {
        let mut plan = StormPlan { has_application: true, ..Self::drawn(seed, minutes) };
        plan.steps.extend(application::steps(&plan, &mut Stream::named(seed, "storm/application")));
        plan.steps.extend(programs::steps(&plan, &mut Stream::named(seed, "storm/programs")));
        plan.steps.sort_indirect_by_key(|step| step.at);
        plan
    }

    /// The basic storm of a seed, with this many minutes of faults: single services on failing hosts and links.
    #[must_use]
    pub fn drawn(seed: u64, minutes: u32) -> Self {
        let mut random = Stream::named(seed, "storm");
        let managers = 1 + random.below(7) as u32;
        let workers = random.below(5) as u32;
        let anchor = format!("manager-{}", 1 + random.below(u64::from(managers)));
        let (interval, kept) = [(10_000, 500), (10_000, 500), (100, 50), (20, 0)][random.below(4) as usize];
        let ties = ["by-id", "seeded"][random.below(2) as usize];
        let settings = format!("ties: {ties}, snapshot_interval: {interval}, slow_follower_entries: {kept}");
        let healed = SimTime::from_secs(60 * u64::from(minutes));
        let replicas = 1 + random.below(6);
        let mut plan = StormPlan {
            seed,
            managers,
            workers,
            settings,
            anchor,
            replicas,
            steps: Vec::new(),
            zone_outages: None,
            healed,
            falls_apart: false,
            has_application: false,
            host_entries: None,
            rest: SimDuration::ZERO,
            update_delay: SimDuration::ZERO,
            cut_short: None,
        };
        let mut membership = Stream::named(seed, "storm/membership");
        plan.falls_apart = membership.below(8) == 0;
        plan.steps = fault_generator::steps(&plan, &mut random);
        plan.steps.extend(fault_generator::closed_ports(&plan, &mut Stream::named(seed, "storm/ports")));
        plan.steps.extend(fault_generator::membership(&plan, &mut membership));
        plan.steps.sort_indirect_by_key(|step| step.at);
        plan
    }
}
