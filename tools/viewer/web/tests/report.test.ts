/** The document that the report of a run or a sweep opens on. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import axe from 'axe-core';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPage, program, report, startBrowser } from './program';

const MARKUP = '</text></svg><img src=x onerror=alert(1)>';
/** Users lose the only replica twice: to an update, and to a crash. One expectation fails, and one image is never used. */
const SCENARIO = `name: twice
about: "${MARKUP}"
params: { replicas: 1, remark: "${MARKUP}" }
cluster: { managers: [{ name: m1, availability: drain }], workers: [w1, w2] }
images: { app: { server: { listens_after: 2s } }, unused: { stop: 1s } }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas \${replicas} -p 80:80 app:1" }
  - { at: 1s, note: "\${remark}" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 2/s, for: 70s } }
  - { at: 15s, docker: "service update -d --image app:2 web" }
  - { at: 40s, fault: { crash: [w1, w2], for: 20s } }
until: 90s
expect:
  - { at: 50s, service: web, alive: 1, because: "${MARKUP}" }
`;

interface Written {
  address: string;
  /** What the terminal has shown. */
  text: string;
}

/** Runs a command of the program on the scenario. Its last word is the option that takes the folder. */
function write(command: string, ...words: string[]): Written {
  const folder = mkdtempSync(join(tmpdir(), 'swarm-sim-'));
  writeFileSync(join(folder, 'scenario.yaml'), SCENARIO);
  const { status, stdout, stderr } = spawnSync(program, [command, 'scenario.yaml', ...words, 'out'], { cwd: folder, encoding: 'utf8' });
  expect(status, stderr).toBe(1);
  return { address: `file://${folder}/out/report.html`, text: stdout };
}

let browser: Browser;
const written = {} as Record<'run' | 'sweep', Written>;
beforeAll(async () => {
  browser = await startBrowser();
  written.run = write('run', '--no-tie-check', '--details', '--report');
  written.sweep = write('sweep', '--seeds', '0..1', '--vary', 'replicas=1,2', '--vary', `remark=none,${MARKUP}`, '--out');
}, 120_000);
afterAll(() => browser.close());

const WITHOUT_SCRIPT = { javaScriptEnabled: false, viewport: { width: 1366, height: 680 } };

