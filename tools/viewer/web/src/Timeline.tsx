/** The time axis with its buttons, and below it the tracks: everything that lies on one vertical belongs together. */
import { useComputed } from '@preact/signals';
import { Fragment } from 'preact';
import { useMemo } from 'preact/hooks';
import { Chart, type Series } from './Chart';
import { LOOKS } from './Cluster';
import { Phase, type Steps } from './data';
import { byName, type Run, stepAt } from './run';
import { faster, hop, jump, now, percent, pick, picked, play, playing, range, seconds, shownCauses, speed, zoom } from './state';
import { Icon, Sign } from './symbols';

const UNITS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21600, 86400];
/** Services with more replicas than this are one area. */
const LANES_MAX = 24;
/** Microseconds for which the managers' list may differ from reality, as it does while a report is on its way. */
const REPORT_DELAY = 1e6;

function Buttons({ run }: { run: Run }) {
  const isZoomed = range.value[1] - range.value[0] < run.end;
  const what = /^[thsrc]/.test(picked.value) ? `change of ${run.nameOf(picked.value)}` : 'event';
  return (
    <div class="buttons">
      <button aria-label={`Previous ${what}`} title={`Previous ${what}`} onClick={() => hop(-1)}>
        <Icon of="before" />
      </button>
      <button aria-label={playing.value ? 'Pause' : 'Play'} onClick={() => play()}>
        <Icon of={playing.value ? 'pause' : 'play'} />
      </button>
      <button aria-label={`Next ${what}`} title={`Next ${what}`} onClick={() => hop(1)}>
        <Icon of="next" />
      </button>
      <button aria-label="Next failure" title="Next failure" class="harm" onClick={() => hop(1, 'failure')}>
        <Icon of="failure" />
      </button>
      <button aria-label={`Speed ${speed.value}`} title="Speed" onClick={() => faster(1)}>
        {speed.value}×
      </button>
      <button onClick={zoom}>{isZoomed ? 'All' : 'Zoom'}</button>
    </div>
  );
}

export function Axis({ run }: { run: Run }) {
  const [from, to] = range.value;
  const width = (to - from) / 1e6;
  const unit = UNITS.find((one) => width / one <= (innerWidth > 900 ? 12 : 6)) ?? 86400;
  const ticks: number[] = [];
  for (let tick = Math.ceil(from / 1e6 / unit - 1e-6); tick * unit <= to / 1e6 + 1e-6; tick++) ticks.push(tick * unit);
  const drag = (event: PointerEvent): void => {
    const box = (event.currentTarget as HTMLElement).getBoundingClientRect();
    jump(from + Math.max(0, Math.min(1, (event.clientX - box.left) / box.width)) * (to - from));
  };
  const shown = (time: number): boolean => time >= from && time <= to;
  return (
    <section class="axis" aria-label="Time">
      <Buttons run={run} />
      <div
        class="ruler"
        role="slider"
        tabIndex={0}
        aria-label="Time"
        aria-valuemin={0}
        aria-valuemax={run.end / 1e6}
        aria-valuenow={now.value / 1e6}
        aria-valuetext={seconds(now.value, 1)}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          drag(event);
        }}
        onPointerMove={(event) => {
          if (event.buttons) drag(event);
        }}
      >
        <i class="base" />
        {ticks.map((tick) => (
          <span key={tick} class={`tick${tick * 1e6 >= to ? ' end' : tick * 1e6 <= from ? ' begin' : ''}`} style={{ left: `${percent(tick * 1e6)}%` }}>
            {Number(tick.toFixed(1))}
          </span>
        ))}
        {run.story
          .filter((line) => ['command', 'fault', 'repair'].includes(line.symbol) && shown(line.time))
          .reverse()
          .map((line) => (
            <Sign key={line.id} of={line.symbol} at={percent(line.time)} />
          ))}
        {shownCauses.value.map((cause, place) => shown(cause.time) && <i key={`c${place}`} class="cause" style={{ left: `${percent(cause.time)}%` }} />)}
        <i class="head" style={{ left: `${percent(now.value)}%` }} />
      </div>
    </section>
  );
}

interface TrackProps {
  name: string;
  subject?: string;
  value: string;
  note: string;
  isBad: boolean;
  height: number;
  children: preact.ComponentChildren;
}

function Track({ name, subject, value, note, isBad, height, children }: TrackProps) {
  const title = (
    <>
      <b>{name}</b>
      <em>{value}</em>
      <small class={isBad ? 'harm' : 'soft'}>{note}</small>
    </>
  );
  const go = (event: MouseEvent): void => {
    const box = (event.currentTarget as HTMLElement).getBoundingClientRect();
    const [from, to] = range.value;
    jump(from + ((event.clientX - box.left) / box.width) * (to - from));
  };
  return (
    <div class="track">
      {subject ? (
        <button class="title" onClick={() => pick(subject)}>
          {title}
        </button>
      ) : (
        <div class="title">{title}</div>
      )}
      <div class="plot" style={{ height: `${height}px` }} onClick={go}>
        {children}
      </div>
    </div>
  );
}

