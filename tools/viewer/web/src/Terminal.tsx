/** The terminal: the lab shell where the page has an engine, and the commands of the run in a report. */
import { computed, effect, signal, useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { quoted } from './Actions';
import { ADDRESS_MAX } from './address';
import { branchesBeside } from './branches';
import type { Said } from './data';
import { answered, busy, canUndo, engine, grammar, isGone, isServed, problem, session, switchTo, timeOf, undo } from './engine';
import { INTERRUPT, type } from './entering';
import { part, takeMissionWord } from './missions/play';
import type { Run } from './run';
import { saveScenario, sharedAddress } from './saving';
import { dark, dock, playing, run, seconds, veil } from './state';
import { emulator, loadEmulator } from './terminal/emulator';
import { Input, plain } from './terminal/input';
import { listCommands } from './terminal/pasted';
import { drag, dragged, grow, grown } from './terminal/room';
import { prompt, Screen } from './terminal/screen';
import { promptContainer, promptHost, transcript } from './terminal/transcript';
import { t } from './words';

/** More hosts than this are a menu instead of tabs. */
const TABS_MAX = 8;
/** The lines that a screen reader is given. */
const SPOKEN_MAX = 30;
/** The characters of its last line by which a branch is named. */
const BRANCH_LINE_MAX = 50;
const NOTICE_MS = 4_000;

/** What was entered on this page, also if it was undone or refused. */
const entered: string[] = [];
const pending = signal<string[]>([]);
/** The last line that `clear` has hidden. */
const cleared = signal<Said | undefined>(undefined);

function history(): string[] {
  const lines = [...(run.value?.data.shell?.exchanges ?? []).filter((one) => one.at >= (veil.value.before ?? 0)).map((one) => one.line), ...entered];
  return [...new Set(lines.reverse())].reverse();
}

/** The words that can follow others: commands where one is due, and else flags or the names of hosts, services and tasks. */
function words(before: string[], isFlag: boolean): string[] {
  const command = before.slice(before[0] === 'ssh' && before.length > 1 ? 2 : 0).filter((word) => word !== 'sudo');
  const table = new Map(Object.entries(grammar.value));
  const length = [3, 2, 1, 0].find((length) => length <= command.length && table.has(command.slice(0, length).join(' '))) ?? 0;
  const next = (table.get(command.slice(0, length).join(' ')) ?? []).filter((word) => word.startsWith('-') === isFlag);
  if (isFlag || (length === command.length && next.length)) return next;
  const { hosts = [], services = [], tasks = [], shell } = run.value?.data ?? {};
  const names = new Set([...hosts.map((host) => host.name), ...services.map((service) => service.name)]);
  // Tasks are only meant outside `docker service` and `docker node`.
  if (!['service', 'node'].includes(command[1] ?? '')) for (const [name] of tasks) names.add(name);
  return shell?.words.filter((word) => names.has(word)) ?? [];
}

async function enter(text: string): Promise<void> {
  entered.push(text);
  if (takeMissionWord(text.trim())) return;
  pending.value = [...pending.value, text];
  // The steps of a lesson count only as a part of its session.
  await type(text, { intercept: listCommands, waits: part.value === 'steps' || undefined });
  pending.value = pending.value.slice(1);
}

function visible(): Said[] {
  const last = cleared.value;
  return transcript.value.slice(transcript.value.findLastIndex((one) => one.at === last?.at && one.line === last.line) + 1);
}

export function focusTerminal(): void {
  if (dock.value === 'closed') dock.value = 'open';
  requestAnimationFrame(() => document.querySelector<HTMLElement>('.dock textarea, .dock .lines')?.focus());
}

/** Makes a place of the page a terminal. Returns what ends it. */
function attach(place: HTMLElement): () => void {
  const screen = new Screen(place);
  const { terminal } = screen;
  const input = new Input({
    history,
    words,
    enter: (text) => void enter(text),
    clear: () => (cleared.value = transcript.value.at(-1)),
  });
  const content = computed(() => ({
    greeting: cleared.value ? '' : t(isServed.value ? 'page-greeting-served' : 'page-greeting'),
    lines: [...visible(), ...answered.value],
    foot: { pending: pending.value.slice(answered.value.length ? 1 : 0), problem: problem.value, host: promptHost.value, container: promptContainer.value },
  }));
  const draw = (): void => screen.draw(content.value.greeting, content.value.lines, content.value.foot, input);
  let timer = 0;
  const restyle = (): void => {
    screen.restyle();
    draw();
  };
  terminal.onData((data) => {
    input.key(data);
    place.scrollLeft = 0;
    draw();
  });
  const paste = (event: ClipboardEvent): void => {
    event.preventDefault();
    event.stopPropagation();
    input.paste(event.clipboardData?.getData('text/plain') ?? '');
    terminal.scrollToBottom();
    draw();
  };
  place.addEventListener('paste', paste, { capture: true });
  // What is false here is left to the browser.
  terminal.attachCustomKeyEventHandler(({ key, ctrlKey, shiftKey, type }) => {
    if (key === 'Escape' && type === 'keydown') setTimeout(() => place.closest<HTMLElement>('.dock')?.focus());
    const isLeaving = key === 'Escape' || (key === 'Tab' && (shiftKey || !input.text));
    return !isLeaving && !/^F\d+$/.test(key) && !(ctrlKey && (key === 'v' || key === 'r' || (key === 'c' && terminal.hasSelection())));
  });
  const resize = new ResizeObserver(restyle);
  resize.observe(place);
  let frame = 0;
  const makeRoom = (): void => {
    cancelAnimationFrame(frame);
    // The greeting and the prompt are lines too.
    const lines = (): number => content.peek().lines.slice(-SPOKEN_MAX).reduce((sum, { line, out }) => sum + `${line}\n${out}`.trimEnd().split('\n').length, 2);
    if (!playing.peek()) frame = requestAnimationFrame(() => grow(lines()));
  };
  const changes = new MutationObserver(makeRoom);
  for (const area of document.querySelectorAll('.pictures, .aside')) changes.observe(area, { childList: true, subtree: true });
  addEventListener('resize', makeRoom);
  const ends = [
    ...[content, playing, dock].map((source) => source.subscribe(makeRoom)),
    // An answer arrives a moment before its line stops being pending. They are drawn together.
    content.subscribe(() => {
      clearTimeout(timer);
      timer = window.setTimeout(draw);
    }),
    effect(() => terminal.textarea?.setAttribute('aria-label', t('page-terminal-input'))),
    dark.subscribe(() => queueMicrotask(restyle)),
  ];
  // In an empty cluster there is nothing else to do. A phone would cover the page with its keyboard.
  if (!run.value?.story.length && !location.hash && matchMedia('(pointer: fine)').matches) terminal.focus();
  return () => {
    for (const end of ends) end();
    clearTimeout(timer);
    resize.disconnect();
    changes.disconnect();
    removeEventListener('resize', makeRoom);
    terminal.dispose();
  };
}

function Lines({ lines }: { lines: Said[] }) {
  return lines.map(({ at, host, container, line, out, exit }, place) => (
    <pre key={`${at} ${place}`}>
      <b>
        <span>{prompt({ host, container }).trimEnd()}</span> {plain(line)}
      </b>
      {'\n'}
      <span class={exit ? 'harm' : ''}>{plain(out)}</span>
    </pre>
  ));
}

function Live() {
  const place = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => (place.current ? attach(place.current) : undefined), []);
  return (
    <>
      <div class="screen" ref={place} />
      <div class="unseen" role="log" aria-label={t('page-terminal-output')}>
        <Lines lines={transcript.value.slice(-SPOKEN_MAX)} />
        <p role="alert">{problem.value}</p>
      </div>
    </>
  );
}

