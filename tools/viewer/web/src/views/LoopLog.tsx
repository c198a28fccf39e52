/** The entries of the Raft log that matter to a service, up to this moment. */
import { useMemo } from 'preact/hooks';
import { type Run, stepAt } from '../run';
import { jump, now, seconds, veil } from '../state';
import { t, translated } from '../words';
import { logOf, State } from './LoopData';
import { named, NAMES_MAX } from './LoopLines';
import type { LogRow } from './LoopTables';

/** The most rows of the log that are looked at, and the most lines that are shown. */
const [ROWS_MAX, LINES_MAX] = [400, 24];
/** Equal changes within this time are one line. */
const TOGETHER = 1_000_000;

/** The states that a task only passes through are left out. */
const STATES: Record<number, string> = {
  [State.Pending]: 'pending',
  [State.Assigned]: 'assigned',
  [State.Ready]: 'ready',
  [State.Running]: 'running',
  [State.Complete]: 'complete',
  [State.Shutdown]: 'shutdown',
  [State.Failed]: 'failed',
  [State.Rejected]: 'rejected',
  [State.Orphaned]: 'orphaned',
};

interface Entry {
  first: number;
  last: number;
  began: number;
  time: number;
  writer: string;
  key: string;
  error: string;
  names: string[];
}

/** The key of the sentence for a change; null if it does not matter. States are numbers. The Raft view has the same words. */
export function keyOf(kind: string, value: unknown, error = ''): string | null {
  if (kind === 'task-state') return value === State.Pending && error ? 'task-refused' : STATES[value as number] ? `task-${STATES[value as number] ?? ''}` : null;
  if (kind === 'task-desired') return value === State.Remove ? 'task-to-remove' : (value as number) > State.Complete ? 'task-to-stop' : 'task-to-start';
  if (typeof value === 'string') return `${kind}-${value.toLowerCase().replace('_', '-')}`;
  return kind === 'service-status' ? null : kind;
}

function entriesOf(run: Run, rows: LogRow[]): Entry[] {
  const entries: Entry[] = [];
  for (const row of rows) {
    const [time, index, writer, kind, value, error, subjects] = row;
    const key = keyOf(kind, value, error);
    if (key === null) continue;
    const isNode = kind.startsWith('node-');
    const names = subjects.map((subject) => (isNode ? run.nameOf(`h${subject}`) : run.nameOf(`${kind[0] ?? ''}${subject}`).slice(run.stack.length)));
    const before = entries.at(-1);
    const isPair = before?.last === index && [before.key, key].sort().join() === 'task-created,task-to-stop' && before.names.join() === names.join();
    if (before && isPair) before.key = 'task-replaced';
    else entries.push({ first: index, last: index, began: time, time, writer, key, error, names });
  }
  const lines: Entry[] = [];
  for (const entry of entries) {
    const before = lines.at(-1);
    const isAlike = before?.key === entry.key && before.writer === entry.writer && before.error === entry.error && entry.time - before.began < TOGETHER;
    if (isAlike) Object.assign(before, { last: entry.last, time: entry.time, names: before.names.concat(entry.names) });
    else lines.push(entry);
  }
  return lines;
}

/** The names of a few, or the number of many. */
function subjectOf(key: string, names: string[]): { names: string; count: number } {
  const values = named(names.map((name) => ({ name })));
  return values.count <= NAMES_MAX ? values : { ...values, names: t(key.startsWith('node-') ? 'loop-nodes' : 'loop-tasks', values) };
}

function Lines({ run, service, end }: { run: Run; service: number; end: number }) {
  const rows = logOf(run, service).slice(Math.max(0, end - ROWS_MAX), end);
  const lines = entriesOf(run, rows.filter(([time]) => time >= (veil.value.before ?? 0))).slice(-LINES_MAX).reverse();
  if (!lines.length) return <p class="soft">{t('loop-log-empty')}</p>;
  return (
    <div class="loop-entries">
      <ol>
        {lines.map(({ first, last, time, writer, key, error, names }, place) => (
          <li key={`${first}${key}${error}`}>
            <button class={place === 0 ? 'latest' : ''} title={`${seconds(time)}${error ? `\n${error}` : ''}`} onClick={() => jump(time)}>
              <span>{first === last ? first : `${first}–\u200b${last}`}</span>
              <span>
                {t(`loop-log-${key}`, subjectOf(key, names))} <small>{writer && translated(`actor-${writer.toLowerCase().replaceAll(' ', '-')}`, writer)}</small>
                {error && key !== 'task-refused' && <small class="loop-error">{error}</small>}
              </span>
            </button>
          </li>
        ))}
      </ol>
    </div>
  );
}

export function LoopLog({ run, service }: { run: Run; service: number }) {
  const end = stepAt(logOf(run, service), now.value) + 1;
  return useMemo(() => <Lines run={run} service={service} end={end} />, [run, service, end]);
}
