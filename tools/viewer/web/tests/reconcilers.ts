/** Functions that learners might write: right ones that differ from the solutions, and typical wrong ones. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Script } from 'node:vm';

export const NAMES = ['keep-them-running', 'spread-them', 'not-visible-yet', 'lost-or-late', 'a-silent-node', 'you-forget', 'a-new-version'] as const;
export type Name = (typeof NAMES)[number];

export const solution = (name: Name): string => readFileSync(join(import.meta.dirname, `../../../../tools/levels/programs/solutions/${name}.js`), 'utf8');

/** A solution with one change. */
function changed(name: Name, part: string, replacement: string): string {
  if (!solution(name).includes(part)) throw new Error(`the solution of ${name} has no ${part}`);
  return solution(name).replace(part, replacement);
}

/** A function around a solution, which it calls as `inner`. */
const around = (name: Name, body: string): string => `${changed(name, 'function reconcile', 'function inner')}\nfunction reconcile(desired, observed, memory, now) {\n${body}\n}`;

const ONE_AT_A_TIME = `function reconcile({ replicas }, { containers }) {
  if (containers.length > replicas) return [{ ...containers[0], action: 'stop' }];
  return containers.length < replicas ? [{ action: 'start', node: 'node-' + (1 + Math.floor(Math.random() * 3)) }] : [];
}`;

/** Each replica has a fixed name and node, so it needs no memory. */
const FIXED_SLOTS = `function reconcile({ replicas }, { nodes, containers }) {
  const slots = Array.from({ length: replicas }, (_, slot) => ({ name: 'slot.' + slot, node: nodes[slot % nodes.length].name }));
  const lacking = (items, others) => items.filter((item) => !others.some((other) => other.name === item.name));
  return [...lacking(containers, slots).map((item) => ({ ...item, action: 'stop' })), ...lacking(slots, containers).map((item) => ({ ...item, action: 'start' }))];
}`;

/** Waits until every node has reported after the last order. */
const FRESH_REPORTS = around('spread-them', `
  if (observed.nodes.some((node) => node.reported_at < memory.orderedAt)) return [];
  const orders = inner(desired, observed);
  if (orders.length) memory.orderedAt = now;
  return orders;`);

/** Keeps a table of what each node should run, as Swarm does, and orders the difference. */
const ASSIGNMENTS = `function reconcile(desired, observed, memory, now) {
  memory.since ??= now;
  const alive = observed.nodes.filter((node) => now - (node.reported_at ?? memory.since) < 13);
  if (!alive.length || alive.some((node) => node.reported_at === null)) return [];
  const listed = (task) => observed.containers.find(({ name }) => name === task.name);
  const adopted = observed.containers.filter(({ name }) => !memory.tasks?.some((task) => task.name === name));
  const known = [...(memory.tasks ?? []), ...adopted.map(({ name, node }) => ({ name, node, wanted: true }))];
  const tasks = known.filter((task) => alive.some(({ name }) => name === task.node) && (listed(task) || !task.wasListed));
  for (const task of tasks) task.wasListed = listed(task) !== undefined;
  const wanted = () => tasks.filter((task) => task.wanted);
  const isOld = (task) => listed(task) !== undefined && listed(task).version !== desired.version;
  const ready = () => wanted().filter((task) => listed(task)?.ready);
  const limit = () => desired.replicas + Number(wanted().some(isOld));
  while (ready().length > desired.replicas) (ready().find(isOld) ?? ready()[0]).wanted = false;
  while (wanted().length > limit()) wanted().find((task) => !listed(task)?.ready).wanted = false;
  while (wanted().length < limit() && wanted().filter((task) => !isOld(task)).length < desired.replicas) {
    const load = ({ name }) => wanted().filter(({ node }) => node === name).length;
    tasks.push({ name: Math.random().toString(36).slice(2, 8), node: alive.toSorted((one, other) => load(one) - load(other))[0].name, wanted: true });
  }
  memory.tasks = tasks;
  return tasks.filter((task) => !task.wanted || !listed(task)).map((task) => ({ ...task, action: task.wanted ? 'start' : 'stop' }));
}`;

/** Its names repeat after a restart. */
const COUNTED_NAMES = changed('you-forget', '${now}-${orders.length}', '${(memory.count = (memory.count ?? 0) + 1)}');

export const ALSO_RIGHT: Record<Name, Record<string, string>> = {
  'keep-them-running': { 'one at a time': ONE_AT_A_TIME, assignments: ASSIGNMENTS },
  'spread-them': { 'fixed slots': FIXED_SLOTS, assignments: ASSIGNMENTS },
  'not-visible-yet': { assignments: ASSIGNMENTS, 'fresh reports': FRESH_REPORTS },
  'lost-or-late': { assignments: ASSIGNMENTS, 'the last solution': solution('a-new-version') },
  'a-silent-node': { assignments: ASSIGNMENTS, 'the last solution': solution('a-new-version') },
  'you-forget': {
    assignments: ASSIGNMENTS,
    'the last solution': solution('a-new-version'),
    'counted names, told apart by their nodes': COUNTED_NAMES.replace('{ name }) => list.some((one) => one.name === name', '{ name, node }) => list.some((one) => one.name === name && (!node || one.node === node)'),
  },
  'a-new-version': { assignments: ASSIGNMENTS, 'a longer timeout': solution('a-new-version').replaceAll('< 10', '< 13') },
};

const DOES_NOTHING = 'const reconcile = () => [];';