/** Takes the place of the terminal until xterm.js is there. */
function Unloaded() {
  return (
    <div class="screen lines">
      {emulator.value === 'failed' && (
        <p role="alert" class="harm">
          {t('essay-terminal-failed')}{' '}
          <button onClick={loadEmulator}>
            <u>{t('essay-terminal-retry')}</u>
          </button>
        </p>
      )}
    </div>
  );
}

function ReadOnly() {
  const place = useRef<HTMLDivElement>(null);
  const lines = transcript.value;
  useLayoutEffect(() => place.current?.scrollTo({ top: place.current.scrollHeight }), [lines, dock.value]);
  return (
    <div class="screen lines" ref={place} tabIndex={0} role="log" aria-live="off" aria-label={t('page-terminal-output')}>
      {lines.length ? <Lines lines={lines} /> : <p class="soft">{t('page-no-commands')}</p>}
    </div>
  );
}

/** A name for one more host: `worker3` after `worker2`. */
function nextName(names: string[]): string {
  const [, stem = 'worker', digits = '0'] = /^(.*?)(\d+)$/.exec(names.at(-1) ?? '') ?? [];
  let number = Number(digits) + 1;
  while (names.includes(`${stem}${number}`)) number++;
  return `${stem}${number}`;
}

function HostTabs({ shown }: { shown: Run }) {
  const names = shown.data.hosts.map((host) => host.name);
  const current = promptHost.value;
  const run = (line: string): void => {
    void enter(line);
    if (matchMedia('(pointer: fine)').matches) focusTerminal();
  };
  return (
    <div class="hosttabs" role="group" aria-label={t('page-terminal-hosts')}>
      {names.length > TABS_MAX ? (
        <select aria-label={t('page-terminal-hosts')} value={current} onChange={(event) => run(`ssh ${quoted(event.currentTarget.value)}`)}>
          {names.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      ) : (
        names.map((name) => (
          <button key={name} aria-pressed={name === current} onClick={() => (name === current ? focusTerminal() : run(`ssh ${quoted(name)}`))}>
            {name}
          </button>
        ))
      )}
      {!isServed.value && (
        <button disabled={busy.value} onClick={() => run(`docker-machine create ${quoted(nextName(names))}`)}>
          {t('page-add-host')}
        </button>
      )}
    </div>
  );
}

/** The menu of the sessions whose lines were replaced. */
function Branches() {
  const branches = session.value ? branchesBeside(session.value) : [];
  if (!branches.length) return null;
  const title = t('page-branches', { count: branches.length });
  const choose = (menu: HTMLSelectElement): void => {
    const branch = branches[menu.selectedIndex - 1];
    menu.selectedIndex = 0;
    if (branch) void switchTo(branch);
  };
  return (
    <select class="branches" aria-label={title} onChange={(event) => choose(event.currentTarget)}>
      <option>{title}</option>
      {branches.map(({ session: { typed } }, index) => {
        const last = typed.at(-1) ?? { at: '0s', script: '' };
        const line = plain(last.script.replace(INTERRUPT, '').split('\n')[0] ?? '').slice(0, BRANCH_LINE_MAX);
        return <option key={index}>{t('page-branch', { time: seconds(timeOf(last), 1), line, count: typed.length })}</option>;
      })}
    </select>
  );
}

function Tools() {
  const notice = useSignal('');
  const say = (text: string): void => {
    notice.value = text;
    setTimeout(() => (notice.value = ''), NOTICE_MS);
  };
  const share = async (): Promise<void> => {
    const text = await sharedAddress();
    if (text === undefined) return;
    if (text === null) return void (problem.value = t('page-share-too-long', { limit: ADDRESS_MAX }));
    const link = `${location.href.replace(/#.*/, '')}#${text}`;
    try {
      await navigator.clipboard.writeText(link);
      say(t('page-link-copied'));
    } catch {
      window.prompt(t('page-copy-link'), link);
    }
  };
  return (
    <>
      <span role="status">{notice.value}</span>
      <Branches />
      <button disabled={!canUndo()} onClick={() => void undo()}>
        {t('page-undo')}
      </button>
      <button onClick={() => void share()}>{t('page-share')}</button>
      <button title={t('page-save-about')} onClick={() => void saveScenario()}>
        {t('page-save')}
      </button>
    </>
  );
}

export function Terminal({ run: shown }: { run: Run }) {
  const [isLive, size] = [engine.value !== null, dock.value];
  const last = transcript.value.at(-1);
  const height = dragged.value === null ? `calc(var(--dock) + ${grown.value}px)` : `${dragged.value}px`;
  const resize = (to: typeof size, label: string, sign: string) => (
    <button class="size" aria-label={t(label)} title={t(label)} onClick={() => ([dock.value, dragged.value] = [to, null])}>
      <i class={sign} />
    </button>
  );
  return (
    <section class={`dock ${size}`} aria-label={t('page-terminal')} aria-busy={busy.value || emulator.value === 'loading'} tabIndex={-1} style={{ '--height': height }}>
      {size !== 'closed' && <i class="grip" onPointerDown={drag} onPointerMove={drag} />}
      <div class="bar">
        {isLive ? (
          <HostTabs shown={shown} />
        ) : (
          <button class="last" aria-expanded={size !== 'closed'} onClick={() => (dock.value = size === 'closed' ? 'open' : 'closed')}>
            <b>{t('page-commands')}</b> {size === 'closed' && last && <code>{prompt(last) + plain(last.line)}</code>}
          </button>
        )}
        {isGone.value && (
          <span role="alert" class="harm">
            {t('page-server-gone')}
          </span>
        )}
        {isLive && !isServed.value && <Tools />}
        {size !== 'tall' && resize(size === 'open' ? 'tall' : 'open', 'page-terminal-larger', 'up')}
        {size !== 'closed' && resize(size === 'open' ? 'closed' : 'open', 'page-terminal-smaller', 'down')}
      </div>
      {!isLive ? <ReadOnly /> : emulator.value === 'ready' ? <Live /> : <Unloaded />}
    </section>
  );
}
