/** Plays each figure of the essay, and has the program confirm its claim for the scenario that the figure ran. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import axe from 'axe-core';
import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { openPage, program, serve, settled, startBrowser } from './program';

let browser: Browser;
let served: Awaited<ReturnType<typeof serve>>;
beforeAll(async () => {
  [browser, served] = await Promise.all([startBrowser(), serve()]);
});
afterAll(async () => {
  served.stop();
  await browser.close();
});

/** The scenarios of the figures begin with this many seconds that the reader does not see. */
const BEGIN = 10;
const FIGURES = ['desired', 'hand', 'triggers', 'heartbeat', 'partition', 'failover'];

/** A figure whose clock moves only when it is told to, as it does with reduced motion. */
class Figure {
  readonly frame: Locator;

  constructor(
    page: Page,
    name: string,
    /** The latest text of each scenario that the page has run, by its name. */
    private readonly scenarios: Map<string, string>,
  ) {
    this.frame = page.locator(`#figure-${name}`);
  }

  async idle(): Promise<void> {
    await this.frame.and(this.frame.page().locator('[aria-busy=false]')).waitFor();
  }

  async press(name: string): Promise<void> {
    await this.frame.getByRole('button', { name, exact: true }).click();
    await this.frame.page().evaluate(() => new Promise(requestAnimationFrame));
    await this.idle();
  }

  status = (): Promise<string> => this.frame.getByRole('status').innerText();
  title = async (row: string): Promise<string> => (await this.frame.locator(`[data-row=${row}] .loop-title`).innerText()).replace(/\s+what.*/s, '');
  /** The time of the scenario, in seconds. */
  time = async (): Promise<number> => BEGIN + parseFloat(await this.frame.locator('time').innerText());
  bars = async (): Promise<number[]> => (await this.frame.locator('.essay-bars dd').allInnerTexts()).map((text) => parseFloat(text));

  /** Takes steps until the figure says this. */
  async stepUntil(words: string): Promise<void> {
    for (let steps = 0; !(await this.status()).includes(words); steps++) {
      if (steps === 200) throw new Error(`the figure never says "${words}"`);
      await this.press('Next step');
    }
  }

  /** Has `swarm-sim test` check expectations about a scenario of the figure, which runs ten minutes longer and may get further entries. */
  confirm(name: string, expectations: object[], entries: object[] = []): void {
    const { until, timeline, ...scenario } = parse(this.scenarios.get(name) ?? '') as { until: string; timeline: object[] };
    const file = join(mkdtempSync(join(tmpdir(), 'swarm-sim-')), 'figure.yaml');
    writeFileSync(file, JSON.stringify({ ...scenario, timeline: [...timeline, ...entries], until: `${parseFloat(until) + 600}s`, expect: expectations }));
    const { status, stdout, stderr } = spawnSync(program, ['test', file], { encoding: 'utf8' });
    expect(status, stdout + stderr).toBe(0);
  }
}

async function openEssay(options: BrowserContextOptions = {}): Promise<{ page: Page; errors: string[]; figure: (name: string) => Figure }> {
  const { page, errors } = await openPage(browser, 'about:blank', { viewport: { width: 1366, height: 680 }, reducedMotion: 'reduce', ...options });
  const scenarios = new Map<string, string>();
  page.on('request', (request) => {
    const { text } = (request.postDataJSON() ?? {}) as { text?: string };
    if (text) scenarios.set((parse(text) as { name: string }).name, text);
  });
  await page.goto(`${served.address}#&essay`);
  await page.locator('.essay-picture').nth(FIGURES.length - 1).waitFor();
  return { page, errors, figure: (name) => new Figure(page, name, scenarios) };
}

const at = (seconds: number): string => `${seconds.toFixed(1)}s`;

test('a stopped container comes back, and the playground has the same run', async () => {
  const { page, errors, figure } = await openEssay();
  const desired = figure('desired');
  await desired.press('Stop a container');
  const stopped = await desired.time();
  expect([await desired.title('wanted'), await desired.title('real')]).toEqual(['Wanted: 3', 'Real: 2']);
  await desired.stepUntil('Three run again');
  const healed = await desired.time();
  desired.confirm('desired-state', [
    { at: at(stopped + 0.1), service: 'web', alive: 2 },
    { at: at(healed - 0.3), service: 'web', alive: 2 },
    { at: at(healed + 0.1), service: 'web', alive: 3 },
  ]);
  await desired.frame.getByRole('link', { name: 'Open in the playground' }).click();
  await page.locator('.loop-view').waitFor();
  await settled(page);
  expect(await page.locator('header').innerText()).toContain('desired-state');
  expect(await page.locator('[data-row=real] .is-runs').count()).toBe(3);
  await page.goBack();
  await page.locator('.essay h1').waitFor();
  expect(errors).toEqual([]);
});

