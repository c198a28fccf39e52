/** The track of a source's latency: its median as an area, below paler ones for p90 and p99. */
import { useComputed } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { Chart, type Series } from './Chart';
import type { LatencyData } from './data';
import { type Run, stepAt } from './run';
import { now } from './state';
import { Track } from './Track';
import { t } from './words';

/** The colours of p50, p90 and p99. */
const COLORS = ['run', 'old', 'line'];
/** The scale spans at least this factor, so that a steady latency looks low and flat. */
const SPAN_MIN = 100;

/** `74.2 ms` or `2.31 s`. */
function text(micros: number): string {
  const [value, unit] = micros < 1e6 ? [micros / 1e3, 'ms'] : [micros / 1e6, 's'];
  return `${Number(value.toPrecision(3))} ${unit}`;
}

/** The areas on a logarithmic scale that begins at half of the lowest median, the tallest first. */
function areas({ steps }: LatencyData): Series[] {
  const floor = steps.reduce((min, [, median = Infinity]) => Math.min(min, Math.max(1, median)), Infinity) / 2;
  const height = (micros = 0): number => Math.max(0, Math.log(micros / floor) / Math.log(SPAN_MIN));
  return COLORS.map((color, index) => ({ color, values: [...steps.map((step) => height(step[index + 1])), 0] })).reverse();
}

export function Latency({ run, name, data }: { run: Run; name: string; data: LatencyData }) {
  const chart = useMemo(() => ({ times: [...data.steps.map(([time]) => time), run.end], series: areas(data) }), [data, run.end]);
  const time = useComputed(() => Math.floor(now.value / 1e6) * 1e6).value;
  const [, ...percentiles] = data.steps[stepAt(data.steps, time)] ?? [0];
  const [p50 = '', p90 = '', p99] = percentiles.map(text);
  return (
    <Track
      run={run}
      name={t('page-latency', { name })}
      value={p99 ? `p99 ${p99}` : ''}
      note={p99 ? t('page-latency-note', { p50, p90 }) : t('page-latency-none')}
      isBad={data.slow.some(([from, to]) => from <= time && time < to)}
      look={data.slow.length ? 'latency' : 'latency steady'}
    >
      <Chart {...chart} />
    </Track>
  );
}
