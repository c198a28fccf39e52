/** The captions of the drawings. Each is a function of the recorded state at one moment, and most moments need none. */
import { type Run, valueAt } from '../run';
import { logOf } from '../views/LoopData';
import { countRunning, type Scene } from './drawing/scene';
import type { SwarmScene } from './swarmScene';
import { NAMES, type ToyFlight } from './toys';

/** The end of a message's key, and its values. */
export interface Caption {
  key: string;
  values?: Record<string, string | number>;
}

export function toyCaption(level: Scene, edgeFlights: ToyFlight[], time: number): Caption | undefined {
  // Nothing but a message starts a container of this controller, so one whose message is lost stays stopped.
  const lost = edgeFlights.filter(({ lostAt }) => lostAt !== null && lostAt <= time).flatMap(({ names }) => names);
  const hasLevelRecovered = countRunning(level.machines) === NAMES.length;
  if (!lost.length || !hasLevelRecovered) return undefined;
  return { key: 'only-level', values: { names: lost.join(', ') } };
}

export function singleManagerCaption({ managers, machines, desired, recorded, actual }: SwarmScene): Caption | undefined {
  const isDown = (host: number): boolean => managers.some(({ nodes }) => nodes.some((node) => node.id === host && node.isDown));
  const inUse = machines.filter((machine) => countRunning([machine]) > 0);
  const givenUp = inUse.find(({ id }) => isDown(id));
  const silent = inUse.find(({ isCutOff }) => isCutOff);
  if (givenUp && !givenUp.isCutOff) return { key: 'reconnecting', values: { host: givenUp.name } };
  if (givenUp && actual > desired) return { key: 'too-many', values: { host: givenUp.name, desired, actual } };
  if (machines.every(({ id }) => isDown(id))) return { key: 'all-down' };
  if (recorded === desired && actual < desired) return { key: 'stale-record', values: { recorded, actual } };
  if (silent) return { key: 'silent', values: { host: silent.name } };
  return undefined;
}

/** What has become of the reader's latest command by a time. It is `none` also if its client has lost power. */
export function lastRequest(run: Run, time: number): 'none' | 'waiting' | 'done' | 'failed' {
  const command = run.data.commands.findLast(({ at }) => at > 0 && at <= time);
  if (!command) return 'none';
  const answered = command.at + (command.took ?? Infinity);
  const hasDied = run.data.loops.hosts[command.on]?.some(([at, engine]) => engine === 'off' && command.at <= at && at <= Math.min(time, answered));
  if (hasDied) return 'none';
  if (time < answered) return 'waiting';
  return command.exit === 0 ? 'done' : 'failed';
}

/** The number of containers that run the version of the update. */
function countUpdated({ machines }: Scene): number {
  return countRunning(machines.map(({ containers }) => ({ containers: containers.filter(({ version }) => version === 2) })));
}

/** The leader that has begun the update, if that has happened by a time. */
function firstUpdater(run: Run, time: number): number | undefined {
  const began = logOf(run, 0).find(([at, , , kind]) => at <= time && kind === 'service-status')?.[0];
  return began === undefined ? undefined : (valueAt(run.data.loops.leader, began)?.[1] ?? undefined);
}

export function raftCaption(run: Run, scene: SwarmScene, time: number): Caption | undefined {
  const { managers, desired, actual, version } = scene;
  const running = managers.filter(({ role }) => role !== 'off').length;
  const leaders = managers.filter(({ role }) => role === 'leader');
  if (2 * running < managers.length) return { key: 'no-majority' };
  if (!leaders.length) return { key: 'no-leader' };
  if (leaders.length > 1) return { key: 'two-leaders' };
  if (lastRequest(run, time) === 'failed') return { key: 'request-failed' };
  const [leader] = leaders;
  const first = managers.find(({ id }) => id === firstUpdater(run, time));
  const updated = countUpdated(scene);
  if (version !== 2 || !leader || !first) return undefined;
  if (leader === first) return 2 * updated === desired && actual === desired ? { key: 'halfway' } : undefined;
  const values = { leader: leader.name, first: first.name };
  if (updated < actual) return { key: 'taken-over', values };
  return updated === desired ? { key: 'updated', values } : undefined;
}
