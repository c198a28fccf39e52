/** The time axis with its buttons. */
import type { Run } from './run';
import { DAY, faster, hop, isSeen, jump, now, percent, picked, play, playing, range, seconds, shownCauses, speed, timeOfDay, zoom } from './state';
import { Icon, Sign } from './symbols';
import { t } from './words';

const UNITS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21600, ...[1, 2, 5, 10, 30, 60, 100, 365, 3650].map((days) => days * 86400)];

/** The label of a tick: its seconds or, beyond the first day, its day or its time of day. */
function tickLabel(tick: number, unit: number, to: number): string {
  if (to <= DAY) return String(Number(tick.toFixed(1)));
  const time = Math.round(tick * 1e6);
  if (time % DAY === 0) return `${time / DAY}d`;
  return timeOfDay(time).slice(unit < 1 ? 3 : 0, unit < 1 ? 10 : unit < 60 ? 8 : 5);
}

function Buttons({ run }: { run: Run }) {
  const isZoomed = range.value[1] - range.value[0] < run.end;
  const name = /^[thsrc]/.test(picked.value) ? run.nameOf(picked.value) : '';
  const [before, next] = ['previous', 'next'].map((way) => (name ? t(`page-${way}-change`, { name }) : t(`page-${way}-event`)));
  const button = (label: string | undefined, icon: Parameters<typeof Icon>[0]['of'], act: () => void, look = '') => (
    <button aria-label={label} title={label} class={look} onClick={act}>
      <Icon of={icon} />
    </button>
  );
  return (
    <div class="buttons">
      {button(before, 'before', () => hop(-1))}
      {button(t(playing.value ? 'page-pause' : 'page-play'), playing.value ? 'pause' : 'play', () => play())}
      {button(next, 'next', () => hop(1))}
      {button(t('page-next-failure'), 'failure', () => hop(1, 'failure'), 'harm')}
      <button aria-label={t('page-speed', { speed: speed.value })} onClick={() => faster(1)}>
        {speed.value}×
      </button>
      <button onClick={zoom}>{t(isZoomed ? 'page-zoom-out' : 'page-zoom')}</button>
    </div>
  );
}

export function Axis({ run }: { run: Run }) {
  const [from, to] = range.value;
  const width = (to - from) / 1e6;
  const unit = UNITS.find((one) => width / one <= (innerWidth > 900 ? 12 : 6)) ?? width;
  const ticks: number[] = [];
  for (let tick = Math.ceil(from / 1e6 / unit - 1e-6); tick * unit <= to / 1e6 + 1e-6; tick++) ticks.push(tick * unit);
  const drag = (event: PointerEvent): void => {
    const box = (event.currentTarget as HTMLElement).getBoundingClientRect();
    jump(from + Math.max(0, Math.min(1, (event.clientX - box.left) / box.width)) * (to - from));
  };
  const shown = (time: number): boolean => time >= from && time <= to && isSeen(time);
  return (
    <section class="axis" aria-label={t('page-time')}>
      <Buttons run={run} />
      <div
        class="ruler"
        role="slider"
        tabIndex={0}
        aria-label={t('page-time')}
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
            {tickLabel(tick, unit, to)}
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
