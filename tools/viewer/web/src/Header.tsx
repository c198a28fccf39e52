/** The head of the page: the scenario, the tabs of the views, and the tools. */
import { useSignal } from '@preact/signals';
import { Fragment } from 'preact';
import { useRef } from 'preact/hooks';
import { refused } from './address';
import type { PageData, RunData } from './data';
import { diagnosis, Diagnosis } from './Diagnosis';
import { draftOf, keepDraft } from './drafts';
import { anotherSeed, busy, EARLIER_PLAYGROUND, engine, hasFiles, isTrusted, library, load, PLAYGROUND, problem, resetTyped, resume, revise, scenario, session, speak, typedLines } from './engine';
import { left, placeOf } from './left';
import { hasReport } from './report';
import { Run } from './run';
import { saveScenario } from './saving';
import { dark, isStoryOpen, mission, other, turn, veil, view, views } from './state';
import { plain } from './terminal/input';
import { find, language, LANGUAGES, t, translated } from './words';

/** The data in a page: this one, or another report. */
export function dataIn(page: Document): PageData {
  return JSON.parse(page.getElementById('data')?.textContent ?? '""') as PageData;
}

/** The run of a large report. */
export async function inflated({ deflated }: { deflated: string }): Promise<RunData> {
  const bytes = Uint8Array.from(atob(deflated), (letter) => letter.charCodeAt(0));
  return (await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'))).json()) as RunData;
}

/** Another report to look at side by side. */
async function compare(file: File | undefined): Promise<void> {
  if (!file) return;
  try {
    const data = dataIn(new DOMParser().parseFromString(await file.text(), 'text/html')) as { run: RunData } | { deflated: string };
    other.value = { run: new Run('run' in data ? data.run : await inflated(data)), file: file.name };
    view.value = 'hosts';
  } catch {
    alert(t('page-not-a-report', { file: file.name }));
  }
}

/** The scenario as text, to change anything. */
function Editor() {
  const dialog = useRef<HTMLDialogElement>(null);
  const text = useSignal('');
  const { text: shown = '', label = '' } = scenario.value ?? {};
  const draftName = `scenario:${label}`;
  const edit = (next: string): void => {
    text.value = next;
    keepDraft(draftName, next, shown);
  };
  const start = async (): Promise<void> => {
    // The text has the seed and the lines of the session.
    if (!(await revise({ base: { text: text.value, label }, seed: undefined, typed: [] }))) return;
    keepDraft(draftName, undefined);
    dialog.current?.close();
  };
  const open = (): void => {
    [text.value, problem.value] = [draftOf(draftName) ?? shown, ''];
    dialog.current?.showModal();
  };
  return (
    <>
      <button onClick={open}>{t('page-scenario')}</button>
      <dialog ref={dialog} class="editor" aria-label={t('page-scenario')} onClose={() => (problem.value = '')}>
        <textarea aria-label={t('page-scenario-text')} spellcheck={false} value={text} onInput={(event) => edit(event.currentTarget.value)} />
        {problem.value && <pre class="harm">{problem.value}</pre>}
        <p class="actions">
          <button disabled={busy.value} onClick={() => void start()}>
            {t('page-run')}
          </button>
          <button onClick={() => void saveScenario(text.value)}>{t('page-save-file')}</button>
          {text.value !== shown && <button onClick={() => edit(shown)}>{t('page-editor-discard')}</button>}
          <button onClick={() => dialog.current?.close()}>{t('page-close')}</button>
        </p>
      </dialog>
    </>
  );
}

const KEYS: [string, string][] = [
  ['space', 'play'],
  ['← →', 'event'],
  ['shift ← →', 'second'],
  ['↑ ↓', 'roam'],
  ['f', 'failure'],
  ['home, end', 'ends'],
  ['+ −', 'speed'],
  ['z', 'zoom'],
  ['1 – 5', 'view'],
  ['t', 'terminal'],
  ['esc', 'escape'],
  ['d', 'theme'],
];

function Keys() {
  const dialog = useRef<HTMLDialogElement>(null);
  return (
    <>
      <button class="wide" onClick={() => dialog.current?.showModal()}>
        {t('page-keys')}
      </button>
      <dialog ref={dialog} aria-label={t('page-keys')}>
        <dl>
          {KEYS.map(([key, does]) => (
            <Fragment key={key}>
              <dt>{key}</dt>
              <dd>{t(`page-key-${does}`)}</dd>
            </Fragment>
          ))}
        </dl>
        <p class="actions">
          <button onClick={() => dialog.current?.close()}>{t('page-close')}</button>
        </p>
      </dialog>
    </>
  );
}

/** Says that the commands of a link run without the user's files, and lets the user read them and allow it. */
export function LinkNotice() {
  const dialog = useRef<HTMLDialogElement>(null);
  const foreign = refused.value ?? (isTrusted.value ? null : session.value);
  if (!hasFiles.value || !foreign || mission.value) return null;
  const allow = (): void => void load(foreign.base, { ...foreign, isTrusted: true }).then(() => dialog.current?.close());
  const parts = [...('text' in foreign.base ? [foreign.base.text] : []), ...foreign.typed.map((one) => one.script)];
  return (
    <div class="notice">
      {t('page-link-notice')} <button onClick={() => dialog.current?.showModal()}>{t('page-link-review')}</button>
      <dialog ref={dialog} class="editor" aria-label={t('page-link-review')}>
        <p>{t('page-link-warning')}</p>
        <textarea readOnly aria-label={t('page-scenario-text')} value={plain(parts.join('\n'))} />
        <p class="actions">
          <button onClick={allow}>{t('page-link-allow')}</button>
          <button onClick={() => dialog.current?.close()}>{t('page-close')}</button>
        </p>
      </dialog>
    </div>
  );
}

/** The name of the scenario, as a menu of the library if there is one. */
function Title({ name }: { name: string }) {
  const { scenarios = [], topics = [] } = library.value ?? {};
  if (!scenarios.length) return <h1>{name}</h1>;
  const base = session.value?.base;
  const chosen = base && 'name' in base && base.name !== EARLIER_PLAYGROUND ? base.name : '';
  const about = new Map(scenarios.map((one) => [one.name, one.about]));
  const texts = Object.entries(left.value).flatMap(([place, { session: kept, isOfMission }]) =>
    'text' in kept.base && !isOfMission && !(base && placeOf(base) === place) ? [{ place, label: kept.base.label }] : [],
  );
  const choose = async (place: string): Promise<void> => {
    mission.value = null;
    const kept = left.value[place];
    if (kept && (await resume(kept))) return;
    if (!kept || 'name' in kept.session.base) await load({ name: place });
  };
  return (
    <h1 class="choice">
      <span class="unseen">{name}</span>
      <select aria-label={t('page-scenario')} value={chosen} onChange={(event) => void choose(event.currentTarget.value)}>
        {!chosen && <option value="">{name}</option>}
        {texts.map(({ place, label }) => (
          <option key={place} value={place}>
            {label}
          </option>
        ))}
        <option value={PLAYGROUND}>{t('page-playground')}</option>
        {topics.map(({ title, scenarios }) => (
          <optgroup key={title} label={translated(`page-topic-${title.toLowerCase().replace(/\W+/g, '-')}`, title)}>
            {scenarios.map((one) => (
              <option key={one} value={one} title={find(`about-${one}`) ?? about.get(one)}>
                {one}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
    </h1>
  );
}

function Tabs() {
  const step = (event: KeyboardEvent): void => {
    const by = { ArrowRight: 1, ArrowLeft: views.value.length - 1 }[event.key];
    // After a click, the arrows go on moving the clock.
    if (!by || !(event.currentTarget as HTMLElement).dataset.keys) return;
    event.stopPropagation();
    view.value = views.value[(views.value.indexOf(view.value) + by) % views.value.length] ?? 'hosts';
    document.getElementById(`tab-${view.value}`)?.focus();
  };
  const note = ({ currentTarget, target }: FocusEvent): void => {
    (currentTarget as HTMLElement).dataset.keys = (target as HTMLElement).matches(':focus-visible') ? 'yes' : '';
  };
  return (
    <div class="tabs">
      <div role="tablist" aria-label={t('page-views')} onKeyDown={step} onFocusIn={note}>
        {views.value.map((one) => (
          <button
            key={one}
            id={`tab-${one}`}
            role="tab"
            aria-selected={view.value === one && !isStoryOpen.value}
            tabIndex={view.value === one ? 0 : -1}
            onClick={() => ([view.value, isStoryOpen.value, turn.value] = [one, false, 'view'])}
          >
            {t(`page-view-${one}`)}
          </button>
        ))}
      </div>
      <button class="phone" aria-pressed={isStoryOpen.value} onClick={() => ([isStoryOpen.value, turn.value] = [!isStoryOpen.value, 'view'])}>
        {t('page-view-story')}
      </button>
    </div>
  );
}

export function Header({ shown }: { shown: Run }) {
  const isOpen = useSignal(false);
  const { name, about } = shown.data.scenario;
  const base = session.value?.base;
  const known = base && 'name' in base ? base.name : '';
  const told = veil.value.about ? '' : known === PLAYGROUND ? t('page-playground-about') : (find(`about-${known}`) ?? about);
  const canChange = session.value !== null;
  const close = ({ currentTarget, relatedTarget }: FocusEvent): void => {
    if (!(currentTarget as HTMLElement).contains(relatedTarget as Node | null) && !document.querySelector('dialog[open], .more:hover')) isOpen.value = false;
  };
  return (
    <header>
      <Title name={name} />
      <p class="about" title={told}>
        {told}
      </p>
      <Tabs />
      <div class="tools" onFocusOut={close}>
        {hasReport && <a href="#">{t('page-report')}</a>}
        {diagnosis.value && <Diagnosis />}
        {library.value && (
          <button class="missions" aria-pressed={mission.value !== null} onClick={() => (mission.value = mission.value === null ? '' : null)}>
            {t('page-missions')}
          </button>
        )}
        {engine.value &&
          LANGUAGES.filter((tag) => tag !== language.value).map((tag) => (
            <button key={tag} lang={tag} onClick={() => speak(tag)}>
              {find('page-language', {}, tag) ?? tag}
            </button>
          ))}
        <button class="opener" aria-expanded={isOpen.value} onClick={() => (isOpen.value = !isOpen.value)}>
          {t('page-more')}
        </button>
        <div class={isOpen.value ? 'more open' : 'more'}>
          {canChange && !veil.value.about && <Editor />}
          {typedLines().length > 0 && !veil.value.about && (
            <button disabled={busy.value} title={t('page-afresh-about')} onClick={() => void resetTyped(0).then(() => (isOpen.value = false))}>
              {t('page-afresh')}
            </button>
          )}
          {canChange && (
            <button disabled={busy.value} onClick={() => void anotherSeed().then(() => ([view.value, isOpen.value] = ['hosts', false]))}>
              {t('page-another-seed')}
            </button>
          )}
          {other.value ? (
            <button onClick={() => (other.value = null)}>{t('page-one-run')}</button>
          ) : (
            <label class="file" title={t('page-compare-about')}>
              {t('page-compare')}
              <input type="file" accept=".html" onChange={(event) => void compare(event.currentTarget.files?.[0])} />
            </label>
          )}
          <Keys />
          <button onClick={() => (dark.value = !dark.value)}>{t(dark.value ? 'page-light' : 'page-dark')}</button>
        </div>
      </div>
    </header>
  );
}
