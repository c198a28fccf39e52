/** One level: its task, the editor, the result of the last test, and its hints. */
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { linkToLevel } from '../address';
import { downloadFile } from '../download';
import { problem } from '../engine';
import { Button } from '../essay/Figure';
import { Paragraphs, Words } from '../missions/parts';
import { linkedCode } from '../state';
import { language, t } from '../words';
import { CodeEditor } from './CodeEditor';
import type { Batch, Course, Level, Verdict } from './data';
import { FailureView } from './Failure';
import { note, progress } from './progress';
import { Success } from './Success';
import { testCode } from './test';

/** The first levels in which a node can be given up, and in which there are versions, from 0. */
const [FIRST_WITH_SILENCE, FIRST_WITH_VERSIONS] = [4, 6];

/** The learner's latest code of an earlier level, or else the starter. */
function firstCode({ levels, starter }: Course, index: number): string {
  const earlier = levels.slice(0, index).map(({ name }) => progress.value[name]?.passed ?? progress.value[name]?.code);
  return earlier.findLast((code) => code !== undefined) ?? starter;
}

function Task({ level: { texts }, number }: { level: Level; number: number }) {
  return (
    <section class="level-task">
      <h1 tabIndex={-1}>{t('level-heading', { number, title: texts.title })}</h1>
      <Paragraphs texts={texts.intro} />
      <h2>{t('level-rules')}</h2>
      <ul class="level-rules">{texts.rules.map((rule) => <li key={rule}>{rule}</li>)}</ul>
      <h2>{t('level-reference')}</h2>
      <dl class="level-reference">
        {texts.reference.map(([code, meaning]) => (
          <div key={code}>
            <dt><code>{code}</code></dt>
            <dd><Words text={meaning} /></dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

function Hints({ level: { name, texts, solution } }: { level: Level }) {
  const given = progress.value[name]?.hints ?? 0;
  const count = texts.hints.length;
  const section = useRef<HTMLElement>(null);
  const showNext = (): void => {
    note(name, { hints: given + 1 });
    requestAnimationFrame(() => section.current?.scrollIntoView({ block: 'nearest' }));
  };
  return (
    <section class="level-hints" ref={section}>
      <div aria-live="polite">
        {texts.hints.slice(0, given).map((hint, place) => (
          <p key={place}>
            <b>{t('level-hint', { number: place + 1, count })}</b> <Words text={hint} />
          </p>
        ))}
        {given > count && <pre tabIndex={0}>{solution}</pre>}
      </div>
      <p class="essay-actions">
        <Button label={t(given < count ? 'level-page-hint' : 'level-page-solution')} isOff={given > count} onClick={showNext} />
      </p>
    </section>
  );
}

/** Shows the code that a link has brought. It replaces the reader's own only on request. */
function LinkedCode({ code, take }: { code: string; take: (code: string) => void }) {
  const answer = (isTaken: boolean): void => {
    if (isTaken) take(code);
    linkedCode.value = null;
  };
  return (
    <div class="level-linked" role="group" aria-label={t('level-page-linked')}>
      <p>{t('level-page-linked')}</p>
      <pre tabIndex={0}>{code}</pre>
      <p class="essay-actions">
        <Button label={t('level-page-take-linked')} onClick={() => answer(true)} />
        <Button label={t('level-page-drop-linked')} onClick={() => answer(false)} />
      </p>
    </div>
  );
}

interface ToolsProps {
  course: Course;
  index: number;
  code: string;
  /** Replaces the code, with the first one of the level if there is none. */
  replace: (code: string | undefined) => void;
}

function Tools({ course, index, code, replace }: ToolsProps) {
  const [name, previous] = [course.levels[index]?.name ?? '', course.levels[index - 1]];
  const replaced = progress.value[name]?.replaced;
  const remark = useSignal('');
  const share = async (): Promise<void> => {
    const link = await linkToLevel(name, code);
    if (link === null) return void (remark.value = t('level-page-too-long'));
    const address = new URL(link, location.href).href;
    try {
      await navigator.clipboard.writeText(address);
      remark.value = t('level-page-copied');
    } catch {
      // A page without HTTPS has no clipboard.
      remark.value = address;
    }
  };
  return (
    <>
      <p class="essay-tools">
        <button onClick={() => downloadFile(`${name}.js`, course.header + code + course.footer)}>{t('level-page-download')}</button>
        <button onClick={() => void share()}>{t('level-page-share')}</button>
        <button onClick={() => replace(undefined)}>{t('level-page-reset')}</button>
        {previous && progress.value[previous.name]?.passed === undefined && <button onClick={() => replace(previous.solution)}>{t('level-page-from-solution', { number: index })}</button>}
        {replaced !== undefined && replaced !== code && <button onClick={() => replace(replaced)}>{t('level-page-bring-back')}</button>}
      </p>
      <p class="level-caption level-remark" role="status">{remark}</p>
    </>
  );
}

function Progress({ batch: { passed, cases } }: { batch: Batch }) {
  const label = passed === null ? t('level-page-shrinking') : t('level-page-searching', { done: passed, cases });
  return (
    <label class="level-progress">
      <progress max={cases} value={passed ?? cases} /> {label}
    </label>
  );
}

export function LevelView({ course, level, index }: { course: Course; level: Level; index: number }) {
  const [batch, result] = [useSignal<Batch | null>(null), useSignal<{ verdict: Verdict; code: string } | null>(null)];
  const [isTesting, isShown, resultPlace] = [useSignal(false), useRef(true), useRef<HTMLElement>(null)];
  const codeNow = (): string => progress.value[level.name]?.code ?? firstCode(course, index);
  const code = codeNow();
  const setCode = (next: string): void => {
    if (next !== codeNow()) note(level.name, { code: next });
  };
  const replace = (next: string | undefined): void => {
    // Code that can be had again at any time does not push the learner's own out.
    const isOwn = ![firstCode(course, index), course.levels[index - 1]?.solution, next].includes(codeNow());
    note(level.name, { code: next, ...(isOwn && { replaced: codeNow() }) });
    result.value = null;
  };
  useEffect(() => () => void (isShown.current = false), []);
  useEffect(() => {
    if (result.value) resultPlace.current?.scrollIntoView({ block: 'start' });
  }, [result.value]);

  const test = async (): Promise<void> => {
    if (isTesting.value) return;
    const tested = codeNow();
    [isTesting.value, problem.value] = [true, ''];
    const verdict = await testCode(course, level.name, tested, (next) => {
      batch.value = next;
      return isShown.current;
    });
    [isTesting.value, batch.value, result.value] = [false, null, verdict && { verdict, code: tested }];
    if (verdict?.passed) note(level.name, { passed: tested });
  };

  // A verdict is in the language in which it was asked for.
  useEffect(() => {
    if (result.value?.code === codeNow()) void test();
    else result.value = null;
  }, [language.value]);

  // A failure helps while the code is edited, but a pass would be taken for one of the new code.
  const verdict = result.value?.verdict.passed && result.value.code !== code ? undefined : result.value?.verdict;
  const wrongLine = verdict && !verdict.passed && result.value?.code === code ? verdict.line : null;
  const options = { silence: index >= FIRST_WITH_SILENCE ? course.silence : null, showsVersions: index >= FIRST_WITH_VERSIONS };
  return (
    <main class="level" aria-busy={isTesting.value}>
      <Task level={level} number={index + 1} />
      <section class="level-work">
        {linkedCode.value !== null && <LinkedCode code={linkedCode.value} take={replace} />}
        <h2>{t('level-page-code')}</h2>
        <CodeEditor code={code} wrongLine={wrongLine} onChange={setCode} onTest={() => void test()} />
        <div class="essay-actions">
          <Button label={t('level-page-test')} isMain isOff={isTesting.value} onClick={test} />
          {batch.value && <Progress batch={batch.value} />}
          <span id="level-keys" class="level-caption" hidden={batch.value !== null}>{t('level-page-keys')}</span>
        </div>
        <Tools course={course} index={index} code={code} replace={replace} />
      </section>
      <section class={isTesting.value ? 'level-result is-stale' : 'level-result'} ref={resultPlace}>
        <div role="status">
          {problem.value && <p class="level-verdict is-failed">{problem.value}</p>}
          {verdict && (
            <p class={verdict.passed ? 'level-verdict is-passed' : 'level-verdict is-failed'}>
              {!verdict.passed && <b>{t('level-failed')} </b>}
              <Words text={verdict.summary} /> {!verdict.passed && verdict.remark && <Words text={verdict.remark} />}
            </p>
          )}
        </div>
        {verdict?.passed === true && <Success verdict={verdict} level={level} next={course.levels[index + 1]} />}
        {verdict?.passed === false && <FailureView key={result.value} failure={verdict} options={options} />}
      </section>
      {!verdict?.passed && <Hints level={level} />}
    </main>
  );
}
