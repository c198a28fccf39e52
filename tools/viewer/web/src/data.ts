/** The data that the program writes into the page. `reports/src/formats/page.rs` describes it. Times are microseconds. */
import type { KubernetesData } from './kubernetes/data';
import type { LoopData } from './views/LoopTables';
import type { PlacementData } from './views/PlacementData';

/** A value that changes over time: the time from which it holds, and the value. */
export type Steps<T extends unknown[]> = [number, ...T][];

/** What a task is at a moment. The numbers are those of the data. */
export const Phase = {
  Waits: 0,
  Starts: 1,
  Runs: 2,
  Leaves: 3,
  Done: 4,
  Failed: 5,
  Lost: 6,
  GivenUp: 7,
  Gone: 8,
} as const;
export type Phase = (typeof Phase)[keyof typeof Phase];

export interface RunData {
  schema: string;
  scenario: { name: string; about: string; file: string; seed: number; params: Record<string, string> };
  /** The language of its sentences. */
  lang?: string;
  shell?: ShellData;
  kubernetes?: KubernetesData;
  ended: number;
  hash: string;
  passed: boolean;
  expectations: { expected: string; verdict: string; seen: string; because: string | null }[];
  /** For each phase, its label in the legend and the predicate of a sentence about a task. */
  phases: [string, string][];
  zones: { name: string; notes: Steps<[string]> }[];
  hosts: HostData[];
  /** The processes of containers outside services: host, name, start and end. */
  standalone?: [number, string, number, number | null][];
  /** Tasks wanted, then tasks in each phase but the last. */
  /** `alive` counts the containers that really run, and `listed` the tasks that the managers list as running. */
  services: { name: string; steps: Steps<number[]>; alive: Steps<[number]>; listed: Steps<[number]>; omitted?: Omitted }[];
  /** Name, number of the service, and phase and host over time. */
  tasks: [string, number | null, Steps<[Phase, number]> | null][];
  /** Reports of earlier versions have none. */
  outline?: Outline;
  /** What the run cost the users of its services. */
  summary: string[];
  /** Only of a long run: the start, end and sentence of its incidents, the worst first. */
  incidents?: [number, number, string][];
  headlines: Steps<[string]>;
  /** Time since the fact before, distance to the cause, subject, phrase, line of the story. */
  facts: [number, number, string, number, number?][];
  /** Words, whether the name of the subject stands before them, who acts, what was waited for, symbol, is it a step, words before the name, who acts as a code. */
  phrases: [string, boolean, string, string, string, boolean, string?, string?][];
  /** First and last time, symbol, sentence. */
  story: [number, number, string, string][];
  /** The number of the fact, and the hosts that it strikes. */
  faults: [number, number[]][];
  commands: { id?: number; at: number; on: number; line: string; exit: number | null; out: string; took?: number }[];
  /** For each sample: host, last entry, commit index. */
  logs: [number, [number, number, number][]][];
  /** Time, host, whether tasks were added, and the tasks; null means all. */
  backends: [number, number, boolean, number[] | null][] | null;
  loops: LoopData;
  placements: PlacementData | null;
  traffic: SourceData[];
  losses: { source: string; first_sent_ns: number; last_sent_ns: number; because: string | null; saved_by: string | null }[];
}

export interface SourceData {
  name: string;
  to: string;
  is_call?: boolean;
  causes: string[];
  /** For each second: its number, the requests sent in it, and those lost by cause. */
  seconds: number[][];
  /** Where a row of `seconds` stands for a steady period: the second at which that ends, by the second of the row. */
  ends?: Record<number, number>;
  latency?: LatencyData | null;
  omitted?: Omitted;
}

/** The second at which the row of a second ends. */
export function endOfRow(source: SourceData, begin: number): number {
  return source.ends?.[begin] ?? begin + 1;
}

export interface LatencyData {
  /** p50, p90 and p99 of the requests sent from then on; nothing if none was answered. */
  steps: Steps<number[]>;
  /** The start and end of each period in which answers were much slower than before. */
  slow: [number, number][];
}

export type Role = 'manager' | 'worker' | 'none';

/** `reports/src/formats/page/outline.rs` describes it. */
export interface Outline {
  roles: Steps<[Role]>[];
  services: { images: Steps<[string | null]>; scales: boolean }[];
  stops: (number | null)[];
  horizon: number | null;
}

/** A line of the shell, and what it printed. */
export interface Exchange {
  at: number;
  ended: number;
  host: number;
  /** The host name of the container in which it ran. */
  container?: string;
  line: string;
  out: string;
  exit: number | null;
  /** The way of the request that `curl` sent. */
  request?: { entry: number; task: number | null; port: number };
  /** The remarks of the lab in `out`, as the keys and values of their sentences. */
  notes?: { key: string; values: Record<string, string | undefined> }[];
}

/** A line with the name of its host. */
export type Said = Omit<Exchange, 'host'> & { host: string };

export interface ShellData {
  exchanges: Exchange[];
  /** Where the next line runs. */
  host: number;
  container?: string | null;
  /** The names that Tab completes. */
  words: string[];
  /** When the cluster last changed after the last line. */
  calm: number;
}

export interface HostData {
  name: string;
  zone: number;
  manager: boolean;
  cpus: number;
  memory: number;
  /** Text, concern (0: fine, 1: known to fail, 2: fails unnoticed), note, is its engine off, is it cut off, its term as leader. */
  lines: Steps<[string, number, string, boolean, boolean, number | null]>;
}

/** What the page can ask an engine, and what it answers. */
export interface Answer {
  text: string;
  label: string;
  entries: Entry[];
  run: RunData;
}
/** An entry of the timeline: its place in the list, the ids of its commands, and the time of its fault. */
export interface Entry {
  index: number;
  /** With its file, if that is a base of the scenario. */
  line: number | string;
  text: string;
  commands: number[];
  fault: number | null;
}
/** The commands and flags that can follow each beginning of a line, such as `docker service`. */
export type Grammar = Record<string, string[]>;
export interface Library {
  grammar: Grammar;
  scenarios: { name: string; about: string }[];
  topics: { title: string; scenarios: string[] }[];
}

/** What stands in the page when it is opened. */
export type PageData =
  | { run: RunData }
  | { deflated: string }
  | { engine: 'http'; first: Answer & { name?: string; files?: boolean; lang?: string; diagnosis?: string; essay?: boolean; mission?: { name: string; text: string } | null } }
  | { engine: 'wasm' }
  | { engine: 'session'; grammar: Grammar }
  | string;

/** The spans of a long crash loop that a track lacks: start and end. */
export type Omitted = [number, number][];

/** The command with an id. The list is in the order of time, and that of an older report has no ids. */
export function commandOf(commands: RunData['commands'], id: number): RunData['commands'][number] | undefined {
  return (commands[id]?.id ?? id) === id && commands[id] ? commands[id] : commands.find((command) => command.id === id);
}
