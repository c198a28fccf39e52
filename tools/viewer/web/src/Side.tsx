/** The side panel: what happened, or why something is as it is. */
import { signal, useComputed, useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Actions, Switches } from './Actions';
import { hueOf, LOOKS } from './Cluster';
import { commandOf, Phase, type Role } from './data';
import { library, PLAYGROUND, session, typedLines } from './engine';
import { type } from './entering';
import { SYSTEMS } from './kubernetes/data';
import { Command, Words } from './missions/parts';
import { roaming } from './roam';
import { describe, type Fact, type Line, type Run, stepAt, valueAt } from './run';
import { duration, isSeen, isStoryOpen, jump, mission, now, openIncident, other, pick, picked, seconds, titleOf, veil, view, why } from './state';
import { Sign } from './symbols';
import { promptHost } from './terminal/transcript';
import { PlacementNote } from './views/Placement';
import { t } from './words';

/** The rows that a list shows at most, around this moment. */
const ROWS_MAX = 300;

/** A join token or a digest, of which the beginning is enough. */
const TOKEN = /(?<![\w-])([\w-]{14})[\w-]{50,}/g;

interface RowProps {
  time: string;
  symbol: string;
  text: string;
  note?: string;
  system?: string;
  isLater: boolean;
  /** -1 in a list that is one stop of the Tab key. */
  tabIndex?: number;
  onClick: () => void;
}

export function Row({ time, symbol, text, note, system, isLater, tabIndex, onClick }: RowProps) {
  return (
    <li>
      <button class={`event${isLater ? ' later' : ''}`} tabIndex={tabIndex} onClick={onClick}>
        <span>{time}</span>
        <Sign of={symbol} />
        <span>
          {system && <b class="system">{system}</b>}
          {text.replace(TOKEN, '$1…')}
          {note && <small>{note}</small>}
        </span>
      </button>
    </li>
  );
}

interface Entry {
  key: string;
  time: number;
  last: number;
  symbol: string;
  text: string;
  note?: string;
  /** Whose event it is, in a comparison with Kubernetes. */
  system?: string;
  /** A remark on programs stands for no fact. */
  fact: number | undefined;
}

function entries(run: Run, isAll: boolean, filter: string): Entry[] {
  const wanted = filter.toLowerCase().split(/\s+/).filter(Boolean);
  const matches = (entry: Entry): boolean => wanted.every((word) => `${entry.system ?? ''} ${entry.text} ${entry.note ?? ''}`.toLowerCase().includes(word));
  if (view.value === 'kubernetes') {
    const symbols = new Map(run.story.filter((line) => ['fault', 'repair'].includes(line.symbol)).map((line) => [line.time, line.symbol]));
    const both = (run.data.kubernetes?.story ?? []).map(([time, system, text], id): Entry => {
      const symbol = system === 'both' ? (symbols.get(time) ?? 'command') : 'step';
      return { key: `k${id}`, time, last: time, symbol, text, system: SYSTEMS[system], fact: undefined };
    });
    return both.filter(matches);
  }
  if (isAll) {
    const all = run.facts.map(
      (fact): Entry => ({ key: `f${fact.id}`, time: fact.time, last: fact.time, symbol: fact.symbol, text: fact.text, note: fact.actor, fact: fact.id }),
    );
    return all.filter(matches).sort((one, other) => one.time - other.time);
  }
  const first = new Map<number, number>();
  for (const fact of run.facts) if (fact.line >= 0) first.set(fact.line, fact.id);
  return run.story
    .map((line): Entry => ({ key: `l${line.id}`, ...line, fact: first.get(line.id) }))
    .filter(matches);
}

/** What the scenario expects, and what of it holds. */
function Expectations({ run }: { run: Run }) {
  const { expectations } = run.data;
  if (!expectations.length || veil.value.about || veil.value.future) return null;
  const held = expectations.filter((one) => one.verdict === 'passed').length;
  // What the user types is not the scenario's fault.
  const isChanged = typedLines().length > 0;
  return (
    <details class="expectations">
      <summary class={!isChanged && expectations.some((one) => one.verdict === 'failed') ? 'harm' : 'soft'}>
        {t('page-expectations', { held, count: expectations.length })}
      </summary>
      <ul tabIndex={0}>
        {isChanged && <li>{t('page-expectations-changed')}</li>}
        {expectations.map(({ expected, verdict, seen }, place) => (
          <li key={place} class={verdict === 'failed' ? 'harm' : 'soft'}>
            {verdict === 'passed' ? `✓ ${expected}` : `✗ ${expected}: ${seen}`}
          </li>
        ))}
      </ul>
    </details>
  );
}