function span(from: number, to: number): { left: string; width: string } {
  return { left: `${percent(from)}%`, width: `${percent(to) - percent(from)}%` };
}

/** Who leads, with the term. Orange where there is no leader. */
function Leader({ run }: { run: Run }) {
  const leaderships = useMemo(() => leaders(run), [run]);
  const current = useComputed(() => leaderships.findLast((one) => one.from <= now.value && (now.value < one.to || one.to === run.end))).value;
  const rows = Math.max(1, ...leaderships.map((one) => one.row + 1));
  const gaps: [number, number][] = [];
  let free = 0;
  for (const one of [...leaderships].sort((a, b) => a.from - b.from)) {
    if (one.from > free) gaps.push([free, one.from]);
    free = Math.max(free, one.to);
  }
  if (free < run.end) gaps.push([free, run.end]);
  return (
    <Track name="Leader" value={current?.name ?? 'none'} note={current ? `term ${current.term}` : 'no task is replaced'} isBad={!current} height={rows * 22}>
      {leaderships.map((one) => (
        <span key={`${one.name}${one.from}`} class="reign" style={{ ...span(Math.max(one.from, range.value[0]), one.to), top: `${one.row * 22}px` }}>
          {one.name}, term {one.term}
        </span>
      ))}
      {gaps.map(([from, to]) => (
        <i key={from} class="none" style={span(from, to)} />
      ))}
    </Track>
  );
}

interface Leadership {
  name: string;
  term: number;
  from: number;
  to: number;
  row: number;
}

function leaders(run: Run): Leadership[] {
  const leaderships: Leadership[] = [];
  for (const { name, lines } of run.data.hosts) {
    for (const [place, [from, , , , , , term]] of lines.entries()) {
      if (!term) continue;
      const to = lines[place + 1]?.[0] ?? run.end;
      const last = leaderships.at(-1);
      if (last?.name === name && last.to === from && last.term === term) last.to = to;
      else leaderships.push({ name, term, from, to, row: 0 });
    }
  }
  leaderships.sort((one, other) => one.from - other.from);
  const ends: number[] = [];
  for (const one of leaderships) {
    const free = ends.findIndex((end) => end <= one.from);
    one.row = free < 0 ? ends.length : free;
    ends[one.row] = one.to;
  }
  return leaderships;
}

const THICK: Partial<Record<Phase, number>> = { [Phase.Waits]: 1, [Phase.Starts]: 1, [Phase.Runs]: 4, [Phase.Leaves]: 4, [Phase.Done]: 2 };

/** A service: a line for each replica, or one area for many. */
function Service({ run, service }: { run: Run; service: number }) {
  const data = run.data.services[service];
  const lanes = useMemo(() => {
    const lanes = new Map<string, [number, Steps<[Phase, number]>][]>();
    for (const [task, [name, of, steps]] of run.data.tasks.entries()) {
      if (of === service && steps) lanes.set(name, [...(lanes.get(name) ?? []), [task, steps]]);
    }
    return [...lanes].sort((one, other) => byName(one[0], other[0]));
  }, [run, service]);
  const step = useComputed(() => stepAt(data?.steps ?? [], now.value)).value;
  if (!data) return null;
  const [, wanted = 0, , , runs = 0, leaves = 0, , , lost = 0] = data.steps[step] ?? [0];
  const up = runs + leaves;
  const note = `${wanted} desired`;
  const common = { name: data.name, subject: `s${service}`, value: `${up} running`, note, isBad: lost > 0 };
  if (lanes.length > LANES_MAX) {
    return (
      <Track {...common} height={64}>
        <Areas run={run} service={service} />
      </Track>
    );
  }
  const height = lanes.length > 12 ? 8 : 14;
  const selected = picked.value.startsWith('t') ? run.nameOf(picked.value) : '';
  return (
    <Track {...common} height={Math.max(1, lanes.length) * height}>
      {lanes.map(([name, tasks], lane) =>
        tasks.flatMap(([task, steps]) =>
          steps.map(([from, phase], place) => {
            const to = steps[place + 1]?.[0] ?? run.end;
            const isHidden = phase === Phase.Gone || phase === Phase.GivenUp || to < range.value[0] || from > range.value[1];
            if (isHidden) return null;
            const thick = THICK[phase] ?? height - 2;
            const faint = selected && name !== selected ? ' faint' : '';
            const top = `${lane * height + (height - thick) / 2}px`;
            return <i key={`${task} ${place}`} class={`${LOOKS[phase]}${faint}`} style={{ ...span(from, to), top, height: `${thick}px` }} />;
          }),
        ),
      )}
    </Track>
  );
}

const countAt = (steps: Steps<[number]>, time: number): number => steps[stepAt(steps, time)]?.[1] ?? 0;

