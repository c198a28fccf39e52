/** The page: one cluster and one clock in five views, with the story beside them and a terminal below. */
import 'uplot/dist/uPlot.min.css';
import './style.css';
import { render } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { followAddress } from './address';
import { Cluster } from './Cluster';
import type { PageData } from './data';
import { diagnosis } from './Diagnosis';
import { shareProgress } from './sharedProgress';
import { accept, engine, follow, grammar, hasFiles, inWorker, isGone, isServed, loadLibrary, overHttp, PLAYGROUND, problem, session } from './engine';
import { Essay } from './essay/Essay';
import { EssayLink } from './essay/EssayLink';
import { FileEditor } from './FileEditor';
import { dataIn, Header, inflated, LinkNotice } from './Header';
import { comparedAt, Comparison } from './kubernetes/Comparison';
import { SYSTEMS } from './kubernetes/data';
import { Levels } from './levels/Levels';
import { MissionPanel, Turns } from './missions/Missions';
import { openFile } from './missions/play';
import { isReportShown, startPlayerOnDemand } from './report';
import { Run } from './run';
import { Side } from './Side';
import { dark, dock, faster, headline, hop, isEssay, isStoryOpen, jump, level, mission, now, other, picked, play, playing, run, seconds, show, titleOf, turn, view, views, zoom } from './state';
import { focusTerminal, Terminal } from './Terminal';
import { loadEmulator } from './terminal/emulator';
import { pasted } from './terminal/pasted';
import { PastedList } from './terminal/PastedList';
import { Axis } from './Timeline';
import { Tracks } from './Tracks';
import { LoopView } from './views/Loop';
import { NetworkView } from './views/Network';
import { PlacementView } from './views/Placement';
import { RaftView } from './views/Raft';
import { language, spoken, t } from './words';

const DATA = dataIn(document);
const PICTURES = { hosts: Cluster, loop: LoopView, placement: PlacementView, network: NetworkView, raft: RaftView, kubernetes: Comparison };

function Clock() {
  return <time>{seconds(now.value, playing.value || now.value % 100_000 === 0 ? 1 : 3)}</time>;
}

function Headline({ of, title }: { of: Run; title?: string }) {
  const { kubernetes } = of.data;
  const owner = kubernetes && !title ? `${SYSTEMS.swarm}: ` : '';
  const sentence = kubernetes?.serving[0].length && view.value === 'kubernetes' ? comparedAt(kubernetes, now.value) : owner + headline(of, now.value);
  return (
    <p class="now" aria-live={playing.value ? 'off' : 'polite'}>
      {title ? <b>{title}</b> : <Clock />}
      <span>{sentence.split('`').map((part, place) => (place % 2 ? <code key={place}>{part}</code> : part))}</span>
    </p>
  );
}

function App() {
  if (isReportShown.value) return null;
  if (level.value !== null) return <Levels />;
  return isEssay.value ? <Essay /> : <Playground />;
}

