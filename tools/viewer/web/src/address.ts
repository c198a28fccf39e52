/**
 * The address holds the state of the page: `#42.5/web.5&scenario=worker-failure&view=loop&typed=…`. A reload loses nothing,
 * and a link shares it. A session with secrets stays in the browser, and the address only has its id: `&private=…`.
 */
import { batch, effect, signal } from '@preact/signals';
import { type Base, EARLIER_PLAYGROUND, engine, isServed, isTrusted, load, PLAYGROUND, problem, refresh, type Session, session, type Typed } from './engine';
import { PLACES } from './essay/outline';
import { keepPrivate, newPrivateId, privateSession } from './privateSessions';
import { isReportShown } from './report';
import type { Run } from './run';
import { mayContainSecret } from './secrets';
import { essayPlace, firstView, isEssay, jump, level, linkedCode, mission, now, openIncident, picked, run, view, views, zoomToStory } from './state';
import { language, spoken, t } from './words';

/** The most characters that a link may have after its `#`. */
export const ADDRESS_MAX = 32_000;
/** The most bytes to which a part of a link may unpack. */
const UNPACKED_MAX = 1 << 20;
/** Links with a text or typed lines have this as `v`. Those without it are from 0.6 or before. */
const LINK_VERSION = '2';
/** What a link without a scenario stands for, if the page has none either. */
const SHORT_LINKS = 'worker-failure';
/** The address follows a jump of the clock at once, and a clock that moves on once it has stood still for so long. */
const REST_MS = 300;

/** What the browser keeps beside the address. It survives a reload, and a link cannot set it. */
interface Kept {
  session: Session;
  isTrusted: boolean;
  /** True if the scenario is the one that the page begins with, whose file may have changed since. */
  isFirst: boolean;
  /** Under which the browser stores it, should it have secrets. */
  id?: string;
}

/** The scenario that the page begins with. */
let first: Base | null = null;
/** True if an empty address stands for the essay. */
let beginsWithEssay = false;
/** The language that the page begins with. */
let firstLanguage = '';
/** The session of a link that did not run without files. */
export const refused = signal<Session | null>(null);

async function pack(value: unknown): Promise<string> {
  const stream = new Blob([JSON.stringify(value)]).stream().pipeThrough(new CompressionStream('deflate'));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** The pairs of texts that `pack` was given. Throws for anything else. */
async function unpack(packed: string): Promise<[string, string][]> {
  const bytes = Uint8Array.from(atob(packed.replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0));
  let size = 0;
  const limit = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, stream) {
      size += chunk.length;
      if (size > UNPACKED_MAX) throw new RangeError('too large');
      stream.enqueue(chunk);
    },
  });
  const value: unknown = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate')).pipeThrough(limit)).json();
  const isPair = (one: unknown): one is [string, string] => Array.isArray(one) && one.length === 2 && one.every((part) => typeof part === 'string');
  if (!Array.isArray(value) || !value.every(isPair)) throw new TypeError('not pairs of texts');
  return value;
}

const hasOwnTexts = (keys: URLSearchParams): boolean => keys.has('text') || keys.has('typed');

/** The part of an address that names the language, unless the page begins with that one. */
const languagePart = (): string => (language.value === firstLanguage ? '' : `&lang=${language.value}`);
const essayAddress = (place: string): string => `${place || '&essay'}${languagePart()}`;
const levelAddress = (name: string): string => `&level=${encodeURIComponent(name)}${languagePart()}`;

/** What an address has of the user's own texts. A shared one has the text of the user's file too. */
export function textsInAddress(isShared: boolean): string[] {
  const current = session.value;
  if (!current || isEssay.value || level.value !== null) return [];
  const file = 'text' in current.base && (isShared || current.base !== first) ? [current.base.text] : [];
  return [...file, ...current.typed.map(({ script }) => script)];
}