/** The incidents of a long run. Each opens its part of the run. */
function Incidents({ run }: { run: Run }) {
  const { incidents = [] } = run.data;
  if (!incidents.length) return null;
  return (
    <details class="expectations incidents" open>
      <summary class="soft">{t('page-incidents', { count: incidents.length })}</summary>
      <ul>
        {incidents.map(([start, end, sentence], place) => (
          <li key={place}>
            <button onClick={() => openIncident(start, end)}>{seconds(start, 1)}</button> {sentence}
          </li>
        ))}
      </ul>
    </details>
  );
}

/** Everything that happened, past and future, with the present between them. */
function Story({ run }: { run: Run }) {
  const filter = useSignal('');
  const isAll = useSignal(false);
  const list = useRef<HTMLOListElement>(null);
  const found = useComputed(() => entries(run, isAll.value, filter.value).filter((entry) => entry.time >= (veil.value.before ?? 0)));
  const place = useComputed(() => found.value.findLastIndex((entry) => (veil.value.future ? entry.last : entry.time) <= now.value)).value;
  const all = veil.value.future ? found.value.slice(0, place + 1) : found.value;
  const isCompared = view.value === 'kubernetes';
  const horizon = run.data.outline?.horizon;
  const remembered = horizon ? all.findLastIndex((entry) => entry.time < horizon) : -2;
  const forgotten = <li class="forgotten">{t('page-forgotten-until', { time: seconds(horizon ?? 0, 1) })}</li>;
  const from = all.length > ROWS_MAX ? Math.max(0, Math.min(all.length - ROWS_MAX, place - ROWS_MAX / 2)) : 0;
  const shown = all.slice(from, from + ROWS_MAX);
  useLayoutEffect(() => {
    const [frame, mark] = [list.current, list.current?.querySelector<HTMLElement>('.here')];
    if (!frame || !mark) return;
    // It also looks once at the start.
    const resize = new ResizeObserver(() => {
      // The list begins with a whole row. At its end, that needs room below the last one.
      frame.style.setProperty('--rest', '0px');
      const wanted = Math.min(mark.offsetTop - frame.clientHeight * 0.55, frame.scrollHeight - frame.clientHeight);
      const top = ([...frame.children] as HTMLElement[]).find((row) => row.offsetTop >= wanted)?.offsetTop ?? 0;
      frame.style.setProperty('--rest', `${Math.max(0, top + frame.clientHeight - frame.scrollHeight)}px`);
      frame.scrollTop = top;
    });
    resize.observe(frame);
    return () => resize.disconnect();
  }, [place, found.value]);
  return (
    <section class={isCompared ? 'side story compared' : 'side story'} aria-label={t('page-story')}>
      <h2>
        <span>{t('page-story')}</span>
        <input type="search" placeholder={t('page-filter')} aria-label={t('page-filter')} value={filter} onInput={(event) => (filter.value = event.currentTarget.value)} />
        {!isCompared && <button onClick={() => (isAll.value = !isAll.value)}>{t(isAll.value ? 'page-story-only' : 'page-every-detail')}</button>}
      </h2>
      {run.data.summary.length > 0 && !isCompared && !veil.value.future && (
        <p class="soft summary">{t('page-summary', { end: seconds(run.end, 1), summary: run.data.summary.join(' ') })}</p>
      )}
      {!isCompared && <Expectations run={run} />}
      {!isCompared && <Incidents run={run} />}
      <ol ref={list} {...roaming}>
        {remembered === -1 && forgotten}
        {place < 0 && all.length > 0 && <li class="here">{t('page-now')}</li>}
        {shown.map((entry, row) => (
          <>
            <Row
              key={entry.key}
              time={seconds(entry.time, isAll.value ? 3 : 1).replace(' s', '')}
              symbol={entry.symbol}
              text={entry.text}
              note={entry.note}
              system={entry.system}
              isLater={from + row > place}
              tabIndex={-1}
              onClick={() => {
                jump(entry.last);
                if (entry.fact !== undefined) pick(`f${entry.fact}`);
              }}
            />
            {from + row === remembered && forgotten}
            {from + row === place && <li key="here" class="here">{t('page-now')}</li>}
          </>
        ))}
        {!all.length && <li class="soft">{t(filter.value ? 'page-no-match' : 'page-no-events')}</li>}
      </ol>
    </section>
  );
}

