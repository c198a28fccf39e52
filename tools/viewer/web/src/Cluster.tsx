/** The picture of the cluster: hosts in their zones, each with its tasks. */
import { useComputed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { quoted } from './Actions';
import { Phase, type Role } from './data';
import { busy, engine } from './engine';
import { type } from './entering';
import { roaming } from './roam';
import { type Run, type Shelf, stepAt, type Tile } from './run';
import { now, pick, picked, veil } from './state';
import { t } from './words';

/** The style classes of the phases. */
export const LOOKS = ['waits', 'starts', 'runs', 'leaves', 'done', 'failed', 'lost', 'replaced', 'gone'] as const;
/** From so many hosts or tasks on, a host is a cell that is filled by the shares of its tasks. */
const HOSTS_MAX = 150;
const TASKS_MAX = 1_500;
/** The tasks without a host that are shown one by one. */
const UNASSIGNED_MAX = 12;

/** The colours that services take in turn. */
const HUES = 6;

/** The style class that gives the tasks of a service their colour. */
export const hueOf = (service: number | null | undefined): string => `hue${(service ?? 0) % HUES}`;

/** What tells the image of a task from the others that its service has had up to now: `:1.29`. Empty if there is only one. */
function versionOf(run: Run, task: number, time: number): string {
  const steps = run.data.outline?.services[run.data.tasks[task]?.[1] ?? -1]?.images ?? [];
  const images = [...new Set(steps.flatMap(([from, image]) => (image && from <= time ? [image] : [])))];
  if (images.length < 2) return '';
  const split = (image: string): string[] => image.replace(/.*\//, '').split(':');
  const [name = '', tag = 'latest'] = split(run.imageOfTask(task));
  return images.every((image) => split(image)[0] === name) ? `:${tag}` : split(run.imageOfTask(task)).join(':');
}

function stateOf(run: Run, { phase, isStopping }: Omit<Tile, 'task'>): string {
  return phase === Phase.Leaves ? t(isStopping ? 'page-is-stopping' : 'page-is-outdated') : (run.data.phases[phase]?.[1] ?? '');
}

function Tiles({ run, shelf, limit = Infinity, children }: { run: Run; shelf: Shelf; limit?: number; children?: ComponentChildren }) {
  const tiles = useComputed(() => shelf.at(now.value)).value;
  const selected = picked.value;
  const rooms = Math.max(0, Math.min(shelf.most, limit) - tiles.length);
  return (
    <div class="tiles">
      {tiles.slice(0, limit).map((tile) => {
        const { task, phase, isStopping } = tile;
        const [name = '', service] = run.data.tasks[task] ?? [];
        const dot = name.lastIndexOf('.') + 1;
        const stem = name.slice(run.stack.length, dot);
        const isPicked = selected === `t${task}` || selected === `s${service ?? ''}`;
        const label = t('page-task', { name, state: stateOf(run, tile) });
        return (
          <button
            key={task}
            class={`tile ${LOOKS[phase]} ${hueOf(service)}${isStopping ? ' stops' : ''}${isPicked ? ' picked' : ''}`}
            tabIndex={-1}
            title={`${label}\n${run.imageOfTask(task)}`}
            aria-label={label}
            data-version={versionOf(run, task, now.peek()) || undefined}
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
      {tiles.length > limit && <span class="soft">{t('page-and-more', { count: tiles.length - limit })}</span>}
      {children}
      {Array.from({ length: Math.min(rooms, 60) }, (_, room) => (
        <span key={-room - 1} class="tile room">
          <span>{run.data.services[0]?.name.slice(run.stack.length) ?? ''}.</span>1
        </span>
      ))}
    </div>
  );
}

/** The containers of a host that belong to no service, while they run. */
function Standalone({ run, host }: { run: Run; host: number }) {
  const own = useMemo(() => run.data.standalone?.filter(([place]) => place === host) ?? [], [run, host]);
  if (!own.length) return null;
  const names = own.filter(([, , from, to]) => from <= now.value && now.value < (to ?? Infinity)).map(([, name]) => name);
  return (
    <>
      {names.slice(0, UNASSIGNED_MAX).map((name) => (
        <span key={name} class="tile alone" title={t('page-standalone')}>
          {name}
        </span>
      ))}
      {names.length > UNASSIGNED_MAX && <span class="soft">{t('page-and-more', { count: names.length - UNASSIGNED_MAX })}</span>}
    </>
  );
}

function Host({ run, host }: { run: Run; host: number }) {
  const data = run.data.hosts[host];
  const shelf = run.shelves[host];
  const line = useComputed(() => stepAt(data?.lines ?? [], now.value)).value;
  const text = useComputed(() => run.stateOfHost(host, now.value)).value;
  if (!data || !shelf) return null;
  const [, , concern, note, , , term] = data.lines[Math.max(0, line)] ?? [0, '', 0, ''];
  const isPicked = picked.value === `h${host}`;
  return (
    <div
      class={`host${term ? ' leads' : ''}${concern ? ' off' : ''}${isPicked ? ' picked' : ''}`}
      title={data.name}
      onClick={() => pick(`h${host}`)}
    >
      <button class="name" tabIndex={-1} data-part aria-label={`${data.name}${note && ` ${note}`}, ${text}`}>
        <span>{data.name}</span> {note && <small>{note}</small>}
      </button>
      {term ? <small class="crown">{t('page-leads')}</small> : null}
      <p class={concern > 1 ? 'harm' : 'soft'}>{text}</p>
      <Tiles run={run} shelf={shelf}>
        <Standalone run={run} host={host} />
      </Tiles>
    </div>
  );
}

/** A host in a large cluster: the shares of its tasks by phase. What is harmful is always seen. */
function Cell({ run, host }: { run: Run; host: number }) {
  const data = run.data.hosts[host];
  const shelf = run.shelves[host];
  const line = useComputed(() => stepAt(data?.lines ?? [], now.value)).value;
  const text = useComputed(() => run.stateOfHost(host, now.value)).value;
  const tiles = useComputed(() => shelf?.at(now.value) ?? []).value;
  if (!data || !shelf) return null;
  const [, , concern, , , , term] = data.lines[Math.max(0, line)] ?? [0, '', 0];
  const count = (...phases: Phase[]): number => tiles.filter((tile) => phases.includes(tile.phase)).length;
  const bad = count(Phase.Lost, Phase.Failed);
  const parts: [string, number][] = [
    ['harm', bad],
    ['old', count(Phase.Leaves, Phase.Starts)],
    ['run', count(Phase.Runs, Phase.Done)],
  ];
  const label = t('page-cell', { name: data.name, state: text, running: count(Phase.Runs), bad });
  return (
    <button
      tabIndex={-1}
      data-part
      class={`cell${term ? ' leads' : ''}${concern ? ' off' : ''}${picked.value === `h${host}` ? ' picked' : ''}`}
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
  const note = useComputed(() => notes?.[stepAt(notes, now.value)]?.[1] ?? '').value;
  const line = `${note ? 'heal' : 'cut'} ${quoted(name)} all`;
  return (
    <section class="zone" style={{ '--width': Math.min(hosts.length, 3), '--hosts': hosts.length }}>
      <h2>
        {name} <span class="harm">{note}</span>
        {notes && engine.value && (
          <button tabIndex={-1} title={line} disabled={busy.value} onClick={() => void type(line, { waits: false })}>
            {t(note ? 'page-reconnect' : 'page-disconnect')}
          </button>
        )}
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
  /** What it cannot reach; null for hosts that are grouped by their role. */
  notes: [number, string][] | null;
  isLarge: boolean;
}

const ROLES: Role[] = ['manager', 'worker', 'none'];

/** Zones are columns. Without zones, hosts stand under the role that they have at this time. */
function groups(run: Run, time: number): Omit<ZoneProps, 'run' | 'isLarge'>[] {
  const { hosts, zones } = run.data;
  const all = hosts.map((_, host) => host);
  const grouped =
    zones.length > 1
      ? zones.map(({ name, notes }, zone) => ({ name, notes, hosts: all.filter((host) => hosts[host]?.zone === zone) }))
      : ROLES.map((role) => ({ name: t(`page-role-${role}`), notes: null, hosts: all.filter((host) => run.role(host, time) === role) }));
  return grouped.filter((group) => group.hosts.length);
}

/** The legend: the phases that last long enough in this run to be visible. */
function Legend({ run }: { run: Run }) {
  const firsts = useMemo(() => {
    const firsts = new Map<Phase, number>();
    for (const [, , steps] of run.data.tasks) {
      for (const [place, [from, phase]] of (steps ?? []).entries()) {
        if ((steps?.[place + 1]?.[0] ?? run.end) - from > 100_000) firsts.set(phase, Math.min(from, firsts.get(phase) ?? from));
      }
    }
    firsts.delete(Phase.Gone);
    return [...firsts].sort((one, other) => one[0] - other[0]);
  }, [run]);
  const isUpdated = run.data.tasks.some(([, , steps], task) =>
    steps?.some(([from, phase]) => phase === Phase.Leaves && (run.data.outline?.stops[task] ?? run.end) - from > 100_000),
  );
  const entry = (look: string, label = '') => (
    <span key={look}>
      <i class={look} />
      {label}
    </span>
  );
  return (
    <p class="key">
      {firsts
        .filter(([, from]) => !veil.value.future || from <= now.value)
        .flatMap(([phase]) =>
          phase === Phase.Leaves
            ? [isUpdated && entry('leaves', t('page-outdated')), entry('leaves stops', t('page-stopping'))]
            : [entry(LOOKS[phase], run.data.phases[phase]?.[0])],
        )}
      {run.data.standalone?.length ? entry('alone', t('page-standalone')) : null}
    </p>
  );
}

/** What may be missing in height, because of rounding. */
const SPARE = 1;
/** From the first level on, the sizes that are tried. */
const LEVELS: [string, number[]][] = [
  ['', [1.15, 1.05, 0.95, 0.88]],
  ['tight', [1, 0.9, 0.82]],
  ['tight short', [1, 0.9, 0.82, 0.75]],
  ['many', [1, 0.9]],
  ['many most', [1, 0.9, 0.8]],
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

/** The last result of `fit`, and what it depends on. Trying sizes takes longer than all else that a typed line causes. */
let fitted = { shape: '', className: 'map', fontSize: '' };

function refit(map: HTMLElement): void {
  const room = map.parentElement;
  const shape = `${room?.clientWidth ?? 0} ${room?.clientHeight ?? 0} ${map.textContent}`;
  if (shape === fitted.shape) {
    [map.className, map.style.fontSize] = [fitted.className, fitted.fontSize];
    return;
  }
  fit(map);
  fitted = { shape, className: map.className, fontSize: map.style.fontSize };
}

export function Cluster({ run, title }: { run: Run; title?: string }) {
  const map = useRef<HTMLDivElement>(null);
  const first = useRef(fitted).current;
  const most = run.shelves.reduce((sum, shelf) => sum + shelf.most, 0);
  const isLarge = run.data.hosts.length > HOSTS_MAX || most > TASKS_MAX;
  // The number of changes of role up to now.
  const changes = useComputed(() => run.data.outline?.roles.reduce((sum, roles) => sum + stepAt(roles, now.value), 0)).value;
  useLayoutEffect(() => {
    const place = map.current;
    if (!place?.parentElement) return;
    refit(place);
    const resize = new ResizeObserver(() => refit(place));
    resize.observe(place.parentElement);
    return () => resize.disconnect();
  }, [run, title, changes]);
  const all = groups(run, now.peek());
  const isZoned = run.data.zones.length > 1;
  return (
    <div class={first.className} style={{ fontSize: first.fontSize }} ref={map} role="group" aria-label={title ?? t('page-cluster')} {...roaming}>
      <div class={isZoned ? 'zones columns' : 'zones'} style={{ '--columns': Math.min(all.length, 5) }}>
        {all.map((group) => (
          <Zone key={group.name} run={run} isLarge={isLarge} {...group} />
        ))}
      </div>
      <div class="foot">
        <Legend run={run} />
        <Unassigned run={run} />
      </div>
    </div>
  );
}

/** Tasks without a host. Their room is always kept, so that nothing moves when some wait. */
function Unassigned({ run }: { run: Run }) {
  const tiles = useComputed(() => run.unassigned.at(now.value)).value;
  if (!run.unassigned.most) return null;
  return (
    <div class={`strip${tiles.length ? '' : ' room'}`}>
      <span>{t('page-pending')}</span>
      <Tiles run={run} shelf={run.unassigned} limit={UNASSIGNED_MAX} />
    </div>
  );
}