/** The part after `#` for the state of the page, or null if it is too long. With `privateId`, it has none of the user's texts. */
export async function address(isShared = false, privateId?: string): Promise<string | null> {
  if (isEssay.value) return essayAddress(essayPlace.value);
  // Code that a link has brought stays in the address until the reader has decided on it.
  if (level.value !== null) return (linkedCode.value === null ? undefined : (await linkToLevel(level.value, linkedCode.value))?.slice(1)) ?? levelAddress(level.value);
  const keys = new URLSearchParams();
  const current = session.value;
  const start = moment();
  const name = current && 'name' in current.base ? current.base.name : null;
  if (name !== null) keys.set('scenario', name === EARLIER_PLAYGROUND ? PLAYGROUND : name);
  if (name === PLAYGROUND && current?.base.earlier) keys.set('files', 'per-host');
  if (current?.seed !== undefined) keys.set('seed', String(current.seed));
  if (language.value !== firstLanguage) keys.set('lang', language.value);
  if (view.value !== firstView.value) keys.set('view', view.value);
  if (mission.value !== null) keys.set('mission', mission.value);
  if (privateId) {
    keys.set('private', privateId);
  } else if (current) {
    if ('text' in current.base && (isShared || current.base !== first)) keys.set('text', await pack([[current.base.label, current.base.text]]));
    if (current.typed.length) keys.set('typed', await pack(current.typed.map(({ at, script }) => [at, script])));
    if (hasOwnTexts(keys) && !current.base.earlier) keys.set('v', LINK_VERSION);
  }
  const all = keys.size ? `${start}&${keys.toString()}` : start;
  return all.length > ADDRESS_MAX ? null : all;
}

/** The link to the Loop view of a scenario at a moment. */
export async function linkToScenario(text: string, label: string, time: number): Promise<string> {
  return `#${Math.ceil(time) / 1e6}&view=loop&v=${LINK_VERSION}&text=${await pack([[label, text]])}`;
}

/** The part after `#` for a scenario at the moment that is shown, or null if it is too long. */
export async function linkToText(text: string, label: string): Promise<string | null> {
  const link = `${moment()}${languagePart()}&view=${view.value}&v=${LINK_VERSION}&text=${await pack([[label, text]])}`;
  return link.length > ADDRESS_MAX ? null : link;
}

/** The link to a section or a figure of the essay. */
export const linkToEssay = (place: string): string => `#${essayAddress(place)}`;

/** The link to a level with code for it, from its `#` on, or null if it is too long. */
export async function linkToLevel(name: string, code: string): Promise<string | null> {
  const pairs = [[name, code]];
  if (new Blob([JSON.stringify(pairs)]).size > UNPACKED_MAX) return null;
  const text = `${levelAddress(name)}&code=${await pack(pairs)}`;
  return text.length > ADDRESS_MAX ? null : `#${text}`;
}

/** The moment and the selection: `42.5/web.5`. A served cluster that is watched at its present has no moment. */
function moment(): string {
  const [shown, subject] = [run.value, picked.value];
  let name = shown && /^[thsr]/.test(subject) ? `/${encodeURIComponent(shown.nameOf(subject))}` : '';
  // A name means the latest task of its slot. An earlier one also needs its number.
  if (shown && subject.startsWith('t') && subjectNamed(shown, shown.nameOf(subject), now.value) !== subject) name += `~${subject.slice(1)}`;
  const isLive = isServed.value && now.value >= (run.value?.end ?? 0);
  return `${isLive ? '' : Math.ceil(now.value) / 1e6}${name}`;
}

let writes = 0;
let isReading = true;
/** The address as it was last read or written. If it differs, the user has changed it, and it is about to be read. */
let known = '';
let writtenMission: string | null = null;

