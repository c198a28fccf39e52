/** Buttons that act on the selection. Those of a host, task or service type their line into the terminal. */
import { useComputed } from '@preact/signals';
import { Phase } from './data';
import { busy, engine, onOneLine, timeline, timeOf, toggle, toggleTyped, typedLines } from './engine';
import { type } from './entering';
import { type Fact, type Run, valueAt } from './run';
import { now, other, veil } from './state';
import { promptHost } from './terminal/transcript';
import { t } from './words';

/** The ports of a swarm: management, gossip, and the data of overlay networks. */
const PORTS = ['2377', '7946', '4789'];

/** A name as one word of the shell. */
export const quoted = (name: string): string => (/^[\w.:@/-]+$/.test(name) ? name : `'${name.replaceAll("'", "'\\''")}'`);

/** A docker command for a manager. If the terminal is on another host, it goes through ssh. */
function onManager(run: Run, time: number, command: string): string {
  const works = (host: number): boolean => !valueAt(run.data.hosts[host]?.lines ?? [], time)?.[4];
  const managers = run.data.hosts.filter((_, host) => run.role(host, time) === 'manager' && works(host)).map((host) => host.name);
  const [first] = managers;
  return first === undefined || managers.includes(promptHost.value) ? `docker ${command}` : `ssh ${quoted(first)} docker ${command}`;
}

/** The label and the line of each button. */
function actions(run: Run, subject: string, time: number): [string, string][] {
  const [name, number] = [quoted(run.nameOf(subject)), Number(subject.slice(1))];
  const docker = (command: string): string => onManager(run, time, command);
  const all: [string, string][] = [];
  if (subject.startsWith('h')) {
    const [, , , note = '', isOff = false, isCut = false] = valueAt(run.data.hosts[number]?.lines ?? [], time) ?? [];
    all.push(isOff ? [t('page-switch-on'), `restart ${name}`] : [t('page-pull-plug'), `crash ${name}`]);
    if (run.role(number, time) !== 'none') {
      all.push([t(note ? 'page-activate' : 'page-drain'), docker(`node update --availability ${note ? 'active' : 'drain'} ${name}`)]);
    }
    if (run.data.hosts.length > 1) {
      if (!isCut) all.push([t('page-disconnect'), `cut ${name} all`]);
      if (!isCut) all.push(...PORTS.map((port): [string, string] => [t('page-block', { port }), `fault block: [${name}, all], port: ${port}`]));
      all.push([t('page-reconnect'), `heal ${name} all`]);
    }
  } else if (subject.startsWith('t')) {
    const phase = valueAt(run.data.tasks[number]?.[2] ?? [], time)?.[1];
    if (phase === Phase.Runs || phase === Phase.Leaves) all.push([t('page-kill'), `fault kill_task: ${name}`]);
  } else if (subject.startsWith('s') && run.imageOfService(number, time) !== null) {
    const wanted = valueAt(run.data.services[number]?.steps ?? [], time)?.[1] ?? 0;
    if (run.data.outline?.services[number]?.scales) {
      all.push([t('page-scale-up'), docker(`service scale --detach ${name}=${wanted + 1}`)]);
      if (wanted > 0) all.push([t('page-scale-down'), docker(`service scale --detach ${name}=${wanted - 1}`)]);
    }
    all.push([t('page-replace-all'), docker(`service update --detach --force ${name}`)], [t('page-remove'), docker(`service rm ${name}`)]);
  }
  return all;
}

/** Switches that leave the entry of a command or fault out of the timeline. Faults of one moment all get theirs. */
export function Switches({ run, fact }: { run: Run; fact: Fact }) {
  if (veil.value.about || veil.value.future) return null;
  // A line of the story can stand for several commands or faults.
  const facts = fact.line < 0 ? [fact] : run.facts.filter((one) => one.line === fact.line);
  const commands = new Set(facts.filter((one) => one.symbol === 'command').map((one) => one.subject));
  const faults = new Set<number | null>(facts.filter((one) => ['fault', 'repair'].includes(one.symbol)).map((one) => one.time));
  const entries = timeline.value.filter((entry) => faults.has(entry.fault) || entry.commands.some((command) => commands.has(`c${command}`)));
  // Earlier scripts of the same moment have only changed the host.
  const typed = typedLines().filter((one) => ['fault', 'repair', 'command'].includes(fact.symbol) && timeOf(one) === fact.time).slice(-1);
  if (!entries.length && !typed.length) return null;
  return (
    <p class="actions">
      {typed.map((one) => (
        <button key={one.script} aria-pressed={other.value?.withoutTyped === onOneLine(one)} onClick={() => void toggleTyped(one)}>
          {t('page-without-typed', { text: onOneLine(one) })}
        </button>
      ))}
      {entries.map((entry) => (
        <button key={entry.index} aria-pressed={other.value?.without?.includes(entry) ?? false} onClick={() => void toggle(entry)}>
          {t('page-without', { line: String(entry.line), text: entry.text })}
        </button>
      ))}
    </p>
  );
}

export function Actions({ run, subject }: { run: Run; subject: string }) {
  // As text, so that the buttons are only drawn again when they change.
  const all = JSON.parse(useComputed(() => JSON.stringify(actions(run, subject, now.value))).value) as [string, string][];
  if (!engine.value || !all.length) return null;
  return (
    <p class="actions">
      {all.map(([label, line]) => (
        <button key={label} title={line} disabled={busy.value} onClick={() => void type(line, { waits: false })}>
          {label}
        </button>
      ))}
    </p>
  );
}
