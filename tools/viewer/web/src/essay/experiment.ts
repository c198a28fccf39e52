/** The state of a figure: what the reader has done, the runs of the engine that follow from it, and a clock of its own. */
import { batch, signal } from '@preact/signals';
import type { Answer } from '../data';
import { ask } from '../engine';
import { Run } from '../run';
import { tablesOf } from '../views/LoopTables';

export const SECOND = 1e6;
/** When the reader begins. The containers run by then. */
export const BEGIN = 10 * SECOND;
/** Changes that follow each other within this time are one step. */
const TOGETHER = 150_000;
/** The real time in which the clock adapts to another speed. */
const EASING = 80_000;

/** Something that the reader has done, and when. */
export type Timed<Action> = Action & { at: number };

/** A moment at which the clock waits for the reader. */
export interface Pause {
  time: number;
  name: string;
}

/** What makes one figure. */
export interface Design<Action> {
  /** The scenarios that it shows side by side. */
  scenarios: (actions: Timed<Action>[]) => object[];
  /** When nothing more happens. */
  end: (runs: Run[], actions: Timed<Action>[]) => number;
  pauses?: (runs: Run[], actions: Timed<Action>[]) => Pause[];
  /** Simulated seconds in a real one. */
  speed: (runs: Run[], time: number) => number;
  /**
   * Set for a figure with a drawing. Its runs have every message, its clock runs as soon as it is in view, and the reader
   * can go back. `steps` are the times at which its messages are best seen without motion.
   */
  drawn?: { steps: (runs: Run[]) => number[] };
}

/** A time as scenarios write it. */
export const written = (time: number): string => `${Math.ceil(time / 1_000) / 1_000}s`;

const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
/** True if no clock runs by itself, and the reader goes from change to change. */
export const isStepwise = signal(reducedMotion.matches);
reducedMotion.addEventListener('change', () => (isStepwise.value = reducedMotion.matches));

/** The times at which a container, a record or a leader changes, in order. */
export function changesIn(run: Run): number[] {
  const { log, lives } = tablesOf(run);
  const containers = (run.data.standalone ?? []).flatMap(([, , start, end]) => (end === null ? [start] : [start, end]));
  const steps = [log, run.data.loops.leader, ...run.data.loops.hosts, ...lives.map((life) => life.container)];
  const faults = run.data.faults.flatMap(([fact]) => run.facts[fact]?.time ?? []);
  return [...containers, ...faults, ...steps.flatMap((one) => one.map(([time]) => time))].sort((one, other) => one - other);
}

export class Experiment<Action> {
  /** Empty until the engine has answered. */
  readonly runs = signal<Run[]>([]);
  readonly actions = signal<Timed<Action>[]>([]);
  readonly time = signal(BEGIN);
  readonly isPlaying = signal(false);
  /** True while the runs lack the latest action. */
  readonly isBusy = signal(true);
  /** The name of the pause at which the clock waits. */
  readonly pause = signal<string | null>(null);
  /** The text of the first scenario. */
  readonly text = signal('');
  private passedPauses = new Set<string>();
  private questions = 0;
  private frame = 0;
  private isInView = false;
  /** True if the clock of a drawing runs as soon as that is in view. */
  private waitsForView = false;

  constructor(private readonly design: Design<Action>) {}

  get isDrawn(): boolean {
    return this.design.drawn !== undefined;
  }

  /** When the clock comes to rest. */
  get end(): number {
    const hasBegun = this.runs.value.length > 0 && (this.isDrawn || this.actions.value.length > 0);
    return hasBegun ? this.design.end(this.runs.value, this.actions.value) : BEGIN;
  }

  /** Goes back to the beginning. */
  async reset(): Promise<void> {
    this.stop();
    this.passedPauses.clear();
    batch(() => ([this.actions.value, this.time.value, this.pause.value] = [[], BEGIN, null]));
    if (!(await this.simulate())) return;
    this.waitsForView = this.isDrawn;
    this.setInView(this.isInView);
  }

  /** The clock of a drawing stands still while the reader cannot see it. */
  setInView(isInView: boolean): void {
    this.isInView = isInView;
    if (isInView && this.waitsForView && !isStepwise.value) {
      this.proceed();
    } else if (!isInView && this.isPlaying.value) {
      this.stop();
      this.waitsForView = true;
    }
  }

