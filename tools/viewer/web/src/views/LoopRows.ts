/** The four rows of the Loop view: for each slot what is wanted, recorded and real, and what its users get. */
import type { Run } from '../run';
import { t } from '../words';
import { hasEnded, isAlive, isStale, isWanted, listing, type Moment, State, type Task } from './LoopData';

export type Look = 'plain' | 'runs' | 'old' | 'starts' | 'waits' | 'done' | 'stale' | 'lost' | 'harm' | 'none' | 'ghost';

export interface Tile {
  look: Look;
  name: string;
  note: string;
  /** What it is counted as in a large service. */
  kind: string;
  task?: number;
}

/** A slot, or a node of a global service, with its tasks, oldest first. */
export interface Slot {
  key: number;
  isWanted: boolean;
  tasks: Task[];
}

export const ROWS = ['wanted', 'recorded', 'real', 'requests'] as const;
export type Row = (typeof ROWS)[number];

export const isJob = ({ spec }: Moment): boolean => spec.mode.endsWith('job');
/** True while an update or rollback has begun and not completed. */
export const isUpdating = ({ update }: Moment): boolean => update !== null && !update.endsWith('completed');
/** True if it runs on, although the managers have given it up with its node. */
export const isGhost = (task: Task, { hosts }: Moment): boolean =>
  isAlive(task) && (hasEnded(task) || (!isWanted(task) && (hosts[task.host ?? -1]?.status ?? 'DOWN') === 'DOWN'));
const isOld = (task: Task, moment: Moment): boolean => task.version !== moment.spec.version && isUpdating(moment);

/** True if the load balancer sends connections to one of these tasks that cannot answer. */
export function listsDeadTask({ hosts, balancer, time, tasks: all }: Moment, tasks = all): boolean {
  return tasks.some((task) => listing(task, balancer, time) && (!isAlive(task) || hosts[task.host ?? -1]?.engine === 'frozen'));
}

/** The slots that have or should have a task. Those that have none yet are listed up to `most`. */
export function slotsOf(moment: Moment, most: number): Slot[] {
  const { spec, hosts } = moment;
  const byKey = new Map<number, Task[]>();
  for (const task of moment.tasks) {
    if (isJob(moment) && task.iteration !== spec.iteration && !isAlive(task)) continue;
    const key = spec.count === null ? (task.host ?? -1) : task.slot;
    const tasks = byKey.get(key) ?? [];
    tasks.push(task);
    byKey.set(key, tasks);
  }
  const wants = (key: number, tasks: Task[]): boolean => {
    const latest = tasks.findLast((task) => !task.isRemoved);
    if (moment.isRemoved || !latest || (isJob(moment) && latest.iteration !== spec.iteration)) return false;
    if (spec.count !== null) return latest.desired !== State.Remove && (isWanted(latest) || !moment.vacated.has(key));
    const isUsable = hosts[key]?.status === 'READY' && hosts[key].availability === 'ACTIVE';
    return tasks.some(isWanted) || (isUsable && (latest.state === State.Complete || latest.state === State.Failed));
  };
  const slots = new Map<number, Slot>();
  for (const [key, tasks] of byKey) {
    const slot = { key, isWanted: wants(key, tasks), tasks };
    if (slot.isWanted || tasks.some((task) => isAlive(task) || listing(task, moment.balancer, moment.time))) slots.set(key, slot);
  }
  let missing = moment.isRemoved ? 0 : Math.min(most, (spec.count ?? 0) - [...slots.values()].filter((slot) => slot.isWanted).length);
  for (let key = isJob(moment) ? 0 : 1; missing > 0; key++) {
    if (slots.get(key)?.isWanted) continue;
    slots.set(key, { key, isWanted: true, tasks: slots.get(key)?.tasks ?? [] });
    missing--;
  }
  return [...slots.values()].sort((one, other) => one.key - other.key);
}

/** The number of tasks that the spec asks for. */
export function wantedCount(moment: Moment, slots: Slot[]): number {
  return moment.isRemoved ? 0 : (moment.spec.count ?? slots.filter((slot) => slot.isWanted).length);
}

