/** What the page shows now. Components read these signals and are drawn again when one of them changes. */
import { batch, computed, effect, signal } from '@preact/signals';
import { endOfRow, type Entry } from './data';
import { type Fact, type Line, type Run, stepAt } from './run';
import { t } from './words';

/** A run beside the one that is shown, with the name of its file, or the entries or the typed lines that it lacks. With none of them, it differs by its seed. */
export interface Other {
  run: Run;
  file?: string;
  without?: Entry[];
  withoutTyped?: string;
}

const VIEWS = ['hosts', 'loop', 'placement', 'network', 'raft'] as const;
export type View = (typeof VIEWS)[number] | 'kubernetes';

/** What the page keeps to itself, so that it does not give the answer of a mission away. */
export interface Veil {
  /** All that lies after the present: on the axis, in the tracks and in the side panel. */
  future?: boolean;
  /** The line under the title, the expectations, and the text of the scenario. */
  about?: boolean;
  /** The commands and events before this time. */
  before?: number;
  /** Before this time, a learner can only look. */
  begins?: number;
}

export const run = signal<Run | null>(null);
export const other = signal<Other | null>(null);
export const now = signal(0);
export const playing = signal(false);
export const speed = signal(5);
/** The part of the run that the axis shows. */
export const range = signal<[number, number]>([0, 1]);
/** What is selected: a subject such as `t3`, or a fact such as `f12`. */
export const picked = signal('');
export const view = signal<View>('hosts');
/** The views of the run that is shown. */
export const views = computed((): View[] => (run.value?.data.kubernetes ? [...VIEWS, 'kubernetes'] : [...VIEWS]));
/** The view with which the page opens. */
export const firstView = computed((): View => (run.value?.data.kubernetes ? 'kubernetes' : 'hosts'));
/** The name of the open mission; empty for the list of missions; null if their panel is closed. */
export const mission = signal<string | null>(null);
/** True while the essay on reconciliation takes the place of all else. */
export const isEssay = signal(false);
/** The section or figure of the essay that the address names; empty for its beginning. */
export const essayPlace = signal('');
/** The name of the level that takes the place of all else; empty for the list of levels; null if neither is shown. */
export const level = signal<string | null>(null);
/** The code that a link has brought for that level. It is set a moment after `level`, once it is unpacked. */
export const linkedCode = signal<string | null>(null);
/** How much of the page the terminal takes. */
export const dock = signal<'closed' | 'open' | 'tall'>('open');
/** True if a small screen shows the tracks and the story instead of a view. */
export const isStoryOpen = signal(false);
/** What a small screen shows during a mission. */
export const turn = signal<'lesson' | 'view' | 'terminal'>('lesson');
export const veil = signal<Veil>({});
/** Where the running clock will stand still, if not at the end. */
export const heading = signal<number | null>(null);
export const dark = signal(matchMedia('(prefers-color-scheme: dark)').matches);

const SPEEDS = [1, 2, 5, 10, 30, 100];
/** The longest that the clock takes to a moment for which it is heading, in microseconds of real time. */
const SEEK_MICROS_MAX = 8e6;

/** False for a time that is behind the veil. */
export function isSeen(time: number): boolean {
  const { future, before = 0 } = veil.value;
  return time >= before && !(future && time > now.value);
}

/** The fact that explains the selection now. It keeps up with the time. */
export const why = computed((): Fact | null => {
  const [shown, subject] = [run.value, picked.value];
  if (!shown || !subject) return null;
  if (subject.startsWith('f')) return shown.facts[Number(subject.slice(1))] ?? null;
  // An agent that tries again and again does not explain how its node is seen.
  const facts = shown.factsAbout(subject).filter((fact) => !subject.startsWith('h') || fact.actorCode !== 'agent');
  return facts.findLast((fact) => fact.time <= now.value) ?? (veil.value.future ? null : (facts[0] ?? null));
});

export function seek(time: number): void {
  const end = run.value?.end ?? 0;
  now.value = Math.max(0, Math.min(end, time));
  const [from, to] = range.value;
  if (now.value < from || now.value > to) {
    const start = Math.max(0, Math.min(end - (to - from), now.value - (to - from) / 10));
    range.value = [start, start + (to - from)];
  }
}

