/** The first half of a mission: the prediction, the steps that show the answer, and the explanation. */
import { useComputed } from '@preact/signals';
import { busy } from '../engine';
import { type } from '../entering';
import { jump, now } from '../state';
import { t } from '../words';
import type { Mission, Step } from './data';
import { Body, Command, letter, Paragraphs, Words } from './parts';
import { beginGoal, entered, keyOf, stepNumber, stop } from './play';
import { note } from './progress';

export function Prediction({ open }: { open: Mission }) {
  return (
    <Body label={t('mission-predict')} change={open.name}>
      <Paragraphs texts={open.intro} />
      <p class="question">
        <Words text={open.question} />
      </p>
      <ul class="answers">
        {open.answers.map((text, place) => (
          <li key={text}>
            <button onClick={() => note(keyOf(open), { chosen: place, step: 0 })}>
              <b>{letter(place)}</b>{' '}
              <span>
                <Words text={text} />
              </span>
            </button>
          </li>
        ))}
      </ul>
    </Body>
  );
}

export function Steps({ open, step, chosen }: { open: Mission; step: Step; chosen: number }) {
  const number = stepNumber.value;
  const done = entered.value[number]?.length ?? 0;
  const next = step.commands[done];
  const isThere = useComputed(() => now.value >= stop.value).value;
  const isLast = number + 1 === open.steps.length;
  const isSeen = next === undefined && isThere;
  const run = (command: string): void => {
    if (busy.value) return;
    // The learner may have gone back in time, which would take the commands since then back.
    if (!isThere) jump(stop.value);
    void type(command, { waits: true });
  };
  const act = (): void => {
    if (next !== undefined) run(next);
    else if (isThere) note(keyOf(open), { step: number + 1 });
    else jump(stop.value);
  };
  return (
    <>
      <Body label={t('mission-try')} change={`${number} ${done} ${isSeen}`}>
        <p class="soft small">
          <Words text={t('mission-your-prediction', { answer: open.answers[chosen] ?? '' })} />
        </p>
        <Paragraphs texts={[step.say]} />
        <ul class="commands">
          {step.commands.map((command, place) => (
            <li key={place} class={place === done ? 'news' : ''}>
              <button class={place < done ? 'entered' : ''} disabled={place !== done} onClick={() => run(command)}>
                <Command text={command} />
              </button>
            </li>
          ))}
        </ul>
        {next !== undefined && number === 0 && <p class="soft small">{t('mission-click')}</p>}
        <div aria-live="polite">
          {isSeen && step.see && (
            <p class="seen news">
              <Words text={step.see} />
            </p>
          )}
        </div>
      </Body>
      <div class="foot">
        <span class="soft">{t('mission-step', { number: number + 1, count: open.steps.length })}</span>
        <button class={next === undefined && !isThere ? 'main skip' : 'main'} aria-disabled={busy.value} onClick={act}>
          {t(next !== undefined ? 'mission-run' : !isThere ? 'mission-skip-ahead' : isLast ? 'mission-to-why' : 'mission-next-step')}
        </button>
      </div>
    </>
  );
}

export function Explanation({ open, chosen }: { open: Mission; chosen: number }) {
  const [answer = '', own = ''] = [open.answers[open.right], open.answers[chosen]];
  const isRight = chosen === open.right;
  return (
    <>
      <Body label={t('mission-why')}>
        <p class={isRight ? 'seen right' : 'seen wrong'}>
          <Words text={isRight ? t('mission-right', { answer }) : t('mission-wrong', { answer, chosen: own })} />
        </p>
        <Paragraphs texts={open.explanation} />
      </Body>
      <div class="foot">
        <button class="main" onClick={() => void beginGoal(open)}>
          {t('mission-to-goal')}
        </button>
      </div>
    </>
  );
}
