/** The addresses of the essay, its text without JavaScript, and the links that lead out of it. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { deflateSync } from 'node:zlib';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { essayAt, FIGURES, isAtTop, PLACES } from './figures';
import { openPage, report, serve, settled, startBrowser } from './program';

const PHONE = { viewport: { width: 390, height: 664 } };
const LANGUAGES = [
  { lang: 'en', suffix: '', heading: 'Silent is not dead', figure: 'Figure 5' },
  { lang: 'ko', suffix: '&lang=ko', heading: '조용하다고 죽은 것은 아니다', figure: '그림 5' },
];

let browser: Browser;
/** `swarm-sim open` with the essay, and with a scenario. */
let essay: Awaited<ReturnType<typeof serve>>;
let scenario: typeof essay;
beforeAll(async () => {
  [browser, essay, scenario] = await Promise.all([startBrowser(), serve('reconciliation'), serve('worker-failure')]);
});
afterAll(async () => {
  essay.stop();
  scenario.stop();
  await browser.close();
});

const hashOf = (page: Page): string => new URL(page.url()).hash;

test.for(LANGUAGES)('an address opens the essay at its figure whatever is served, and a reload keeps it: $lang', { timeout: 60_000 }, async ({ lang, suffix }) => {
  const { page, errors } = await essayAt(browser, `${scenario.address}#figure-partition${suffix}`, PHONE);
  await expect.poll(() => isAtTop(page.locator('#figure-partition'))).toBe(true);
  await page.reload();
  await page.locator('.essay-picture').nth(FIGURES.length - 1).waitFor();
  await expect.poll(() => isAtTop(page.locator('#figure-partition'))).toBe(true);
  expect([hashOf(page), await page.locator('html').getAttribute('lang'), errors]).toEqual([`#figure-partition${suffix}`, lang, []]);
});

test.for(LANGUAGES)('each section and figure has a link to itself, which the keyboard follows: $lang', { timeout: 60_000 }, async ({ suffix, heading, figure }) => {
  const { page, errors } = await essayAt(browser, `${essay.address}#&essay${suffix}`, PHONE);
  for (const place of PLACES) {
    await page.locator(`#${place} a[href="#${place}${suffix}"]`).press('Enter');
    await expect.poll(() => isAtTop(page.locator(`#${place}:focus`)), { message: place }).toBe(true);
    expect(hashOf(page)).toBe(`#${place}${suffix}`);
  }
  for (const name of [heading, figure]) expect(await page.getByRole('link', { name, exact: true }).isVisible()).toBe(true);
  expect(errors).toEqual([]);
});

test('another language keeps the place in the address', async () => {
  const { page } = await essayAt(browser, `${essay.address}#partition`);
  await page.getByRole('button', { name: '한국어' }).click();
  await expect.poll(() => hashOf(page), { timeout: 10_000 }).toBe('#partition&lang=ko');
});

test('links to a moment, a mission and the whole essay lead there from a section', async () => {
  const { page, errors } = await openPage(browser, `${essay.address}#partition`);
  await page.goto(`${essay.address}#46/web.5`);
  await page.locator('.page.with-pick').waitFor();
  await settled(page);
  await page.goto(`${essay.address}#&mission=a-node-dies`);
  await page.locator('.mission .answers').waitFor();
  await page.goto(`${essay.address}#&essay`);
  await page.locator('.essay h1').waitFor();
  expect([await page.evaluate(() => scrollY), errors]).toEqual([0, []]);
});

test.for(LANGUAGES)('without JavaScript, the essay has the same text and the same addresses: $lang', { timeout: 60_000 }, async ({ lang, suffix, heading }) => {
  const prose = (page: Page): Promise<string[]> => page.locator('.essay:visible section').locator('> h2, > p:not(.essay-actions), > ul').allTextContents();
  const unbroken = (texts: string[]): string[] => texts.map((text) => text.replaceAll('\n', ''));
  const live = await essayAt(browser, `${essay.address}#&essay${suffix}`);
  const { page } = await openPage(browser, essay.address + (suffix && `#&essay${suffix}`), { ...PHONE, javaScriptEnabled: false });
  expect(await prose(page)).toContain(heading);
  expect(unbroken(await prose(page))).toEqual(await prose(live.page));
  for (const place of PLACES.flatMap((one) => [one + suffix, `${one}&lang=${lang}`])) {
    await page.goto(`${essay.address}#${place}`);
    expect([await page.locator('.essay:visible').getAttribute('lang'), await isAtTop(page.locator(':target'))], place).toEqual([lang, true]);
  }
});

test('the description for link previews is at the beginning of the page, and names no address', async () => {
  const beginning = (await (await fetch(essay.address)).text()).slice(0, 2_000);
  expect(beginning).toMatch(/<meta name="description" content="An interactive essay on reconciliation/);
  expect(beginning).toMatch(/<meta property="og:title" content="How a cluster repairs itself">/);
  expect(beginning).toMatch(/<meta property="og:description" content="An interactive essay/);
  expect(beginning).not.toMatch(/og:url|og:image/);
});

test('a report has neither the text of the essay nor its description', () => {
  const html = readFileSync(fileURLToPath(report('worker-failure')), 'utf8');
  expect(['og:title', 'An interactive essay', ...LANGUAGES.map(({ heading }) => heading)].filter((text) => html.includes(text))).toEqual([]);
});

test('the essay leads to the first level, then to the missions, and ends with its sources', async () => {
  const { page } = await essayAt(browser, essay.address);
  const targets = (selector: string): Promise<(string | null)[]> => page.locator(selector).evaluateAll((links) => links.map((link) => link.getAttribute('href')));
  expect(await targets('#end .essay-actions a')).toEqual(['#&level=keep-them-running', '#&mission=who-knows-the-swarm']);
  expect(await targets('nav a')).toContain('#&level=');
  expect(await targets('section:last-child cite a')).toEqual(expect.arrayContaining(['https://github.com/moby/swarmkit', 'https://raft.github.io/raft.pdf']));
  await page.locator('#end .main').click();
  await page.locator('#end').waitFor({ state: 'detached' });
  expect([hashOf(page), await page.locator('.page').count(), await page.evaluate(() => scrollY)]).toEqual(['#&level=keep-them-running', 0, 0]);
});

test('the address of a level keeps its language, and the code that a link has brought until the reader has decided', async () => {
  const code = deflateSync(JSON.stringify([['keep-them-running', 'function reconcile() {}']])).toString('base64url');
  const { page } = await openPage(browser, `${essay.address}#&level=keep-them-running&lang=ko&code=${code}`);
  const decide = page.locator('.level-linked button').first();
  await decide.waitFor();
  expect(hashOf(page)).toContain('#&level=keep-them-running&lang=ko&code=');
  await decide.click();
  await expect.poll(() => hashOf(page), { timeout: 10_000 }).toBe('#&level=keep-them-running&lang=ko');
});
