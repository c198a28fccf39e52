/** The picture of the cluster: hosts in their zones, each with its tasks. */
import { useComputed } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Phase } from './data';
import { type Run, type Shelf, stepAt } from './run';
import { now, pick, picked } from './state';

/** The style classes of the phases. */
export const LOOKS = ['waits', 'starts', 'runs', 'leaves', 'done', 'failed', 'lost', 'replaced', 'gone'] as const;
/** From so many hosts or tasks on, a host is a cell that is filled by the shares of its tasks. */
const HOSTS_MAX = 150;
const TASKS_MAX = 1_500;
/** The tasks without a host that are shown one by one. */
const UNASSIGNED_MAX = 12;

function Tiles({ run, shelf, limit = Infinity }: { run: Run; shelf: Shelf; limit?: number }) {
  const tiles = useComputed(() => shelf.at(now.value)).value;
  const selected = picked.value;
  const rooms = Math.max(0, Math.min(shelf.most, limit) - tiles.length);
  return (
    <div class="tiles">
      {tiles.slice(0, limit).map(({ task, phase }) => {
        const [name = '', service] = run.data.tasks[task] ?? [];
        const dot = name.lastIndexOf('.') + 1;
        const stem = name.slice(run.stack.length, dot);
        const isPicked = selected === `t${task}` || selected === `s${service ?? ''}`;
        const label = `${name} ${run.data.phases[phase]?.[1] ?? ''}`;
        return (
          <button
            key={task}
            class={`tile ${LOOKS[phase]}${isPicked ? ' picked' : ''}`}
            title={label}
            aria-label={label}
            onClick={(event) => {
              event.stopPropagation();
              pick(`t${task}`);
            }}
          >
            {run.data.services.length > 1 ? stem : <span>{stem}</span>}
            {name.slice(dot)}
          </button>
        );
      })}
      {tiles.length > limit && <span class="soft">and {tiles.length - limit} more</span>}
      {Array.from({ length: Math.min(rooms, 60) }, (_, room) => (
        <span key={-room - 1} class="tile room">
          <span>{run.data.services[0]?.name.slice(run.stack.length) ?? ''}.</span>1
        </span>
      ))}
    </div>
  );
}

function Host({ run, host }: { run: Run; host: number }) {
  const data = run.data.hosts[host];
  const shelf = run.shelves[host];
  const line = useComputed(() => stepAt(data?.lines ?? [], now.value)).value;
  if (!data || !shelf) return null;
  const [, text, concern, note] = data.lines[Math.max(0, line)] ?? [0, '', 0, ''];
  const isPicked = picked.value === `h${host}`;
  return (
    <div
      class={`host${data.manager ? ' manager' : ''}${concern ? ' off' : ''}${isPicked ? ' picked' : ''}`}
      title={data.name}
      onClick={() => pick(`h${host}`)}
    >
      <button class="name" aria-label={`${data.name}, ${text}`}>
        {data.name}
        {note && <small>{note}</small>}
      </button>
      <p class={concern > 1 ? 'harm' : 'soft'}>{text}</p>
      <Tiles run={run} shelf={shelf} />
    </div>
  );
}

/** A host in a large cluster: the shares of its tasks by phase. What is harmful is always seen. */
function Cell({ run, host }: { run: Run; host: number }) {
  const data = run.data.hosts[host];
  const shelf = run.shelves[host];
  const line = useComputed(() => stepAt(data?.lines ?? [], now.value)).value;
  const tiles = useComputed(() => shelf?.at(now.value) ?? []).value;
  if (!data || !shelf) return null;
  const [, text, concern] = data.lines[Math.max(0, line)] ?? [0, '', 0];
  const count = (...phases: Phase[]): number => tiles.filter((tile) => phases.includes(tile.phase)).length;
  const bad = count(Phase.Lost, Phase.Failed);
  const parts: [string, number][] = [
    ['harm', bad],
    ['old', count(Phase.Leaves, Phase.Starts)],
    ['run', count(Phase.Runs, Phase.Done)],
  ];
  const label = `${data.name}, ${text}: ${count(Phase.Runs)} running${bad ? `, ${bad} lost or failed` : ''}`;
  return (
    <button
      class={`cell${concern ? ' off' : ''}${picked.value === `h${host}` ? ' picked' : ''}`}
      title={label}
      aria-label={label}
      onClick={() => pick(`h${host}`)}
    >
      {parts.map(([look, tasks]) =>
        tasks ? <i key={look} style={{ background: `var(--${look})`, flexGrow: tasks / Math.max(1, shelf.most) }} /> : null,
      )}
    </button>
  );
}