function Playground() {
  useLayoutEffect(loadEmulator, []);
  const shown = run.value;
  if (!shown) return <main class="loading">{problem.value || t(isGone.value ? 'page-server-gone' : typeof DATA === 'string' ? 'page-no-run' : 'page-starting')}</main>;
  const beside = view.value === 'hosts' ? other.value : null;
  const Picture = PICTURES[view.value];
  const hasMission = mission.value !== null;
  const hasList = pasted.value !== null && session.value !== null && !hasMission;
  const hasPanel = hasMission || hasList;
  const states = { 'with-mission': hasPanel, 'with-pick': picked.value !== '', 'with-story': isStoryOpen.value, 'with-kubernetes': 'kubernetes' in shown.data, [`dock-${dock.value}`]: true, [`turn-${turn.value}`]: hasPanel };
  return (
    <div class={['page', ...Object.keys(states).filter((state) => states[state])].join(' ')} data-trace={shown.data.hash}>
      <Header shown={shown} />
      <main>
        <LinkNotice />
        <EssayLink />
        {beside ? (
          <p class="now">
            <Clock />
          </p>
        ) : (
          <Headline of={shown} />
        )}
        <div class={beside ? 'pictures two' : 'pictures'} role="tabpanel" aria-labelledby={`tab-${view.value}`}>
          <div>
            {beside && <Headline of={shown} title={titleOf(shown)} />}
            <Picture key={shown.key} run={shown} />
          </div>
          {beside && (
            <div>
              <Headline of={beside.run} title={titleOf(beside.run)} />
              <Cluster key={beside.run.key} run={beside.run} title={titleOf(beside.run)} />
            </div>
          )}
        </div>
        <Axis run={shown} />
        <Tracks key={shown.key} run={shown} />
        <div class="aside">
          {hasMission && <MissionPanel />}
          {hasList && <PastedList run={shown} />}
          {(!hasPanel || picked.value || isStoryOpen.value) && <Side key={shown.key} run={shown} />}
        </div>
        <Terminal run={shown} />
        {hasPanel && <Turns />}
        {engine.value && <FileEditor />}
      </main>
    </div>
  );
}

const KEY_HANDLERS: Record<string, (event: KeyboardEvent) => void> = {
  ' ': () => play(),
  ArrowRight: (event) => (event.shiftKey ? jump(now.value + 1e6) : hop(1)),
  ArrowLeft: (event) => (event.shiftKey ? jump(now.value - 1e6) : hop(-1)),
  f: () => hop(1, 'failure'),
  Home: () => jump(0),
  End: () => jump(run.value?.end ?? 0),
  Escape: () => (picked.value = ''),
  '+': () => faster(1),
  '-': () => faster(-1),
  z: () => zoom(),
  t: () => focusTerminal(),
  d: () => (dark.value = !dark.value),
  ...Object.fromEntries(Object.keys(PICTURES).map((_, place) => [place + 1, () => (view.value = views.value[place] ?? view.value)])),
};

addEventListener('keydown', (event) => {
  const target = event.target as HTMLElement;
  const isTyping = /^(INPUT|SELECT|TEXTAREA)$/.test(target.tagName) || target.closest('dialog') !== null;
  const handler = KEY_HANDLERS[event.key];
  if (!handler || isEssay.value || level.value !== null || isReportShown.value || isTyping || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.key === ' ' && /^(BUTTON|SUMMARY)$/.test(target.tagName)) return;
  event.preventDefault();
  handler(event);
});

async function start(data: PageData): Promise<void> {
  if (typeof data === 'string') return;
  if ('deflated' in data) {
    await start({ run: await inflated(data) });
  } else if ('run' in data) {
    language.value = spoken(data.run.lang ?? 'en');
    dock.value = data.run.shell?.exchanges.length ? 'open' : 'closed';
    show(new Run(data.run));
    await followAddress(null);
  } else if (data.engine === 'session') {
    [engine.value, isServed.value, grammar.value] = [overHttp, true, data.grammar];
    await follow();
    await followAddress(null);
  } else if (data.engine === 'http') {
    const { name, text, label, files = false, lang } = data.first;
    [engine.value, hasFiles.value, language.value] = [overHttp, files, spoken(lang, language.value)];
    diagnosis.value = data.first.diagnosis ?? '';
    const base = name === undefined ? { text, label } : { name };
    accept({ base, typed: [] }, data.first);
    await shareProgress();
    await Promise.all([loadLibrary(), followAddress(base, data.first.essay)]);
    if (data.first.mission) openFile(data.first.mission.name, data.first.mission.text);
  } else {
    engine.value = inWorker();
    await Promise.all([loadLibrary(), followAddress({ name: PLAYGROUND }, true)]);
  }
}

startPlayerOnDemand(() => void start(DATA));
render(<App />, document.getElementById('app') ?? document.body);
