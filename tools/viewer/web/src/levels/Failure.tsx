/** The smallest failure of a test, second by second. */
import { useSignal } from '@preact/signals';
import { Drawing } from '../essay/drawing/Drawing';
import { Button } from '../essay/Figure';
import { t } from '../words';
import type { Call, Failed, Step } from './data';
import { sceneOf, type SceneOptions } from './scene';

/** The arguments of a call, with a line for each node, container and entry of the memory. */
function written({ desired, observed, memory, now }: Call): string {
  const block = (lines: string[], [open, close]: string): string => (lines.length ? `${open}\n${lines.map((line) => `  ${line},\n`).join('')}${close}` : `${open}${close}`);
  const list = (items: object[]): string => block(items.map((item) => JSON.stringify(item)), '[]');
  const entries = Object.entries(memory).map(([key, value]) => `${JSON.stringify(key)}: ${JSON.stringify(value)}`);
  return [`desired = ${JSON.stringify(desired)}`, `observed.nodes = ${list(observed.nodes)}`, `observed.containers = ${list(observed.containers)}`, `memory = ${block(entries, '{}')}`, `now = ${now}`].join('\n');
}

function Counts({ step: { desired, call, nodes }, showsVersions }: { step: Step; showsVersions: boolean }) {
  const actual = nodes.flatMap(({ containers }) => containers).length;
  const counts: [string, string | number, boolean][] = [
    [t('essay-row-wanted'), showsVersions ? `${desired.replicas} × v${desired.version}` : desired.replicas, false],
    [t('level-page-observed'), call?.observed.containers.length ?? '–', false],
    [t('essay-row-real'), actual, actual !== desired.replicas],
  ];
  return (
    <dl class="essay-counts">
      {counts.map(([name, count, isWrong]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            <b class={isWrong ? 'is-wrong' : undefined}>{count}</b>
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Story({ step: { events, call, orders, log }, isResult }: { step: Step; isResult: boolean }) {
  const rows: [string, string[]][] = [
    [t('level-page-happened'), isResult ? [t('level-page-result'), ...events] : events],
    [t('level-page-ordered'), call && !orders.length ? [t('level-page-nothing')] : orders.map(({ words }) => words)],
  ];
  return (
    <dl class="level-story" aria-live="polite">
      {rows.filter(([, lines]) => lines.length).map(([name, lines]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{lines.map((line, place) => <div key={place}>{line}</div>)}</dd>
        </div>
      ))}
      {log.length > 0 && (
        <div>
          <dt>{t('level-page-logged')}</dt>
          <dd><pre>{log.join('\n')}</pre></dd>
        </div>
      )}
    </dl>
  );
}

/** What has gone wrong in each second. An order that is lost or late again is told only once. */
function troubleIn(steps: Step[]): string[][] {
  const told = new Set<string>();
  return steps.map(({ events, orders }) => {
    const lines = [...events];
    for (const { action, name, words, is_late_or_lost: isLateOrLost } of orders) {
      if (!isLateOrLost || told.has(`${action} ${name}`)) continue;
      told.add(`${action} ${name}`);
      lines.push(t('level-page-order', { order: words }));
    }
    return lines;
  });
}

/** All that has gone wrong up to the failure. Each line leads to its second. */
function Events({ steps, show }: { steps: Step[]; show: (index: number) => void }) {
  return (
    <ul class="level-events">
      {troubleIn(steps).map((lines, index) => lines.length > 0 && (
        <li key={index}>
          <button onClick={() => show(index)}>{t('essay-clock', { seconds: steps[index]?.now ?? 0 })}</button>
          <span>{lines.join(' ')}</span>
        </li>
      ))}
    </ul>
  );
}

export function FailureView({ failure: { steps, step: failed, loadingLog = [] }, options }: { failure: Failed; options: SceneOptions }) {
  const index = useSignal(failed);
  const step = steps[index.value];
  if (!step) return loadingLog.length ? <div class="level-log"><pre tabIndex={0}>{loadingLog.join('\n')}</pre></div> : null;
  const show = (next: number): void => void (index.value = next);
  const [isResult, clock] = [index.value > failed, t('essay-clock', { seconds: step.now })];
  return (
    <>
      <Events steps={steps.slice(0, failed + 1)} show={show} />
      <figure class="level-failure" aria-label={t('level-page-smallest')}>
        <div class="essay-actions level-player">
          <Button label={t('level-page-earlier')} isOff={index.value === 0} onClick={() => show(index.value - 1)} />
          <input type="range" aria-label={t('essay-time')} aria-valuetext={clock} max={steps.length - 1} value={index.value} onInput={(event) => show(event.currentTarget.valueAsNumber)} />
          <time class={index.value === failed ? 'harm' : undefined}>{clock}</time>
          <Button label={t('level-page-later')} isOff={index.value === steps.length - 1} onClick={() => show(index.value + 1)} />
        </div>
        <Counts step={step} showsVersions={options.showsVersions} />
        <Drawing scene={sceneOf(step, !step.call && !isResult, options)} label={t('essay-drawing')} controls={{}} />
        <p class="level-caption">{t('level-page-truth')}</p>
        <Story step={step} isResult={isResult} />
        {step.call && (
          <details>
            <summary>{t('level-page-arguments')}</summary>
            <pre tabIndex={0}>{written(step.call)}</pre>
          </details>
        )}
      </figure>
    </>
  );
}
