/** What the figures with a drawn swarm share: the reader's actions, and the design that plays them. */
import type { Run } from '../run';
import { perRun } from '../views/rows';
import { bestMoment, type Flight } from './drawing/scene';
import type { Controls } from './drawing/Drawing';
import { BEGIN, changesIn, type Design, type Experiment, SECOND, type Timed, written } from './experiment';
import { flightsOf } from './recording';
import { swarmScene, type SwarmScene } from './swarmScene';

/** An entry of the timeline, without its time. */
export type SwarmAction = { fault: { crash: string } | { restart: string } | { cut: [string, string] } | { heal: [string, string] } } | { docker: string; on: string };

/** For how long the clock runs before the reader has done anything. */
const IDLE = 30 * SECOND;
/** For how long a run goes on after the last action. */
const AFTERWARDS = 90 * SECOND;
/** The clock runs at least this long after the last action, and after the last change. */
const [AFTER_ACTION, AFTER_CHANGE] = [10 * SECOND, 2 * SECOND];
/** The speed of the clock while no message with words is on its way. */
const SPEED = 1.5;

/** The real time in which a message crosses its link, so that its words can be read. The clock slows down for that. */
function readingTime({ kind, label }: Flight): number {
  if (!label) return 0;
  return kind.startsWith('vote') ? 1.2 * SECOND : 0.6 * SECOND;
}

export interface Swarm {
  name: string;
  managers: string[];
  workers: string[];
  /** The latency of all links. It is far longer than a real one, so that messages can be seen. */
  latency: number;
  /** The arguments of `docker service create`. */
  service: string;
  settings?: () => object;
}

export interface SwarmDesign extends Design<SwarmAction> {
  sceneAt: (run: Run, time: number) => SwarmScene;
}

function scenario(swarm: Swarm, actions: Timed<SwarmAction>[]): object {
  const settings = { pull: '0s', ties: 'by-id', latency: written(swarm.latency), ...swarm.settings?.() };
  return {
    name: swarm.name,
    cluster: { managers: swarm.managers.map((name) => ({ name, availability: 'drain' })), workers: swarm.workers, settings },
    timeline: [{ at: '0s', docker: `service create --detach ${swarm.service}` }, ...actions.map(({ at, ...entry }) => ({ at: written(at), ...entry }))],
    until: written((actions.at(-1)?.at ?? BEGIN) + AFTERWARDS),
  };
}

export function swarmDesign(swarm: Swarm): SwarmDesign {
  const flights = perRun((run) => flightsOf(run, swarm.latency));
  const lastChange = perRun((run) => Math.max(...changesIn(run), ...run.data.commands.map(({ at, took = 0 }) => at + took)));
  // Raft has too many heartbeats and entries for a step each.
  const isWorthAStep = (flight: Flight): boolean => flight.label !== undefined || (flight.kind === 'heartbeat' && swarm.managers.length === 1);
  return {
    scenarios: (actions) => [scenario(swarm, actions)],
    sceneAt: (run, time) => swarmScene(run, flights(run), time),
    end([run], actions) {
      const last = actions.at(-1);
      if (!run || !last) return BEGIN + IDLE;
      // Without a leader, nothing changes although the managers keep calling elections.
      const hasLeader = run.data.loops.leader.at(-1)?.[1] !== null;
      return Math.min(run.end, Math.max(last.at + (hasLeader ? AFTER_ACTION : IDLE), lastChange(run) + AFTER_CHANGE));
    },
    speed([run], time) {
      const travelling = run ? flights(run).filter(({ sent, due, lostAt }) => sent <= time && time < (lostAt ?? due)) : [];
      return Math.min(SPEED, ...travelling.map((flight) => swarm.latency / readingTime(flight)));
    },
    drawn: { steps: (runs) => runs.flatMap(flights).filter(isWorthAStep).map(bestMoment) },
  };
}

export function swarmControls(experiment: Experiment<SwarmAction>): Required<Pick<Controls, 'setPower' | 'setCut'>> {
  return {
    setPower: (host, hasPower) => void experiment.act({ fault: hasPower ? { restart: host } : { crash: host } }),
    setCut: (hosts, isCut) => void experiment.act({ fault: isCut ? { cut: hosts } : { heal: hosts } }),
  };
}
