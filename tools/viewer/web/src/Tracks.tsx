/** The tracks below the time axis: everything that lies on one vertical belongs together. */
import { useComputed } from '@preact/signals';
import { Fragment } from 'preact';
import { useMemo } from 'preact/hooks';
import { Chart, type Series } from './Chart';
import { hueOf, LOOKS } from './Cluster';
import { endOfRow, Phase, type Steps } from './data';
import { kubernetesRows } from './kubernetes/tracks';
import { Latency } from './Latency';
import { roaming } from './roam';
import { byName, type Run, stepAt } from './run';
import { now, other, percent, picked, range, shownCauses, veil } from './state';
import { type Row, span, Track } from './Track';
import { language, t } from './words';

/** Services with more replicas than this are one area. */
const LANES_MAX = 24;
/** Microseconds for which the managers' list may differ from reality, as it does while a report is on its way. */
const REPORT_DELAY = 1e6;
/** With more tracks than this, what the managers list has no track of its own. */
const ROOMY_MAX = 4;

/** Who leads, with the term. Orange where none does. */
function Leader({ run }: { run: Run }) {
  const leaderships = useMemo(() => leaders(run), [run]);
  const current = useComputed(() => leaderships.findLast((one) => one.from <= now.value && (now.value < one.to || one.to === run.end))).value;
  const rows = Math.max(1, ...leaderships.map((one) => one.row + 1));
  const gaps: [number, number][] = [];
  let free = Math.min(...(run.data.outline?.roles ?? [[[0, 'manager']]]).map((roles) => roles.find(([, role]) => role === 'manager')?.[0] ?? run.end));
  for (const one of [...leaderships].sort((a, b) => a.from - b.from)) {
    if (one.from > free) gaps.push([free, one.from]);
    free = Math.max(free, one.to);
  }
  if (free < run.end) gaps.push([free, run.end]);
  return (
    <Track
      run={run}
      name={t('page-leader')}
      value={current?.name ?? t('page-no-leader')}
      note={current ? t('page-term', { term: current.term }) : t('page-no-leader-note')}
      isBad={!current}
      look={rows > 1 ? 'double' : 'flat'}
    >
      {leaderships.map((one) => (
        <span
          key={`${one.name}${one.from}`}
          class="reign"
          style={{ ...span(Math.max(one.from, range.value[0]), one.to), top: `${(one.row / rows) * 100}%`, height: `${100 / rows}%` }}
        >
          {t('page-reign', { name: one.name, term: one.term })}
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

/** The share of its lane that a task fills. */
const THICK: Partial<Record<Phase, number>> = { [Phase.Waits]: 0.1, [Phase.Starts]: 0.1, [Phase.Runs]: 0.45, [Phase.Leaves]: 0.45, [Phase.Done]: 0.2 };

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
  const value = t('page-running-of', { running: up, wanted });
  const name = data.name.slice(run.stack.length);
  const common = { run, name, subject: `s${service}`, value, note: run.imageOfService(service, now.peek()) ?? '', isBad: lost > 0, omitted: data.omitted, look: `service ${hueOf(service)}` };
  if (lanes.length > LANES_MAX) {
    return (
      <Track {...common}>
        <Areas run={run} service={service} />
      </Track>
    );
  }
  const height = 100 / Math.max(3, lanes.length);
  const margin = (100 - height * lanes.length) / 2;
  const selected = picked.value.startsWith('t') ? run.nameOf(picked.value) : '';
  return (
    <Track {...common}>
      {lanes.map(([name, tasks], lane) =>
        tasks.flatMap(([task, steps]) =>
          steps.map(([from, phase], place) => {
            const to = steps[place + 1]?.[0] ?? run.end;
            const isHidden = phase === Phase.Gone || phase === Phase.GivenUp || to < range.value[0] || from > range.value[1];
            if (isHidden) return null;
            const share = THICK[phase] ?? 1;
            // In a low track, what runs is still more than a hairline.
            const thick = share > 0.2 ? `max(${share * height}%, min(2px, ${0.6 * height}%))` : `${share * height}%`;
            const faint = selected && name !== selected ? ' faint' : '';
            const top = `calc(${margin + (lane + 0.5) * height}% - ${thick} / 2)`;
            return <i key={`${task} ${place}`} class={`${LOOKS[phase]}${faint}`} style={{ ...span(from, to), top, height: thick }} />;
          }),
        ),
      )}
    </Track>
  );
}

const countAt = (steps: Steps<[number]>, time: number): number => steps[stepAt(steps, time)]?.[1] ?? 0;

/** The times at which the containers of a service or the managers' list of them change; none if the two agree. */
function disagreement(run: Run, service: number): number[] | undefined {
  const { alive = [], listed = [] } = run.data.services[service] ?? {};
  const times = [...new Set([...alive, ...listed].map(([time]) => time)).add(run.end)].sort((left, right) => left - right);
  const differs = (time: number, index: number): boolean =>
    countAt(alive, time) !== countAt(listed, time) && (times[index + 1] ?? time) - time >= REPORT_DELAY;
  return times.some(differs) ? times : undefined;
}

/** The containers of a service that are alive, under the line of what the managers list. */
function Listed({ run, service, times }: { run: Run; service: number; times: number[] }) {
  const { name = '', alive = [], listed = [], omitted } = run.data.services[service] ?? {};
  const series = useMemo(
    (): Series[] => [
      { color: 'old', values: times.map((time) => countAt(alive, time)) },
      { color: 'harm', values: times.map((time) => countAt(listed, time)), isLine: true },
      { color: 'run', values: times.map((time) => countAt(alive, time)), isLine: true },
    ],
    [run, service],
  );
  const counts = { alive: countAt(alive, now.value), listed: countAt(listed, now.value) };
  return (
    <Track run={run} name={name.slice(run.stack.length)} value={t('page-alive', counts)} note={t('page-alive-note')} isBad={counts.alive !== counts.listed} omitted={omitted} look={`listed ${hueOf(service)}`}>
      <Chart times={times} series={series} />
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
  return <Chart times={times} series={series} />;
}

/** Requests per second, and those that failed. */
function Requests({ run, source }: { run: Run; source: number }) {
  const data = run.data.traffic[source];
  const second = useComputed(() => Math.floor(now.value / 1e6)).value;
  const charts = useMemo(() => {
    const seconds = data?.seconds ?? [];
    const endOf = (begin = 0): number => (data ? endOfRow(data, begin) : begin);
    const times = seconds.flatMap(([begin = 0], place) => {
      const end = endOf(begin);
      return seconds[place + 1]?.[0] === end ? [begin * 1e6] : [begin * 1e6, end * 1e6];
    });
    const values = (of: (second: number[]) => number): number[] =>
      seconds.flatMap((one, place) => (seconds[place + 1]?.[0] === endOf(one[0]) ? [of(one)] : [of(one), 0]));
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
  const isNow = begin !== undefined && second < endOfRow(data, begin);
  const causes = lost.flatMap((count, cause) => (count ? [t('page-lost-by', { count, cause: data.causes[cause] ?? '' })] : []));
  const failed = isNow ? lost.reduce((sum, count) => sum + count, 0) : 0;
  const note = failed ? causes.join(', ') : t('page-requests-to', { to: data.to });
  return (
    <Track run={run} name={data.name} subject={`r${source}`} value={isNow ? t('page-rate', { sent, failed }) : ''} note={note} isBad={failed > 0} omitted={data.omitted}>
      <Chart times={charts.times} series={charts.series} />
    </Track>
  );
}

/** The single requests of `curl`, each at the second in which it was sent. */
function Curls({ run }: { run: Run }) {
  const requests = useMemo(() => {
    const others = new Set(run.sources());
    return run.data.traffic.flatMap(({ seconds }, source) =>
      others.has(source) ? [] : seconds.map(([second = 0, , ...lost]) => ({ time: second * 1e6, isLost: lost.some(Boolean) })),
    );
  }, [run]);
  const sent = requests.filter((one) => one.time <= now.value);
  const failed = sent.filter((one) => one.isLost).length;
  return (
    <Track run={run} name="curl" value={t('page-curls', { sent: sent.length, failed })} note="" isBad={sent.at(-1)?.isLost ?? false} look="flat">
      {requests.map(({ time, isLost }, place) => (
        <i key={place} class={isLost ? 'dot lost' : 'dot'} style={{ left: `${percent(time)}%` }} />
      ))}
    </Track>
  );
}

/** Through all tracks: what is forgotten or hidden, the causes of what is selected, and the present. */
function Over({ run }: { run: Run }) {
  const [from, to] = range.value;
  const horizon = run.data.outline?.horizon ?? 0;
  const { future, before = 0 } = veil.value;
  return (
    <div class="over">
      {horizon > from && (
        <span class="forgotten" style={span(from, Math.min(to, horizon))}>
          {t('page-forgotten')}
        </span>
      )}
      {before > from && <span style={span(from, Math.min(to, before))} />}
      {future && <span style={span(Math.max(from, now.value), to)} />}
      {shownCauses.value.map(
        (cause, place) => cause.time >= from && cause.time <= to && <i key={place} style={{ left: `${percent(cause.time)}%` }} />,
      )}
      <i class="head" style={{ left: `${percent(now.value)}%` }} />
    </div>
  );
}

function rowsOf(run: Run, isRoomy: boolean): Row[] {
  const { hosts, services, traffic, outline } = run.data;
  const always = { from: 0, to: Infinity };
  const since = (sources: number[]): number => (veil.value.future ? Math.min(...sources.map((source) => (traffic[source]?.seconds[0]?.[0] ?? Infinity) * 1e6)) : 0);
  const sources = run.sources();
  const rows: Row[] = [];
  // Where room is short, a latency without a rise comes last.
  const last: Row[] = [];
  for (const source of sources) {
    const { name = '', latency } = traffic[source] ?? {};
    const life = { ...always, from: since([source]) };
    rows.push({ ...life, name: `r ${name}`, draw: () => <Requests run={run} source={source} /> });
    // The model of Kubernetes has no latency to put beside it.
    if (!latency || run.data.kubernetes) continue;
    (isRoomy || latency.slow.length ? rows : last).push({ ...life, name: `latency ${name}`, draw: () => <Latency run={run} name={name} data={latency} /> });
  }
  if (traffic.length > sources.length) rows.push({ ...always, name: 'curl', draw: () => <Curls run={run} /> });
  // What deviates comes first.
  const trouble = (service: number): number => (!veil.value.future && services[service]?.steps.some((step) => (step[7] ?? 0) + (step[8] ?? 0) > 0) ? 0 : 1);
  for (const service of services.map((_, service) => service).sort((one, other) => trouble(one) - trouble(other))) {
    const { name = '', steps = [] } = services[service] ?? {};
    const images = outline?.services[service]?.images ?? [];
    // A removed service keeps its track until its last task has gone.
    const life = { from: images[0]?.[0] ?? 0, to: images.at(-1)?.[1] === null ? Math.max(images.at(-1)?.[0] ?? 0, steps.at(-1)?.[0] ?? 0) : Infinity };
    rows.push({ ...life, name: `s ${name}`, draw: () => <Service run={run} service={service} /> });
    const times = isRoomy && !veil.value.future ? disagreement(run, service) : undefined;
    if (times) rows.push({ ...life, name: `listed ${name}`, draw: () => <Listed run={run} service={service} times={times} /> });
  }
  if (hosts.filter((host) => host.manager).length > 1) {
    rows.splice(leaders(run).length === 1 ? rows.length : 0, 0, { ...always, name: 'leader', draw: () => <Leader run={run} /> });
  }
  return [...rows, ...last];
}

export function Tracks({ run }: { run: Run }) {
  const beside = other.value?.run;
  const { rows, most } = useMemo(() => {
    const { kubernetes } = run.data;
    const isRoomy = !beside && !kubernetes && run.data.services.length + run.sources().length <= ROOMY_MAX;
    const rows = [...rowsOf(run, isRoomy), ...(beside ? rowsOf(beside, false) : kubernetes ? kubernetesRows(run, kubernetes) : [])];
    const firsts = new Map(rows.map((row, place) => [row.name, place] as const).reverse());
    if (beside || kubernetes) rows.sort((one, other) => (firsts.get(one.name) ?? 0) - (firsts.get(other.name) ?? 0));
    // The tracks keep room for the most that there ever are, so that nothing above them jumps.
    return { rows, most: Math.max(0, ...rows.map(({ from }) => rows.filter((row) => row.from <= from && from < row.to).length)) };
  }, [run, beside, veil.value, language.value]);
  return (
    <section class="tracks" aria-label={t('page-tracks')} style={{ '--tracks': most }} {...roaming}>
      <div>
        <Rows key={beside?.key} rows={rows} />
        <Over run={run} />
      </div>
    </section>
  );
}

function Rows({ rows }: { rows: Row[] }) {
  const time = now.value;
  const shown = rows.flatMap(({ from, to }, place) => (from <= time && time < to ? [place] : []));
  return useMemo(() => shown.map((place) => <Fragment key={`${place} ${rows[place]?.name ?? ''}`}>{rows[place]?.draw()}</Fragment>), [rows, shown.join()]);
}