export function jump(time: number): void {
  playing.value = false;
  seek(time);
}

/** Shows a run, at a moment or where it becomes interesting. */
export function show(next: Run, time?: number): void {
  const [last, subject] = [run.value, picked.value];
  batch(() => {
    // The numbers of hosts and facts can differ from run to run.
    if (last && subject) picked.value = next.counterpart(subject, last);
    run.value = next;
    if (!views.value.includes(view.value)) view.value = 'hosts';
    range.value = [0, Math.max(1, next.end)];
    now.value = Math.min(next.end, time ?? next.opening());
  });
  if (!isEssay.peek() && level.peek() === null) document.title = `${next.data.scenario.name} · swarm-sim`;
}

/** Events that are further apart are two stories. */
const PAUSE = 30e6;
/** How much of a story the axis has before the present, at most, and how long it is at least. */
const [LEAD_MAX, STORY_MIN] = [60e6, 40e6];

/** Lets the axis show the events around this moment, if they are a small part of the run. */
export function zoomToStory(): void {
  const [shown, time] = [run.value, now.value];
  if (!shown || shown.data.kubernetes) return;
  const times = shown.story.flatMap((line) => [line.time, line.last]).sort((one, other) => one - other);
  const first = times.reduceRight((from, one) => (one < from && one >= Math.max(from - PAUSE, time - LEAD_MAX) ? one : from), time);
  const last = times.reduce((to, one) => (one > to && one <= to + PAUSE ? one : to), time);
  const width = Math.max(STORY_MIN, (last - first) * 1.25);
  const start = Math.max(0, Math.min(first - width / 10, shown.end - width));
  range.value = width * 4 < shown.end ? [start, start + width] : [0, Math.max(1, shown.end)];
}

/** Goes to the start of an incident, and lets the axis show only that. */
export function openIncident(start: number, end: number): void {
  const width = Math.max(STORY_MIN, (end - start) * 1.25);
  const from = Math.max(0, start - width / 10);
  batch(() => {
    range.value = [from, Math.min(from + width, run.value?.end ?? 0)];
    jump(start);
  });
}

/** The same run, with more time. A zoom stays as it is. */
export function extend(next: Run, time: number): void {
  const [from, to] = range.value;
  const isZoomed = to - from < (run.value?.end ?? 0);
  batch(() => {
    show(next, time);
    if (!isZoomed) return;
    range.value = [from, to];
    seek(time);
  });
}

export function pick(subject: string): void {
  picked.value = picked.value === subject ? '' : subject;
}

/** The times between which the arrows move: changes of the selection, or lines of the story. */
function stops(kind: 'event' | 'failure'): number[] {
  const shown = run.value;
  if (!shown) return [];
  const isBad = (line: Line): boolean => line.symbol === 'fault' || line.symbol === 'loss';
  if (kind === 'failure') return shown.story.filter(isBad).map((line) => line.time);
  if (/^[thsrc]/.test(picked.value)) return shown.factsAbout(picked.value).map((fact) => fact.time);
  if (view.value === 'kubernetes') return shown.data.kubernetes?.story.map(([time]) => time) ?? [];
  return shown.story.map((line) => line.last);
}

/** Goes to the next event or failure, or back. */
export function hop(direction: 1 | -1, kind: 'event' | 'failure' = 'event'): void {
  const times = stops(kind).sort((one, other) => one - other);
  // After the last failure there is nowhere to go.
  if (kind === 'failure' && !times.some((time) => time > now.value)) return;
  const next = direction > 0 ? times.find((time) => time > now.value) : times.findLast((time) => time < now.value);
  jump(next ?? (direction > 0 ? (run.value?.end ?? 0) : 0));
}

export function faster(steps: number): void {
  const place = SPEEDS.indexOf(speed.value) + steps;
  speed.value = SPEEDS[(place + SPEEDS.length) % SPEEDS.length] ?? 1;
}

/** The facts that the side panel explains, from the first to the last. */
export const shownCauses = computed((): { time: number }[] => {
  const [shown, fact] = [run.value, why.value];
  if (!shown || !fact) return [];
  const causes = fact.root === fact.id ? [fact, ...shown.followed(fact)] : shown.chain(fact);
  return causes.filter((cause) => isSeen(cause.time));
});

