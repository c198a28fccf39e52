/** How far the learner has come. The browser keeps it, if it may. */
import { signal } from '@preact/signals';
import type { Typed } from '../engine';

const KEY = 'swarm-sim.missions';

export interface Progress {
  /** The answer that the learner has predicted. */
  chosen?: number;
  /** The step that is shown; the number of steps for the explanation. */
  step?: number;
  /** The number of hints that have been given. */
  hints?: number;
  /** What was typed for the goal, and with which seed if that is not the mission's. */
  typed?: Typed[];
  seed?: number;
  /** What was typed in the steps. */
  stepLines?: Typed[];
  isDone?: boolean;
  /** When the lines, the step or the prediction last changed, in milliseconds since 1970. */
  changedAt?: number;
}

interface Kept {
  missions: Record<string, Progress | undefined>;
  /** The mission file that was opened last. */
  file?: { name: string; text: string };
}

function read(): Kept {
  try {
    const found = JSON.parse(localStorage.getItem(KEY) ?? '{}') as Partial<Kept> | null;
    return { ...found, missions: { ...found?.missions } };
  } catch {
    return { missions: {} };
  }
}

export const kept = signal(read());

// Another tab may have gone further.
addEventListener('storage', (event) => {
  if (event.key === KEY) kept.value = read();
});

export function keep(parts: Partial<Kept>): void {
  kept.value = { ...kept.peek(), ...parts };
  try {
    localStorage.setItem(KEY, JSON.stringify(kept.peek()));
  } catch {
    // Without storage, progress lasts until the page is closed.
  }
}

export const progressOf = (name: string): Progress => kept.value.missions[name] ?? {};

export function note(name: string, parts: Progress): void {
  const { missions } = kept.peek();
  const present = missions[name] ?? {};
  // Opening a goal notes its lines again, which is no newer work.
  const work = ({ chosen, step, typed = [] }: Progress): string => JSON.stringify([chosen, step ?? 0, typed]);
  const isChanged = work({ ...present, ...parts }) !== work(present);
  const changedAt = isChanged ? Math.max(Date.now(), (present.changedAt ?? 0) + 1) : present.changedAt;
  keep({ missions: { ...missions, [name]: { ...present, ...parts, changedAt } } });
}

/** Takes over what another copy of the progress has that is newer, or missing here. A mission that is done stays so. */
export function mergeMissions(other: unknown): void {
  const { missions: theirMissions = {}, file } = (other ?? {}) as Partial<Kept>;
  const merged = { file, ...kept.peek(), missions: { ...kept.peek().missions } };
  for (const [name, theirs = {}] of Object.entries(theirMissions)) {
    const ours = merged.missions[name] ?? {};
    const newer = (theirs.changedAt ?? 0) > (ours.changedAt ?? 0) ? theirs : { ...theirs, ...ours };
    const hints = (theirs.hints ?? 0) > (ours.hints ?? 0) ? theirs.hints : ours.hints;
    merged.missions[name] = { ...newer, hints, isDone: ours.isDone ?? theirs.isDone };
  }
  keep(merged);
}
