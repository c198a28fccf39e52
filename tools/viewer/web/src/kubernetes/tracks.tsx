/** The tracks of Kubernetes. Each stands below the track of Swarm that has the same name. */
import { useComputed } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { Chart, type Series } from '../Chart';
import { hueOf } from '../Cluster';
import type { Steps } from '../data';
import { type Run, valueAt } from '../run';
import { now, range, seconds } from '../state';
import { type Row, span, Track } from '../Track';
import { t } from '../words';
import { dashed } from './Comparison';
import { type KubernetesData, type Pod, SYSTEMS, type Workload } from './data';

/** With more nodes in trouble, their number is drawn instead of a lane for each. */
const NODE_LANES_MAX = 3;
/** The look of a pod in each state, and the share of its lane that it fills. */
const LOOKS: Partial<Record<string, [string, number]>> = {
  pending: ['waits', 0.1],
  starting: ['starts', 0.1],
  serving: ['runs', 0.45],
  not_serving: ['leaves', 0.45],
};
/** The states in which a pod has ended. It then has no line, and leaves its lane to another. */
const ENDS = ['succeeded', 'failed', 'gone'];

const stateOf = (state: string): string => t(`page-also-state-${dashed(state)}`);
const tip = (what: string, state: string, from: number, to: number): string => t('page-also-span', { what, state, from: seconds(from, 1), to: seconds(to, 1) });

/** Pods have no slots: each takes the first lane that is free. */
function lanesOf(pods: Pod[]): number[] {
  const ends: number[] = [];
  return pods.map(([, , , , steps]) => {
    const born = steps[0]?.[0] ?? 0;
    const free = ends.findIndex((end) => end <= born);
    const lane = free < 0 ? ends.length : free;
    ends[lane] = steps.find(([, state]) => ENDS.includes(state))?.[0] ?? Infinity;
    return lane;
  });
}

function Pods({ pods, end }: { pods: Pod[]; end: number }) {
  const lanes = useMemo(() => lanesOf(pods), [pods]);
  const count = Math.max(0, ...lanes) + 1;
  const height = 100 / Math.max(3, count);
  return pods.flatMap(([name, node, image, deleted, steps], pod) =>
    steps.flatMap(([since, state], place) => {
      const until = steps[place + 1]?.[0] ?? end;
      const cut = Math.max(since, Math.min(until, deleted ?? until));
      const [look, share] = LOOKS[state] ?? (steps[place + 1]?.[1] === 'succeeded' ? ['done', 0.1] : ['lost', 0.8]);
      const what = `${node && state !== 'pending' ? t('page-also-pod', { name, node }) : name} (${image})`;
      const bar = (from: number, to: number, look: string, share: number, words: string) => {
        if (ENDS.includes(state) || from >= to || to < range.value[0] || from > range.value[1]) return null;
        const top = `${50 + ((lanes[pod] ?? 0) - count / 2 + (1 - share) / 2) * height}%`;
        return <i key={`${pod} ${from}`} class={look} title={tip(what, words, from, to)} style={{ ...span(from, to), top, height: `${share * height}%` }} />;
      };
      const words = ENDS.includes(state) ? '' : stateOf(state);
      return [bar(since, cut, look, share, words), bar(cut, until, 'terminating', 1, t('page-also-state-terminating', { state: words }))];
    }),
  );
}

/** Series that hold their last value until the end. */
function Areas({ steps, end, of }: { steps: Steps<number[]>; end: number; of: [string, (step: number[]) => number, boolean?][] }) {
  const { times, series } = useMemo(() => {
    const all = [...steps, [end, ...(steps.at(-1) ?? []).slice(1)]];
    return { times: all.map(([time = 0]) => time), series: of.map(([color, value, isLine]): Series => ({ color, values: all.map(value), isLine })) };
  }, [steps]);
  return <Chart times={times} series={series} />;
}

const sum =
  (...places: number[]) =>
  (step: number[]): number =>
    places.reduce((total, place) => total + (step[place] ?? 0), 0);

function Service({ run, workload: { name, isJob, counts, pods } }: { run: Run; workload: Workload }) {
  const [, serving = 0, wanted = 0, lacking = 0, terminating = 0, succeeded = 0] = useComputed(() => valueAt(counts, now.value)).value ?? [];
  const value = isJob ? t('page-also-succeeded', { count: succeeded }) : t('page-also-serving', { serving, wanted });
  const note = terminating ? t('page-also-terminating', { count: terminating }) : '';
  const look = `service pods ${hueOf(run.data.services.findIndex((service) => service.name === name))}`;
  return (
    <Track run={run} system={SYSTEMS.kubernetes} name={name.slice(run.stack.length)} value={value} note={note} isBad={!isJob && lacking > 0} look={look}>
      {pods ? (
        <Pods pods={pods} end={run.end} />
      ) : (
        <Areas steps={counts} end={run.end} of={isJob ? [['run', sum(5)]] : [['old', sum(1, 3, 4)], ['harm', sum(1, 3)], ['run', sum(1)], ['ink', sum(2), true]]} />
      )}
    </Track>
  );
}

