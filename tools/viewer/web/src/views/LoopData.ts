/** A service, its tasks and the cluster at one moment. */
import { type Run, stepAt, valueAt } from '../run';
import { type Container, type Engine, type Listing, type LogRow, type Second, type Spec, tablesOf, type Wait } from './LoopTables';

/** The states of a task, by their numbers in the data. */
export const State = { New: 0, Pending: 1, Assigned: 2, Ready: 5, Running: 7, Complete: 8, Shutdown: 9, Failed: 10, Rejected: 11, Remove: 12, Orphaned: 13 } as const;

/** A task at a moment. */
export interface Task {
  id: number;
  name: string;
  slot: number;
  /** Null until it is assigned. */
  host: number | null;
  version: number;
  iteration: number;
  desired: number;
  state: number;
  error: string;
  /** When the record changed last. */
  changed: number;
  isRemoved: boolean;
  /** Null if nothing of it is on its host. */
  container: Container | null;
  exitCode: number;
  containerSince: number;
  /** What the container becomes next, and when. */
  next: [number, Container, number?] | undefined;
  listings: Listing[];
}

export interface Host {
  id: number;
  name: string;
  engine: Engine;
  status: string | null;
  availability: string;
}

/** A service and the cluster at a moment. */
export interface Moment {
  time: number;
  service: number;
  /** The latest spec, also of a removed service. */
  spec: Spec;
  isRemoved: boolean;
  update: string | null;
  /** The time of the latest entry of the log that matters to it. */
  changed: number;
  images: string[];
  /** Its tasks, oldest first. Those of which nothing is left are missing. */
  tasks: Task[];
  /** The slots whose newest task is removed. Older tasks stay in them as history. */
  vacated: Set<number>;
  hosts: Host[];
  leader: number | null;
  managers: { running: number; all: number };
  waits: Wait[];
  /** The host whose load balancer is shown. */
  balancer: number | null;
  second: Second | null;
}

export const serviceOfTask = (run: Run, task: number): number | null => run.data.tasks[task]?.[1] ?? null;

/** The rows of the log that matter to a service. */
export function logOf(run: Run, service: number): LogRow[] {
  const { log, services } = tablesOf(run);
  const own = services[service];
  if (!own) return [];
  own.log ??= log.flatMap((row): LogRow[] => {
    const [time, index, writer, kind, value, error, all] = row;
    if (kind.startsWith('node-')) return [row];
    const some = all.filter((subject) => (kind.startsWith('task-') ? serviceOfTask(run, subject) : subject) === service);
    return some.length ? [[time, index, writer, kind, value, error, some]] : [];
  });
  return own.log;
}

/** True if the process of its container exists. */
export const isAlive = ({ container }: Task): boolean =>
  container === 'checking' || container === 'running' || container === 'unhealthy' || container === 'stopping';
/** True if the managers want it to run, now or after a delay. */
export const isWanted = (task: Task): boolean => task.desired <= State.Complete && !task.isRemoved;
export const hasEnded = (task: Task): boolean => task.state > State.Running;
/** True if its container has ended, and the record does not say so. */
export const isStale = (task: Task): boolean => isWanted(task) && !hasEnded(task) && (task.container === 'lost' || task.container === 'exited');

/** The time in which the load balancer of a host lists a task, if it does at this moment. */
export function listing(task: Task, host: number | null, time: number): Listing | undefined {
  return task.listings.find(([of, from, until]) => of === host && from <= time && time < until);
}

