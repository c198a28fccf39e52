/** An area chart on the common time axis. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import uPlot from 'uplot';
import { dark, range } from './state';

export interface Series {
  /** The name of a colour of the page. */
  color: string;
  values: number[];
  /** A line instead of an area. */
  isLine?: boolean;
}

export function Chart({ times, series }: { times: number[]; series: Series[] }) {
  const place = useRef<HTMLDivElement>(null);
  const [from, to] = range.value;
  const isDark = dark.value;
  useLayoutEffect(() => {
    const target = place.current;
    if (!target) return;
    const styles = getComputedStyle(target);
    const most = Math.max(1, ...series.map((one) => one.values.reduce((max, value) => Math.max(max, value), 0)));
    const stepped = uPlot.paths.stepped?.({ align: 1 });
    const chart = new uPlot(
      {
        width: target.clientWidth,
        height: target.clientHeight,
        // Steps that are narrower than a pixel would be rounded away.
        pxAlign: times.length < target.clientWidth,
        padding: [1, 0, 0, 0],
        legend: { show: false },
        cursor: { show: false },
        axes: [{ show: false }, { show: false }],
        scales: { x: { time: false, range: [from, to] }, y: { range: [0, most] } },
        series: [
          {},
          ...series.map(({ color, isLine }): uPlot.Series => {
            const paint = styles.getPropertyValue(`--${color}`);
            return { ...(stepped && { paths: stepped }), points: { show: false }, width: isLine ? 1.5 : 0, ...(isLine ? { stroke: paint } : { fill: paint }) };
          }),
        ],
      },
      [times, ...series.map((one) => one.values)],
      target,
    );
    const resize = new ResizeObserver(() => chart.setSize({ width: target.clientWidth, height: target.clientHeight }));
    resize.observe(target);
    return () => {
      resize.disconnect();
      chart.destroy();
    };
  }, [times, series, from, to, isDark]);
  return <div class="chart" ref={place} aria-hidden="true" />;
}