/** A text without the spaces and backticks in which the two formats differ. */
function bare(text: string): string {
  return text.replace(/[\s`]/g, '');
}

async function expectInTerminal(page: Page, selector: string, { text }: Written): Promise<void> {
  const found = await page.locator(selector).allTextContents();
  expect(found, selector).not.toEqual([]);
  for (const one of found) expect(bare(text)).toContain(bare(one));
}

test('without a script, a run opens on its verdict, and says what the terminal says', async () => {
  const { page } = await openPage(browser, written.run.address, WITHOUT_SCRIPT);
  expect(await page.locator('.r-lead').textContent()).toBe('FAILED at 90 s: 0 of 1 expectations hold');
  expect(await page.locator('h2').allTextContents()).toEqual(['Failed expectations', 'Services', 'Incidents and recoveries', 'Charts', 'Expectations', 'Assumptions', 'Not tested']);
  expect((await page.locator('.r-services tbody').boundingBox())?.y).toBeLessThan(680);
  for (const selector of ['.r-lead', '.r-services tr', '.r-entry h3', '.r-repair', '.r-entry:has-text("crashed") li', '.r-untested h3']) await expectInTerminal(page, selector, written.run);
  expect(await page.locator('.r-entry h4').allTextContents()).toEqual(['web healed in 23.4 s', 'web replaced its tasks in 5.8 s']);
  expect(await page.locator('figure svg').first().textContent()).toContain('update of web');
  expect(await page.getByRole('link').count()).toBe(0);
});

test('without a script, a sweep opens on its verdict, and says what the terminal says', async () => {
  const { page } = await openPage(browser, written.sweep.address, WITHOUT_SCRIPT);
  expect(await page.locator('.r-lead').textContent()).toBe('No run meets all expectations.');
  expect(await page.locator('h2').allTextContents()).toEqual(['Results', 'Failed expectations', 'Charts', 'Worst runs', 'Assumptions', 'Not tested']);
  for (const selector of ['.r-verdict p', 'tr', 'pre', '.r-untested h3']) await expectInTerminal(page, selector, written.sweep);
  expect(await page.locator('figure svg:visible').count()).toBe(2);
});

test('an incident opens the player at its moment, and the way back leads to the same place', async () => {
  const { page, errors } = await openPage(browser, written.run.address, { viewport: { width: 390, height: 664 } });
  const link = page.locator('.r-entry', { hasText: 'crashed' }).getByRole('link').first();
  await link.focus();
  const top = await page.evaluate(() => scrollY);
  await page.keyboard.press('Enter');
  await page.getByText('40.0 s', { exact: true }).waitFor();
  expect(await page.locator('#report').isVisible()).toBe(false);

  await page.getByRole('link', { name: 'Report' }).click();
  await link.waitFor();
  expect([top > 0, await page.evaluate(() => scrollY)]).toEqual([true, top]);
  expect(await page.locator('.page').count()).toBe(0);
  // The keys of the player are free for scrolling.
  await page.keyboard.press('Home');
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(0);

  await page.locator('.r-entry', { hasText: 'was updated' }).getByRole('link').first().click();
  await page.locator('.now time', { hasText: /^16\./ }).waitFor();
  await page.goBack();
  await link.waitFor();
  expect([new URL(page.url()).hash, errors]).toEqual(['', []]);
});

test.for(['run', 'sweep'] as const)('what users write stays text in a %s, also in its charts', async (command) => {
  const { page, errors } = await openPage(browser, written[command].address);
  expect(await page.locator('figure svg').first().textContent()).toContain(MARKUP);
  expect(await page.locator('td', { hasText: MARKUP }).count()).toBeGreaterThan(0);
  expect([await page.locator('img, image').count(), errors]).toEqual([0, []]);
});

const SCREENS = [
  { viewport: { width: 1366, height: 680 }, colorScheme: 'light' },
  { viewport: { width: 390, height: 664 }, colorScheme: 'dark' },
] as const;

test.for(SCREENS)('axe-core finds nothing at $viewport.width px, and nothing is too wide', { timeout: 120_000 }, async (screen) => {
  for (const { address } of Object.values(written)) {
    const { page } = await openPage(browser, address, screen);
    await page.evaluate(axe.source);
    const { violations } = await page.evaluate(() => (window as unknown as { axe: typeof axe }).axe.run({ resultTypes: ['violations'] }));
    expect(violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html.slice(0, 120)}`))).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(screen.viewport.width);
  }
});

test('on paper, a report is dark on white, without links, and its charts fit', async () => {
  const { page } = await openPage(browser, written.run.address, { viewport: { width: 680, height: 900 }, colorScheme: 'dark' });
  await page.emulateMedia({ media: 'print' });
  expect(await page.locator('#report').evaluate((main) => getComputedStyle(main).backgroundColor)).toBe('rgb(255, 255, 255)');
  expect(await page.getByRole('link').count()).toBe(0);
  expect((await page.locator('figure svg').first().boundingBox())?.width).toBeLessThanOrEqual(680);
});

test('a recovery without an incident names its cause', async () => {
  const { page } = await openPage(browser, report('name: a\ncluster: { managers: 3, workers: 3 }\ntimeline: [{ at: 0s, docker: service create --name web --replicas 6 nginx }, { at: 30s, fault: { crash: worker-2 } }]'), WITHOUT_SCRIPT);
  expect(await page.locator('.r-entry').innerText()).toContain('Replicas were missing after worker-2 crashed.');
});

test.for(['en', 'ko'])('on a phone, the labels of charts in %s fit the screen, can be read, and neither overlap nor are cut off', async (language) => {
  const { page } = await openPage(browser, report('retry-storm', '--lang', language), { viewport: { width: 390, height: 664 } });
  const flaws = await page.locator('figure svg:visible').evaluateAll((charts) =>
    charts.flatMap((chart) => {
      const frame = chart.getBoundingClientRect();
      const labels = [...chart.querySelectorAll('text')].map((text) => ({ words: text.textContent, box: text.getBoundingClientRect() }));
      const isFlawed = ({ box }: (typeof labels)[number], place: number): boolean =>
        box.height < 10 ||
        frame.right > innerWidth ||
        box.left < frame.left ||
        box.right > frame.right ||
        labels.slice(0, place).some(({ box: other }) => box.left < other.right && other.left < box.right && box.top + 2 < other.bottom && other.top + 2 < box.bottom);
      return labels.filter(isFlawed).map(({ words }) => words);
    }),
  );
  expect(flaws).toEqual([]);
});