test('the reader repairs by hand, and then the loop pauses at each of its steps and does better', { timeout: 90_000 }, async () => {
  const { errors, figure } = await openEssay();
  const hand = figure('hand');
  await hand.press('Play it yourself');
  expect(await hand.title('real')).toBe('Real: 2');
  await hand.press('web.2 press to start');
  expect(await hand.title('real')).toBe('Real: 3');
  await hand.stepUntil('That was twenty seconds');
  expect([await hand.time(), await hand.title('real')]).toEqual([BEGIN + 20, 'Real: 0']);

  await hand.press('Let the loop play');
  for (const phase of ['Observe', 'Compare', 'Act']) {
    await hand.stepUntil(`${phase}:`);
    expect(await hand.frame.locator('[aria-current=step]').innerText()).toBe(phase.toLowerCase());
  }
  await hand.stepUntil('The same crashes');
  const [yours = 0, loops = Infinity] = await hand.bars();
  expect(loops * 5).toBeLessThan(yours);
  hand.confirm('by-the-loop', [{ always: [at(BEGIN), at(BEGIN + 20)], service: 'web', alive: { min: 2 } }, { at: at(BEGIN + 20), service: 'web', alive: 3 }]);
  await hand.press('Reset');
  expect([await hand.time(), await hand.bars()]).toEqual([BEGIN, [NaN, NaN]]);
  expect(errors).toEqual([]);
});

test('after a lost message, only the level-triggered controller recovers', async () => {
  const { errors, figure } = await openEssay();
  const triggers = figure('triggers');
  const running = (): Promise<number[]> => Promise.all(['edge', 'level'].map((side) => triggers.frame.locator(`[data-side=${side}] .is-runs`).count()));
  await triggers.press('Stop a container');
  expect(await running()).toEqual([2, 2]);
  await triggers.stepUntil('Both have recovered');
  await triggers.press('Stop one, and lose the message');
  await triggers.stepUntil('Only the level-triggered controller');
  expect(await running()).toEqual([2, 3]);
  const muchLater = [{ at: '500s', id: 'look', docker: 'inspect web.1 web.2 web.3' }];
  triggers.confirm('edge-triggered', [{ command: 'look', fails: 'web.3' }], muchLater);
  triggers.confirm('level-triggered', [{ command: 'look', succeeds: true }], muchLater);
  expect(errors).toEqual([]);
});

test('the record is wrong for about three heartbeats, however long those are', async () => {
  const { errors, figure } = await openEssay();
  const heartbeat = figure('heartbeat');
  for (const period of [5, 12]) {
    await heartbeat.frame.getByRole('slider').fill(String(period));
    await heartbeat.idle();
    await heartbeat.press('Pull the plug of node2');
    expect([await heartbeat.title('recorded'), await heartbeat.title('real')]).toEqual(['Recorded: 3', 'Real: 2']);
    await heartbeat.stepUntil('Three run again');
    const wrongFor = (await heartbeat.bars()).at(-1) ?? 0;
    expect(wrongFor / period).toSatisfy((periods: number) => periods > 1.8 && periods < 3.4);
    heartbeat.confirm('a-machine-dies', [
      { always: [at(BEGIN + 0.1), at(BEGIN + wrongFor - 0.1)], service: 'web', running: 3, alive: 2 },
      { at: at(BEGIN + wrongFor + 0.1), node: 'node2', status: 'Down' },
    ]);
  }
  expect(errors).toEqual([]);
});

