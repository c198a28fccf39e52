/** "Write the loop": the list of its levels, or one of them. */
import { useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { ask, inLanguage, problem } from '../engine';
import { EssayHeader } from '../essay/EssayHeader';
import { level, run } from '../state';
import { language, t } from '../words';
import type { Course } from './data';
import './levels.css';
import { LevelView } from './LevelView';
import { loadProgress, progress, saveProgress } from './progress';
import { linkTo } from './Success';

function List({ course }: { course: Course }) {
  const remark = useSignal('');
  const load = async (input: HTMLInputElement): Promise<void> => {
    const file = input.files?.[0];
    if (!file) return;
    const keptLevels = await loadProgress(file);
    input.value = '';
    if (!keptLevels) return void (remark.value = t('level-page-not-progress'));
    const numbers = course.levels.flatMap(({ name }, index) => (keptLevels.includes(name) ? [index + 1] : []));
    const aboutKept = numbers.length ? ` ${t('level-page-kept', { count: numbers.length, levels: numbers.join(', ') })}` : '';
    remark.value = t('level-page-loaded') + aboutKept;
  };
  return (
    <main>
      <h1 tabIndex={-1}>{t('level-course')}</h1>
      {(problem.value || level.value) && <p class="harm">{problem.value || t('level-page-unknown')}</p>}
      <p>{t('level-course-about')}</p>
      <ul class="level-list">
        {course.levels.map(({ name, texts }, index) => (
          <li key={name}>
            <a href={linkTo(name)}>{t('level-heading', { number: index + 1, title: texts.title })}</a>
            {progress.value[name]?.passed !== undefined && <small>✓ {t('level-page-passed')}</small>}
          </li>
        ))}
      </ul>
      <p class="essay-actions">
        <button onClick={saveProgress}>{t('level-page-save')}</button>
        <label class="level-file">
          {t('level-page-load')}
          <input class="unseen" type="file" accept=".json" onChange={(event) => void load(event.currentTarget)} />
        </label>
      </p>
      <p role="status">{remark}</p>
    </main>
  );
}

export function Levels() {
  const [course, frame] = [useSignal<Course | null>(null), useRef<HTMLDivElement>(null)];
  useEffect(() => {
    const wanted = language.value;
    void ask<Course>({ ask: 'levels', ...inLanguage() }).then((answer) => wanted === language.value && (course.value = answer));
  }, [language.value]);
  const index = course.value?.levels.findIndex(({ name }) => name === level.value) ?? -1;
  const shown = course.value?.levels[index];
  useEffect(() => {
    document.title = `${shown?.texts.title ?? t('level-course')} · swarm-sim`;
    return () => void (document.title = `${run.peek()?.data.scenario.name ?? ''} · swarm-sim`);
  }, [shown, language.value]);
  // The link that has led here is gone, so the keyboard goes on from the heading.
  useEffect(() => {
    scrollTo(0, 0);
    frame.current?.querySelector('h1')?.focus({ preventScroll: true });
  }, [shown?.name]);
  return (
    <div class={shown ? 'essay levels is-wide' : 'essay levels'} ref={frame}>
      <EssayHeader />
      {!course.value && <main class="essay-loading">{problem.value || t('essay-loading')}</main>}
      {course.value && (shown ? <LevelView key={shown.name} course={course.value} level={shown} index={index} /> : <List course={course.value} />)}
    </div>
  );
}
