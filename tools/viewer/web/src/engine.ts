/** Asks an engine to run scenarios: the program that serves the page, or the one inside it. */
import { batch, computed, effect, signal, untracked } from '@preact/signals';
import { type Branch, continues, keepBranch } from './branches';
import { type Change, changed } from './changes';
import type { Answer, Entry, Grammar, Library, RunData, Said } from './data';
import { type Left, left, ofMissions, placeOf, setLeft } from './left';
import { react } from './reactions';
import { Run } from './run';
import { extend, heading, jump, now, other, picked, playing, run, show, veil, view, zoomToStory } from './state';
import { language, t } from './words';

type Ask = (question: object) => Promise<unknown>;

/** A scenario before anything is typed: one of the library, or a text. In an `earlier` one, from a link of 0.6 or before, ties are broken by id. */
export type Base = ({ name: string } | { text: string; label: string }) & { earlier?: true };

/** Lines of the shell that were entered together, and when: `12.5s`. It is an entry of a timeline. */
export interface Typed {
  at: string;
  script: string;
}

/** All that decides the run. */
export interface Session {
  base: Base;
  seed?: number;
  typed: Typed[];
}

export const PLAYGROUND = 'playground';
/** The playground of the links of earlier versions, in which all hosts share their files. */
export const EARLIER_PLAYGROUND = 'playground-with-shared-files';

/** None in a report, which only shows its run. */
export const engine = signal<Ask | null>(null);
/** True if the cluster lives in a server and others use it too. Its past cannot be changed. */
export const isServed = signal(false);
/** False while the session has parts that come from a link or a mission. They run without the files of this machine. */
export const isTrusted = signal(true);
/** True if the engine can read files of this machine. */
export const hasFiles = signal(false);
export const library = signal<Library | null>(null);
export const grammar = signal<Grammar>({});
export const busy = signal(false);
/** What was wrong with the last question. */
export const problem = signal('');
export const session = signal<Session | null>(null);
/** The session as the text of one scenario, with the typed lines in its timeline. */
export const scenario = signal<{ text: string; label: string } | null>(null);
/** The entries of its timeline. */
export const timeline = signal<Entry[]>([]);
/** What the latest lines have printed, while their run is not there yet. */
export const answered = signal<Said[]>([]);
/** The sessions that Undo goes back to, and their moments. */
const before = signal<{ session: Session; time: number }[]>([]);

export const canUndo = (): boolean => before.value.length > 0 || typedLines().length > 0;
export const typedLines = (): Typed[] => session.value?.typed ?? [];
/** When lines were entered, in microseconds. */
export const timeOf = ({ at }: Typed): number => Math.round(parseFloat(at) * 1e6);

let queue: Promise<unknown> = Promise.resolve();
let waiting = 0;

/** Changes of the session take turns, so that lines that are typed quickly keep their order. */
export function inTurn<T>(change: () => Promise<T>): Promise<T> {
  busy.value = ++waiting > 0;
  const begin = (): Promise<T> => {
    problem.value = '';
    return change();
  };
  const done = queue.then(begin).finally(() => (busy.value = --waiting > 0));
  queue = done.catch(() => undefined);
  return done;
}

/** Resolves when the changes that have been asked for are done. */
export const whenIdle = (): Promise<unknown> => queue;

/** The answer of the engine. If there is none, `problem` says why. */
export async function ask<T>(question: object): Promise<T | null> {
  if (!engine.value) return null;
  try {
    const answer = (await engine.value(question)) as T & { problem?: string };
    if (answer.problem === undefined) return answer;
    problem.value = answer.problem;
  } catch {
    problem.value = t('page-server-gone');
  }
  return null;
}

/** The engine speaks English unless it is asked for another language. */
export const inLanguage = (): { lang?: string } => (language.value === 'en' ? {} : { lang: language.value });

/** Tells this page from others that ask the same engine. */
const PAGE = Math.random().toString(36).slice(2);
let questions = 0;
/** The last answer about the session that the engine keeps, and the number of its question. */
let held: { number: number; answer: Answer } | null = null;
const hidesPast = computed(() => Boolean(veil.value.before));

/** What the engine says about the last script of a session. `tools/viewer/src/live.rs` describes it. */
export interface Entered {
  lines: Said[];
  at: string;
  acts: boolean;
  edited: { file: string; text?: string } | null;
  prompt: { host: string | null; container: string | null };
}

function liveQuestion({ base, seed, typed }: Session): object {
  return { ...base, seed, add: typed, ...inLanguage(), page: PAGE, number: questions, has: held?.number, hides_past: hidesPast.value };
}

/** Plays the last script of a session. The engine keeps its cluster, but the page goes on showing the session that it has. */
export function enter(next: Session): Promise<Entered | null> {
  questions++;
  return ask<Entered>({ ask: 'enter', ...liveQuestion(next) });
}