/** The lost requests of a source, on the scale of those that it sends. */
function Requests({ run, name, lost }: { run: Run; name: string; lost: [number, number][] }) {
  const steps = useMemo(() => {
    const [failed, sent] = [new Map(lost), run.data.traffic.find((source) => source.name === name)?.seconds ?? []];
    const steps = new Map<number, [number, number]>();
    for (const [second = 0, count = 0] of sent) steps.set(second, [count, 0]).set(second + 1, [0, 0]);
    for (const [second, count] of failed) steps.set(second, [Math.max(count, steps.get(second)?.[0] ?? 0), count]).set(second + 1, steps.get(second + 1) ?? [0, 0]);
    return [...steps].sort(([one], [other]) => one - other).map(([second, counts]): [number, number, number] => [Math.min(second * 1e6, run.end), ...counts]);
  }, [run, lost]);
  const [, sent = 0, count = 0] = useComputed(() => valueAt(steps, now.value)).value ?? [];
  return (
    <Track run={run} system={SYSTEMS.kubernetes} name={name} value={sent ? t('page-also-failed', { count }) : ''} note="" isBad={count > 0}>
      <Areas steps={steps} end={run.end} of={[['line', sum(1)], ['harm', sum(2)]]} />
    </Track>
  );
}

/** The name of each node, and what its control plane finds wrong with it over time; empty if nothing. */
type Troubles = [string, Steps<[string]>][];

function Nodes({ run, system, nodes }: { run: Run; system: 'swarm' | 'kubernetes'; nodes: Troubles }) {
  const { lanes, counts } = useMemo(() => {
    const lanes = nodes.filter(([, steps]) => steps.some(([, words]) => words));
    const changes = lanes.flatMap(([, steps]) => steps.map(([time, words], place) => [time, Number(!!words) - Number(!!steps[place - 1]?.[1])] as const));
    let count = 0;
    return { lanes, counts: changes.sort(([one], [other]) => one - other).map(([time, by]): [number, number, number] => [time, (count += by), nodes.length]) };
  }, [nodes]);
  const count = useComputed(() => valueAt(counts, now.value)?.[1] ?? 0).value;
  const key = system === 'swarm' ? 'page-also-hosts' : 'page-also-nodes';
  const look = ['flat', 'flat', 'double', 'double'][lanes.length];
  return (
    <Track run={run} system={SYSTEMS[system]} name={t(key)} value={t(`${key}-out`, { count, all: nodes.length })} note="" isBad={count > 0} look={look}>
      {lanes.length > NODE_LANES_MAX ? (
        <Areas steps={counts} end={run.end} of={[['line', sum(2)], ['harm', sum(1)]]} />
      ) : (
        lanes.flatMap(([name, steps], lane) =>
          steps.map(([from, words], place) => {
            const to = steps[place + 1]?.[0] ?? run.end;
            if (!words || to <= range.value[0]) return null;
            const style = { ...span(Math.max(from, range.value[0]), to), top: `${(lane / lanes.length) * 100}%`, height: `${100 / lanes.length}%` };
            return (
              <span key={`${name} ${from}`} class="reign out" title={tip(name, words, from, to)} style={style}>
                {name}: {words}
              </span>
            );
          }),
        )
      )}
    </Track>
  );
}

/** The numbers of a job begin only with its first success. */
const since = ({ isJob, counts, pods }: Workload): number => (isJob ? pods?.[0]?.[4] : counts)?.[0]?.[0] ?? 0;

export function kubernetesRows(run: Run, data: KubernetesData): Row[] {
  const always = { from: 0, to: Infinity };
  const hosts: Troubles = run.data.loops.hosts.map((steps, host) => [
    run.nameOf(`h${host}`),
    steps.filter(([, , status], place) => status !== steps[place - 1]?.[2]).map(([time, , status]) => [time, status === 'DOWN' ? 'Down' : '']),
  ]);
  const nodes: Troubles = data.nodes.map(([name, steps]) => [name, steps.map(([time, state]) => [time, state === 'ready' || state === 'deleted' ? '' : stateOf(state)])]);
  const sources = new Set(run.sources().map((source) => run.nameOf(`r${source}`)));
  return [
    ...data.sources.filter(([name]) => sources.has(name)).map(([name, lost]) => ({ ...always, name: `r ${name}`, draw: () => <Requests run={run} name={name} lost={lost} /> })),
    ...data.services.map((workload) => ({ ...always, from: since(workload), name: `s ${workload.name}`, draw: () => <Service run={run} workload={workload} /> })),
    { ...always, name: 'nodes', draw: () => <Nodes run={run} system="swarm" nodes={hosts} /> },
    { ...always, name: 'nodes', draw: () => <Nodes run={run} system="kubernetes" nodes={nodes} /> },
  ];
}