/** A time that passed between two facts, drawn as space. */
function Gap({ time, total, text, isOpen }: { time: number; total: number; text: string; isOpen?: boolean }) {
  const height = 1.6 + 4.4 * Math.min(1, time / Math.max(total, time));
  return (
    <li class={`gap${isOpen ? ' open' : ''}`} style={{ height: `${height}rem` }}>
      <span />
      <i />
      <span>
        <b>{duration(time)}</b>
        {text}
      </span>
    </li>
  );
}

/** The causes of a fact from the first on, with what the time between them was spent on. */
function Chain({ run, fact }: { run: Run; fact: Fact }) {
  const chain = run.chain(fact).filter((one) => isSeen(one.time));
  const first = chain[0] ?? fact;
  const total = fact.time - first.time;
  const long = Math.max(200_000, total * 0.04);
  const next = run.factsAbout(fact.subject).find((one) => one.time > now.value && isSeen(one.time));
  return (
    <ol>
      {chain.map((one, place) => {
        const before = chain[place - 1];
        const took = before ? one.time - before.time : 0;
        return (
          <>
            {before && took >= long && <Gap key={`g${one.id}`} time={took} total={total} text={run.reason(before, one)} />}
            <Row
              key={one.id}
              time={seconds(one.time).replace(' s', '')}
              symbol={one.symbol}
              text={one.text}
              note={one.actor}
              isLater={one.time > now.value}
              onClick={() => jump(one.time)}
            />
          </>
        );
      })}
      {next ? (
        <>
          <Gap time={next.time - now.value} total={total} text={next.spent ? t('page-left-for', { reason: next.spent }) : t('page-left')} isOpen />
          <Row time={seconds(next.time).replace(' s', '')} symbol={next.symbol} text={next.text} note={next.actor} isLater onClick={() => jump(next.time)} />
        </>
      ) : (
        total > 200_000 && <li class="sum">{t('page-in-total', { time: seconds(total, 1) })}</li>
      )}
    </ol>
  );
}

/** A command or fault has no cause: what followed from it. */
function Consequences({ run, fact }: { run: Run; fact: Fact }) {
  const command = fact.subject.startsWith('c') ? commandOf(run.data.commands, Number(fact.subject.slice(1))) : undefined;
  const lines = run.followed(fact).filter((line) => isSeen(line.time));
  const saved = new Set(
    run.data.losses.flatMap((loss) => (loss.saved_by && loss.first_sent_ns / 1e3 >= fact.time - 1e6 ? [loss.saved_by] : [])),
  );
  return (
    <ol>
      <Row time={seconds(fact.time).replace(' s', '')} symbol={fact.symbol} text={fact.text} isLater={fact.time > now.value} onClick={() => jump(fact.time)} />
      {command?.out && (
        <li>
          <pre tabIndex={0} class={command.exit ? 'harm' : ''}>{command.out.trimEnd()}</pre>
        </li>
      )}
      {lines.map((line) => (
        <Row
          key={line.id}
          time={seconds(line.time).replace(' s', '')}
          symbol={line.symbol}
          text={line.text}
          isLater={line.last > now.value}
          onClick={() => jump(line.last)}
        />
      ))}
      {lines.some((line) => line.symbol === 'loss') && saved.size > 0 && !veil.value.about && (
        <li class="sum">{t('page-would-have-saved', { changes: [...saved].join('; ') })}</li>
      )}
    </ol>
  );
}