/** Whenever the level's solution has anything to do, it stops all containers and starts new ones. */
const restartsEverything = (name: Name): string => around(name, `
  if (!inner(desired, observed, memory, now).length) return [];
  const starts = Array.from({ length: desired.replicas }, (_, slot) => ({ action: 'start', node: observed.nodes[slot % 3].name }));
  return observed.containers.length || now < 4 ? [...observed.containers.map((container) => ({ ...container, action: 'stop' })), ...starts] : [];`);

const pausesAfterOrders = (name: Name, seconds: number): string => around(name, `
  if (now < memory.orderedAt + ${seconds}) return [];
  const orders = inner(desired, observed, memory, now);
  if (orders.length) memory.orderedAt = now;
  return orders;`);

/** For each level, a function that waits for a fixed time where it should look at the state, and waits that are wrong. */
const TIMERS: Record<Name, [code: (seconds: number) => string, waits: number[]]> = {
  'keep-them-running': [(seconds) => pausesAfterOrders('keep-them-running', seconds), [10, 15]],
  'spread-them': [(seconds) => pausesAfterOrders('spread-them', seconds), [10, 15]],
  'not-visible-yet': [(seconds) => pausesAfterOrders('spread-them', seconds), [2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 15]],
  'lost-or-late': [
    (seconds) => around('not-visible-yet', `
      memory.pending = memory.pending?.filter((order) => now - order.at < ${seconds});
      const orders = inner(desired, observed, memory, now);
      for (const order of orders) order.at = now;
      return orders;`),
    [3, 5, 7, 9, 11, 13, 15, 17, 20],
  ],
  'a-silent-node': [(seconds) => changed('a-silent-node', '< 10', `< ${seconds}`), [4, 8, 18, 31]],
  'you-forget': [(seconds) => around('a-silent-node', `memory.since ??= now; return memory.since > 3 && now - memory.since < ${seconds} ? [] : inner(desired, observed, memory, now);`), [2, 4, 6, 7, 8, 9, 10, 12]],
  'a-new-version': [
    (seconds) => around('a-new-version', `
      memory.seen = Object.fromEntries(observed.containers.map(({ name }) => [name, memory.seen?.[name] ?? now]));
      for (const container of observed.containers) container.ready = container.version === 1 || now - memory.seen[container.name] >= ${seconds};
      return inner(desired, observed, memory, now);`),
    [0, 3, 6, 9, 13],
  ],
};

const TYPICAL: Record<Name, Record<string, string>> = {
  'keep-them-running': {
    'never stops one': around('keep-them-running', "return inner(desired, observed).filter(({ action }) => action === 'start');"),
    'starts them once': around('keep-them-running', 'return now === 1 ? inner(desired, observed) : [];'),
  },
  'spread-them': {
    'random nodes': ONE_AT_A_TIME,
    'round robin by count': changed('spread-them', 'emptiest(observed.nodes, containers) }', 'observed.nodes[containers.length % 3].name }'),
  },
  'not-visible-yet': { 'forgets no order': changed('not-visible-yet', 'isStart(order) !== has(listed, order)', 'true') },
  'lost-or-late': { 'fresh reports': FRESH_REPORTS, 'repeats only starts': changed('lost-or-late', 'return memory.pending;', "return [...pending.filter(({ action }) => action === 'start'), ...orders];") },
  'a-silent-node': { 'fixed slots': FIXED_SLOTS, 'starts on silent nodes': changed('a-silent-node', 'emptiest(nodes,', 'emptiest(observed.nodes,') },
  'you-forget': {
    'waits for all nodes': changed('you-forget', 'isEarly && ', ''),
    'takes names from a counter': COUNTED_NAMES,
  },
  'a-new-version': {
    'starts all new ones at once': changed('a-new-version', 'containers.length < limit && ', ''),
    'stops new ones first': changed('a-new-version', 'isOld(a) - isOld(b)', 'isOld(b) - isOld(a)'),
  },
};

export function wrongFor(name: Name): Record<string, string> {
  const previous = NAMES[NAMES.indexOf(name) - 1];
  const [timer, waits] = TIMERS[name];
  return {
    'does nothing': DOES_NOTHING,
    'restarts everything': restartsEverything(name),
    ...(previous && { 'the previous solution': solution(previous) }),
    ...Object.fromEntries(waits.map((seconds) => [`waits ${seconds} s`, timer(seconds)])),
    ...TYPICAL[name],
  };
}

const MUTATIONS: [RegExp, string][] = [
  [/ < /g, ' <= '],
  [/ === /g, ' !== '],
  [/ !== /g, ' === '],
  [/ && /g, ' || '],
  [/ - /g, ' + '],
  [/ \+ /g, ' - '],
  [/!(?=\w)/g, ''],
  [/\.filter\(\w+\)/g, ''],
  [/\.\.\.pending, /g, ''],
  [/\b10\b/g, '5'],
  [/\b10\b/g, '20'],
  [/(?<=^ +)(?!const|return|\/\/)\w[\w.]*[( ].*;$/gm, ''],
];

function compiles(code: string): boolean {
  try {
    return Boolean(new Script(code));
  } catch {
    return false;
  }
}

/** The solution of a level, each time with one small change outside of its comments. */
export function mutantsOf(name: Name): { change: string; code: string }[] {
  const lines = solution(name).split('\n');
  const mutants = [];
  for (const [index, line] of lines.entries()) {
    if (line.trim().startsWith('//')) continue;
    for (const [pattern, replacement] of MUTATIONS) {
      for (const match of line.matchAll(pattern)) {
        const mutated = line.slice(0, match.index) + replacement + line.slice(match.index + match[0].length);
        mutants.push({ change: `${line.trim()}  ->  ${mutated.trim()}`, code: lines.with(index, mutated).join('\n') });
      }
    }
  }
  return mutants.filter(({ code }) => compiles(code));
}