/** Shows only the causes, or the surroundings of this moment; or all again. */
export function zoom(): void {
  const end = run.value?.end ?? 0;
  const [from, to] = range.value;
  if (to - from < end) {
    range.value = [0, end];
    return;
  }
  const times = shownCauses.value.map((cause) => cause.time);
  const [first, last] = times.length ? [Math.min(...times), Math.max(...times)] : [now.value, now.value];
  const width = Math.min(end, Math.max((last - first) * 1.4, end / 20, 1_000_000));
  const start = Math.max(0, Math.min((first + last - width) / 2, end - width));
  range.value = [start, start + width];
  seek(Math.max(start, Math.min(start + width, now.value)));
}

/** Where a time lies on the axis, in percent. */
export function percent(time: number, [from, to] = range.value): number {
  return ((time - from) / (to - from)) * 100;
}

export function play(on = !playing.value): void {
  if (on && now.value >= (run.value?.end ?? 0)) now.value = 0;
  heading.value = null;
  playing.value = on;
}

/** Lets the clock run to a moment, where it stands still. */
export function playTo(time: number): void {
  batch(() => {
    heading.value = time > now.value ? time : null;
    playing.value = time > now.value;
  });
}

effect(() => {
  if (!playing.value) {
    heading.value = null;
    return;
  }
  const goal = heading.value;
  const least = goal === null ? 0 : (goal - now.peek()) / SEEK_MICROS_MAX;
  let before = performance.now();
  let frame = requestAnimationFrame(function tick(time) {
    const end = Math.min(goal ?? Infinity, run.peek()?.end ?? 0);
    seek(Math.min(end, now.peek() + Math.max(0, time - before) * 1_000 * Math.max(least, speed.peek())));
    before = time;
    if (now.peek() >= end) playing.value = false;
    else frame = requestAnimationFrame(tick);
  });
  return () => cancelAnimationFrame(frame);
});

effect(() => {
  document.documentElement.dataset.theme = dark.value ? 'dark' : 'light';
});

/** What tells a run from the one beside it. */
export function titleOf(shown: Run): string {
  const beside = other.value;
  const lines = beside?.without?.map((entry) => entry.line);
  if (lines) return shown === beside?.run ? t('page-without-title', { count: lines.length, lines: lines.join(', ') }) : t('page-full-run');
  if (beside?.withoutTyped) return shown === beside.run ? t('page-without-typed', { text: beside.withoutTyped }) : t('page-full-run');
  if (beside?.file === undefined) return t('page-seed', { seed: String(shown.data.scenario.seed) });
  return shown === beside.run ? beside.file : shown.data.scenario.name;
}

/** The sentence for a moment. */
export function headline(shown: Run, time: number): string {
  const said = shown.data.headlines[stepAt(shown.data.headlines, time)]?.[1] ?? '';
  let [sent, lost] = [0, 0];
  for (const source of shown.data.traffic.filter((one) => !one.is_call)) {
    const second = source.seconds[stepAt(source.seconds as [number][], Math.floor(time / 1_000_000))];
    if (second?.[0] === undefined || time / 1_000_000 >= endOfRow(source, second[0])) continue;
    sent += second[1] ?? 0;
    lost += second.slice(2).reduce((sum, count) => sum + count, 0);
  }
  return lost ? `${said} ${t('page-requests-failed', { lost, sent })}` : said;
}

/** A day in microseconds. */
export const DAY = 86_400e6;

/** `03:12:07.912` for a time on any day. */
export function timeOfDay(time: number): string {
  return new Date(Math.floor(time / 1_000)).toISOString().slice(11, 23);
}

/** `42.0 s`, or with three decimals where the moment is exact. From one day on: `41d 03:12:07`. */
export function seconds(time: number, digits = 3): string {
  if (time >= DAY) return `${Math.floor(time / DAY)}d ${timeOfDay(time).slice(0, digits === 3 ? 12 : 8)}`;
  const text = (Math.floor(time / 1_000) / 1_000).toFixed(digits);
  return `${text} s`;
}

/** A duration: `20.4 s`, or `2 ms` if tenths of a second would round it to zero. */
export function duration(micros: number): string {
  return micros < 100_000 ? `${Math.max(1, Math.round(micros / 1_000))} ms` : seconds(micros, 1);
}
