/** The numbers above a drawing, and the bars of recoveries below it. */
import { t } from '../words';
import type { Caption } from './captions';
import { tenths } from './Figure';
import type { Phase } from './recovery';

const [REPLICAS_MIN, REPLICAS_MAX] = [1, 6];

export const captionText = (caption: Caption | undefined): string => (caption ? t(`essay-caption-${caption.key}`, caption.values) : '');

interface CountsProps {
  desired: number;
  /** Follows the desired number, such as a version. */
  suffix?: string;
  recorded?: number;
  actual: number;
  /** Lets the reader change the desired number. `run` is missing while that is not possible. */
  scale?: { run?: (replicas: number) => void };
}

export function Counts({ desired, suffix, recorded, actual, scale }: CountsProps) {
  const stepper = (sign: string, label: string, replicas: number) => {
    const run = replicas >= REPLICAS_MIN && replicas <= REPLICAS_MAX ? scale?.run : undefined;
    return (
      scale && (
        <button aria-label={label} title={label} aria-disabled={!run} onClick={() => run?.(replicas)}>
          {sign}
        </button>
      )
    );
  };
  return (
    <dl class="essay-counts">
      <div data-count="desired">
        <dt>{t('essay-row-wanted')}</dt>
        <dd>
          {stepper('−', t('essay-fewer'), desired - 1)}
          <b>{desired}</b>
          {stepper('+', t('essay-more'), desired + 1)}
          {suffix}
        </dd>
      </div>
      {recorded !== undefined && (
        <div data-count="recorded">
          <dt>{t('essay-row-recorded')}</dt>
          <dd>
            <b>{recorded}</b>
          </dd>
        </div>
      )}
      <div data-count="actual">
        <dt>{t('essay-row-real')}</dt>
        <dd>
          <b class={actual === desired ? '' : 'is-wrong'}>{actual}</b>
        </dd>
      </div>
    </dl>
  );
}

export interface Recovery {
  title: string;
  phases: Phase[];
  /** The bar shows what has happened until then. */
  time: number;
}

/** The phases that have begun, each with the time that it has taken so far. */
function spans({ phases, time }: Recovery): { name: string; span: number }[] {
  return phases.filter(({ from }) => from <= time).map(({ name, from, until }) => ({ name, span: Math.min(until, time) - from }));
}

const total = (parts: { span: number }[]): number => parts.reduce((sum, { span }) => sum + span, 0);
const seconds = (span: number): string => t('essay-clock', { seconds: tenths(span) });

/**
 * Recoveries as bars of one scale, which grow with the clock. The phases of the first one are named below them.
 * `shortestScale` is the least time for which the width stands.
 */
export function RecoveryBars({ recoveries, shortestScale }: { recoveries: Recovery[]; shortestScale: number }) {
  const bars = recoveries.map((recovery) => ({ title: recovery.title, parts: spans(recovery) })).filter(({ parts }) => parts.length);
  const scale = Math.max(shortestScale, ...bars.map(({ parts }) => total(parts)));
  const named = new Map<string, number>();
  for (const { name, span } of recoveries[0] ? spans(recoveries[0]) : []) named.set(name, (named.get(name) ?? 0) + span);
  return (
    <div class="essay-recovery">
      {bars.map(({ title, parts }, row) => (
        <p key={row}>
          <span>{title}</span>
          <span class="essay-bar">
            {parts.map(({ name, span }, place) => (
              <i key={place} class={`is-${name}`} style={{ width: `${(100 * span) / scale}%` }} />
            ))}
          </span>
          <b>{seconds(total(parts))}</b>
        </p>
      ))}
      <ul>
        {[...named].filter(([name]) => name !== 'missing').map(([name, span]) => (
          <li key={name} data-phase={name}>
            <i class={`is-${name}`} /> {t(`essay-spent-${name}`)} {seconds(span)}
          </li>
        ))}
      </ul>
    </div>
  );
}
