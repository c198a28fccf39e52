/** The open mission, and what it does to the cluster, the clock and the veil of the page. */
import { batch, computed, effect, signal, untracked } from '@preact/signals';
import { subjectNamed } from '../address';
import { continues, keepBranch } from '../branches';
import { ask, type Base, busy, hasChanged, load, problem, resume, revise, session, timeOf, type Typed, typedLines, whenIdle } from '../engine';
import { left, ofMissions, placeOf, setLeft } from '../left';
import type { Run } from '../run';
import { jump, mission, now, picked, playTo, run, turn, veil, view } from '../state';
import { decisionAfter } from '../views/LoopDecision';
import { language, t } from '../words';
import type { Course, Failure, Mission, Report, Step } from './data';
import { keep, kept, note, progressOf } from './progress';

/** What `mission` is while a mission from a file is open. No mission of the course has this name. */
export const FILE = '.file';
/** How much of a failed run plays before its failure. */
const RUN_UP = 4e6;
/** After a command that prints nothing or takes longer, a small screen shows the view instead of the terminal. */
const WORTH_WATCHING = 1.5e6;

export const course = signal<Course | null>(null);
export const current = signal<Mission | null>(null);
/** The result of the last check, and the lines that it is about. */
const checked = signal<{ report: Report; typed: string } | null>(null);
export const isChecking = signal(false);
/** What the learner has last asked for in the goal, which the panel scrolls to. */
export const lastAsked = signal<'hint' | 'check' | null>(null);
/** The failure whose run is shown instead of the learner's cluster. */
export const shownFailure = signal<Failure | null>(null);
/** What a step has selected. The page explains only what the learner selects. */
export const guided = signal('');

/** The three scenarios of a mission differ by their labels. */
type Part = 'steps' | 'goal' | 'test';
const label = ({ name }: Mission, part: Part): string => `${name}-${part}.yaml`;

/** The scenario of the open mission that the page shows, if any. */
export const part = computed((): Part | null => {
  const [open, base] = [current.value, session.value?.base];
  if (!open || !base || !('text' in base)) return null;
  const texts = { steps: open.opening.text, goal: open.goal.opening.text, test: shownFailure.value?.text };
  return (['steps', 'goal', 'test'] as const).find((one) => base.label === label(open, one) && base.text === texts[one]) ?? null;
});

/** The name under which the progress of a mission is kept. */
export const keyOf = ({ name, number }: Mission): string => (number === null ? `${FILE}:${name}` : name);

const linesAndSeed = (): string => JSON.stringify([typedLines(), session.value?.seed]);

/** The result of the last check, as long as nothing has been typed since. */
export const report = computed(() => (checked.value && (part.value === 'test' || checked.value.typed === linesAndSeed()) ? checked.value.report : null));

function which(): object {
  return { ...(mission.peek() === FILE ? kept.peek().file : { name: mission.peek() }), lang: language.peek() };
}

const stepsOf = (open: Mission): Base => ({ text: open.opening.text, label: label(open, 'steps') });

/** Goes back to the prediction or to the first step, in a fresh cluster. */
export async function begin(open: Mission, isPredicting: boolean): Promise<void> {
  note(keyOf(open), isPredicting ? { step: 0, chosen: undefined, stepLines: [] } : { step: 0, stepLines: [] });
  view.value = 'hosts';
  if (await load(stepsOf(open), { time: open.opening.begins })) setLeft(stepsOf(open), null);
}

/** Goes on with the steps where the learner has left them. False if there is nothing to go on with. */
async function resumeSteps(open: Mission): Promise<boolean> {
  const steps = left.value[placeOf(stepsOf(open))];
  if (steps?.session.typed.length && 'text' in steps.session.base && steps.session.base.text === open.opening.text) return resume(steps);

  // The tab in which the steps were begun has been closed.
  const { stepLines: typed = [] } = progressOf(keyOf(open));
  if (!typed.length || !(await load(stepsOf(open), { typed }))) return false;
  jumpBehindLines(open.opening.begins);
  return true;
}

/** Shows the cluster of the goal, with what the learner has typed for it or with other lines. */
export async function beginGoal(open: Mission, typed: Typed[] = progressOf(keyOf(open)).typed ?? []): Promise<void> {
  const { text, begins } = open.goal.opening;
  const base = { text, label: label(open, 'goal') };
  view.value = 'hosts';
  // Lines that the browser has kept may be too old for this version of the mission.
  if (!(await load(base, { time: begins, typed, seed: progressOf(keyOf(open)).seed }))) await load(base, { time: begins });
  if (typedLines().length) jumpBehindLines(begins);
}