/** The containers of a service that are alive, under the line of what the managers list. Only shown if the two differ. */
function Listed({ run, service }: { run: Run; service: number }) {
  const { name = '', alive = [], listed = [] } = run.data.services[service] ?? {};
  const chart = useMemo(() => {
    const times = [...new Set([...alive, ...listed].map(([time]) => time)).add(run.end)].sort((left, right) => left - right);
    const differs = times.some(
      (time, index) => countAt(alive, time) !== countAt(listed, time) && (times[index + 1] ?? time) - time >= REPORT_DELAY,
    );
    const series: Series[] = [
      { color: 'old', values: times.map((time) => countAt(alive, time)) },
      { color: 'run', values: times.map((time) => countAt(alive, time)), isLine: true },
      { color: 'harm', values: times.map((time) => countAt(listed, time)), isLine: true },
    ];
    return differs ? { times, series } : undefined;
  }, [run, service]);
  if (!chart) return null;
  const [aliveNow, listedNow] = [countAt(alive, now.value), countAt(listed, now.value)];
  return (
    <Track name={name} value={`${aliveNow} alive`} note={`${listedNow} listed as running`} isBad height={40}>
      <Chart height={40} times={chart.times} series={chart.series} />
    </Track>
  );
}

/** How many replicas there are of each kind, below the line of what is wanted. */
function Areas({ run, service }: { run: Run; service: number }) {
  const { times, series } = useMemo(() => {
    const steps = run.data.services[service]?.steps ?? [];
    const column = (sum: (step: number[]) => number): number[] => [...steps.map(sum), sum(steps.at(-1) ?? [])];
    const of = (step: number[], place: number): number => step[place] ?? 0;
    const running = (step: number[]): number => of(step, 4) + of(step, 6);
    const series: Series[] = [
      { color: 'harm', values: column((step) => running(step) + of(step, 5) + of(step, 7) + of(step, 8)) },
      { color: 'old', values: column((step) => running(step) + of(step, 5)) },
      { color: 'run', values: column(running) },
      { color: 'ink', values: column((step) => of(step, 1)), isLine: true },
    ];
    return { times: [...steps.map(([time]) => time), run.end], series };
  }, [run, service]);
  return <Chart height={64} times={times} series={series} />;
}

/** Requests per second, and those that failed. */
function Requests({ run, source }: { run: Run; source: number }) {
  const data = run.data.traffic[source];
  const second = useComputed(() => Math.floor(now.value / 1e6)).value;
  const charts = useMemo(() => {
    const seconds = data?.seconds ?? [];
    const times = seconds.flatMap(([begin = 0], place) => {
      const end = begin + 1;
      return seconds[place + 1]?.[0] === end ? [begin * 1e6] : [begin * 1e6, end * 1e6];
    });
    const values = (of: (second: number[]) => number): number[] =>
      seconds.flatMap((one, place) => (seconds[place + 1]?.[0] === (one[0] ?? 0) + 1 ? [of(one)] : [of(one), 0]));
    const lost = (one: number[]): number => one.slice(2).reduce((sum, count) => sum + count, 0);
    const series: Series[] = [
      { color: 'line', values: values((one) => one[1] ?? 0) },
      { color: 'harm', values: values(lost) },
    ];
    return { times, series };
  }, [data]);
  if (!data) return null;
  const numbers = data.seconds[stepAt(data.seconds as [number][], second)];
  const [begin, sent = 0, ...lost] = numbers ?? [];
  const isNow = begin === second;
  const causes = lost.flatMap((count, cause) => (count ? [`${count} ${data.causes[cause] ?? ''}`] : []));
  const note = isNow && causes.length ? causes.join(', ') : `requests to ${data.to}`;
  return (
    <Track name={data.name} subject={`r${source}`} value={isNow ? `${sent}/s` : ''} note={note} isBad={isNow && causes.length > 0} height={36}>
      <Chart height={36} times={charts.times} series={charts.series} />
    </Track>
  );
}

/** The present, and the causes of what is selected, as lines through all tracks. */
function Over() {
  const [from, to] = range.value;
  return (
    <div class="over">
      {shownCauses.value.map(
        (cause, place) => cause.time >= from && cause.time <= to && <i key={place} style={{ left: `${percent(cause.time)}%` }} />,
      )}
      <i class="head" style={{ left: `${percent(now.value)}%` }} />
    </div>
  );
}

export function Tracks({ run }: { run: Run }) {
  const { hosts, services, traffic } = run.data;
  // What deviates comes first.
  const trouble = (service: number): number => (services[service]?.steps.some((step) => (step[7] ?? 0) + (step[8] ?? 0) > 0) ? 0 : 1);
  const order = services.map((_, service) => service).sort((one, other) => trouble(one) - trouble(other));
  return (
    <section class="tracks" aria-label="Over time">
      <div>
        {hosts.filter((host) => host.manager).length > 1 && <Leader run={run} />}
        {order.map((service) => (
          <Fragment key={service}>
            <Service run={run} service={service} />
            <Listed run={run} service={service} />
          </Fragment>
        ))}
        {traffic.map((_, source) => (
          <Requests key={source} run={run} source={source} />
        ))}
        <Over />
      </div>
    </section>
  );
}
