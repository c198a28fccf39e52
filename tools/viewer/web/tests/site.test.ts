/** The web site: the engine in the browser gives the same runs as the program, and has the terminal, the views and the missions. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { FIGURES, isAtTop } from './figures';
import { tested } from './levels';
import { enter, hashOf, openPage, program, serveFolder, settled, startBrowser } from './program';
import { NAMES, solution } from './reconcilers';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 60_000 });

const root = join(import.meta.dirname, '../../../..');
const site = process.env.SITE ?? join(root, 'target/site');
let browser: Browser;
let served: Awaited<ReturnType<typeof serveFolder>>;
beforeAll(async () => {
  [browser, served] = await Promise.all([startBrowser(), serveFolder(site)]);
});
afterAll(async () => {
  served.stop();
  await browser.close();
});

test('a whole swarm runs in a browser tab, with the same hashes as in the program', async () => {
  const { page, errors } = await openPage(browser, `${served.address}#50&scenario=worker-failure`);
  await page.locator('.host').nth(3).waitFor();
  for (const name of ['worker-failure', 'zone-partition', 'stale-backends']) {
    const hash = await page.evaluate(
      (name) =>
        new Promise<string>((resolve) => {
          const worker = new Worker('engine.js');
          worker.onmessage = ({ data }: MessageEvent<string>) => resolve((JSON.parse(data) as { run: { hash: string } }).run.hash);
          worker.postMessage(JSON.stringify({ ask: 'run', name }));
        }),
      name,
    );
    expect(hash, name).toBe(hashOf(name));
  }
  expect(errors).toEqual([]);
  await page.close();
});

test('the essay leads to the playground, where a swarm is built in the terminal, each view shows it, and a reload loses nothing', async () => {
  const { page, errors } = await openPage(browser, served.address);
  await page.locator('#figure-desired').getByRole('button', { name: 'Stop a container' }).click();
  await page.getByText('Three run again').waitFor();
  await page.getByRole('navigation').getByRole('link', { name: 'Playground' }).click();
  await page.locator('.host').nth(2).waitFor();
  await settled(page);
  const join = /docker swarm join --token .*/.exec(await enter(page, 'docker swarm init'))?.[0] ?? '';
  expect(await enter(page, `ssh worker1 ${join}`)).toContain('joined a swarm as a worker');
  await enter(page, 'docker service create --name ping alpine ping docker.com');
  expect(await enter(page, 'docker service logs --tail 1 ping')).toMatch(/ping\.1.*64 bytes from/);
  await enter(page, 'docker service rm ping');
  await enter(page, 'docker service create --name web -p 8080:80 --replicas 2 nginx');
  expect(await enter(page, 'curl worker1:8080')).toMatch(/web\.[12]/);
  const shows = { loop: 'web.1', placement: 'worker1', network: '8080', raft: 'manager1' };
  for (const [view, text] of Object.entries(shows)) {
    await page.locator(`#tab-${view}`).click();
    await expect.poll(() => page.getByRole('tabpanel').innerText(), { message: view }).toContain(text);
  }
  const lines = (): Promise<string[]> => page.locator('[role=log] pre b').allTextContents();
  const before = await lines();
  await page.reload();
  await expect.poll(lines, { timeout: 30_000 }).toEqual(before);
  expect(errors).toEqual([]);
  await page.close();
});

test('the goal of a mission is checked in the tab, in Korean', async () => {
  const { solution } = parse(readFileSync(join(root, 'tools/missions/a-node-dies.yaml'), 'utf8')) as { solution: string };
  const { page, errors } = await openPage(browser, `${served.address}#&mission=a-node-dies`, { locale: 'ko' });
  await page.locator('.mission .answers').waitFor();
  expect(await page.locator('.mission .question').innerText()).toMatch(/\p{Script=Hangul}/u);
  await page.locator('.mission').getByRole('button', { name: '목표', exact: true }).click();
  await page.locator('.mission .checks').waitFor();
  await enter(page, solution.trim());
  await page.locator('.mission .main').click();
  await page.locator('.mission .seen.right').waitFor({ timeout: 90_000 });
  expect(errors).toEqual([]);
  await page.close();
});