function jumpBehindLines(begins: number): void {
  jump(Math.max(begins, run.value?.data.shell?.calm ?? 0, run.value?.data.shell?.exchanges.at(-1)?.ended ?? 0));
}

/** Drops the lines of the goal, in a way that Undo takes back. */
export const resetGoal = (open: Mission): Promise<boolean> => revise({ typed: [] }, open.goal.opening.begins);

export function giveHint(open: Mission): void {
  [lastAsked.value, turn.value] = ['hint', 'lesson'];
  note(keyOf(open), { hints: Math.min((progressOf(keyOf(open)).hints ?? 0) + 1, open.hints.length) });
}

/** Takes `check`, `hint` or `reset` from the terminal, as `swarm-sim learn` does. False for any other line. */
export function takeMissionWord(word: string): boolean {
  const open = part.value === 'goal' ? current.value : null;
  if (!['check', 'hint', 'reset'].includes(word) || (!open && word === 'reset')) return false;
  if (!open) problem.value = t('page-no-mission');
  else if (word === 'hint') giveHint(open);
  else if (word === 'reset') void resetGoal(open);
  else void whenIdle().then(() => check(open));
  return true;
}

export async function check(open: Mission): Promise<void> {
  [lastAsked.value, turn.value] = ['check', 'lesson'];
  if (isChecking.value || busy.value) return;
  const typed = linesAndSeed();
  isChecking.value = true;
  noteGoal(open, true);
  const answer = await ask<Report>({ ask: 'check', ...which(), add: typedLines(), seed: session.value?.seed });
  batch(() => {
    isChecking.value = false;
    if (current.value?.name === open.name) checked.value = answer && { report: answer, typed };
    if (answer?.passed) note(keyOf(open), { isDone: true });
  });
}

/** Plays the run of a failure up to its moment. */
export async function show(open: Mission, failure: Failure): Promise<void> {
  shownFailure.value = failure;
  const time = Math.max(open.goal.opening.begins, failure.at - RUN_UP);
  if (!(await load({ text: failure.text, label: label(open, 'test') }, { time }))) return;
  if (run.value?.data.kubernetes) view.value = 'kubernetes';
  playTo(failure.at);
}

export function openFile(name: string, text: string): void {
  batch(() => {
    keep({ file: { name, text } });
    mission.value = FILE;
  });
}

const linesOf = (text: string): string[] => text.split('\n').map((line) => line.trim().replace(/\s+/g, ' ')).filter(Boolean);

/** For each step, when those of its commands were entered that have been. The learner may enter others in between. */
export const entered = computed((): number[][] => {
  const typed = part.value === 'steps' ? typedLines().flatMap((one) => linesOf(one.script).map((line) => ({ line, at: timeOf(one) }))) : [];
  let next = 0;
  const find = (wanted: string): number | undefined => {
    const place = typed.findIndex(({ line }, index) => index >= next && line === wanted);
    next = place < 0 ? Infinity : place + 1;
    return typed[place]?.at;
  };
  return (current.value?.steps ?? []).map(({ commands }) => commands.flatMap((command) => linesOf(command).map(find).at(-1) ?? []));
});

/** The step that is shown; the number of steps for the explanation. Undo leads back to an earlier one. */
export const stepNumber = computed((): number => {
  const open = current.value;
  if (!open) return 0;
  const unfinished = open.steps.findIndex(({ commands }, place) => (entered.value[place]?.length ?? 0) < commands.length);
  return Math.min(progressOf(keyOf(open)).step ?? 0, unfinished < 0 ? open.steps.length : unfinished);
});

/** Where the clock stops after the commands of the step that have been entered. */
export const stop = computed((): number => {
  const [shown, step, times = []] = [run.value, current.value?.steps[stepNumber.value], entered.value[stepNumber.value]];
  const [first, last] = [times[0], times.at(-1)];
  if (!shown || !step || first === undefined || last === undefined) return 0;
  const ended = shown.entered(last, typedLines().map(timeOf)).at(-1)?.ended ?? last;
  // A line waits for the pause after the one before it.
  const began = shown.data.shell?.exchanges.find(({ at }) => at >= first)?.at ?? first;
  const service = step.pauses_at_decision && times.length === step.commands.length ? subjectNamed(shown, step.select, last) : '';
  const decision = service.startsWith('s') ? decisionAfter(shown, Number(service.slice(1)), last) : undefined;
  return decision ?? Math.min(shown.end, Math.max(ended, last, times.length === step.commands.length ? began + step.wait : 0));
});