function Zone({ run, name, hosts, notes, isLarge }: ZoneProps) {
  const note = useComputed(() => notes[stepAt(notes, now.value)]?.[1] ?? '').value;
  return (
    <section class="zone" style={{ '--width': Math.min(hosts.length, 3) }}>
      <h2>
        {name} <span class="harm">{note}</span>
      </h2>
      <div class={isLarge ? 'cells' : 'hosts'}>
        {hosts.map((host) => (isLarge ? <Cell key={host} run={run} host={host} /> : <Host key={host} run={run} host={host} />))}
      </div>
    </section>
  );
}

interface ZoneProps {
  run: Run;
  name: string;
  hosts: number[];
  notes: [number, string][];
  isLarge: boolean;
}

/** Zones are columns. Without zones, managers stand above workers. */
function groups(run: Run): Omit<ZoneProps, 'run' | 'isLarge'>[] {
  const { hosts, zones } = run.data;
  const all = hosts.map((_, host) => host);
  const chosen = (is: (host: number) => boolean): number[] => all.filter(is);
  const grouped =
    zones.length > 1
      ? zones.map(({ name, notes }, zone) => ({ name, notes, hosts: chosen((host) => hosts[host]?.zone === zone) }))
      : [
          { name: 'Managers', notes: [], hosts: chosen((host) => hosts[host]?.manager ?? false) },
          { name: 'Workers', notes: [], hosts: chosen((host) => !hosts[host]?.manager) },
        ];
  return grouped.filter((group) => group.hosts.length);
}

/** The legend: the phases that last long enough in this run to be visible. */
function Legend({ run }: { run: Run }) {
  const seen = new Set<Phase>();
  for (const [, , steps] of run.data.tasks) {
    for (const [place, [from, phase]] of (steps ?? []).entries()) {
      if ((steps?.[place + 1]?.[0] ?? run.end) - from > 100_000) seen.add(phase);
    }
  }
  seen.delete(Phase.Gone);
  return (
    <p class="key">
      {[...seen].sort().map((phase) => (
        <span key={phase}>
          <i class={LOOKS[phase]} />
          {run.data.phases[phase]?.[0]}
        </span>
      ))}
    </p>
  );
}

/** What may be missing in height: the space below the picture. */
const SPARE = 10;
/** From the first level on, the sizes that are tried. */
const LEVELS: [string, number[]][] = [
  ['', [1.25, 1.15, 1.05, 0.95, 0.88]],
  ['tight', [1, 0.9, 0.82]],
  ['tight short', [1, 0.9, 0.82, 0.75]],
  ['many', [1, 0.9]],
  ['many most', [1, 0.9]],
];

/** The whole cluster stays in view: first the picture shrinks a little, then it says less. */
function fit(map: HTMLElement): void {
  if (innerWidth <= 900) {
    const hosts = map.querySelectorAll('.host').length;
    map.className = `map ${hosts > 60 ? 'many most' : hosts > 24 ? 'many' : ''}`;
    map.style.fontSize = '';
    return;
  }
  if (map.querySelector('.cells')) {
    map.className = 'map';
    for (let size = 1.25; size > 0.4; size -= 0.05) {
      map.style.fontSize = `${size}rem`;
      if (map.scrollHeight <= map.clientHeight + 1) return;
    }
    return;
  }
  for (const [level, sizes] of LEVELS) {
    for (const size of sizes) {
      map.className = `map ${level}`;
      map.style.fontSize = `${size}rem`;
      if (map.scrollHeight <= map.clientHeight + SPARE && map.scrollWidth <= map.clientWidth + 1) return;
    }
  }
}

export function Cluster({ run, title }: { run: Run; title?: string }) {
  const map = useRef<HTMLElement>(null);
  const most = run.shelves.reduce((sum, shelf) => sum + shelf.most, 0);
  const isLarge = run.data.hosts.length > HOSTS_MAX || most > TASKS_MAX;
  useLayoutEffect(() => {
    const refit = (): void => {
      if (map.current) fit(map.current);
    };
    refit();
    addEventListener('resize', refit);
    return () => removeEventListener('resize', refit);
  }, [run, title]);
  const all = groups(run);
  const isZoned = run.data.zones.length > 1;
  return (
    <main class="map" ref={map} aria-label={title ?? 'Cluster'}>
      <div class={isZoned ? 'zones columns' : 'zones'} style={{ '--columns': Math.min(all.length, 5) }}>
        {all.map((group) => (
          <Zone key={group.name} run={run} isLarge={isLarge} {...group} />
        ))}
      </div>
      <div class="foot">
        <Legend run={run} />
        <Unassigned run={run} />
      </div>
    </main>
  );
}

/** Tasks without a host. Their room is always kept, so that nothing moves when some wait. */
function Unassigned({ run }: { run: Run }) {
  const tiles = useComputed(() => run.unassigned.at(now.value)).value;
  if (!run.unassigned.most) return null;
  return (
    <div class={`strip${tiles.length ? '' : ' room'}`}>
      <span>Pending</span>
      <Tiles run={run} shelf={run.unassigned} limit={UNASSIGNED_MAX} />
    </div>
  );
}
