//! What a run leaves out changes nothing.
use std::net::Ipv4Addr;

use proptest::collection::vec;
use proptest::prelude::*;

use super::*;
use crate::kernel::Ppm;
use crate::model::command::{ClientWait, DockerCommand, ServiceCommand, ServiceCreate};
use crate::model::setup::{ClientCommand, HostSetup, LinkSetup, SwarmPart};
use crate::model::{CommandId, EndpointSpec, Fault, Place, PortConfig, ServiceSpec, ZoneId};

const MANAGERS: u32 = 5;
const HOSTS: u32 = 8;

/// Five managers and three workers in two zones, with a service and faults. Each fault has a time in seconds.
fn disturbed_cluster(spec: ServiceSpec, faults: &[(u64, Fault)]) -> Setup {
    let mut setup = Setup { until: SimTime::from_secs(7_200), ..Setup::default() };
    let zones = [ZoneId(0), ZoneId(1)];
    for zone in zones {
        setup.zones.insert(zone, format!("zone-{}", zone.0));
    }
    let latency = SimDuration::from_millis(7);
    setup.links.push(LinkSetup {
        between: (zones[0], zones[1]),
        latency,
        jitter: SimDuration::ZERO,
        loss: Ppm(0),
    });
    for number in 0..HOSTS {
        let address = Ipv4Addr::new(172, 31, 0, number as u8 + 1);
        let mut host = HostSetup::new(&format!("h{number}"), zones[number as usize % 2], address);
        host.part = if number < MANAGERS { SwarmPart::Manager } else { SwarmPart::Worker };
        setup.hosts.insert(HostId(number), host);
    }
    let create = ServiceCreate { spec, networks: Vec::new(), wait: ClientWait::Detach, resolve_image: true };
    let command = DockerCommand::Service(ServiceCommand::Create(Box::new(create)));
    let commands = vec![ClientCommand::new(CommandId(0), "service create", command)];
    let create = Stimulus::Commands { host: None, commands };
    setup.timeline.push(TimelineEntry { at: SimTime::from_secs(600), stimulus: create });
    let faults = faults.iter().map(|(at, fault)| TimelineEntry {
        at: SimTime::from_secs(*at),
        stimulus: Stimulus::Fault(Arc::new(fault.clone())),
    });
    setup.timeline.extend(faults);
    setup.timeline.sort_by_key(|entry| entry.at);
    setup
}

fn any_fault() -> impl Strategy<Value = Fault> {
    let host = (0..HOSTS).prop_map(HostId);
    (host.clone(), host, any::<bool>(), 0..9).prop_map(|(host, other, one_way, kind)| {
        let hosts = vec![host];
        let (from, to) = (Place::Host(host), Place::Host(other));
        match kind {
            0 => Fault::Crash { hosts },
            1 => Fault::Restart { hosts },
            2 => Fault::Freeze { hosts },
            3 => Fault::Thaw { hosts },
            4 => Fault::Cut { from, to, one_way },
            5 => Fault::Slow { from, to, one_way, by: SimDuration::from_millis(700) },
            6 => Fault::Loss { from, to, one_way, rate: Ppm(300_000) },
            7 => Fault::SlowDisk { hosts, by: SimDuration::from_millis(900) },
            _ => Fault::Heal { from, to, one_way },
        }
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(effort::cases(24)))]

    #[test]
    fn heartbeats_of_a_quiet_time_can_be_handled_in_one_go(
        seed: u64,
        faults in vec((0_u64..7_200, any_fault()), 0..5),
    ) {
        let setup = Arc::new(disturbed_cluster(ServiceSpec::replicated("web", "app", 10), &faults));
        let run = |looks_ahead: bool| {
            let mut simulation = Simulation::new(Arc::clone(&setup), seed);
            if !looks_ahead {
                simulation.cluster.never_look_ahead();
            }
            [1_000, 5_000, 7_200].map(|end| {
                simulation.run_until(SimTime::from_secs(end), &mut NoObserver);
                (simulation.trace_hash(), simulation.state_hash(), simulation.events())
            })
        };
        prop_assert_eq!(run(true), run(false));
    }

    #[test]
    fn gossip_rounds_without_news_can_be_left_out(
        seed: u64,
        faults in vec((606_u64..900, any_fault()), 0..5),
    ) {
        let ports = vec![PortConfig { published_port: 8080, target_port: 80, ..PortConfig::default() }];
        let endpoint = Some(EndpointSpec { ports, ..EndpointSpec::default() });
        let spec = ServiceSpec { endpoint, ..ServiceSpec::replicated("web", "app", 10) };
        let setup = Arc::new(disturbed_cluster(spec, &faults));
        let run = |leaves_out: bool| {
            let mut simulation = Simulation::new(Arc::clone(&setup), seed);
            simulation.run_until(SimTime::from_secs(605), &mut NoObserver);
            let gossip = simulation.cluster.gossip_mut().expect("the service is published");
            gossip.never_decide_early();
            if !leaves_out {
                gossip.leave_nothing_out();
            }
            simulation.run_until(SimTime::from_secs(1_000), &mut NoObserver);
            simulation.trace_hash()
        };
        prop_assert_eq!(run(true), run(false));
    }
}