async function write(): Promise<void> {
  if (isReading || isReportShown.value || !run.value || refused.value) return;
  const number = ++writes;
  const id = (history.state as Kept | null)?.id ?? newPrivateId();
  const kept: Kept | null = session.value && { session: session.value, isTrusted: isTrusted.value, isFirst: session.value.base === first, id };
  const isPrivate = await mayContainSecret(textsInAddress(false));
  // The session may have changed while the engine was asked, and then another write follows.
  if (session.value !== (kept?.session ?? null)) return;
  const text = (await address(false, isPrivate ? id : undefined)) ?? moment();
  if (number !== writes || location.hash !== known) return;
  if (isPrivate) keepPrivate(id, kept);
  // Back leads from a mission to what was shown before it.
  if (mission.value !== null && mission.value !== writtenMission) history.pushState(kept, '', `#${text}`);
  else history.replaceState(kept, '', `#${text}`);
  writtenMission = mission.value;
  known = location.hash;
}

/** The session that a link names. Throws if the link is damaged. */
async function sessionIn(keys: URLSearchParams, otherwise: Base): Promise<Session> {
  const [name, seed, text, lines] = ['scenario', 'seed', 'text', 'typed'].map((key) => keys.get(key));
  const [file] = text ? await unpack(text) : [];
  const typed = (lines ? await unpack(lines) : []).map(([at, script]): Typed => ({ at, script }));
  if (typed.some(({ at }) => !/^\d+(\.\d+)?s$/.test(at)) || (seed && !/^\d{1,15}$/.test(seed))) throw new TypeError('not a number');
  const base = file ? { label: file[0], text: file[1] } : name ? { name } : otherwise;
  const isEarlier = hasOwnTexts(keys) && !keys.has('v');
  const sharesFiles = isEarlier && 'name' in base && base.name === PLAYGROUND && !keys.has('files');
  const migrated: Base = { ...(sharesFiles ? { name: EARLIER_PLAYGROUND } : base), earlier: true };
  return { base: isEarlier ? migrated : base, seed: seed ? Number(seed) : undefined, typed };
}

/** Goes to a moment, and selects what has a name. With `until`, the axis shows the time from that moment to this one. */
function goTo(place: string, until: number): void {
  const [time = '', ...rest] = place.split('/');
  const shown = run.value;
  if (!shown) return;
  if (time && Number.isFinite(Number(time))) jump(Math.round(Number(time) * 1e6));
  if (Number.isFinite(until)) openIncident(now.value, until);
  else if (!isServed.value) zoomToStory();
  const [name = '', task] = (new URLSearchParams(`name=${rest.join('/')}`).get('name') ?? '').split('~');
  picked.value = task && shown.data.tasks[Number(task)]?.[0] === name ? `t${task}` : subjectNamed(shown, name, now.value);
}

/** The task, host, service or traffic that has a name at a time; empty if there is none. */
export function subjectNamed(shown: Run, name: string | null, time: number): string {
  const { tasks, hosts, services, traffic } = shown.data;
  const found: [string, number][] = [
    ['t', tasks.findLastIndex(([one, , steps]) => one === name && (steps?.[0]?.[0] ?? Infinity) <= time)],
    ['h', hosts.findIndex((one) => one.name === name)],
    ['s', services.findLastIndex((one) => one.name === name)],
    ['r', traffic.findIndex((one) => one.name === name)],
  ];
  return found.find(([, number]) => number >= 0)?.join('') ?? '';
}

/** True for a link such as `#46/web.5` to a page that begins with nothing. */
function isShortLink(keys: URLSearchParams, start: Base): boolean {
  const isEmpty = 'name' in start && start.name === PLAYGROUND && (session.value?.base ?? start) === start && !session.value?.typed.length;
  return isEmpty && !keys.size && parseFloat(location.hash.slice(1)) > 0;
}

const isTooLong = (): boolean => location.hash.length > ADDRESS_MAX + 1;

