//! What a run cost the users of its services, in a few sentences.
use sim_core::kernel::{SimDuration, SimTime};

use super::steps::Steps;
use super::tasks::Phase;
use crate::plural::counted;
use crate::time;

/// The services that are named. The others are counted.
const SERVICES_MAX: usize = 3;

/// How long a service had fewer tasks than it had already converged to, and how long it had none. Tasks that are
/// starting for the first time, after a deployment or a scale-up, are not missing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Shortage {
    pub(super) short: SimDuration,
    pub(super) down: SimDuration,
}

/// The shortage of a service. `steps` has the tasks wanted and then those in each phase.
pub(super) fn shortage(steps: &Steps<Vec<u64>>, end: SimTime) -> Shortage {
    let (mut shortage, mut converged) = (Shortage::default(), 0);
    let steps: Vec<&(SimTime, Vec<u64>)> = steps.iter().collect();
    let ends = steps.iter().skip(1).map(|(time, _)| *time).chain([end]);
    for ((start, counts), end) in steps.iter().zip(ends) {
        let (wanted, running) =
            (counts[0], counts[1 + Phase::Runs as usize] + counts[1 + Phase::Leaves as usize]);
        converged = if running >= wanted { wanted } else { converged.min(wanted) };
        if running < converged {
            shortage.short = shortage.short + end.since(*start);
            if running == 0 {
                shortage.down = shortage.down + end.since(*start);
            }
        }
    }
    shortage
}

/// `Service web had too few tasks for 15.9 s.`
pub(super) fn summary(mut services: Vec<(&str, Shortage)>, requests: (u64, u64)) -> Vec<String> {
    services.retain(|(_, shortage)| shortage.short >= SimDuration::from_millis(100));
    services.sort_by_key(|(_, shortage)| std::cmp::Reverse((shortage.down, shortage.short)));
    let seconds = |span: SimDuration| {
        let tenths = span.as_millis() / 100;
        time::short(SimTime::from_millis(tenths * 100))
    };
    let hidden = services.len().saturating_sub(SERVICES_MAX);
    let mut sentences: Vec<String> = services
        .iter()
        .take(SERVICES_MAX)
        .map(|(name, Shortage { short, down })| match *down {
            _ if down == short => format!("Service {name} was down for {}.", seconds(*down)),
            SimDuration::ZERO => format!("Service {name} had too few tasks for {}.", seconds(*short)),
            _ => {
                format!(
                    "Service {name} had too few tasks for {}, and none for {}.",
                    seconds(*short),
                    seconds(*down)
                )
            }
        })
        .collect();
    if hidden > 0 {
        sentences.push(format!("{} had too few tasks for a while.", counted(hidden as u64, "more service")));
    }
    let (sent, lost) = requests;
    if lost > 0 {
        sentences.push(format!("{lost} of {sent} requests failed."));
    }
    sentences
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_deployment_and_a_scale_up_are_no_shortage() {
        let mut steps = Steps::default();
        for (second, wanted, running) in
            [(0, 2, 0), (1, 2, 2), (30, 2, 1), (35, 2, 0), (40, 2, 2), (42, 5, 2), (45, 5, 5), (50, 0, 0)]
        {
            let mut counts = vec![0; 9];
            (counts[0], counts[1 + Phase::Runs as usize]) = (wanted, running);
            steps.set(SimTime::from_secs(second), counts);
        }
        let short = shortage(&steps, SimTime::from_secs(60));
        assert_eq!(short, Shortage { short: SimDuration::from_secs(10), down: SimDuration::from_secs(5) });
        let down = Shortage { short: SimDuration::from_secs(7), down: SimDuration::from_secs(7) };
        let said = summary(vec![("web", short), ("db", down), ("ok", Shortage::default())], (100, 7));
        let expected = [
            "Service db was down for 7 s.",
            "Service web had too few tasks for 10 s, and none for 5 s.",
            "7 of 100 requests failed.",
        ];
        assert_eq!(said, expected);
    }
}