/** The log of a manager, and where the load balancer of a host sends connections. */
function HostDetails({ run, host }: { run: Run; host: number }) {
  const data = run.data.hosts[host];
  const sample = useComputed(() => stepAt(run.data.logs, now.value)).value;
  const [, ends = []] = run.data.logs[sample] ?? [0];
  const log = ends.find(([of]) => of === host);
  const place = useComputed(() => stepAt(run.data.backends ?? [], now.value)).value;
  const tasks = run.backends(host, run.data.backends?.[place]?.[0] ?? -1);
  const services = new Map<string, number[]>();
  for (const task of tasks ?? []) {
    const service = run.nameOf(`s${run.data.tasks[task]?.[1] ?? ''}`);
    services.set(service, [...(services.get(service) ?? []), task]);
  }
  return (
    <dl class="details">
      {data && (
        <>
          <dt>{t('page-resources')}</dt>
          <dd>{t('page-resources-are', { cpus: data.cpus / 1e9, memory: Math.round(data.memory / 2 ** 30) })}</dd>
        </>
      )}
      {log && (
        <>
          <dt>{t('page-log')}</dt>
          <dd>{t('page-log-is', { entries: log[1], committed: log[2] })}</dd>
        </>
      )}
      {[...services].map(([service, all]) => (
        <>
          <dt key={service}>{t('page-backends', { service })}</dt>
          <dd>
            {all.map((task) => {
              const phase = valueAt(run.data.tasks[task]?.[2] ?? [], now.value)?.[1] ?? Phase.Gone;
              const isStale = phase !== Phase.Runs && phase !== Phase.Leaves && phase !== Phase.Starts;
              return (
                <button key={task} class={isStale ? 'harm' : ''} title={run.data.phases[phase]?.[1]} onClick={() => pick(`t${task}`)}>
                  {run.data.tasks[task]?.[0]}
                </button>
              );
            })}
          </dd>
        </>
      ))}
    </dl>
  );
}

/** In a cluster whose hosts are cells, the tasks of the selected one. */
function HostTasks({ run, host }: { run: Run; host: number }) {
  const tiles = useComputed(() => run.shelves[host]?.at(now.value) ?? []).value;
  if (document.querySelector('.cells') === null || !tiles.length) return null;
  return (
    <div class="tiles">
      {tiles.map(({ task, phase }) => (
        <button key={task} class={`tile ${LOOKS[phase]} ${hueOf(run.data.tasks[task]?.[1])}`} onClick={() => pick(`t${task}`)}>
          {run.data.tasks[task]?.[0]}
        </button>
      ))}
    </div>
  );
}

/** The image of a task, and the way to the reasons for its node. */
function TaskDetails({ run, task }: { run: Run; task: number }) {
  const image = run.imageOfTask(task);
  return (
    <dl class="details">
      {image && (
        <>
          <dt>{t('page-image')}</dt>
          <dd>{image}</dd>
        </>
      )}
      {view.value !== 'placement' && (
        <>
          <dt>{t('page-view-placement')}</dt>
          <dd>
            <button class="link" onClick={() => ([view.value, isStoryOpen.value] = ['placement', false])}>
              {t('page-to-placement')}
            </button>
          </dd>
        </>
      )}
    </dl>
  );
}

function Why({ run }: { run: Run }) {
  const subject = picked.value;
  const fact = why.value && why.value.time >= (veil.value.before ?? 0) ? why.value : null;
  const isFact = subject.startsWith('f');
  const isRoot = fact?.root === fact?.id;
  const title = useComputed(() => (isFact ? (fact?.text ?? '') : describe(run, subject, now.value))).value;
  const host = subject.startsWith('h') ? Number(subject.slice(1)) : -1;
  return (
    <section class="side why" aria-label={t('page-why')}>
      <h2>
        <span>{isFact && isRoot ? t('page-followed') : title}</span>
        <button onClick={() => pick('')}>{t(mission.value === null ? 'page-all-events' : 'page-close')}</button>
      </h2>
      <Actions run={run} subject={subject} />
      {isFact && fact && <Switches run={run} fact={fact} />}
      {host >= 0 && <HostDetails run={run} host={host} />}
      {host >= 0 && <HostTasks run={run} host={host} />}
      {!isFact && fact && <h3>{t('page-why')}</h3>}
      {fact ? isRoot ? <Consequences run={run} fact={fact} /> : <Chain run={run} fact={fact} /> : <p class="soft">{t('page-no-events')}</p>}
      {/* On a laptop, there is room for the chain or for these. */}
      {subject.startsWith('t') && view.value !== 'placement' && <PlacementNote run={run} task={Number(subject.slice(1))} />}
      {subject.startsWith('t') && <TaskDetails run={run} task={Number(subject.slice(1))} />}
    </section>
  );
}