test('during a partition one database is wanted, and two run', async () => {
  const { errors, figure } = await openEssay();
  const partition = figure('partition');
  await partition.press('Cut node1 off');
  await partition.stepUntil('One is wanted, and two run');
  expect(await Promise.all(['wanted', 'recorded', 'real'].map(partition.title))).toEqual(['Wanted: 1', 'Recorded: 1', 'Real: 2']);
  partition.confirm('a-partition', [{ always: [at((await partition.time()) + 0.1), '600s'], service: 'db', alive: 2 }]);
  await partition.press('Repair the network');
  await partition.stepUntil('One runs again');
  partition.confirm('a-partition', [{ at: at((await partition.time()) + 0.1), service: 'db', alive: 1 }]);
  expect(errors).toEqual([]);
});

test('the successor of a dead leader finishes its update', async () => {
  const { errors, figure } = await openEssay();
  const failover = figure('failover');
  const versions = async (): Promise<string> => (await failover.frame.locator('[data-row=real] .loop-tile small').allInnerTexts()).join().replaceAll('version ', '');
  await failover.press('Update to version 2');
  await failover.stepUntil('Two of four are updated');
  expect(await versions()).toBe('2,2,1,1');
  await failover.press('Pull the leader’s plug');
  await failover.stepUntil('is elected');
  const elected = await failover.time();
  await failover.stepUntil('has finished an update');
  expect(await versions()).toBe('2,2,2,2');
  const [successor = ''] = (await failover.status()).split(' ');
  expect(await failover.frame.locator('.essay-manager li').count()).toBe(4 + 6 + 6);
  failover.confirm('the-leader-dies', [
    { at: at(elected + 0.1), cluster: { leader: successor } },
    { at: at(elected + 0.1), service: 'web', update: 'updating' },
    { by: at((await failover.time()) + 10), service: 'web', update: 'completed' },
  ]);
  expect(errors).toEqual([]);
});

test('the clock runs by itself unless motion is reduced, and the keyboard is enough', async () => {
  const { page, figure } = await openEssay({ reducedMotion: 'no-preference' });
  const desired = figure('desired');
  const button = desired.frame.getByRole('button', { name: 'Stop a container' });
  for (let stops = 0; stops < 10 && !(await button.evaluate((one) => one === document.activeElement)); stops++) await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  await desired.frame.getByText('Three run again').waitFor();
  expect(await button.evaluate((one) => one === document.activeElement)).toBe(true);
});

test('the text shows before the engine answers', async () => {
  const { page } = await openPage(browser, 'about:blank');
  await page.route('**/*', (route) => (route.request().method() === 'POST' ? undefined : route.continue()));
  await page.goto(`${served.address}#&essay`);
  await page.getByRole('heading', { name: 'Silent is not dead' }).waitFor();
  expect(await page.locator('.essay-loading').count()).toBe(FIGURES.length);
});

const SCREENS = ['en', 'ko'].flatMap((locale) => [
  { viewport: { width: 1366, height: 680 }, colorScheme: 'light' as const, locale },
  { viewport: { width: 390, height: 664 }, colorScheme: 'dark' as const, locale },
]);

test.for(SCREENS)('each figure fits into $viewport.width px, and axe-core finds nothing: $locale', { timeout: 90_000 }, async (screen) => {
  const { page, errors, figure } = await openEssay(screen);
  expect(/\p{Script=Hangul}/u.test(await page.locator('h1').innerText())).toBe(screen.locale === 'ko');
  for (const one of FIGURES.map(figure)) {
    const buttons = one.frame.locator('.essay-actions > button');
    for (const button of [buttons.first(), buttons.last()]) await one.press(await button.innerText());
    expect((await one.frame.boundingBox())?.height).toBeLessThan(screen.viewport.height);
  }
  await page.evaluate(axe.source);
  const found = await page.evaluate(async () => {
    const { violations } = await (window as unknown as { axe: typeof axe }).axe.run();
    return violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html.slice(0, 120)}`));
  });
  expect([found, await page.evaluate(() => document.documentElement.scrollWidth)]).toEqual([[], screen.viewport.width]);
  expect(errors).toEqual([]);
});

test('each paragraph of the Korean essay is Korean', async () => {
  const { page } = await openEssay({ locale: 'ko' });
  expect(await page.locator('section dfn').first().textContent()).toBe('컨테이너');
  const paragraphs = await page.locator('section > p').allTextContents();
  expect(paragraphs.length).toBeGreaterThan(FIGURES.length);
  expect(paragraphs.filter((text) => !/\p{Script=Hangul}/u.test(text))).toEqual([]);
});
