/** One track: its title, and its plot on the common time axis. */
import type { ComponentChildren } from 'preact';
import type { Omitted } from './data';
import { SYSTEMS } from './kubernetes/data';
import type { Run } from './run';
import { jump, now, other, percent, pick, range, run as shownRun, titleOf } from './state';
import { t } from './words';

/** A track, and the span of time in which it is shown. Tracks of two runs stand together if they have the same name. */
export interface Row {
  name: string;
  from: number;
  to: number;
  draw: () => ComponentChildren;
}

interface TrackProps {
  run: Run;
  /** Whose track it is, in a comparison with Kubernetes. */
  system?: string;
  name: string;
  subject?: string;
  value: string;
  note: string;
  isBad: boolean;
  look?: string;
  omitted?: Omitted | undefined;
  children: ComponentChildren;
}

export function Track({ run, system = run.data.kubernetes && SYSTEMS.swarm, name, subject, value, note, isBad, look = '', omitted, children }: TrackProps) {
  const isOmitted = omitted?.some(([from, to]) => from <= now.value && now.value <= to);
  const owner = other.value ? titleOf(run) : system;
  const title = (
    <>
      <b>
        {name} {owner && <span>{owner}</span>}
      </b>
      <em class={isBad ? 'harm' : ''}>{isOmitted ? '' : value}</em>
      <small>{note}</small>
    </>
  );
  const go = (event: MouseEvent): void => {
    const box = (event.currentTarget as HTMLElement).getBoundingClientRect();
    const [from, to] = range.value;
    jump(from + ((event.clientX - box.left) / box.width) * (to - from));
  };
  return (
    <div class={`track ${look}`}>
      {subject && run.key === shownRun.value?.key ? (
        <button class="title" tabIndex={-1} title={note} onClick={() => pick(subject)}>
          {title}
        </button>
      ) : (
        <div class="title" title={note}>
          {title}
        </div>
      )}
      <div class="plot" onClick={go}>
        {children}
        {omitted?.map(([from, to]) => (
          <span key={from} class="forgotten" style={span(Math.max(from, range.value[0]), to)}>
            {t('page-repetitions')}
          </span>
        ))}
      </div>
    </div>
  );
}

/** How far a bar may reach beyond its plot, in percent. Browsers do not draw one that begins millions of pixels away. */
const OVERHANG = 10;

/** The place of a bar on the axis. */
export function span(from: number, to: number): { left: string; width: string } {
  const clamped = (time: number): number => Math.max(-OVERHANG, Math.min(100 + OVERHANG, percent(time)));
  return { left: `${clamped(from)}%`, width: `${clamped(to) - clamped(from)}%` };
}
