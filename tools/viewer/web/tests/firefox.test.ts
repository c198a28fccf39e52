/** The basic steps of a learner, in Firefox. Playwright cannot drive the Firefox that Debian ships, so these use Puppeteer. */
import { type Browser, launch, type Page } from 'puppeteer-core';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { serve } from './program';
import { solution } from './reconcilers';

vi.setConfig({ testTimeout: 90_000, hookTimeout: 60_000 });
const PATIENCE = { timeout: 30_000 };

let browser: Browser;
let server: Awaited<ReturnType<typeof serve>>;

beforeAll(async () => {
  const executablePath = process.env.FIREFOX ?? '/usr/bin/firefox-esr';
  [browser, server] = await Promise.all([launch({ browser: 'firefox', executablePath, defaultViewport: { width: 1600, height: 900 } }), serve('worker-failure')]);
});

afterAll(async () => {
  server.stop();
  await browser.close();
});

/** A page in which every error fails the test. */
async function open(fragment: string): Promise<Page> {
  const page = await browser.newPage();
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  onTestFinished(async () => {
    await page.close();
    expect(errors).toEqual([]);
  });
  await page.goto(server.address + fragment);
  return page;
}

const textOf = (page: Page, selector: string): Promise<string> => page.$$eval(selector, (found) => found.map((one) => one.textContent).join('\n'));
const traceOf = (page: Page): Promise<string | null> => page.$eval('.page', (shown) => shown.getAttribute('data-trace'));

async function settled(page: Page): Promise<void> {
  for (const selector of ['.xterm textarea', '.dock[aria-busy=false]', '.now[aria-live=polite]']) await page.waitForSelector(selector);
}

/** Types a line on the keyboard, and waits until the terminal shows it. */
async function enter(page: Page, line: string): Promise<void> {
  await settled(page);
  await page.type('.xterm textarea', line);
  await page.keyboard.press('Enter');
  await expect.poll(() => textOf(page, '[role=log] pre b'), PATIENCE).toContain(line);
  await settled(page);
}

test('a node crashes in the middle of an update, and both branches outlast a reload', async () => {
  const page = await open('#10');
  await enter(page, 'docker service update --force web');
  await enter(page, 'docker service scale --detach web=2');
  const first = await traceOf(page);

  await page.evaluate(() => (location.hash = location.hash.replace(/^#[\d.]*/, '#12')));
  await expect.poll(() => textOf(page, '.now time'), PATIENCE).toMatch(/^12\.0/);
  await enter(page, 'crash worker-1');
  const second = await traceOf(page);

  await page.waitForFunction(() => parseFloat(location.hash.slice(1)) > 12);
  await page.reload();
  await settled(page);
  await expect.poll(() => traceOf(page), PATIENCE).toBe(second);
  await page.select('.branches', await page.$eval('.branches option:nth-child(2)', (option) => option.value));
  await expect.poll(() => traceOf(page), PATIENCE).toBe(first);
  expect(await textOf(page, '.branches')).toContain('12.0 s: crash worker-1');
});

test('a mission is solved with an `exit`, and passes', async () => {
  const page = await open('#&mission=a-lone-container');
  await page.locator('.stages button:last-of-type').click();
  await page.waitForSelector('.mission .checks');
  for (const line of ['ssh worker1', 'docker rm -f blog', 'exit', 'docker service create --name blog -p 8081:80 nginx']) await enter(page, line);
  await page.locator('.mission .main').click();
  await page.waitForSelector('.mission .seen.right');
});

test('the code of a level outlasts a reload and passes, and an endless loop shows its log', async () => {
  const page = await open('#&level=keep-them-running');
  const write = async (code: string): Promise<void> => {
    await page.locator('.level-editor [role=textbox]').click();
    await page.keyboard.down('Control');
    await page.keyboard.press('a');
    await page.keyboard.up('Control');
    await page.keyboard.type(code.replaceAll(/\s*(\/\/.*)?\n\s*/g, ' '));
  };

  await write('function reconcile() { console.log("before", new Set([1])); for (;;); }');
  await page.locator('.level-work .main').click();
  await expect.poll(() => textOf(page, '.level-result'), PATIENCE).toMatch(/before Set/);

  await write(solution('keep-them-running'));
  await page.reload();
  await page.waitForSelector('.level-editor [role=textbox]');
  await page.locator('.level-work .main').click();
  await expect.poll(() => textOf(page, '.level-verdict'), PATIENCE).toContain('Passed all 50 cases.');
});