  /** Does something now, and shows what follows. It replaces whatever the reader had done at later times. */
  async act(action: Action): Promise<void> {
    if (this.isDrawn) this.stop();
    // Until the engine has answered, the clock is still before the latest action.
    const earlier = this.actions.value.filter(({ at }) => this.isBusy.value || at <= this.time.value);
    const at = Math.ceil(Math.max(this.time.value, earlier.at(-1)?.at ?? 0) / 1_000) * 1_000 + 1_000;
    this.actions.value = [...earlier, { ...action, at }];
    if (!(await this.simulate())) return;
    // With reduced motion, the first step is the action itself.
    if (isStepwise.value && this.isDrawn) {
      this.seek(at + TOGETHER);
      return;
    }
    if (!isStepwise.value) this.time.value = Math.max(this.time.value, at);
    this.proceed();
  }

  /** Stops the clock, and sets it to any time. */
  seek(time: number): void {
    this.stop();
    const pauses = this.design.pauses?.(this.runs.value, this.actions.value) ?? [];
    this.passedPauses = new Set(pauses.filter((pause) => pause.time <= time).map(({ name }) => name));
    batch(() => ([this.time.value, this.pause.value] = [Math.min(time, this.end), null]));
  }

  /** Lets the clock run to its next pause or the end, or moves it to the next change. */
  proceed(): void {
    if (this.pause.value !== null) this.passedPauses.add(this.pause.value);
    this.pause.value = null;
    if (isStepwise.value) return void this.advance(this.nextChange());
    this.stop();
    this.isPlaying.value = true;
    let before = performance.now();
    let speed = this.design.speed(this.runs.value, this.time.value);
    const tick = (now: number): void => {
      // A hidden tab gets no frames, and must not skip what the reader has not seen.
      const passed = Math.min(Math.max(0, now - before), 250) * 1_000;
      before = now;
      speed += (this.design.speed(this.runs.value, this.time.value) - speed) * Math.min(1, passed / EASING);
      if (this.advance(this.time.value + passed * speed)) this.frame = requestAnimationFrame(tick);
      else this.isPlaying.value = false;
    };
    this.frame = requestAnimationFrame(tick);
  }

  stop(): void {
    cancelAnimationFrame(this.frame);
    this.waitsForView = false;
    this.isPlaying.value = false;
  }

  /** Moves the clock towards a time. False if a pause or the end has stopped it. */
  private advance(time: number): boolean {
    const pause = this.design.pauses?.(this.runs.value, this.actions.value).find(({ name }) => !this.passedPauses.has(name));
    const limit = pause?.time ?? this.end;
    batch(() => {
      this.time.value = Math.max(this.time.value, Math.min(time, limit));
      if (pause && time >= limit) this.pause.value = pause.name;
    });
    return time < limit;
  }

  /** The end of the next changes that belong together, unless a message is to be seen before. */
  private nextChange(): number {
    const isLater = (time: number): boolean => time > this.time.value;
    const later = this.runs.value.flatMap(changesIn).filter(isLater);
    const first = Math.min(this.end, ...later);
    const messages = this.design.drawn?.steps(this.runs.value).filter(isLater) ?? [];
    return Math.min(Math.max(first, ...later.filter((time) => time < first + TOGETHER)), ...messages);
  }

  /** Asks the engine. False if there is no answer, or a later question has replaced this one. */
  private async simulate(): Promise<boolean> {
    const number = ++this.questions;
    this.isBusy.value = true;
    const texts = this.design.scenarios(this.actions.value).map(yaml);
    const question = this.isDrawn ? { ask: 'figure' } : { ask: 'run', label: 'figure.yaml' };
    const answers = await Promise.all(texts.map((text) => ask<Pick<Answer, 'run'>>({ ...question, text })));
    if (number !== this.questions || !answers.every((answer) => answer !== null)) return false;
    batch(() => {
      this.runs.value = answers.map((answer) => new Run(answer.run));
      [this.text.value, this.isBusy.value] = [texts[0] ?? '', false];
    });
    return true;
  }
}

/** A scenario with one line for each key and each entry of its timeline, to which the playground can add lines. */
function yaml(scenario: object): string {
  const lines = (value: unknown): string => (Array.isArray(value) ? value.map((entry) => `\n  - ${JSON.stringify(entry)}`).join('') : ` ${JSON.stringify(value)}`);
  return Object.entries(scenario).map(([key, value]) => `${key}:${lines(value)}\n`).join('');
}
