/** What the engine says about the levels. `tools/viewer/src/levels.rs` describes the questions. */

export interface Course {
  starter: string;
  /** The function that turns the line of a call into that of its answer. */
  answer_call: string;
  /** What makes a function a program for Node.js. */
  header: string;
  footer: string;
  /** The seconds after which a node may be given up. */
  silence: number;
  levels: Level[];
}

export interface Level {
  name: string;
  solution: string;
  texts: { title: string; intro: string[]; rules: string[]; reference: [code: string, meaning: string][]; hints: string[]; afterwards: string[] };
}

export interface Container {
  name: string;
  node: string;
  version: number;
  ready: boolean;
}

export interface Desired {
  replicas: number;
  version: number;
}

export interface Call {
  desired: Desired;
  observed: { nodes: { name: string; reported_at: number | null }[]; containers: Container[] };
  memory: object;
  now: number;
}

export interface Order {
  action: 'start' | 'stop';
  /** The index of its node. */
  node: number;
  name: string;
  delivery: 'on-its-way' | 'done' | 'no-effect' | 'lost';
  is_late_or_lost: boolean;
  words: string;
}

/** The beginning of a second. */
export interface Step {
  now: number;
  desired: Desired;
  events: string[];
  nodes: { name: string; state: 'on' | 'off' | 'cut-off'; containers: Container[] }[];
  /** Null while the controller is down, and after the failure. */
  call: Call | null;
  log: string[];
  orders: Order[];
}

export interface Passed {
  passed: true;
  summary: string;
  /** What the function has logged in the case without faults. */
  log: [second: number, line: string][];
  comparison: { table: string[][]; method: string } | null;
}

export interface Failed {
  passed: false;
  summary: string;
  remark?: string | null;
  /** The line of the code that has raised an error. */
  line?: number | null;
  /** The index of the step that has failed. */
  step: number;
  /** Empty if the code could not be loaded. */
  steps: Step[];
  /** What such code has logged. */
  loadingLog?: string[];
}

export type Verdict = Passed | Failed;

/** A test that needs answers. `passed` is null while it looks for a smaller failure. */
export interface Batch {
  calls: string[];
  passed: number | null;
  cases: number;
}