/** Runs the session of the address, unless it is shown already. `isStale` if the run that is shown has to be asked for again. */
async function restore(keys: URLSearchParams, start: Base, isStale: boolean): Promise<void> {
  const kept = (history.state ?? privateSession(keys.get('private')) ?? null) as Kept | null;
  const isNamed = ['scenario', 'seed', 'text', 'typed'].some((key) => keys.has(key));
  let wanted = session.value ?? { base: start, typed: [] };
  let trouble = '';
  try {
    if (isTooLong()) trouble = t('page-link-too-long', { limit: ADDRESS_MAX });
    else if (kept) wanted = { ...kept.session, base: kept.isFirst ? start : kept.session.base };
    else if (keys.has('private')) trouble = t('page-link-private');
    else if (isNamed) wanted = await sessionIn(keys, start);
    else if (isShortLink(keys, start)) wanted = { base: { name: SHORT_LINKS }, typed: [] };
  } catch {
    trouble = t('page-link-damaged');
  }
  const said = ({ base, seed, typed }: Session): string => JSON.stringify([base, seed, typed]);
  if (session.value && said(wanted) === said(session.value)) {
    if (isStale) await refresh();
  } else if (!(await load(wanted.base, { ...wanted, isTrusted: kept ? kept.isTrusted : !hasOwnTexts(keys) }))) {
    trouble = problem.value;
    if (hasOwnTexts(keys)) refused.value = wanted;
    if (!run.value) await load(start);
    else if (isStale) await refresh();
  }
  if (trouble) problem.value = trouble;
}

/** Takes over the code that a link has for a level. False if the link is damaged. */
async function readCode(name: string, packed: string): Promise<boolean> {
  const link = location.hash;
  const [pair] = await unpack(packed).catch(() => []);
  if (location.hash !== link) return true;
  if (pair?.[0] !== name) return false;
  linkedCode.value = pair[1];
  return true;
}

/** Shows what the address says. */
async function read(): Promise<void> {
  if (isReportShown.value) return;
  isReading = true;
  writes++;
  known = location.hash;
  const [place = '', ...pairs] = location.hash.slice(1).split('&');
  const keys = new URLSearchParams(pairs.join('&'));
  const chooseView = (): void => void (view.value = views.value.find((one) => one === keys.get('view')) ?? firstView.value);
  batch(() => {
    refused.value = null;
    language.value = spoken(keys.get('lang') ?? undefined, language.value);
    essayPlace.value = PLACES.includes(place) ? place : '';
    isEssay.value = first !== null && (keys.has('essay') || essayPlace.value !== '' || (beginsWithEssay && !location.hash));
    level.value = first !== null && !isEssay.value ? keys.get('level') : null;
    linkedCode.value = null;
    chooseView();
  });
  const code = keys.get('code');
  const isCodeDamaged = level.value !== null && code !== null && !isTooLong() && !(await readCode(level.value, code));
  const isStale = engine.value !== null && (run.value?.data.lang ?? 'en') !== language.value;
  if (first) await restore(keys, first, isStale);
  else if (isStale) await refresh();
  if (isCodeDamaged) problem.value = t('page-link-damaged');
  // The lines of the link may have asked for Kubernetes.
  if (run.value?.data.kubernetes) chooseView();
  goTo(place, parseFloat(keys.get('until') ?? '') * 1e6);
  if (first) mission.value = writtenMission = keys.get('mission');
  isReading = false;
  void write();
}

/** Keeps the page and its address alike from now on. `base` is what runs if the address names nothing. */
export async function followAddress(base: Base | null, isFrontPage = false): Promise<void> {
  [first, firstLanguage, beginsWithEssay] = [base, language.value, isFrontPage];
  addEventListener('hashchange', () => void read());
  const reading = read();
  let timer = 0;
  const later = (): void => {
    if (!timer) queueMicrotask(() => void write());
    clearTimeout(timer);
    timer = window.setTimeout(() => {
      timer = 0;
      void write();
    }, REST_MS);
  };
  for (const part of [now, picked]) part.subscribe(later);
  for (const part of [session, language, view, mission, level, linkedCode, isTrusted]) part.subscribe(() => queueMicrotask(() => void write()));
  // A link that did not run is given up once the user goes on with something else.
  effect(() => {
    if (session.value && !isReading) refused.value = null;
  });
  await reading;
}
