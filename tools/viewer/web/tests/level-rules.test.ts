/** Which functions pass each level. They run in this process, and the engine is asked as the page asks it. */
import { createContext, runInContext, Script } from 'node:vm';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Batch, Course, Verdict } from '../src/levels/data';
import { serve } from './program';
import { ALSO_RIGHT, mutantsOf, type Name, NAMES, solution, wrongFor } from './reconcilers';

/** The seeds of each level for the right functions. `.ci/full` takes the 50 of a learner's test. */
const SEEDS = Number(process.env.LEVEL_SEEDS ?? 12);

const ANSWER_ALL = new Script('calls.map((line) => answerCall(line))');

let server: Awaited<ReturnType<typeof serve>>;
let course: Course;

async function ask<T>(question: object): Promise<T> {
  const response = await fetch(`${server.address}ask`, { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(question) });
  return (await response.json()) as T;
}

async function verdictOf(level: Name, code: string, cases?: number): Promise<Verdict> {
  const context = createContext({ console: {} });
  runInContext(`${code}\n${course.answer_call}`, context);
  const answers = (calls: string[]): string[] => {
    try {
      return ANSWER_ALL.runInContext(Object.assign(context, { calls }), { timeout: 1_500 }) as string[];
    } catch {
      return [JSON.stringify({ timeout: true })];
    }
  };
  const question = { ask: 'test', id: level };
  let answer = await ask<Batch | { verdict: Verdict }>({ ...question, level, cases });
  while ('calls' in answer) answer = await ask({ ...question, answers: answers(answer.calls) });
  return answer.verdict;
}

/** A verdict with the events that have led to it. */
const told = (verdict: Verdict): string => [verdict.summary, ...(verdict.passed ? [] : verdict.steps.flatMap(({ now, events, orders }) => [...events, ...orders.map(({ words }) => words)].map((line) => `${now}: ${line}`)))].join('\n');

beforeAll(async () => {
  server = await serve();
  course = await ask<Course>({ ask: 'levels' });
});
afterAll(() => server.stop());

test('the course has these levels', () => expect(course.levels.map(({ name }) => name)).toEqual(NAMES));

describe.each(NAMES)('%s', { timeout: 600_000 }, (name) => {
  test('its solution passes', async () => expect(told(await verdictOf(name, solution(name), SEEDS))).toBe(`Passed all ${SEEDS * (NAMES.indexOf(name) + 1)} cases.`));

  test('other right functions pass', async () => {
    for (const [kind, code] of Object.entries(ALSO_RIGHT[name])) expect.soft(told(await verdictOf(name, code, SEEDS)), kind).toMatch(/^Passed/);
  });

  test('wrong functions break a rule, and raise no error', async () => {
    for (const [kind, code] of Object.entries(wrongFor(name))) expect.soft((await verdictOf(name, code)).summary, kind).toMatch(/^At \d+ s, /);
  });
});

test('a function that never scales down, or never repeats a stop, fails the last level too', { timeout: 60_000 }, async () => {
  const last = solution('a-new-version');
  for (const code of [last.replace('ready.slice(desired.replicas)', '$&.filter(isOld)'), last.replace('return memory.pending', 'return [...pending.filter(isStart), ...orders]')]) {
    expect(await verdictOf('a-new-version', code)).toMatchObject({ passed: false, remark: expect.stringContaining('a case of level') as string });
  }
});

// `.ci/full` runs it. The mutants in the snapshot keep all rules: they wait a second longer, or lack a line that no case needs.
test.runIf(process.env.LEVEL_MUTANTS)('no mutant of a solution fails a level and passes a later one', { timeout: 3_600_000 }, async () => {
  const survivors: string[] = [];
  for (const [index, name] of NAMES.entries()) {
    for (const { change, code } of mutantsOf(name)) {
      if ((await verdictOf(name, code)).passed) survivors.push(`${name}: ${change}`);
      else for (const later of NAMES.slice(index + 1)) expect((await verdictOf(later, code)).passed, `${name}, ${later}: ${change}`).toBe(false);
    }
  }
  console.log(`${survivors.length} of ${NAMES.flatMap(mutantsOf).length} mutants pass their own level.`);
  await expect(`${survivors.join('\n')}\n`).toMatchFileSnapshot('surviving-mutants.txt');
});
