/** The commands of a pasted tutorial, which the user corrects and runs one by one. */
import { computed } from '@preact/signals';
import { ask, inLanguage, isServed, scenario, session, type Typed, typedLines } from '../engine';
import { type } from '../entering';
import { mission, now, turn } from '../state';
import { storedSignal } from '../stored';

/** `tools/viewer/src/pasted.rs` describes it. */
export interface PastedCommand {
  /** Null for wherever the shell is. */
  host: string | null;
  text: string;
  is_skipped: boolean;
  remarks: string[];
}

interface PastedList {
  commands: PastedCommand[];
  /** Each script that has run some of them, with the number of commands that lay behind after it. */
  runs: { typed: Typed; done: number }[];
}

export const pasted = storedSignal<PastedList | null>('sessionStorage', 'swarm-sim.pasted', null);

/** How many commands of the list lie behind. That follows the session, also after Undo. */
export const done = computed((): number => {
  const hasRun = ({ typed }: PastedList['runs'][number]): boolean => typedLines().some(({ at, script }) => at === typed.at && script === typed.script);
  return Math.max(0, ...(pasted.value?.runs.filter(hasRun).map((run) => run.done) ?? []));
});

/** Opens the list if the shell would have to guess which lines of a text are commands. False if the text can run as it is. */
export async function listCommands(text: string): Promise<boolean> {
  if (!text.includes('\n') || isServed.value || mission.value) return false;
  const question = { ask: 'extract', ...scenario.value, seed: session.value?.seed, at: `${Math.ceil(now.value / 1_000)}ms`, pasted: text, ...inLanguage() };
  const commands = (await ask<{ commands: PastedCommand[] | null }>(question))?.commands;
  if (!commands) return false;

  // An open list may have the user's corrections.
  const list = pasted.value ?? { commands: [], runs: [] };
  [pasted.value, mission.value, turn.value] = [{ ...list, commands: [...list.commands, ...commands] }, null, 'lesson'];
  return true;
}

export function changeCommand(index: number, change: Partial<PastedCommand>): void {
  const list = pasted.value;
  if (list) pasted.value = { ...list, commands: list.commands.map((command, place) => (place === index ? { ...command, ...change } : command)) };
}

/** Inserts an empty command before the one with this index. */
export function addCommand(index: number): void {
  const list = pasted.value;
  if (list) pasted.value = { ...list, commands: list.commands.toSpliced(index, 0, { host: null, text: '', is_skipped: false, remarks: [] }) };
}

/** The indices of the commands that are still to run. */
export function remaining(): number[] {
  const { commands = [] } = pasted.value ?? {};
  return commands.flatMap(({ text, is_skipped }, index) => (index >= done.value && !is_skipped && text.trim() ? [index] : []));
}

/** Runs the next commands, each behind the prompt of its host. */
export async function runNext(count: number): Promise<void> {
  const indices = remaining().slice(0, count);
  const lines = indices.flatMap((index) => pasted.value?.commands[index] ?? []).map(({ host, text }) => `${host ? `[${host}]` : ''}$ ${text}`);
  if (!lines.length || !(await type(lines.join('\n'), { waits: true }))) return;
  const typed = typedLines().at(-1);
  if (pasted.value && typed) pasted.value = { ...pasted.value, runs: [...pasted.value.runs, { typed, done: Math.max(...indices) + 1 }] };
}