/** `web:2` for `registry/team/web:2@sha256:…`. */
export function imageOf({ images }: Moment, version: number): string {
  return (images[version] ?? '').replace(/@.*/, '').replace(/.*\//, '').replace(/:latest$/, '');
}

/** Makes the tiles of a moment. */
export function tilesOf(run: Run, moment: Moment): Record<Row, (slot: Slot) => Tile[]> {
  const { spec, hosts, time, balancer, second } = moment;
  const words = new Map<string, string>();
  const word = (kind: string): string => words.get(kind) ?? words.set(kind, t(`loop-tile-${kind}`)).get(kind) ?? '';
  const hostOf = (task: Task): string => hosts[task.host ?? -1]?.name ?? '';
  const stateOf = (task: Task): string => run.data.loops.states[task.state] ?? '';
  const image = imageOf(moment, spec.version);
  const versionOf = (task: Task): string => {
    const own = imageOf(moment, task.version);
    return task.version !== spec.version && own === image ? word('old-spec') : own;
  };
  /** The note of a tile is its host where the look says the rest. */
  const tile = (task: Task, look: Look, kind: string, note = kind): Tile =>
    spec.count === null
      ? { look, name: hostOf(task), note: note === hostOf(task) ? kind : note, kind, task: task.id }
      : { look, name: task.name, note, kind, task: task.id };
  const empty = (kind: string): Tile[] => [{ look: 'none', name: '', note: word(kind), kind: word(kind) }];

  const recorded = (task: Task): Tile[] => {
    const host = hosts[task.host ?? -1];
    if (task.isRemoved) return [];
    if (!isWanted(task)) {
      if (isGhost(task, moment)) return [tile(task, 'ghost', word('given-up'))];
      return task.state === State.Running && host?.status !== 'DOWN' ? [tile(task, 'old', word('to-stop'))] : [];
    }
    if (hasEnded(task)) return [tile(task, task.state === State.Complete ? 'done' : 'lost', stateOf(task))];
    if (task.state < State.Assigned) return [tile(task, 'waits', stateOf(task))];
    if (host?.status === 'DOWN') return [tile(task, 'lost', word('node-down'))];
    if (task.state < State.Running) return [tile(task, 'starts', stateOf(task), hostOf(task))];
    if (isOld(task, moment)) return [tile(task, 'old', word('old'), hostOf(task))];
    return [tile(task, isStale(task) && !hasFinished(task) ? 'stale' : 'runs', stateOf(task), hostOf(task))];
  };
  const hasFinished = (task: Task): boolean => isJob(moment) && task.container === 'exited' && task.exitCode === 0;
  const real = (task: Task): Tile[] => {
    if (task.container === null) return [];
    if (task.container === 'lost') return isStale(task) ? [tile(task, 'lost', word(hosts[task.host ?? -1]?.engine === 'off' ? 'no-power' : 'lost'))] : [];
    if (task.container === 'exited') {
      const note = t('loop-tile-exited', { code: String(task.exitCode) });
      return hasFinished(task) ? [tile(task, 'done', note)] : isStale(task) ? [tile(task, 'lost', note)] : [];
    }
    if (hosts[task.host ?? -1]?.engine === 'frozen') return [tile(task, 'harm', word('frozen'))];
    if (task.container === 'unhealthy') return [tile(task, 'harm', word('unhealthy'))];
    if (task.container === 'stopping') return [tile(task, 'old', word('stopping'))];
    if (task.container !== 'running') return [tile(task, 'starts', word(task.container))];
    if (isGhost(task, moment)) return [tile(task, 'old', word('ghost'), hostOf(task))];
    const note = isUpdating(moment) ? versionOf(task) : hostOf(task);
    if (isOld(task, moment)) return [tile(task, 'old', word('old'), note)];
    return [isWanted(task) ? tile(task, 'runs', word('running'), note) : tile(task, 'old', word('to-stop'), note)];
  };
  const counts = new Map((second?.[4] ?? []).map(([task, ...both]) => [task, both]));

  return {
    wanted: ({ key, isWanted: wants }) => {
      const name = spec.count === null ? (hosts[key]?.name ?? '') : t('loop-slot', { slot: String(key) });
      return wants ? [{ look: 'plain', name, note: image, kind: image }] : [];
    },
    recorded: (slot) => {
      const tiles = slot.tasks.flatMap(recorded);
      if (tiles.length || !slot.isWanted) return tiles;
      const latest = slot.tasks.findLast((task) => !task.isRemoved);
      if (!latest) return empty('no-task');
      return [tile(latest, latest.state === State.Complete ? 'done' : 'lost', hasEnded(latest) ? stateOf(latest) : word('given-up'))];
    },
    real: (slot) => {
      const tiles = slot.tasks.flatMap(real);
      return tiles.length || !slot.isWanted ? tiles : empty('no-container');
    },
    requests: ({ tasks }) => {
      const sum = (part: 0 | 1 | 2): number => tasks.reduce((all, task) => all + (counts.get(task.id)?.[part] ?? 0), 0);
      const [answered, lost, unanswered] = [sum(0), sum(1), sum(2)];
      const listed = tasks.filter((task) => listing(task, balancer, time));
      const isDead = listsDeadTask(moment, tasks);
      const rate = (count: number): string => t('loop-rate', { count });
      const made = (look: Look, name: string, kind: string): Tile[] => [{ look, name, note: word(kind), kind: word(kind) }];
      if (lost) return made('harm', answered ? t('loop-part', { lost, all: lost + answered }) : rate(lost), 'requests-lost');
      if (isDead && !answered) return made('harm', unanswered ? rate(unanswered) : word('listed'), 'no-answer');
      if (answered) return made('plain', rate(answered), 'answered');
      if (listed.length) return made('plain', '', 'listed');
      return empty(spec.reach === 'balancer' && balancer !== null ? 'not-listed' : 'no-requests');
    },
  };
}

/** The tiles of a row as numbers, in an order that stays. */
export function counted(tiles: Tile[]): { tile: Tile; count: number }[] {
  const groups = new Map<string, { tile: Tile; count: number }>();
  for (const tile of tiles) {
    const group = groups.get(tile.look + tile.kind) ?? { tile, count: 0 };
    group.count++;
    groups.set(tile.look + tile.kind, group);
  }
  const order: Look[] = ['plain', 'done', 'runs', 'old', 'stale', 'starts', 'waits', 'harm', 'lost', 'ghost', 'none'];
  return [...groups.values()].sort((one, other) => order.indexOf(one.tile.look) - order.indexOf(other.tile.look) || one.tile.kind.localeCompare(other.tile.kind));
}
