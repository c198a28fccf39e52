/** The learner's code and results in the levels. The browser keeps them if it may, and a file keeps them with the finished missions. */
import { signal } from '@preact/signals';
import { downloadFile } from '../download';
import { kept as keptMissions, note as noteMission } from '../missions/progress';

const KEY = 'swarm-sim.levels';
const SCHEMA = 'swarm-sim/progress/1';
const FILE_SIZE_MAX = 1 << 20;

export interface LevelProgress {
  /** What the editor has. */
  code?: string;
  /** The code that a link, a solution or a new start has replaced. */
  replaced?: string;
  /** The latest code that has passed. */
  passed?: string;
  /** The number of hints that have been given. */
  hints?: number;
  /** When `code` and `passed` were last set, in milliseconds since 1970. Version 0.6.0 noted no times. */
  codeAt?: number;
  passedAt?: number;
}

type AllProgress = Record<string, LevelProgress | undefined>;

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;
const isName = (name: unknown): name is string => typeof name === 'string' && /^[a-z][a-z\d-]*$/.test(name);

/** The parts of a value that have the right types. */
function checked(value: unknown): AllProgress {
  const all: AllProgress = {};
  const text = (part: unknown): string | undefined => (typeof part === 'string' ? part : undefined);
  const number = (part: unknown): number | undefined => (typeof part === 'number' ? part : undefined);
  for (const [name, entry] of Object.entries(isObject(value) ? value : {})) {
    if (!isName(name) || !isObject(entry)) continue;
    all[name] = { code: text(entry.code), replaced: text(entry.replaced), passed: text(entry.passed), hints: number(entry.hints), codeAt: number(entry.codeAt), passedAt: number(entry.passedAt) };
  }
  return all;
}

function read(): AllProgress {
  try {
    return checked(JSON.parse(localStorage.getItem(KEY) ?? '{}'));
  } catch {
    return {};
  }
}

export const progress = signal(read());

// Another tab may have gone further.
addEventListener('storage', (event) => {
  if (event.key === KEY) progress.value = read();
});

export function note(name: string, parts: LevelProgress): void {
  const present = progress.peek()[name];
  // Even after work from a machine whose clock is ahead, this is the newest.
  const after = (time = 0): number => Math.max(Date.now(), time + 1);
  const times = { ...('code' in parts && { codeAt: after(present?.codeAt) }), ...('passed' in parts && { passedAt: after(present?.passedAt) }) };
  store({ ...progress.peek(), [name]: { ...present, ...parts, ...times } });
}

/** Takes over what other progress has that is newer, or missing here. Returns the levels whose code here is another and stays. */
export function mergeLevels(other: unknown, source: 'file' | 'copy'): string[] {
  const merged = { ...progress.peek() };
  const keptLevels: string[] = [];
  for (const [name, theirs = {}] of Object.entries(checked(other))) {
    const ours = merged[name] ?? {};
    const isNewer = (part: 'code' | 'passed'): boolean => {
      const [theirTime, ourTime] = [theirs[`${part}At`], ours[`${part}At`]];
      // Starting a level again leaves no code. In a file, that is no work to replace other work with.
      if (theirs[part] === undefined && source === 'file') return false;
      return ours[part] === undefined && ourTime === undefined ? true : (theirTime ?? 0) > (ourTime ?? 0);
    };
    const [{ code, codeAt }, { passed, passedAt }] = [isNewer('code') ? theirs : ours, isNewer('passed') ? theirs : ours];
    const hints = (theirs.hints ?? 0) > (ours.hints ?? 0) ? theirs.hints : ours.hints;
    merged[name] = { code, replaced: ours.replaced ?? theirs.replaced, passed, hints, codeAt, passedAt };
    if (theirs.code !== undefined && theirs.code !== code) keptLevels.push(name);
  }
  if (JSON.stringify(merged) !== JSON.stringify(progress.peek())) store(merged);
  return keptLevels;
}

function store(all: AllProgress): void {
  progress.value = all;
  try {
    localStorage.setItem(KEY, JSON.stringify(progress.peek()));
  } catch {
    // Without storage, progress lasts until the page is closed.
  }
}

export function saveProgress(): void {
  const { missions } = keptMissions.value;
  const file = { schema: SCHEMA, levels: progress.value, missions: Object.keys(missions).filter((name) => missions[name]?.isDone) };
  downloadFile('swarm-sim-progress.json', `${JSON.stringify(file, null, 2)}\n`, 'application/json');
}

/** Merges a file. Returns the levels for which the code here is newer, or null if it is no such file. */
export async function loadProgress(file: File): Promise<string[] | null> {
  let saved: unknown;
  try {
    saved = file.size <= FILE_SIZE_MAX && JSON.parse(await file.text());
  } catch {
    return null;
  }
  if (!isObject(saved) || saved.schema !== SCHEMA) return null;

  // A level that has been started again has no work to keep, so the file may fill it.
  for (const [name, { code } = {}] of Object.entries(checked(saved.levels))) {
    const present = progress.peek()[name];
    if (code !== undefined && present?.code === undefined && present?.codeAt !== undefined) note(name, { code });
  }
  for (const name of Array.isArray(saved.missions) ? saved.missions.filter(isName) : []) noteMission(name, { isDone: true });
  return mergeLevels(saved.levels, 'file');
}