test('the engine in the tab keeps its cluster between lines', async () => {
  const { page } = await openPage(browser, served.address);
  const answers = await page.evaluate(async () => {
    const worker = new Worker('engine.js');
    const ask = (question: object): Promise<string> =>
      new Promise((resolve) => {
        worker.onmessage = ({ data }: MessageEvent<string>) => resolve(data);
        worker.postMessage(JSON.stringify({ name: 'playground', page: 'a', ...question }));
      });
    const add = ['docker swarm init', 'docker node ls'].map((script) => ({ at: '0s', script }));
    await ask({ ask: 'live', number: 1, add: add.slice(0, 1) });
    return [await ask({ ask: 'enter', number: 2, has: 1, add }), await ask({ ask: 'live', number: 2, has: 1, add })];
  });
  expect(answers).toEqual([expect.stringContaining('MANAGER STATUS'), expect.stringMatching(/^{"changes":/)]);
});

const LANGUAGES = [
  { lang: 'en', suffix: '', heading: 'Silent is not dead' },
  { lang: 'ko', suffix: '&lang=ko', heading: '조용하다고 죽은 것은 아니다' },
];

test.for(LANGUAGES)('an address opens the essay at its figure, also after a reload: $lang', async ({ lang, suffix }) => {
  const link = `${served.address}#figure-partition${suffix}`;
  const { page, errors } = await openPage(browser, link, { reducedMotion: 'reduce' });
  for (const isReloaded of [false, true]) {
    if (isReloaded) await page.reload();
    await page.locator('.essay-picture').nth(FIGURES.length - 1).waitFor({ timeout: 60_000 });
    await expect.poll(() => isAtTop(page.locator('#figure-partition'))).toBe(true);
    expect([page.url(), await page.locator('html').getAttribute('lang')]).toEqual([link, lang]);
  }
  expect(errors).toEqual([]);
});

test.for(LANGUAGES)('the essay has its title, its description and its text without JavaScript: $lang', async ({ suffix, heading }) => {
  const { page } = await openPage(browser, `${served.address}#partition${suffix}`, { javaScriptEnabled: false });
  expect([await page.locator(':target h2').textContent(), await isAtTop(page.locator(':target'))]).toEqual([heading, true]);
  expect(await page.locator('.essay:visible').count()).toBe(1);
  expect(await page.title()).toBe('How a cluster repairs itself · swarm-sim');
  expect(await page.locator('meta[property="og:description"]').getAttribute('content')).toContain('reconciliation');
});

test('the terminal is loaded when the playground is first shown, and again if that fails', async () => {
  const { page } = await openPage(browser, 'about:blank');
  let requests = 0;
  await page.route('**/terminal.js', (route) => (++requests === 1 ? route.abort() : route.continue()));
  await page.goto(served.address);
  await page.locator('.essay-picture').nth(FIGURES.length - 1).waitFor({ timeout: 60_000 });
  expect([requests, await page.evaluate(() => 'Terminal' in window)]).toEqual([0, false]);
  const toPlayground = page.getByRole('navigation').getByRole('link', { name: 'Playground' });
  await toPlayground.click();
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.locator('.xterm').waitFor();
  await page.getByRole('link', { name: 'Read first' }).click();
  await toPlayground.click();
  expect(await enter(page, 'docker swarm init')).toContain('Swarm initialized');
  expect(requests).toBe(2);
});

test('all levels are played in WebAssembly, with the verdicts of the program', { timeout: 180_000 }, async () => {
  const { page, errors } = await openPage(browser, `${served.address}#&level=${NAMES[0]}`);
  const file = join(mkdtempSync(join(tmpdir(), 'swarm-sim-')), 'loop.js');
  writeFileSync(file, execFileSync(program, ['learn', NAMES[0], '--starter', 'javascript']));
  for (const [index, name] of NAMES.entries()) {
    await page.getByRole('heading', { name: `Level ${index + 1}:` }).waitFor({ timeout: 60_000 });
    const inTerminal = spawnSync(program, ['learn', name, '--lang', 'en', '--program', `node ${file}`], { encoding: 'utf8' }).stdout;
    expect(await tested(page)).toBe(inTerminal.split('\n\n')[0]?.replaceAll('\n', ' '));
    expect(await tested(page, solution(name))).toBe(`Passed all ${50 * (index + 1)} cases.`);
    writeFileSync(file, execFileSync(program, ['learn', name, '--answers']));
    await page.locator('.level-result a.main').click();
  }
  expect(errors).toEqual([]);
});

test('a reader of the essay downloads at most 2.9 MB', () => {
  const sizes = ['index.html', 'engine.js', 'engine.xz'].map((name) => gzipSync(readFileSync(join(site, name))).length);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThanOrEqual(2_900_000);
});

test('every link and anchor of the manual leads somewhere', () => {
  const manual = join(site, 'docs');
  const pages = readdirSync(manual, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.html') && name !== '404.html');
  const texts = new Map(pages.map((name) => [join(manual, name), readFileSync(join(manual, name), 'utf8')]));
  const broken = [...texts].flatMap(([page, text]) =>
    [...text.matchAll(/<(?:a|img) [^>]*(?:href|src)="(?!https?:)([^"#]*)#?([^"]*)"/g)]
      .filter(([, path, anchor]) => {
        const file = path ? join(dirname(page), path) : page;
        return !existsSync(file) || (anchor && !texts.get(file)?.includes(`id="${decodeURIComponent(anchor)}"`));
      })
      .map(([link]) => `${page}: ${link}`),
  );
  expect(broken).toEqual([]);
  expect(pages.length).toBeGreaterThan(60);
});

test('the search of the manual finds a guide', async () => {
  const page = await browser.newPage();
  await page.goto(`${served.address}docs/?search=task%20pending`);
  await page.getByRole('link', { name: /Diagnose a cluster/ }).and(page.locator('[href*=highlight]')).first().waitFor();
  await page.close();
});
