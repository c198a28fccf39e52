/** Lines that the user enters: when they run, and whether they become a part of the session. */
import { signal } from '@preact/signals';
import type { Said } from './data';
import { continueWith, enter, type Entered, inTurn, isServed, problem, type Session, session, timeOf, type Typed, typeIntoServer } from './engine';
import { edited, react } from './reactions';
import { type Run, TYPING } from './run';
import { heading, jump, now, playing, playTo, run, seconds, veil } from './state';
import { t } from './words';

/** A script that begins with this does not wait for the line that runs, but interrupts it. */
export const INTERRUPT = '^C\n';

/** What the user has entered at a moment in the past without changing anything. The session does not have it. */
interface Looks {
  lines: Said[];
  /** Those of the scripts that have led to another host or container. An action takes them along. */
  moves: string[];
  prompt: Entered['prompt'];
}

export const looks = signal<Looks | null>(null);

for (const source of [now, session]) source.subscribe(() => (looks.value = null));

interface Options {
  /** Sees the lines first, and returns true if it has dealt with them. */
  intercept?: (script: string) => Promise<boolean>;
  /** True for the next step of a list, which follows the lines before it. By default, true while the clock catches up with those. */
  waits?: boolean;
}

/** When the lines that were entered up to now end, and whether one of them runs now or is still to come. */
function earlierLines(shown: Run, { typed }: Session): { ended: number; isBusy: boolean } {
  const entered = shown.entered(now.value, typed.map(timeOf));
  const ended = entered.at(-1)?.ended ?? 0;
  const following = shown.data.shell?.exchanges[entered.length]?.at ?? Infinity;
  const nextTyped = typed.map(timeOf).find((time) => time > now.value) ?? Infinity;
  const goesOn = entered.length > 0 && following <= ended + TYPING && following < nextTyped;
  return { ended, isBusy: ended > now.value || goesOn };
}

/**
 * Runs lines of the shell at the moment that is shown. In the past, lines that only look leave the session as it is, and others
 * begin a new branch. If the lines change something or take time, the clock runs until the cluster is calm.
 */
export function type(script: string, options: Options = {}): Promise<boolean> {
  if (options.waits === false) playing.value = false;
  return inTurn(async () => {
    if (await options.intercept?.(script)) return false;
    if (isServed.value) return typeIntoServer(script);
    const [current, shown, goal, seen] = [session.value, run.value, heading.value, looks.value];
    if (!current || !shown) return false;

    const waits = options.waits ?? goal !== null;
    const earlier = earlierLines(shown, current);
    const kept = current.typed.filter((one) => timeOf(one) <= now.value);
    const interrupts = earlier.isBusy && !waits;
    const { begins = 0 } = veil.value;
    const isEarly = !waits && now.value < begins;
    const isPast = isEarly || interrupts || (!waits && kept.length < current.typed.length);
    if (isPast) playing.value = false;

    const at = `${Math.ceil((waits ? Math.max(now.value, earlier.ended, begins) : now.value) / 1_000) / 1_000}s`;
    const added = [...(seen?.moves ?? []), script].map((text, index): Typed => ({ at, script: interrupts && index === 0 ? INTERRUPT + text : text }));
    const entered = await enter({ ...current, typed: [...kept, ...added] });
    if (!entered) return false;

    if (isPast && !entered.acts) {
      const first = entered.lines[0];
      const hasMoved = entered.prompt.host !== first?.host || entered.prompt.container !== (seen?.prompt.container ?? null);
      looks.value = { lines: [...(seen?.lines ?? []), ...entered.lines], moves: [...(seen?.moves ?? []), ...(hasMoved ? [script] : [])], prompt: entered.prompt };
      if (entered.edited) edited.value = { text: '', ...entered.edited };
      return true;
    }
    if (isEarly) {
      problem.value = t('page-before-mission', { time: seconds(begins, 1) });
      return false;
    }

    const typed = [...kept, ...added.map((one, index) => (index === added.length - 1 ? { ...one, at: entered.at } : one))];
    if (!(await continueWith({ ...current, typed }, entered))) return false;
    follow(run.value ?? shown, entered, goal);
    return true;
  });
}

/** Lets the clock and the page follow lines that were just entered. `goal` is where the clock was heading. */
function follow(shown: Run, { lines }: Entered, goal: number | null): void {
  const own = shown.data.shell?.exchanges.filter((one) => lines.some(({ at, line }) => at === one.at && line === one.line)) ?? [];
  const ended = Math.max(now.value, own.at(-1)?.ended ?? 0);
  const calm = shown.calmAfter(own[0]?.at ?? now.value, ended);
  if (calm !== null) playTo(Math.max(calm, goal ?? 0));
  else if (goal !== null && goal > ended) playTo(goal);
  else jump(ended);
  react(own);
}
