/** What the engine answers about missions. `tools/viewer/src/missions.rs` describes it. Times are microseconds. */
import type { View } from '../state';

export interface Course {
  chapters: { title: string; missions: { position: number; name: string; title: string }[] }[];
}

/** A scenario in which the learner begins, and when. */
export interface Opening {
  text: string;
  begins: number;
}

export interface Step {
  say: string;
  commands: string[];
  /** The clock stops this long after the step began, or when its commands have ended if that is later. */
  wait: number;
  /** True if the clock stops earlier, where the orchestrator first finds a difference in the selected service. */
  pauses_at_decision: boolean;
  view: View | null;
  select: string | null;
  see: string | null;
}

export interface Mission {
  name: string;
  /** None for a mission from a file. */
  number: number | null;
  next: string | null;
  title: string;
  hides_past: boolean;
  opening: Opening;
  intro: string[];
  question: string;
  answers: string[];
  right: number;
  steps: Step[];
  explanation: string[];
  goal: { say: string; checks: string[]; opening: Opening; runs: number };
  hints: string[];
}

/** The first run in which a check failed. */
export interface Failure {
  run: string;
  seen: string;
  output: string;
  seed: number;
  at: number;
  /** The run as a scenario. */
  text: string;
}

export interface Report {
  passed: boolean;
  refusal: string | null;
  differences: string[];
  /** Why a failure may be the lab's: it has not understood a line. */
  doubt: string | null;
  /** For each check, its failure. */
  failures: (Failure | null)[];
  done: string | null;
  /** The first docker command that has failed, as a sentence. */
  failed_command: string | null;
}