/** The run of a session. If that `wasEntered` just now, the engine only tells what has changed in the run. */
async function answerFor(next: Session, wasEntered = false): Promise<Answer | null> {
  if (!wasEntered) [held, questions] = [null, questions + 1];
  if (!wasEntered && !hidesPast.value) return ask<Answer>({ ask: 'run', ...next.base, seed: next.seed, add: next.typed, ...inLanguage() });

  const number = questions;
  const got = await ask<Answer | { changes: Change[] }>({ ask: 'live', ...liveQuestion(next) });
  const answer = got && ('changes' in got ? held && changed(held.answer, got.changes) : got);
  if (answer) held = { number, answer };
  else answered.value = [];
  return answer;
}

// A link or a reload runs its lines before their mission is known.
let hasHidden = false;
effect(() => {
  if (hidesPast.value === hasHidden) return;
  hasHidden = !hasHidden;
  untracked(() => void (typedLines().length && refresh()));
});

/** Whether the session that is shown was trusted when it was accepted. */
let isShownTrusted = true;

/** Shows the run of a session. Lines that it replaces stay as a branch. */
export function accept(next: Session, answer: Answer, time?: number): void {
  const last = session.value;
  batch(() => {
    const isReplaced = last && placeOf(last.base) === placeOf(next.base) && !continues(next, last);
    if (isReplaced) keepBranch({ session: last, time: Math.max(now.value, ...last.typed.map(timeOf)), isTrusted: isShownTrusted });
    isShownTrusted = isTrusted.value;
    session.value = next;
    scenario.value = { text: answer.text, label: answer.label };
    timeline.value = answer.entries;
    answered.value = [];
    show(new Run(answer.run), time);
    zoomToStory();
  });
}

export async function loadLibrary(): Promise<void> {
  library.value = await ask<Library>({ ask: 'library' });
  grammar.value = library.value?.grammar ?? {};
}

interface Beginning {
  time?: number;
  seed?: number;
  typed?: Typed[];
  isTrusted?: boolean;
}

/** True once the user has changed the session that was loaded. */
let isChanged = false;
export const hasChanged = (): boolean => isChanged;

/** Keeps the session for a return. One that was only looked at does not replace earlier work. */
function leave(wasTrusted: boolean): void {
  const current = session.value;
  if (!current) return;
  const place = placeOf(current.base);
  if (!isChanged && !current.typed.length && left.value[place]) return;
  setLeft(current.base, { session: current, time: heading.value ?? now.value, isTrusted: wasTrusted, isOfMission: ofMissions.has(place) });
}

/** Goes on with a session that was left. */
export function resume({ session: kept, time, isTrusted: wasTrusted }: Left): Promise<boolean> {
  return load(kept.base, { ...kept, time, isTrusted: wasTrusted });
}

/** Begins anew with a scenario, with the clock standing at `time` or where the run becomes interesting. */
export function load(base: Base, { time, seed, typed = [], ...beginning }: Beginning = {}): Promise<boolean> {
  return inTurn(async () => {
    const [next, wasTrusted] = [{ base, seed, typed }, isTrusted.value];
    isTrusted.value = beginning.isTrusted ?? ('name' in base && !typed.length);
    const answer = await answerFor(next);
    if (!answer) isTrusted.value = wasTrusted;
    if (!answer) return false;
    batch(() => {
      leave(wasTrusted);
      isChanged = false;
      [playing.value, picked.value, other.value, before.value] = [false, '', null, []];
      accept(next, answer, time);
    });
    return true;
  });
}

/** Goes on with another session, in a way that Undo takes back. */
async function change(next: Session, time: number, wasEntered = false): Promise<boolean> {
  const [last, then] = [session.value, now.value];
  const answer = await answerFor(next, wasEntered);
  if (!answer) return false;
  batch(() => {
    isChanged = true;
    if (last) before.value = [...before.value, { session: last, time: then }];
    other.value = null;
    accept(next, answer, time);
  });
  return true;
}

/** Goes on with a session whose last script was just entered, from the time of that script. */
export function continueWith(next: Session, { lines }: Entered): Promise<boolean> {
  answered.value = lines;
  return change(next, Math.max(...next.typed.map(timeOf)), true);
}

/** Goes to another branch of the scenario. */
export function switchTo(branch: Branch): Promise<void> {
  return inTurn(async () => {
    // Undo leads back to the session that is shown, so that one must not gain access to files either.
    const wasTrusted = isTrusted.value;
    [playing.value, isTrusted.value] = [false, wasTrusted && branch.isTrusted];
    if (!(await change(branch.session, branch.time))) isTrusted.value = wasTrusted;
  });
}

/** Changes a part of the session, with the clock standing. */
export function revise(parts: Partial<Session>, time?: number): Promise<boolean> {
  return inTurn(async () => {
    playing.value = false;
    return session.value !== null && change({ ...session.value, ...parts }, time ?? now.value);
  });
}

