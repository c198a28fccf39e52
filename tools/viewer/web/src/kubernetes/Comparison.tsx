/** The view `Kubernetes`: the metrics of both systems, what would change them, and what was assumed. */
import './kubernetes.css';
import { type Run, valueAt } from '../run';
import { seconds } from '../state';
import { find, t, translated } from '../words';
import { type KubernetesData, type Note, SYSTEMS } from './data';

/** A note names at most this many subjects. */
const SUBJECTS_MAX = 5;

export function comparedAt({ serving }: KubernetesData, time: number): string {
  const [swarm = '', kubernetes = ''] = serving.map((steps) => {
    const [, count = 0, all = 0] = valueAt(steps, time) ?? [];
    return t('page-also-of', { count, all });
  });
  return t('page-also-headline', { swarm, kubernetes });
}

export const dashed = (key: string): string => key.replaceAll('_', '-');

const shown = (value: string | null): string => find(`page-also-value-${dashed(value ?? 'not_simulated')}`) ?? value ?? '';

/** A line of a list, in which backticks enclose code. */
function Item({ text }: { text: string }) {
  return <li lang="en">{text.split('`').map((part, place) => (place % 2 ? <code key={place}>{part}</code> : part))}</li>;
}

function items(notes: Note[]) {
  return notes.map(({ text, subjects }) => {
    const more = subjects.length > SUBJECTS_MAX ? ` ${t('page-also-more', { count: subjects.length - SUBJECTS_MAX })}` : '';
    return <Item key={text} text={subjects.length ? `${text} (${subjects.slice(0, SUBJECTS_MAX).join(', ')}${more})` : text} />;
  });
}

function Metrics({ data }: { data: KubernetesData }) {
  const subjects = new Map<string, KubernetesData['metrics']>();
  for (const metric of data.metrics) subjects.set(metric[2], [...(subjects.get(metric[2]) ?? []), metric]);
  return (
    <table>
      <thead>
        <tr>
          <th>{t('page-also-whole-run')}</th>
          <th>{SYSTEMS.swarm}</th>
          <th>{SYSTEMS.kubernetes}</th>
        </tr>
      </thead>
      {[...subjects].map(([subject, metrics]) => (
        <tbody key={subject}>
          {metrics.map(([key, label, , swarm, kubernetes, nodes], place) => (
            <tr key={key} class={swarm === kubernetes ? 'soft' : ''}>
              <th scope="row" title={nodes && t('page-also-between', { first: nodes[0], last: nodes[1] })}>
                {place === 0 && <b>{subject}: </b>}
                {translated(`page-also-metric-${dashed(key)}`, label)}
              </th>
              <td>{shown(swarm)}</td>
              <td>{shown(kubernetes)}</td>
            </tr>
          ))}
        </tbody>
      ))}
    </table>
  );
}

export function Comparison({ run }: { run: Run }) {
  const data = run.data.kubernetes;
  if (!data) return null;
  return (
    <section class="comparison" tabIndex={0} aria-label={SYSTEMS.kubernetes}>
      {data.verdict && <p lang="en">{data.verdict}</p>}
      {data.withheld.map((text) => (
        <p key={text} class="harm" lang="en">
          {text}
        </p>
      ))}
      {data.warning && <p class="harm">{data.warning}</p>}
      <Metrics data={data} />
      <div>
        {data.trials.length > 0 && (
          <>
            <h2>{t('page-also-trials')}</h2>
            <ul>
              {data.trials.map((text) => (
                <Item key={text} text={text} />
              ))}
            </ul>
          </>
        )}
        <h2>
          {t('page-also-assumed')} <span class="soft">{data.version}</span>
        </h2>
        <ul class="soft">
          {items(data.assumed)}
          <li>{t('page-also-from-source')}</li>
        </ul>
        <h2>{t('page-also-not-translated')}</h2>
        <ul class="soft">{data.notTranslated.length ? items(data.notTranslated) : <li>{t('page-also-nothing')}</li>}</ul>
        {data.planned < run.end && <p class="soft">{t('page-also-continued', { planned: seconds(data.planned, 0), end: seconds(run.end, 0) })}</p>}
        {data.untold > 0 && <p class="soft">{t('page-also-untold', { count: data.untold })}</p>}
      </div>
    </section>
  );
}
