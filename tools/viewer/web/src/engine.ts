/** Asks an engine to run scenarios: the program that serves the page, or the one inside it. */
import { signal } from '@preact/signals';
import type { Answer, Library, RunData } from './data';
import { Run } from './run';
import { extend, now, other, picked, play, run, show } from './state';

type Ask = (question: object) => Promise<unknown>;

/** None in a report, which only shows its run. */
export const engine = signal<Ask | null>(null);
export const library = signal<Library | null>(null);
export const busy = signal(false);
/** What was wrong with the last question. */
export const problem = signal('');
/** The scenario that runs, and those before it. */
export const scenario = signal<{ text: string; label: string; seed?: number } | null>(null);
const before = signal<{ text: string; label: string; seed?: number }[]>([]);
export const canUndo = (): boolean => before.value.length > 0;

/** Takes over an answer with a run. */
export function accept(answer: Answer, time?: number, seed?: number): void {
  const last = scenario.value;
  if (last) before.value = [...before.value, last];
  scenario.value = { text: answer.text, label: answer.label, ...(seed === undefined ? {} : { seed }) };
  show(new Run(answer.run), time);
}

async function ask<T>(question: object): Promise<T | null> {
  if (!engine.value || busy.value) return null;
  busy.value = true;
  problem.value = '';
  try {
    const answer = (await engine.value(question)) as T & { problem?: string };
    if (answer.problem === undefined) return answer;
    problem.value = answer.problem;
  } catch (error) {
    problem.value = `swarm-sim does not answer: ${error instanceof Error ? error.message : String(error)}`;
  } finally {
    busy.value = false;
  }
  return null;
}

export async function loadLibrary(): Promise<void> {
  library.value = await ask<Library>({ ask: 'library' });
}

export async function open(name: string, time?: number): Promise<void> {
  const answer = await ask<Answer>({ ask: 'run', name });
  if (!answer) return;
  picked.value = '';
  other.value = null;
  accept(answer, time);
}

/** Runs another text, or the same one with another seed. */
export async function rerun(text: string, seed?: number): Promise<boolean> {
  const last = run.value;
  const answer = await ask<Answer>({ ask: 'run', text, label: scenario.value?.label, seed });
  if (!answer) return false;
  accept(answer, now.value, seed);
  if (last && seed !== undefined) other.value = { run: last, title: `seed ${last.data.scenario.seed}` };
  return true;
}

/** Adds something to the timeline at this moment, and goes on from here. */
export async function add(entry: Record<string, unknown>): Promise<boolean> {
  const current = scenario.value;
  if (!current) return false;
  const time = Math.ceil(now.value / 1_000);
  const at = `${time / 1_000}s`;
  const answer = await ask<Answer>({ ask: 'run', ...current, add: [{ at, ...entry }] });
  if (!answer) return false;
  accept(answer, time * 1_000, current.seed);
  // Select the new command, so that its output is shown.
  const typed = run.value?.facts.findLast((fact) => fact.symbol === 'command' && fact.time === time * 1_000);
  if (typed && 'docker' in entry) picked.value = `f${typed.id}`;
  play(true);
  return true;
}

/** Takes the last change back. */
export async function undo(): Promise<void> {
  const last = before.value.at(-1);
  if (!last) return;
  const answer = await ask<Answer>({ ask: 'run', ...last });
  if (!answer) return;
  const rest = before.value.slice(0, -1);
  accept(answer, now.value, last.seed);
  before.value = rest;
}

/** An engine at the address that the page comes from. */
export const overHttp: Ask = async (question) => {
  const response = await fetch('ask', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(question),
  });
  return response.json();
};

/** How often a page asks what is new in a cluster that others use. */
const POLL_INTERVAL_MS = 1_000;

/** Follows a cluster that others use. The page stays at the present unless somebody goes back. */
export async function follow(): Promise<void> {
  let known = '';
  for (;;) {
    try {
      const data = (await (await fetch('run')).json()) as RunData;
      const isAtEnd = !run.value || now.value >= run.value.end;
      if (data.hash !== known || isAtEnd) {
        const next = new Run(data);
        const time = isAtEnd ? next.end : now.value;
        if (data.hash !== known) show(next, time);
        else extend(next);
        known = data.hash;
      }
      problem.value = '';
    } catch {
      problem.value = 'The cluster no longer answers.';
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
  }
}

/** An engine in a worker of this page. */
export function inWorker(): Ask {
  const worker = new Worker('engine.js');
  let last = Promise.resolve();
  return (question) => {
    const answer = last.then(
      () =>
        new Promise<unknown>((resolve, reject) => {
          worker.onmessage = ({ data }: MessageEvent<string>) => resolve(JSON.parse(data));
          worker.onerror = (event) => reject(new Error(event.message));
          worker.postMessage(JSON.stringify(question));
        }),
    );
    last = answer.then(
      () => undefined,
      () => undefined,
    );
    return answer;
  };
}
