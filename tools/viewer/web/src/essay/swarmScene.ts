/** Makes the scene of a swarm at a moment, from nothing but its run. */
import type { Run } from '../run';
import { type Host, isWanted, logOf, type Moment, momentOf, State, type Task } from '../views/LoopData';
import { type Raft, raftOf } from '../views/RaftData';
import { type Container, countRunning, type Flight, type Link, type Machine, type Manager, messagesAt, type NodeRecord, type Scene } from './drawing/scene';
import { isCut, timeoutOf } from './recording';

/** A scene, with the numbers of replicas that the prose speaks of. */
export interface SwarmScene extends Scene {
  desired: number;
  /** The version that is desired, if the image has a tag. */
  version: number | undefined;
  recorded: number;
  actual: number;
}

function momentAt(run: Run, time: number): Moment {
  const moment = momentOf(run, 0, time);
  if (!moment) throw new Error(`the figure has no service at ${time} µs`);
  return moment;
}

export function raftIn(run: Run): Raft {
  const raft = raftOf(run);
  if (!raft) throw new Error('the run has not captured Raft');
  return raft;
}

function versionOf({ images }: Moment, index: number): number | undefined {
  const tag = /:(\d+)$/.exec(images[index] ?? '')?.[1];
  return tag === undefined ? undefined : Number(tag);
}

function container(moment: Moment, task: Task, state: Container['state']): Container {
  return { key: String(task.id), name: task.name, state, version: versionOf(moment, task.version) };
}

const bySlot = (one: Task, other: Task): number => one.slot - other.slot || one.id - other.id;

/** True if the managers count on a task: it runs as far as they know, or is on its way. */
const isRecorded = (task: Task): boolean => isWanted(task) && task.state <= State.Running;

function recordedContainer(moment: Moment, task: Task): Container {
  return container(moment, task, task.state === State.Running ? 'running' : 'starting');
}

/** The container of a task as it really is. One that has died with its machine stays until the machine is back. */
function actualContainer(moment: Moment, task: Task, host: Host, lostPowerAt: number): Container | undefined {
  switch (task.container) {
    case 'running':
      return { ...container(moment, task, 'running'), isUnrecorded: !isWanted(task) && host.status === 'DOWN' };
    case 'stopping':
      return container(moment, task, 'stopping');
    case 'lost':
      return task.containerSince >= lostPowerAt ? container(moment, task, 'dead') : undefined;
    case 'pulling':
    case 'pulled':
    case 'created':
    case 'checking':
      return container(moment, task, 'starting');
    case 'unhealthy':
    case 'exited':
    case null:
      return undefined;
  }
}

/** Since when a host has no power. Infinite if it has power. */
function powerLoss(run: Run, host: Host, time: number): number {
  const steps = (run.data.loops.hosts[host.id] ?? []).filter(([since]) => since <= time);
  const lastOn = steps.findLastIndex(([, engine]) => engine !== 'off');
  return steps[lastOn + 1]?.[0] ?? Infinity;
}

function machine(run: Run, moment: Moment, host: Host, managers: Host[]): Machine {
  const lostPowerAt = powerLoss(run, host, moment.time);
  const tasks = moment.tasks.filter((task) => task.host === host.id).sort(bySlot);
  return {
    id: host.id,
    name: host.name,
    hasPower: host.engine !== 'off',
    isCutOff: managers.every(({ id }) => isCut(run, id, host.id, moment.time)),
    containers: tasks.flatMap((task) => actualContainer(moment, task, host, lostPowerAt) ?? []),
  };
}

function soleManager(run: Run, moment: Moment, manager: Host, workers: Host[]): Manager {
  const nodes = workers.map(({ id, name, status }): NodeRecord => {
    const tasks = moment.tasks.filter((task) => task.host === id && isRecorded(task)).sort(bySlot);
    const containers = tasks.map((task) => recordedContainer(moment, task));
    return { id, name, isDown: status === 'DOWN', countdown: timeoutOf(run, manager.id, id, moment.time), containers };
  });
  return { id: manager.id, name: manager.name, role: 'leader', nodes };
}

/** The record as far as a manager knows its log to be committed. */
function copyOfRecord(run: Run, host: number, time: number): Manager['copy'] {
  const commit = raftIn(run).log(host, time)?.commit ?? 0;
  const applied = logOf(run, 0).findLast(([at, index]) => at <= time && index <= commit);
  const moment = applied && momentOf(run, 0, applied[0]);
  if (!moment) return undefined;
  const tasks = moment.tasks.filter(isRecorded).sort(bySlot);
  const containers = tasks.map((task) => recordedContainer(moment, task));
  return { replicas: moment.spec.count ?? 0, version: versionOf(moment, moment.spec.version) ?? 0, containers };
}

function raftManager(run: Run, { id, name, engine }: Host, time: number): Manager {
  const raft = raftIn(run);
  const role = engine === 'off' ? 'off' : (raft.state(id, time)?.role ?? 'starting');
  // The timer of a leader is no election timeout.
  const countdown = role === 'leader' ? undefined : raft.timer(id, time);
  return { id, name, role, nodes: [], countdown, copy: copyOfRecord(run, id, time) };
}

/** All links between managers, and those of each machine: to the manager that it last spoke to, and wherever a message is drawn. */
function links(run: Run, scene: Pick<Scene, 'managers' | 'machines' | 'messages'>, flights: Flight[], time: number): Link[] {
  const pairs: [number, number][] = [];
  for (const [place, { id: from }] of scene.managers.entries()) {
    for (const { id: to } of scene.managers.slice(place + 1)) pairs.push([from, to]);
    for (const { id: to } of scene.machines) {
      const isInUse = flights.findLast((flight) => flight.from === to && flight.sent <= time)?.to === from;
      const hasMessage = scene.messages.some(({ flight }) => [flight.from, flight.to].every((end) => end === from || end === to));
      if (scene.managers.length === 1 || isInUse || hasMessage) pairs.push([from, to]);
    }
  }
  return pairs.map(([from, to]) => ({ from, to, isCut: isCut(run, from, to, time) }));
}

export function swarmScene(run: Run, flights: Flight[], time: number): SwarmScene {
  const moment = momentAt(run, time);
  const managerHosts = moment.hosts.filter(({ id }) => run.data.hosts[id]?.manager);
  const workers = moment.hosts.filter((host) => !managerHosts.includes(host));
  const kind = managerHosts.length > 1 ? 'raft' : 'single';
  const managers = managerHosts.map((host) => (kind === 'raft' ? raftManager(run, host, time) : soleManager(run, moment, host, workers)));
  const machines = workers.map((host) => machine(run, moment, host, managerHosts));
  // Among several managers, a heart is always a heartbeat of Raft.
  const messages = messagesAt(flights, time).filter(({ flight }) => kind === 'single' || flight.kind !== 'heartbeat');
  return {
    kind,
    managers,
    machines,
    messages,
    links: links(run, { managers, machines, messages }, flights, time),
    desired: moment.spec.count ?? 0,
    version: versionOf(moment, moment.spec.version),
    recorded: moment.tasks.filter((task) => isWanted(task) && task.state === State.Running).length,
    actual: countRunning(machines),
  };
}
