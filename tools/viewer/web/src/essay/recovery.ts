/** Where the time of a recovery went, as the engine has recorded it. */
import type { Run } from '../run';
import { cutSince, type Gap, recordingOf } from './recording';
import { raftIn } from './swarmScene';

/** A part of a recovery. `name` ends the key of its words. */
export interface Phase {
  name: string;
  from: number;
  until: number;
}

/** The phases of the obstacles that the figures can meet. */
const PHASE_OF_OBSTACLE: Record<string, string> = {
  'undetected-loss': 'detect',
  'restart-delay': 'delay',
  'no-suitable-node': 'no-machine',
  'no-session': 'detect',
  'node-unavailable': 'detect',
  'no-task': 'start',
  'old-task-stopping': 'start',
  scheduling: 'start',
  pull: 'start',
  start: 'start',
};

/** Shorter waits, such as those for a commit, count towards the next phase. */
const PHASE_MIN = 100_000;

/**
 * A replica on a machine that is cut off goes on running, so its gap begins only when the manager gives up that machine.
 * This is the time that it took to notice.
 */
function noticingOfCut(run: Run, gap: Gap): Phase[] {
  const manager = run.data.hosts.findIndex((host) => host.manager);
  for (const [host, changes] of run.data.loops.hosts.entries()) {
    const isGivenUp = changes.some(([at, , status]) => status === 'DOWN' && Math.abs(gap.from - at) < PHASE_MIN);
    const from = isGivenUp ? cutSince(run, manager, host, gap.from) : undefined;
    if (from !== undefined) return [{ name: 'detect', from, until: gap.from }];
  }
  return [];
}

function phasesOf(run: Run, gap: Gap): Phase[] {
  const phases = noticingOfCut(run, gap);
  for (const { obstacle, from, until } of gap.intervals) {
    const name = PHASE_OF_OBSTACLE[obstacle] ?? 'other';
    const last = phases.at(-1);
    if (last?.name === name) last.until = until;
    else if (until - from >= PHASE_MIN) phases.push({ name, from: last?.until ?? gap.from, until });
  }
  return phases;
}

/** The phases of the latest replacement of a replica whose machine has fallen silent, up to a time. */
export function replicaRecovery(run: Run, time: number): Phase[] {
  const start = (phases: Phase[]): number => phases[0]?.from ?? Infinity;
  const recoveries = recordingOf(run).gaps.map((gap) => phasesOf(run, gap));
  const begun = recoveries.filter((phases) => phases[0]?.name === 'detect' && start(phases) <= time);
  return begun.sort((one, other) => start(one) - start(other)).at(-1) ?? [];
}

/** When a manager began the last campaign before a time. */
function campaignOf(run: Run, host: number, time: number): number {
  const campaign = raftIn(run).stops.findLast(({ at, turns }) => at <= time && turns.some(({ state }) => state.host === host && state.role === 'candidate'));
  return campaign?.at ?? time;
}

/** The times at which the managers lost their leader. One that is cut off goes on leading, but its successor no longer hears it. */
function lossesOfLeader(run: Run): number[] {
  const losses = [];
  let before: number | null = null;
  for (const [at, leader] of run.data.loops.leader) {
    if (before !== null && leader === null) losses.push(at);
    if (before !== null && leader !== null && leader !== before) {
      const campaign = campaignOf(run, leader, at);
      losses.push(campaign - (raftIn(run).timer(leader, campaign - 1)?.length ?? 0));
    }
    before = leader;
  }
  return losses;
}

/** The phases of the latest change of leader, up to a time. It ends when the new leader has heard from all machines. */
export function leaderRecovery(run: Run, time: number): Phase[] {
  const { leader: steps, hosts } = run.data.loops;
  const lost = lossesOfLeader(run).findLast((at) => at <= time);
  if (lost === undefined) return [];
  const isElection = (leader: number | null, place: number): boolean => leader !== null && leader !== steps[place - 1]?.[1];
  const elected = steps.find(([at, leader], place) => at > lost && isElection(leader, place))?.[0] ?? run.end;
  const campaigns = raftIn(run).stops.filter(({ at, turns }) => at >= lost && turns.some(({ state }) => state.role === 'candidate'));
  const campaign = Math.min(elected, campaigns[0]?.at ?? elected);
  const machines = hosts.filter((_, host) => !run.data.hosts[host]?.manager);
  const registered = machines.map((changes) => changes.find(([at, , status]) => at > elected && status === 'READY')?.[0] ?? elected);
  const nextLoss = steps.find(([at, leader]) => at > elected && leader === null)?.[0] ?? Infinity;
  const phases = [
    { name: 'timeout', from: lost, until: campaign },
    { name: 'election', from: campaign, until: elected },
    { name: 'reconnect', from: elected, until: Math.min(nextLoss, Math.max(...registered)) },
  ];
  return phases.filter(({ from, until }) => from < until);
}
