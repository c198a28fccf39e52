/** The second half of a mission: the goal, its hints, and the result of its check. */
import { busy, typedLines } from '../engine';
import { saveScenario } from '../saving';
import { t } from '../words';
import { follow, linkTo } from './Course';
import type { Failure, Mission, Report } from './data';
import { Body, Paragraphs, Words } from './parts';
import { beginGoal, check, giveHint, isChecking, keyOf, lastAsked, report, resetGoal, show } from './play';
import { progressOf } from './progress';

function Seen({ failure }: { failure: Failure }) {
  return (
    <>
      <span class="soft">{failure.run}</span> <Words text={failure.seen} />
      {failure.output && <samp>{failure.output.trimEnd()}</samp>}
    </>
  );
}

function Checks({ open, result, hasNews }: { open: Mission; result: Report | null; hasNews: boolean }) {
  const first = result?.failures.findIndex(Boolean);
  return (
    <ul class="checks">
      {open.goal.checks.map((say, place) => {
        const failure = result?.failures[place];
        const [mark, key] = failure === undefined ? ['', 'mission-unchecked'] : failure ? ['fails', 'mission-holds-not'] : ['holds', 'mission-holds'];
        return (
          <li key={place} class={hasNews && place === first ? 'news' : ''}>
            <i class={`mark ${mark}`} role="img" aria-label={t(key)} />
            <div>
              <Words text={say} />
              {failure && (
                <p class="small">
                  <Seen failure={failure} />{' '}
                  <button class="link" onClick={() => void show(open, failure)}>
                    {t('mission-show')}
                  </button>
                </p>
              )}
            </div>
          </li>
        );
      })}
    </ul>
  );
}

function Reached({ open, result }: { open: Mission; result: Report }) {
  const { next, number } = open;
  return (
    <>
      <Body label={t('mission-goal')}>
        <p class="seen right" role="status">
          {t('mission-reached', { runs: open.goal.runs })}
        </p>
        <Checks open={open} result={result} hasNews={false} />
        {result.done && <Paragraphs texts={[result.done]} />}
        {number !== null && next === null && <p>{t('mission-course-done')}</p>}
      </Body>
      <div class="foot">
        <button onClick={() => void resetGoal(open)}>{t('mission-reset')}</button>
        <button onClick={() => void saveScenario()}>{t('mission-save')}</button>
        <a class="main" href={linkTo(next ?? '')} onClick={(event) => follow(event, next ?? '')}>
          {t(next === null ? 'mission-all' : 'mission-next')}
        </a>
      </div>
    </>
  );
}

export function Goal({ open }: { open: Mission }) {
  const result = report.value;
  const given = Math.min(progressOf(keyOf(open)).hints ?? 0, open.hints.length);
  const [last, remark] = [lastAsked.value, result?.doubt ?? result?.failed_command];
  if (result?.passed) return <Reached open={open} result={result} />;
  return (
    <>
      <Body label={t('mission-goal')} change={last === 'hint' ? given : result}>
        <Paragraphs texts={[open.goal.say]} />
        <Checks open={open} result={result} hasNews={last === 'check'} />
        <div role="status">
          {result?.refusal && <p class={last === 'check' ? 'seen wrong news' : 'seen wrong'}>{result.refusal}</p>}
          {result?.differences.map((difference) => (
            <p key={difference} class={last === 'check' && !result.failures.some(Boolean) ? 'seen wrong news' : 'seen wrong'}>
              <Words text={difference} />
            </p>
          ))}
          {remark && (
            <p class="hint">
              <Words text={remark} />
            </p>
          )}
          {result && <p class="unseen">{t('mission-not-reached')}</p>}
          {!result && !given && !typedLines().length && <p class="soft small">{t('mission-how', { runs: open.goal.runs })}</p>}
          {open.hints.slice(0, given).map((text, place) => (
            <p key={text} class={last === 'hint' && place + 1 === given ? 'hint news' : 'hint'}>
              <b>{t('mission-hint-number', { number: place + 1, count: open.hints.length })}</b> <Words text={text} />
            </p>
          ))}
        </div>
      </Body>
      <div class="foot">
        <button disabled={given >= open.hints.length} onClick={() => giveHint(open)}>
          {t('mission-hint')}
        </button>
        <button disabled={!typedLines().length} onClick={() => void resetGoal(open)}>
          {t('mission-reset')}
        </button>
        <button class="main" aria-disabled={isChecking.value || busy.value} onClick={() => void check(open)}>
          {t(isChecking.value ? 'mission-checking' : 'mission-check')}
        </button>
      </div>
    </>
  );
}

/** Stands beside the run in which a check failed. */
export function FailedRun({ open, failure }: { open: Mission; failure: Failure }) {
  const say = open.goal.checks[report.value?.failures.indexOf(failure) ?? -1];
  return (
    <>
      <Body label={t('mission-goal')}>
        <p class="soft">{t('mission-showing', { seed: String(failure.seed) })}</p>
        {say && (
          <p class="question">
            <Words text={say} />
          </p>
        )}
        <p class="seen wrong">
          <Seen failure={failure} />
        </p>
      </Body>
      <div class="foot">
        <button class="main" onClick={() => void beginGoal(open)}>
          {t('mission-back')}
        </button>
      </div>
    </>
  );
}