/** A task at a moment. Null before it is created. */
export function taskAt(run: Run, id: number, time: number): Task | null {
  const life = tablesOf(run).lives[id];
  const record = valueAt(life?.record ?? [], time);
  if (!life || !record) return null;
  const { slot, host: node, version, iteration, container: steps, listings } = life;
  const [changed, desired, state, error, isRemoved] = record;
  const place = stepAt(steps, time);
  const [containerSince = 0, step = null, exitCode = 0] = steps[place] ?? [];
  const isGlobal = run.data.loops.services[serviceOfTask(run, id) ?? -1]?.specs[0]?.[1]?.count === null;
  const host = state >= State.Assigned || isGlobal ? node : null;
  // No fact tells the end of a container that never started.
  const isPrepared = step === 'pulling' || step === 'pulled' || step === 'created';
  const engine = valueAt(run.data.loops.hosts[host ?? -1] ?? [], time)?.[1];
  const isOver = state > State.Running || isRemoved || desired > State.Complete || engine === 'off' || engine === 'down';
  const container = isPrepared && isOver ? null : step;
  const name = run.nameOf(`t${id}`).slice(run.stack.length);
  return { id, name, slot, host, version, iteration, desired, state, error, changed, isRemoved, container, exitCode, containerSince, next: steps[place + 1], listings };
}

/** The services that exist at a moment, or have containers left. */
export function servicesAt(run: Run, time: number): number[] {
  return run.data.loops.services.flatMap(({ specs }, service) => {
    const step = valueAt(specs, time);
    const isThere = step && (step[1] !== null || (valueAt(run.data.services[service]?.alive ?? [], time)?.[1] ?? 0) > 0);
    return isThere ? [service] : [];
  });
}

export function momentOf(run: Run, service: number, time: number): Moment | null {
  const { loops } = run.data;
  const [data, tables] = [loops.services[service], tablesOf(run)];
  const specs = data?.specs.slice(0, stepAt(data.specs, time) + 1) ?? [];
  const spec = specs.findLast(([, one]) => one)?.[1];
  if (!data || !spec) return null;
  const hosts = loops.hosts.map((steps, id): Host => {
    const [, engine = 'runs', status = null, availability = 'ACTIVE'] = valueAt(steps, time) ?? [];
    return { id, name: run.nameOf(`h${id}`), engine, status, availability };
  });
  const isListed = (task: Task, host: number): boolean => listing(task, host, time) !== undefined;
  // A node that is cut off has its own view of things, which few users share.
  const isDown = (host: number): number => Number(hosts[host]?.status === 'DOWN');
  const balancers = data.balancers.filter((host) => hosts[host]?.engine === 'runs').sort((one, other) => isDown(one) - isDown(other));
  const vacated = new Set<number>();
  const tasks = (tables.services[service]?.tasks ?? []).flatMap((id) => {
    const task = taskAt(run, id, time);
    if (task?.isRemoved) vacated.add(task.slot);
    else if (task) vacated.delete(task.slot);
    return task && (!task.isRemoved || isAlive(task) || balancers.some((host) => isListed(task, host))) ? [task] : [];
  });
  const [, leader = null, running = 0, all = 0] = valueAt(loops.leader, time) ?? [];
  const waits = tables.waits.filter(({ kind, subject, since, until }) => {
    if (time < since || time >= until) return false;
    const owner = kind === 'restart-delay' || kind === 'old-task' ? serviceOfTask(run, subject) : subject;
    return kind === 'heartbeat' || kind === 'registration' || owner === service;
  });
  const log = logOf(run, service);
  const seconds = loops.requests?.services[service] ?? [];
  const second = seconds[stepAt(seconds, Math.floor(time / 1e6))];
  return {
    time,
    service,
    spec,
    isRemoved: specs.at(-1)?.[1] === null,
    update: valueAt(tables.services[service]?.updates ?? [], time)?.[1] ?? null,
    changed: log[stepAt(log, time)]?.[0] ?? 0,
    images: data.images,
    tasks,
    vacated,
    hosts,
    leader,
    managers: { running, all },
    waits: waits.sort((one, other) => one.due - other.due),
    balancer: balancers.find((host) => tasks.some((task) => isListed(task, host))) ?? balancers[0] ?? null,
    second: second && second.length > 1 ? second : null,
  };
}
