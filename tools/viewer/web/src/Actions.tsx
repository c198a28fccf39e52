/** What one can do to the selected thing, if there is an engine. */
import { useComputed } from '@preact/signals';
import { add, busy, engine } from './engine';
import { type Run, valueAt } from './run';
import { now } from './state';

type Entry = Record<string, unknown>;

function actions(run: Run, subject: string, line: string, note: string, wanted: number): [string, Entry][] {
  const name = run.nameOf(subject);
  switch (subject[0]) {
    case 'h': {
      const others = run.data.hosts.flatMap((host) => (host.name === name ? [] : [host.name]));
      const isOff = /^(no power|engine)/.test(line);
      const isCut = line.startsWith('cut off');
      return [
        isOff ? ['Switch on', { fault: { restart: name } }] : ['Pull the plug', { fault: { crash: name } }],
        isCut ? ['Reconnect', { fault: { heal: [name, others] } }] : ['Disconnect', { fault: { cut: [name, others] } }],
        note
          ? ['Activate', { docker: `node update --availability active ${name}` }]
          : ['Drain', { docker: `node update --availability drain ${name}` }],
      ];
    }
    case 't':
      return [['Kill its container', { fault: { kill_task: name } }]];
    case 's':
      return [
        ['Scale up', { docker: `service scale ${name}=${wanted + 1}` }],
        ...(wanted > 0 ? [['Scale down', { docker: `service scale ${name}=${wanted - 1}` }] as [string, Entry]] : []),
        ['Replace all tasks', { docker: `service update --force ${name}` }],
        ['Remove', { docker: `service rm ${name}` }],
      ];
    default:
      return [];
  }
}

export function Actions({ run, subject }: { run: Run; subject: string }) {
  const number = Number(subject.slice(1));
  const state = useComputed(() => {
    const [, line = '', , note = ''] = (subject.startsWith('h') && valueAt(run.data.hosts[number]?.lines ?? [], now.value)) || [0];
    const [, wanted = 0] = (subject.startsWith('s') && valueAt(run.data.services[number]?.steps ?? [], now.value)) || [0];
    return [line, note, wanted].join('\n');
  }).value;
  if (!engine.value) return null;
  const [line = '', note = '', wanted = '0'] = state.split('\n');
  const all = actions(run, subject, line, note, Number(wanted));
  if (!all.length) return null;
  return (
    <p class="actions">
      {all.map(([label, entry]) => (
        <button key={label} disabled={busy.value} onClick={() => void add(entry)}>
          {label}
        </button>
      ))}
    </p>
  );
}
