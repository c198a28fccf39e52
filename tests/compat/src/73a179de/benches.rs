//! Every public item of `benches`. Written by `pin_api.py`; never change it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)] struct Own;
use benches::costs as _;
use benches::costs::decide as _;
const _: () = { fn f(a0: &benches::scheduler::SchedulerLoad) { let _: f64 = benches::costs::decide(a0); } };
use benches::costs::deploy as _;
const _: () = { fn f(a0: u32, a1: u32) { let _: f64 = benches::costs::deploy(a0, a1); } };
use benches::queue as _;
use benches::queue::Contender as _;
impl benches::queue::Contender for Own {
    type Payload = Own;
    type Id = Own;
    fn empty() -> Self { loop {} }
    fn push(self: &mut Self, _: u64, _: Self::Payload) -> Self::Id { loop {} }
    fn cancel(self: &mut Self, _: Self::Id) -> () { loop {} }
    fn pop(self: &mut Self) -> Option<(u64, Self::Payload)> { loop {} }
}
use benches::queue::EventPayload as _;
impl benches::queue::EventPayload for Own {
    fn new(_: u64) -> Self { loop {} }
    fn number(self: &Self) -> u64 { loop {} }
}
use benches::queue::HeapQueue as _;
const _: () = { trait Has<'x, P: benches::queue::EventPayload>: benches::queue::Contender {} impl<'x, P: benches::queue::EventPayload> Has<'x, P> for benches::queue::HeapQueue<P> {} };
use benches::queue::Heartbeats as _;
const _: () = { fn f<Q: benches::queue::Contender>(a0: u64) { let _: benches::queue::Heartbeats<Q> = <benches::queue::Heartbeats<Q>>::new(a0); } };
const _: () = { trait Has<'x, Q: benches::queue::Contender>: benches::queue::Workload {} impl<'x, Q: benches::queue::Contender> Has<'x, Q> for benches::queue::Heartbeats<Q> {} };
use benches::queue::Hold as _;
const _: () = { fn f<Q: benches::queue::Contender>(a0: u64) { let _: benches::queue::Hold<Q> = <benches::queue::Hold<Q>>::new(a0); } };
const _: () = { trait Has<'x, Q: benches::queue::Contender>: benches::queue::Workload {} impl<'x, Q: benches::queue::Contender> Has<'x, Q> for benches::queue::Hold<Q> {} };
use benches::queue::MM1 as _;
const _: () = { fn f<Q: benches::queue::Contender>() { let _: benches::queue::MM1<Q> = <benches::queue::MM1<Q>>::new(); } };
const _: () = { trait Has<'x, Q: benches::queue::Contender>: Default {} impl<'x, Q: benches::queue::Contender> Has<'x, Q> for benches::queue::MM1<Q> {} };
const _: () = { trait Has<'x, Q: benches::queue::Contender>: benches::queue::Workload {} impl<'x, Q: benches::queue::Contender> Has<'x, Q> for benches::queue::MM1<Q> {} };
use benches::queue::SameInstant as _;
const _: () = { fn f<Q: benches::queue::Contender>(a0: u64) { let _: benches::queue::SameInstant<Q> = <benches::queue::SameInstant<Q>>::new(a0); } };
const _: () = { trait Has<'x, Q: benches::queue::Contender>: benches::queue::Workload {} impl<'x, Q: benches::queue::Contender> Has<'x, Q> for benches::queue::SameInstant<Q> {} };
use benches::queue::Workload as _;
impl benches::queue::Workload for Own {
    fn step(self: &mut Self) -> () { loop {} }
    fn steps(self: &mut Self, _: u64) -> () { loop {} }
}
use benches::raft as _;
use benches::raft::RaftLoad as _;
const _: () = { fn f(v: &benches::raft::RaftLoad) { let benches::raft::RaftLoad { managers: f0, entries: f1, disks: f2 } = v; let _: &u8 = f0; let _: &u32 = f1; let _: &bool = f2; } };
implements!(benches::raft::RaftLoad: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug);
use benches::raft::Committed as _;
const _: () = { fn f(v: &benches::raft::Committed) { let benches::raft::Committed { entries: f0, round_trips: f1 } = v; let _: &u64 = f0; let _: &u64 = f1; } };
implements!(benches::raft::Committed: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug);
use benches::raft::RaftWrites as _;
const _: () = { fn f(a0: benches::raft::RaftLoad) { let _: benches::raft::RaftWrites = <benches::raft::RaftWrites>::new(a0); } };
const _: () = { fn f(a0: &mut benches::raft::RaftWrites) { let _: benches::raft::Committed = <benches::raft::RaftWrites>::commit(a0); } };
implements!(benches::raft::RaftWrites: Send + Unpin);
use benches::rolling as _;
use benches::rolling::Size as _;
const _: () = { fn f(v: &benches::rolling::Size) { let benches::rolling::Size { nodes: f0, replicas: f1, parallelism: f2 } = v; let _: &u32 = f0; let _: &u64 = f1; let _: &u64 = f2; } };
implements!(benches::rolling::Size: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug);
use benches::rolling::Rolling as _;
const _: () = { fn f(a0: benches::rolling::Size) { let _: benches::rolling::Rolling = <benches::rolling::Rolling>::new(a0); } };
const _: () = { fn f(a0: &mut benches::rolling::Rolling) { let _: () = <benches::rolling::Rolling>::update(a0); } };
const _: () = { fn f(a0: &benches::rolling::Rolling, a1: u32) { let _: u64 = <benches::rolling::Rolling>::running(a0, a1); } };
implements!(benches::rolling::Rolling: Send + Sync + Unpin);
use benches::scheduler as _;
use benches::scheduler::SchedulerLoad as _;
const _: () = { fn f(v: &benches::scheduler::SchedulerLoad) { let benches::scheduler::SchedulerLoad { nodes: f0, tasks: f1, one_off: f2, reserving: f3, zones: f4 } = v; let _: &u32 = f0; let _: &u32 = f1; let _: &bool = f2; let _: &bool = f3; let _: &u32 = f4; } };
implements!(benches::scheduler::SchedulerLoad: Send + Sync + Unpin + std::panic::UnwindSafe + std::panic::RefUnwindSafe + Clone + Copy + std::fmt::Debug + Default);
use benches::scheduler::store_of as _;
const _: () = { fn f(a0: &benches::scheduler::SchedulerLoad) { let _: sim_core::bench::Bench = benches::scheduler::store_of(a0); } };