function select(shown: Run, { select: name }: Step, time: number): void {
  if (name === null && picked.value !== guided.value) return;
  const subject = name === null ? '' : subjectNamed(shown, name, time);
  batch(() => (picked.value = guided.value = subject));
}

let questions = 0;

/** Shows a mission. The cluster stays if it belongs to it, as after a reload or in another language. */
async function open(name: string | null): Promise<void> {
  const number = ++questions;
  const isSame = name === FILE ? current.value?.number === null : name === current.value?.name;
  batch(() => {
    [checked.value, lastAsked.value] = [null, null];
    if (!isSame) current.value = null;
  });
  if (name === null) return;
  if (name === '') {
    course.value = await ask<Course>({ ask: 'missions', lang: language.peek() });
    return;
  }
  const found = await ask<Mission>({ ask: 'mission', ...which() });
  if (number !== questions) return;
  current.value = found;
  if (!found) return;
  if (part.value === 'steps' || part.value === 'goal') return;
  // The link of an earlier version has the scenario that the mission had then.
  const base = session.value?.base;
  const earlier = typedLines().length && base && 'label' in base && !isSame ? base.label : null;
  if (earlier === label(found, 'goal')) return beginGoal(found, typedLines());
  if (earlier === label(found, 'steps') && (await load(stepsOf(found), { time: now.value, typed: typedLines() }))) return;
  const { typed, isDone } = progressOf(keyOf(found));
  if (typed && (!isDone || isSame)) await beginGoal(found);
  else if (isDone || !(await resumeSteps(found))) await begin(found, true);
}

const fileText = computed(() => (mission.value === FILE ? kept.value.file?.text : undefined));

effect(() => {
  const [name] = [mission.value, language.value, fileText.value];
  untracked(() => void open(name));
});

const isCompared = computed(() => view.value === 'kubernetes');

/** The scenario of a mission that was shown last, and the time before which it is hidden. That outlasts the panel. */
let hidden: { base?: Base; before: number } = { before: 0 };

effect(() => {
  const [open, shown, base] = [current.value, part.value, session.value?.base];
  if (open && shown) {
    if (base) ofMissions.add(placeOf(base));
    const { begins } = shown === 'steps' ? open.opening : open.goal.opening;
    hidden = { base, before: open.hides_past ? begins : 0 };
    // What Kubernetes does lies minutes ahead of the session.
    veil.value = { future: !isCompared.value, about: true, before: hidden.before, begins };
  } else {
    veil.value = hidden.before && base === hidden.base ? { about: true, before: hidden.before } : {};
  }
});

/** Keeps the lines of the goal. Other lines, as from another tab, become a branch, and give way only if the learner `hasWorked` here. */
function noteGoal(open: Mission, hasWorked: boolean): void {
  const [shown, { typed, seed }] = [session.value, progressOf(keyOf(open))];
  if (!shown) return;
  const noted = { base: shown.base, seed, typed: typed ?? [] };
  if (!continues(shown, noted)) keepBranch({ session: noted, time: Math.max(...noted.typed.map(timeOf)), isTrusted: false });
  if (hasWorked || continues(shown, noted)) note(keyOf(open), { typed: shown.typed, seed: shown.seed });
}

// The lines outlast a look at a failure or at other missions, and the tab.
effect(() => {
  const [open, shown, typed] = [current.value, part.value, typedLines()];
  untracked(() => {
    if (open && shown === 'goal') noteGoal(open, hasChanged());
    if (open && shown === 'steps' && hasChanged()) note(keyOf(open), { stepLines: typed });
  });
});

/** The step that the learner works on. */
const step = computed((): Step | undefined => {
  const open = current.value;
  return open && part.value === 'steps' && progressOf(keyOf(open)).chosen !== undefined ? open.steps[stepNumber.value] : undefined;
});

effect(() => {
  const chosen = step.value?.view;
  if (chosen) view.value = chosen;
});

/** The last command of a step that the clock has followed. */
let followed = '';

// After a command of a step, the clock stops where the step says, not where the cluster is calm.
effect(() => {
  const [shown, taken, number] = [run.value, step.value, stepNumber.value];
  const times = entered.value[number] ?? [];
  const command = `${current.value?.name ?? ''} ${number} ${times.join()}`;
  if (!shown || !taken || busy.value || command === followed) return;
  followed = command;
  untracked(() => {
    select(shown, taken, Math.max(now.value, stop.value));
    if (!times.length) return;
    const hasPrinted = shown.entered(now.value, typedLines().map(timeOf)).at(-1)?.out;
    turn.value = hasPrinted && stop.value - now.value < WORTH_WATCHING && !isCompared.value ? 'terminal' : 'view';
    playTo(stop.value);
  });
});