/** Forgets all that was typed. */
export const resetTyped = (time?: number): Promise<boolean> => revise({ typed: [] }, time);

/** Runs the session with the next seed, beside the run that is shown. */
export async function anotherSeed(): Promise<void> {
  const last = run.value;
  if (last && (await revise({ seed: last.data.scenario.seed + 1 }))) other.value = { run: last };
}

/** Switches an entry of the timeline off or on again. The run without those that are off stands beside the full one. */
export function toggle(entry: Entry): Promise<void> {
  return inTurn(async () => {
    const off = other.value?.without ?? [];
    const without = timeline.value.filter((one) => off.includes(one) !== (one === entry));
    if (!without.length) return void (other.value = null);
    const entries = without.map((one) => one.index);
    const answer = await ask<{ run: RunData }>({ ask: 'without', ...scenario.value, seed: session.value?.seed, entries, ...inLanguage() });
    if (answer) [other.value, view.value] = [{ run: new Run(answer.run), without }, 'hosts'];
    else if (problem.value !== t('page-server-gone')) problem.value = `${t('page-without-invalid')}\n${problem.value}`;
  });
}

/** What the user has typed, on one line. */
export const onOneLine = ({ script }: Typed): string => script.replace(/^\^C\n/, '').trim().replaceAll('\n', '; ');

/** The same as `toggle`, for lines that were typed. */
export function toggleTyped(left: Typed): Promise<void> {
  return inTurn(async () => {
    const [current, shown, withoutTyped] = [session.value, run.value, onOneLine(left)];
    if (!current || !shown || other.value?.withoutTyped === withoutTyped) return void (other.value = null);
    const add = current.typed.filter((one) => one !== left);
    const answer = await ask<Answer>({ ask: 'run', ...current.base, seed: current.seed, add, until: `${shown.end / 1e6}s`, ...inLanguage() });
    if (answer) [other.value, view.value] = [{ run: new Run(answer.run), withoutTyped }, 'hosts'];
  });
}

/** Runs the session again: in another language, or with the files of this machine. */
export function refresh(): Promise<void> {
  return inTurn(async () => {
    if (isServed.value) return fetchRun(true);
    const current = session.value;
    const answer = current && (await answerFor(current));
    if (!answer) return;
    other.value = null;
    accept(current, answer, now.value);
  });
}

/** Changes the language of the page and of its run. */
export function speak(tag: string): void {
  language.value = tag;
  void refresh();
}

/** Takes the last change back. */
export function undo(): Promise<void> {
  return inTurn(async () => {
    const [current, typed] = [session.value, typedLines().at(-1)];
    const last = before.value.at(-1) ?? (current && typed && { session: { ...current, typed: current.typed.slice(0, -1) }, time: timeOf(typed) });
    const answer = last && (await answerFor(last.session));
    if (!answer) return;
    batch(() => {
      isChanged = true;
      [playing.value, other.value, before.value] = [false, null, before.value.slice(0, -1)];
      accept(last.session, answer, last.time);
    });
  });
}

export async function typeIntoServer(line: string): Promise<boolean> {
  const known = run.value?.data.shell?.exchanges.length;
  if (!(await ask({ ask: 'shell', line }))) return false;
  jump(run.value?.end ?? 0);
  await fetchRun();
  react(run.value?.data.shell?.exchanges.slice(known) ?? []);
  return true;
}

/** An engine at the address that the page comes from. */
export const overHttp: Ask = async (question) => {
  const response = await fetch(isTrusted.value ? 'ask' : 'ask-without-files', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(question),
  });
  return response.ok ? response.json() : { problem: await response.text() };
};

/** How often a page asks what is new in a cluster that others use. */
const POLL_INTERVAL_MS = 1_000;

/** True while the server of a served cluster does not answer. */
export const isGone = signal(false);
let fetches = 0;

/** Shows what is new in a served cluster. The page stays at the present unless the user goes back. */
async function fetchRun(isForced = false): Promise<void> {
  const number = ++fetches;
  try {
    const { lang } = inLanguage();
    const data = (await (await fetch(lang ? `run?lang=${lang}` : 'run')).json()) as RunData;
    const last = run.value;
    isGone.value = false;
    const isAtEnd = !last || now.value >= last.end;
    const isNew = data.hash !== last?.data.hash || data.shell?.exchanges.length !== last.data.shell?.exchanges.length;
    // A later request has the newer run.
    if (number === fetches && (isAtEnd || isNew || isForced)) extend(new Run(data), isAtEnd ? data.ended : now.value);
  } catch {
    isGone.value = true;
  }
}

/** Follows a cluster that others use. Resolves when its first run is shown. */
export async function follow(): Promise<void> {
  await fetchRun();
  setTimeout(() => void follow(), POLL_INTERVAL_MS);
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
