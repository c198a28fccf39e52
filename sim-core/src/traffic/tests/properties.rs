//! Properties that hold whatever happens: every request is accounted for, runs are reproducible, and clients with a
//! kept connection or port stay at their backend.
use proptest::prelude::*;

use super::harness::{TestTask, TrafficHarness};
use crate::kernel::SimDuration;
use crate::model::setup::*;
use crate::model::*;

const HOSTS: u32 = 4;
const SERVICES: [&str; 2] = ["web", "db"];

/// An event in the test world.
#[derive(Clone, Debug)]
enum HarnessEvent {
    Start { service: usize, host: u32 },
    Disable(usize),
    Remove(usize),
    Crash(u32),
    GiveUp(u32),
    Cut(u32, u32),
    Heal,
    Deaf(u32),
    Hear,
    Go(u64),
}

fn events() -> impl Strategy<Value = Vec<HarnessEvent>> {
    let host = 0..HOSTS;
    let event = prop_oneof![
        4 => (0..2_usize, host.clone()).prop_map(|(service, host)| HarnessEvent::Start { service, host }),
        2 => (0..40_usize).prop_map(HarnessEvent::Disable),
        2 => (0..40_usize).prop_map(HarnessEvent::Remove),
        1 => host.clone().prop_map(HarnessEvent::Crash),
        1 => host.clone().prop_map(HarnessEvent::GiveUp),
        1 => (host.clone(), host.clone()).prop_map(|(first, second)| HarnessEvent::Cut(first, second)),
        1 => Just(HarnessEvent::Heal),
        1 => host.prop_map(HarnessEvent::Deaf),
        1 => Just(HarnessEvent::Hear),
        8 => (1..3_000_u64).prop_map(HarnessEvent::Go),
    ];
    prop::collection::vec(event, 1..40)
}

/// Sources of every kind: new and kept connections, retries, health checks, users, tasks and calls.
fn setup() -> Setup {
    let plan = |name: &str, service: &str, origin, load, client| Traffic {
        name: name.to_owned(),
        address: service.to_owned(),
        service: service.to_owned(),
        port: 8080,
        protocol: TransportProtocol::Tcp,
        origin,
        load,
        client,
        lasts: SimDuration::from_secs(20),
    };
    let outside = |check| Origin::Outside { through: (0..HOSTS).map(HostId).collect(), check };
    let usual = ClientBehaviour {
        connect_timeout: SimDuration::from_millis(700),
        timeout: SimDuration::from_millis(1_500),
        ..ClientBehaviour::default()
    };
    let constant = Load::Constant(SimDuration::from_millis(13));
    let protocol = TransportProtocol::Udp;
    let poisson = Load::Poisson(SimDuration::from_millis(17));
    let think = Spread::Exponential(SimDuration::from_millis(30));
    let users = Load::Users { users: 7, think };
    let check = EntryCheck { every: SimDuration::from_millis(250), falls: 2, rises: 1 };
    let traffic = vec![
        plan("calls", "db", Origin::Calls { image: "web".to_owned() }, Load::OnDemand, usual),
        plan("fresh", "web", outside(None), constant.clone(), usual),
        plan("patient", "web", outside(Some(check)), poisson, ClientBehaviour { retries: 2, ..usual }),
        plan("kept", "web", outside(None), users.clone(), ClientBehaviour { kept_connections: 7, ..usual }),
        plan("inner", "db", Origin::Tasks { service: "web".to_owned() }, users.clone(), usual),
        Traffic {
            protocol,
            ..plan("datagrams", "web", outside(None), constant, ClientBehaviour { retries: 1, ..usual })
        },
        Traffic {
            protocol,
            ..plan("flows", "web", outside(None), users, ClientBehaviour { kept_connections: 7, ..usual })
        },
    ];
    let mut setup = Setup { traffic, ..Setup::default() };
    for (name, calls) in [("web", vec![TrafficId(0)]), ("db", Vec::new())] {
        let mut image = ImageSetup::default();
        image.profile.server = ServerBehaviour {
            ports: None,
            listens_after: SimDuration::from_millis(50),
            hangs_after: None,
            takes: Spread::Uniform(SimDuration::ZERO, SimDuration::from_millis(40)),
            at_once: Some(2),
            queue: 3,
            slow_start: Some(SlowStart { lasts: SimDuration::from_secs(1), times: 3 }),
            calls,
        };
        setup.images.listed.insert(name.to_owned(), image);
    }
    setup
}