/** Times that differ by less count as the same. */
const MOMENT = 100_000;

/** Where two runs begin to differ. */
function Difference({ run, next }: { run: Run; next: Run }) {
  const isOther = (line: Line, place: number): boolean => {
    const there = next.story[place];
    return line.text !== there?.text || Math.abs(line.time - there.time) > MOMENT;
  };
  const place = run.story.findIndex(isOther);
  const [here, there] = [run.story[place], next.story[place < 0 ? run.story.length : place]];
  if (!here && !there) return <p class="difference">{t('page-same-story')}</p>;
  const told = (of: Run, line: Line | undefined) => (
    <>
      <dt>{titleOf(of)}</dt>
      <dd>
        {line ? (
          <span>
            <button onClick={() => jump(line.time)}>{seconds(line.time, 1)}</button> {line.text}
          </span>
        ) : (
          t('page-nothing-more')
        )}
      </dd>
    </>
  );
  return (
    <div class="difference">
      <h2>{t('page-first-difference')}</h2>
      <dl class="details">
        {told(run, here)}
        {told(next, there)}
      </dl>
    </div>
  );
}

/** True once the user has chosen the story instead of the first steps. */
const isWelcomeOver = signal(false);

/** What to do next in a cluster without a service, and the lines that do it. None once the user is on their own way. */
function firstStep(run: Run): { text: string; lines: string[] } | undefined {
  const hosts = (role: Role): string[] => run.data.hosts.filter((_, host) => run.role(host, run.end) === role).map((host) => host.name);
  const [[manager], [worker], [host]] = [hosts('manager'), hosts('worker'), hosts('none')];
  if (!run.story.length && !manager && !worker) return { text: t('page-welcome-type'), lines: ['docker swarm init', 'help'] };
  const base = session.value?.base;
  const isPlayground = base && 'name' in base && base.name === PLAYGROUND;
  if (!isPlayground || !manager || isWelcomeOver.value || run.data.services.length || run.data.faults.length) return undefined;
  // The lines run where the prompt is.
  const there = promptHost.value === manager ? '' : `ssh ${manager} `;
  if (worker) return { text: t('page-welcome-service'), lines: [`${there}docker service create --name web --replicas 3 --publish 8080:80 nginx`] };
  if (!host) return undefined;
  return { text: t('page-welcome-join', { manager, host }), lines: [`ssh ${host} docker swarm join --token $(${there}docker swarm join-token -q worker) ${manager}:2377`] };
}

function Welcome({ run, text, lines }: { run: Run; text: string; lines: string[] }) {
  return (
    <section class="side welcome" aria-label={t('page-welcome')}>
      <h2>
        <span>{t('page-welcome')}</span>
        {run.story.length > 0 && <button onClick={() => (isWelcomeOver.value = true)}>{t('page-story')}</button>}
      </h2>
      <p>
        <Words text={text} />
      </p>
      <p class="actions">
        {lines.map((line) => (
          <button key={line} onClick={() => void type(line, { waits: true })}>
            <Command text={line} />
          </button>
        ))}
      </p>
      <p>{t('page-welcome-missions')}</p>
      <p class="actions">
        <button onClick={() => (mission.value = '')}>{t('page-welcome-begin')}</button>
      </p>
    </section>
  );
}

export function Side({ run }: { run: Run }) {
  const beside = other.value;
  const step = library.value && !picked.value && !beside ? firstStep(run) : undefined;
  if (step) return <Welcome run={run} {...step} />;
  return (
    <>
      {beside && !veil.value.future && <Difference run={run} next={beside.run} />}
      {picked.value ? <Why key={picked.value} run={run} /> : <Story run={run} />}
    </>
  );
}
