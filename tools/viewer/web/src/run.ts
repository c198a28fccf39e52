/** A run, prepared for questions about any moment. */
import { commandOf, type Exchange, type Phase, Phase as P, type Role, type RunData, type Steps } from './data';
import { t } from './words';

/** A fact with its words. `cause` is the number of another fact, or its own. */
export interface Fact {
  id: number;
  time: number;
  cause: number;
  /** The command or fault at the start of its chain of causes. */
  root: number;
  subject: string;
  text: string;
  actor: string;
  /** The same in every language. */
  actorCode: string;
  /** What the time since its cause was spent on. */
  spent: string;
  symbol: string;
  isStep: boolean;
  line: number;
}

/** A line of the story. */
export interface Line {
  id: number;
  time: number;
  /** When it has happened: at its end, or, if it goes on for long, at its start. */
  last: number;
  symbol: string;
  text: string;
}

/** A task that is on a host at a moment. */
export interface Tile {
  task: number;
  phase: Phase;
  /** True once it has been told to stop. */
  isStopping: boolean;
}

/** The number of the last step at a time, or -1. */
export function stepAt(steps: readonly (readonly [number, ...unknown[]])[], time: number): number {
  let [low, high] = [0, steps.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((steps[middle]?.[0] ?? 0) <= time) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** The value at a time. */
export function valueAt<T extends unknown[]>(steps: Steps<T>, time: number): [number, ...T] | undefined {
  return steps[stepAt(steps, time)];
}

const collator = new Intl.Collator('en', { numeric: true });
export const byName = (one: string, other: string): number => collator.compare(one, other);

/** The tasks on a host, or without one. The list for a moment is computed lazily. */
export class Shelf {
  readonly times: [number][] = [];
  /** The most tasks that it ever holds: it keeps room for them, so that nothing jumps. */
  most = 0;
  private readonly stays: (Tile & { from: number; to: number })[] = [];
  private readonly moments = new Map<number, Tile[]>();

  add(tile: Tile, from: number, to: number): void {
    if (from < to) this.stays.push({ ...tile, from, to });
  }

  finish(names: (task: number) => string): void {
    this.stays.sort((one, other) => byName(names(one.task), names(other.task)) || one.task - other.task);
    const edges = this.stays.flatMap((stay): [number, number][] => [[stay.from, 1], [stay.to, -1]]);
    edges.sort((one, other) => one[0] - other[0] || one[1] - other[1]);
    let held = 0;
    for (const [time, change] of edges) {
      held += change;
      this.most = Math.max(this.most, held);
      if (this.times.at(-1)?.[0] !== time) this.times.push([time]);
    }
  }

  /** Its tasks at a time. The list is the same one until something changes. */
  at(time: number): Tile[] {
    const place = stepAt(this.times, time);
    const known = this.moments.get(place);
    if (known) return known;
    const moment = this.times[place]?.[0] ?? -1;
    const tiles = this.stays.filter((stay) => stay.from <= moment && moment < stay.to);
    this.moments.set(place, tiles);
    return tiles;
  }
}

/** Lines of the story that go on for longer count from their start. */
const LONG = 3_000_000;

/** A line that waits for its client for longer than this has taken time. */
const WAIT = 500_000;
/** How long the consequences of a line are followed. Those of a crash loop never end. */
const CONSEQUENCES_MAX = 60_000_000;
/** The most time between two lines that follow each other: the second that the shell takes to type, and rounding. */
export const TYPING = 1_001_000;

export class Run {
  /** Runs with the same key look the same. */
  readonly key: string;
  readonly facts: Fact[] = [];
  readonly story: Line[];
  readonly shelves: Shelf[];
  readonly unassigned = new Shelf();
  /** The facts about each subject, in order. */
  private readonly about = new Map<string, Fact[]>();

  constructor(readonly data: RunData) {
    this.key = JSON.stringify([data.hash, data.hosts.map((host) => host.name), data.lang, data.kubernetes?.metrics, data.kubernetes?.story.at(-1)]);
    let time = 0;
    for (const [id, [later, back, subject, phrase, line]] of data.facts.entries()) {
      time += later;
      const [words = '', isNamed = false, actor = '', spent = '', symbol = '', isStep = false, article = '', actorCode = ''] = data.phrases[phrase] ?? [];
      const text = isNamed ? `${article}${this.nameOf(subject)} ${words}` : words;
      const cause = id - back;
      const root = this.facts[cause]?.root ?? id;
      const fact = { id, time, cause, root: root === 0 ? id : root, subject, text, actor, actorCode, spent, symbol, isStep, line: line ?? -1 };
      this.facts.push(fact);
      this.tell(subject, fact);
    }
    for (const [fact, hosts] of data.faults) for (const host of hosts) this.tell(`h${host}`, this.facts[fact]);
    for (const facts of this.about.values()) facts.sort((one, other) => one.id - other.id);
    this.story = data.story.map(([time, last, symbol, text], id) => ({ id, time, last: last - time > LONG ? time : last, symbol, text }));
    this.shelves = data.hosts.map(() => new Shelf());
    for (const [task, [, , steps]] of data.tasks.entries()) {
      for (const [place, [from, phase, host]] of (steps ?? []).entries()) {
        if (phase === P.Gone) continue;
        const to = steps?.[place + 1]?.[0] ?? Infinity;
        const shelf = this.shelves[host] ?? this.unassigned;
        const stop = phase === P.Leaves ? Math.min(to, Math.max(from, data.outline?.stops[task] ?? to)) : to;
        shelf.add({ task, phase, isStopping: false }, from, stop);
        shelf.add({ task, phase, isStopping: true }, stop, to);
      }
    }
    const name = (task: number): string => data.tasks[task]?.[0] ?? '';
    for (const shelf of [...this.shelves, this.unassigned]) shelf.finish(name);
  }

  /** What the names of all services begin with, if they are a stack: `shop_`. */
  get stack(): string {
    const [first = '', ...others] = this.data.services.map((service) => service.name);
    const stack = first.slice(0, first.indexOf('_') + 1);
    return others.length && others.every((name) => name.startsWith(stack)) ? stack : '';
  }

  get end(): number {
    return this.data.ended;
  }

  /** What a host is in the swarm at a time. */
  role(host: number, time: number): Role {
    const roles = this.data.outline?.roles[host];
    return roles ? (valueAt(roles, time)?.[1] ?? 'none') : this.data.hosts[host]?.manager ? 'manager' : 'worker';
  }

  /** The state of a host in words. One that leaves does not tell the managers, so they go on listing it. */
  stateOfHost(host: number, time: number): string {
    const [since = 0, listed = '', concern = 0] = valueAt(this.data.hosts[host]?.lines ?? [], time) ?? this.data.hosts[host]?.lines[0] ?? [];
    const roles = this.data.outline?.roles[host] ?? [];
    const step = stepAt(roles, time);
    const [changed = 0, role] = roles[step] ?? [];
    return role === 'none' && step > 0 && !concern && (changed > since || listed === 'Ready') ? t('page-has-left') : listed;
  }

  /** The image of a service at a time; null if the service does not exist then. */
  imageOfService(service: number, time: number): string | null {
    const images = this.data.outline?.services[service]?.images;
    return images ? (valueAt(images, time)?.[1] ?? null) : '';
  }

  /** The image that a task was created with. */
  imageOfTask(task: number): string {
    const [, service, steps] = this.data.tasks[task] ?? [];
    return this.imageOfService(service ?? -1, steps?.[0]?.[0] ?? 0) ?? '';
  }

  /** The subject that stands for the same as one of another run; empty if there is none. */
  counterpart(subject: string, there: Run): string {
    const number = Number(subject.slice(1));
    if (subject.startsWith('f')) return this.facts[number]?.time === there.facts[number]?.time ? subject : '';
    const name = there.nameOf(subject);
    if (this.nameOf(subject) === name) return subject;
    const host = subject.startsWith('h') ? this.data.hosts.findIndex((one) => one.name === name) : -1;
    return host < 0 ? '' : `h${host}`;
  }

  private tell(subject: string, fact: Fact | undefined): void {
    if (!fact) return;
    const facts = this.about.get(subject);
    if (facts) facts.push(fact);
    else this.about.set(subject, [fact]);
  }

  /** The name of what a subject such as `t3` stands for. */
  nameOf(subject: string): string {
    const number = Number(subject.slice(1));
    switch (subject[0]) {
      case 't':
        return this.data.tasks[number]?.[0] ?? '';
      case 'h':
        return this.data.hosts[number]?.name ?? '';
      case 's':
        return this.data.services[number]?.name ?? '';
      case 'r':
        return this.data.traffic[number]?.name ?? '';
      case 'c':
        return commandOf(this.data.commands, number)?.line ?? '';
      default:
        return '';
    }
  }

  /** All facts about something: of a service also those about its tasks. */
  factsAbout(subject: string): Fact[] {
    const own = this.about.get(subject) ?? [];
    if (!subject.startsWith('s')) return own;
    const service = Number(subject.slice(1));
    const tasks = this.data.tasks.flatMap(([, of], task) => (of === service ? (this.about.get(`t${task}`) ?? []) : []));
    return [...own, ...tasks].sort((one, other) => one.id - other.id);
  }

  /** From the command or fault down to a fact. Steps that took no time are left out. */
  chain(fact: Fact): Fact[] {
    const all = [fact];
    for (let one = fact; one.cause !== one.id && one.cause > 0; ) {
      const cause = this.facts[one.cause];
      if (!cause) break;
      all.unshift(cause);
      one = cause;
    }
    const first = all[0] ?? fact;
    const long = Math.max(200_000, (fact.time - first.time) * 0.04);
    return all.filter((one, place) => {
      const before = all[place - 1];
      return place === 0 || place === all.length - 1 || !one.isStep || (before && one.time - before.time >= long);
    });
  }

  /** What most of the time between two facts of a chain was spent on. */
  reason(from: Fact, to: Fact): string {
    let [most, why] = [0, ''];
    for (let fact = to; fact.id > from.id; ) {
      const cause = this.facts[fact.cause];
      if (!cause || cause.id >= fact.id) break;
      const took = fact.time - Math.max(cause.time, from.time);
      if (took > most) [most, why] = [took, fact.spent];
      fact = cause;
    }
    return why;
  }

  /** The lines of the story that a command or fault led to. */
  followed(fact: Fact): Line[] {
    const line = fact.line;
    const roots = new Set(line < 0 ? [fact.id] : this.facts.filter((one) => one.line === line).map((one) => one.id));
    const lines = new Set(this.facts.filter((one) => one.line >= 0 && roots.has(one.root)).map((one) => one.line));
    return this.story.filter((one) => lines.has(one.id) && one.id !== line);
  }

  /** The tasks to which a host sends connections at a time; null if this was not recorded. */
  backends(host: number, time: number): Set<number> | null {
    if (!this.data.backends) return null;
    const tasks = new Set<number>();
    for (const [at, of, isAdded, changed] of this.data.backends) {
      if (at > time) break;
      if (of !== host) continue;
      if (!changed) tasks.clear();
      for (const task of changed ?? []) {
        if (isAdded) tasks.add(task);
        else tasks.delete(task);
      }
    }
    return tasks;
  }

  /** The numbers of the sources of traffic, without the single requests of `curl`. */
  sources(): number[] {
    return this.data.traffic.flatMap(({ name }, source) => (/^curl-\d+$/.test(name) ? [] : [source]));
  }

  /**
   * The lines of the shell that have been entered at a time. `typed` has the times at which the user entered lines: of
   * lines that were pasted together, all count from the first one on.
   */
  entered(time: number, typed: number[]): Exchange[] {
    const all = this.data.shell?.exchanges ?? [];
    const [since = Infinity, next = Infinity] = [typed.findLast((at) => at <= time), typed.find((at) => at > time)];
    const waits = (one: Exchange, before?: Exchange): boolean =>
      before !== undefined && before.ended + TYPING >= Math.max(since, one.at) && one.at < next;
    const count = all.findIndex((one, place) => one.at > time && !waits(one, all[place - 1]));
    return count < 0 ? all : all.slice(0, count);
  }

  /**
   * When the cluster is calm after the lines that ran between two times; null if they neither took time nor changed anything.
   * `shell.calm` says this of the last line of the run, which need not be the last one that was typed.
   */
  calmAfter(from: number, to: number): number | null {
    const isOwn = (time: number): boolean => time >= from && time <= to;
    const effects = this.facts.filter((fact) => isOwn(this.facts[fact.root]?.time ?? -1) && this.facts[fact.root]?.symbol && !fact.subject.startsWith('c'));
    const traffic = this.sources().flatMap((source) =>
      isOwn(this.about.get(`r${source}`)?.[0]?.time ?? -1) ? [((this.data.traffic[source]?.seconds.at(-1)?.[0] ?? 0) + 1) * 1e6] : [],
    );
    const times = [...effects.map((fact) => fact.time).filter((time) => time <= to + CONSEQUENCES_MAX), ...traffic];
    if (!times.length && to - from <= WAIT) return null;
    return Math.min(times.reduce((last, time) => Math.max(last, time), to), to + CONSEQUENCES_MAX);
  }

  /** The first moment at which the most tasks run; if none ever does, the end of the story. */
  private fullest(): number {
    const changes = this.data.tasks.flatMap(([, , steps]) =>
      (steps ?? []).flatMap(([from, phase], place): [number, number][] => (phase === P.Runs ? [[from, 1], [steps?.[place + 1]?.[0] ?? Infinity, -1]] : [])),
    );
    let [running, most, time] = [0, 0, this.story.at(-1)?.last ?? 0];
    for (const [at, change] of changes.sort((one, other) => one[0] - other[0] || one[1] - other[1])) {
      running += change;
      if (running > most) [most, time] = [running, at];
    }
    return time;
  }

  /**
   * Where the page opens: at the first fault, or else at the last command that had consequences. If no task runs then,
   * at the moment when the most do.
   */
  opening(): number {
    const fault = this.story.find((line) => line.symbol === 'fault');
    const command = this.story.findLast((line) => {
      const fact = line.symbol === 'command' && this.facts.find((one) => one.line === line.id);
      return fact && this.followed(fact).length > 1;
    });
    const time = fault?.time ?? command?.time ?? 0;
    const isBusy = this.shelves.some((shelf) => shelf.at(time).some(({ phase }) => phase !== P.Starts));
    return isBusy || (fault && time > 0 && !this.data.tasks.length) ? time : this.fullest();
  }
}

/** The state of a subject at a time: `web.5 on manager-1 is running`. */
export function describe(run: Run, subject: string, time: number): string {
  const [name, number] = [run.nameOf(subject), Number(subject.slice(1))];
  if (subject.startsWith('t')) {
    const step = valueAt(run.data.tasks[number]?.[2] ?? [], time);
    if (!step) return t('page-task-not-yet', { name });
    const [host, state] = [step[1] !== P.Gone && run.data.hosts[step[2]]?.name, run.data.phases[step[1]]?.[1] ?? ''];
    return host ? t('page-task-on-host', { name, host, state }) : t('page-task', { name, state });
  }
  if (subject.startsWith('h')) return `${name}: ${run.stateOfHost(number, time)}`;
  if (subject.startsWith('s')) {
    const [, wanted = 0, , , runs = 0, leaves = 0] = valueAt(run.data.services[number]?.steps ?? [], time) ?? [0];
    return t('page-service', { name, running: runs + leaves, wanted });
  }
  return subject.startsWith('r') ? t('page-traffic', { name }) : name;
}