/// Plays all events, then waits until every request has ended.
fn play(events: &[HarnessEvent]) -> TrafficHarness {
    let mut harness = TrafficHarness::new(setup(), HOSTS as usize);
    (1..7).map(TrafficId).for_each(|source| harness.begin(source));
    let mut test_tasks: Vec<TestTask> = Vec::new();
    for event in events {
        let chosen = |place: &usize| test_tasks.get(*place).cloned();
        match event {
            HarnessEvent::Start { host, .. } if harness.world.outage.contains_key(&HostId(*host)) => {}
            HarnessEvent::Start { service, host } => {
                let number = u32::try_from(test_tasks.len()).expect("there are few tasks");
                let test_task = TestTask {
                    task: TaskId(number),
                    host: HostId(*host),
                    service: SERVICES[*service].to_owned(),
                    image: SERVICES[*service].to_owned(),
                    port: 8080 + u16::try_from(*service).expect("there are two services"),
                    // Addresses are reused before every host has received their release.
                    address: (number % 9) as u8 + 5,
                    round_robin: *service == 1,
                };
                harness.start(&test_task);
                test_tasks.push(test_task);
            }
            HarnessEvent::Disable(place) => {
                chosen(place).iter().for_each(|test_task| harness.disable(test_task))
            }
            HarnessEvent::Remove(place) => {
                chosen(place).iter().for_each(|test_task| harness.remove(test_task))
            }
            HarnessEvent::Crash(host) => harness.crash(HostId(*host)),
            HarnessEvent::GiveUp(host) => harness.give_up(HostId(*host)),
            HarnessEvent::Cut(first, second) if first != second => {
                harness.cut(HostId(*first), HostId(*second))
            }
            HarnessEvent::Cut(..) => {}
            HarnessEvent::Heal => harness.heal(),
            HarnessEvent::Deaf(host) => {
                harness.world.deaf.insert(*host as usize);
            }
            HarnessEvent::Hear => {
                harness.world.deaf.clear();
                harness.world.deliver();
            }
            HarnessEvent::Go(millis) => harness.go(SimDuration::from_millis(*millis)),
        }
    }
    harness.go(SimDuration::from_secs(60));
    harness
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(effort::cases(48)))]

    /// The harness itself asserts that no request goes to a backend that is disabled on its entry node.
    #[test]
    fn every_request_is_answered_or_fails_for_one_cause(events in events()) {
        let harness = play(&events);
        let mut failed = 0;
        for (id, tally) in harness.traffic.tallies() {
            let total = tally.total();
            prop_assert_eq!(total.under_way(), 0, "of source {:?}", id);
            prop_assert_eq!(total.sent, total.answered + total.failed());
            let seconds = tally.between(crate::kernel::SimTime::ZERO, crate::kernel::SimTime::FAR_FUTURE);
            prop_assert_eq!(&seconds, total);
            let answered: u64 = tally.answered_by().map(|(_, count)| count).sum();
            prop_assert_eq!(answered, total.answered);
            failed += total.failed();
        }
        let recorded: u64 = harness.losses.iter().map(|(_, failed)| failed.count).sum();
        prop_assert_eq!(recorded, failed, "the facts cover every failure");
        prop_assert!(!harness.traffic.is_active(), "nothing is left to do");
        prop_assert_eq!(harness.traffic.requests.len(), 0);
    }

    #[test]
    fn equal_events_give_equal_runs(events in events()) {
        let (first, again) = (play(&events), play(&events));
        prop_assert_eq!(first.hash(), again.hash());
    }

    /// Backends may start and be disabled. As long as none ends, each client stays at its backend, over TCP and UDP.
    #[test]
    fn a_kept_connection_or_port_stays_at_its_backend(
        events in events(),
        protocol in prop::sample::select(&[TransportProtocol::Tcp, TransportProtocol::Udp]),
    ) {
        let events: Vec<HarnessEvent> = std::iter::once(HarnessEvent::Start { service: 0, host: 1 })
            .chain([HarnessEvent::Go(1)])
            .chain(events.into_iter().filter(|event| {
                matches!(event, HarnessEvent::Start { .. } | HarnessEvent::Disable(_) | HarnessEvent::Hear | HarnessEvent::Deaf(_) | HarnessEvent::Go(_))
            }))
            .collect();
        let mut setup = setup();
        setup.traffic.truncate(4);
        setup.traffic[3].protocol = protocol;
        setup.traffic[3].load = Load::Users { users: 1, think: Spread::Constant(SimDuration::from_millis(100)) };
        setup.images.listed.clear();
        let mut harness = TrafficHarness::new(setup, HOSTS as usize);
        let test_task = |number: u32, host| TestTask {
            task: TaskId(number),
            host,
            service: "web".to_owned(),
            image: "web".to_owned(),
            port: 8080,
            address: number as u8 + 5,
            round_robin: false,
        };
        harness.start(&test_task(0, HostId(1)));
        harness.begin(TrafficId(3));
        harness.go(SimDuration::from_millis(500));
        let mut count = 1;
        for event in &events {
            match event {
                HarnessEvent::Start { host, .. } => {
                    harness.start(&test_task(count, HostId(*host)));
                    count += 1;
                }
                HarnessEvent::Disable(place) if (*place as u32) < count => {
                    // The event does not name the host of the task, so look for the one that has its record.
                    let hosts = (0..HOSTS).map(HostId);
                    let at = hosts.filter(|host| {
                        harness.world.meshes[host.0 as usize].own_records().any(|record| record.id.task.0 == *place as u32)
                    });
                    let at: Vec<HostId> = at.collect();
                    harness.disable(&test_task(*place as u32, at[0]));
                }
                HarnessEvent::Hear => {
                    harness.world.deaf.clear();
                    harness.world.deliver();
                }
                HarnessEvent::Deaf(host) => {
                    harness.world.deaf.insert(*host as usize);
                }
                HarnessEvent::Go(millis) => harness.go(SimDuration::from_millis(*millis)),
                HarnessEvent::Disable(_) | HarnessEvent::Remove(_) | HarnessEvent::Crash(_) | HarnessEvent::GiveUp(_) | HarnessEvent::Cut(..) | HarnessEvent::Heal => {}
            }
        }
        let tally = harness.tally(TrafficId(3));
        prop_assert_eq!(tally.total().failed(), 0);
        prop_assert_eq!(tally.answered_by().count(), 1);
    }
}
