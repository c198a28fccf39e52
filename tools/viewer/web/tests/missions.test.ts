/** Plays the missions in Chromium, as a learner on a small laptop would. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { enter, openPage, serve, settled, startBrowser } from './program';

const ROOT = join(import.meta.dirname, '../../../..');
const LAPTOP = { viewport: { width: 1366, height: 680 } };
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true };

interface MissionFile {
  predict: { right: string };
  steps: { do: string | string[]; view?: string; see?: string }[];
  solution: string;
}

const fileOf = (name: string): MissionFile => parse(readFileSync(join(ROOT, `tools/missions/${name}.yaml`), 'utf8')) as MissionFile;

let browser: Browser;
let server: Awaited<ReturnType<typeof serve>>;

beforeAll(async () => {
  [browser, server] = await Promise.all([startBrowser(), serve()]);
});

afterAll(async () => {
  server.stop();
  await browser.close();
});

async function open(name: string, options: BrowserContextOptions = LAPTOP): ReturnType<typeof openPage> {
  const opened = await openPage(browser, `${server.address}#&mission=${name}`, options);
  await opened.page.locator('.mission .body').waitFor();
  await opened.page.locator('.xterm').waitFor({ state: 'attached' });
  return opened;
}

const main = (page: Page) => page.locator('.mission .main');
const text = (page: Page): Promise<string> => page.locator('.mission').innerText();
const press = (page: Page, name: string): Promise<void> => page.locator('.mission').getByRole('button', { name, exact: true }).click();

/** The pixels of the panel that are out of view. */
function hidden(page: Page): Promise<number> {
  return page.locator('.mission').evaluate((panel) => {
    const body = panel.querySelector('.body') ?? panel;
    return body.scrollHeight - body.clientHeight + Math.max(0, Math.floor(panel.getBoundingClientRect().bottom - innerHeight));
  });
}

/** Enters the commands of a step with the main button, and goes to where the clock stops. */
async function takeStep(page: Page, commands: number): Promise<void> {
  for (let done = 1; done <= commands; done++) {
    await main(page).click();
    await page.locator('.mission .entered').nth(done - 1).waitFor({ state: 'attached' });
  }
  await page.locator('.mission .main[aria-disabled=false]').waitFor();
  await page.evaluate(() => document.querySelector<HTMLElement>('.mission .main.skip')?.click());
  await settled(page);
}

/** Plays the open mission from its prediction to its goal. */
async function play(page: Page, name: string, isKorean: boolean): Promise<void> {
  const { predict, steps, solution } = fileOf(name);
  const look = async (where: string): Promise<void> => {
    expect.soft(await hidden(page), `${name}, ${where}`).toBe(0);
    if (process.env.SCREENSHOTS) await page.screenshot({ path: join(process.env.SCREENSHOTS, `${name}-${isKorean ? 'ko' : 'en'}-${where}.png`) });
  };
  await page.locator('.mission .answers').waitFor();
  await look('predict');
  expect(/\p{Script=Hangul}/u.test(await page.locator('.mission .question').innerText())).toBe(isKorean);
  await page.locator('.mission .answers button', { has: page.locator(`b:text-is("${predict.right}")`) }).click();
  for (const [place, step] of steps.entries()) {
    await takeStep(page, [step.do].flat().length);
    if (step.view) expect(await page.locator(`#tab-${step.view}`).getAttribute('aria-selected')).toBe('true');
    if (step.see) await page.locator('.mission .seen').waitFor();
    await look(`step-${place + 1}`);
    await main(page).click();
  }
  await page.locator('.mission .seen.right').waitFor();
  await look('why');
  await main(page).click();
  await page.locator('.mission .checks').waitFor();
  await look('goal');
  await enter(page, solution.trim());
  await main(page).click();
  await page.locator('.mission .mark.holds, .mission .mark.fails, .mission .seen').first().waitFor();
  expect(await page.locator('.mission .seen.right').count(), await text(page)).toBe(1);
  await look('reached');
}

// `.ci/full` plays it in Korean.
describe.each([process.env.COURSE_LANGUAGE ?? 'en'])('the course in %s', (locale) => {
  test('can be played from the first mission to the last', { timeout: 1_200_000 }, async () => {
    const { page, errors } = await open('', { ...LAPTOP, locale });
    await page.locator('.mission .chapter').first().waitFor();
    // The fastest clock.
    await page.locator('.mission .body').focus();
    for (const key of '+++') await page.keyboard.press(key);
    const links = await page.locator('.mission .chapter a').evaluateAll((all) => all.map((link) => link.getAttribute('href') ?? ''));
    expect([await page.locator('.mission .chapter').count(), links.length >= 16]).toEqual([5, true]);
    for (const link of links) {
      await main(page).click();
      await play(page, link.split('=')[1] ?? '', locale === 'ko');
    }
    await main(page).click();
    await page.waitForURL(/mission=(&|$)/);
    await page.reload();
    await page.locator('.mission .chapter').first().waitFor();
    expect(await page.locator('.mission .mark.holds').count()).toBe(links.length);
    expect(errors).toEqual([]);
  });
});

test('a failed goal says what was seen, shows its run, and gives one hint at a time', async () => {
  const { page, errors } = await open('a-node-dies');
  await press(page, 'Goal');
  await page.locator('.mission .checks').waitFor();
  await enter(page, 'docker service ps web');
  await press(page, 'Check');
  await page.locator('.mission .mark.fails').waitFor();
  expect(await text(page)).toMatch(/Fails in 7 of 20 runs\. With seed 0 and worker1, at .* that actually run: 0\./);
  await press(page, 'Show me');
  await page.getByText('This is the test with seed 0').waitFor();
  await settled(page);
  expect(await page.locator('.pictures').innerText()).toContain('no power');
  await press(page, 'Back to my cluster');
  await page.locator('.mission .mark.fails').waitFor();
  expect(await text(page)).not.toContain('Hint 1');
  await press(page, 'Hint');
  expect(await text(page)).toContain('Hint 1 of 3');
  expect(await text(page)).not.toContain('--force');
  await enter(page, 'docker service update --force web');
  await page.reload();
  await page.getByText('Hint 1 of 3').waitFor();
  await press(page, 'Check');
  await page.getByText('Goal reached').waitFor();
  expect(errors).toEqual([]);
  await page.close();
});

test('`check` and `hint` work in the terminal', async () => {
  const { page } = await open('a-node-dies');
  await press(page, 'Goal');
  await page.locator('.mission .checks').waitFor();
  await enter(page, 'hint');
  await page.locator('.mission .hint').waitFor();
  await enter(page, fileOf('a-node-dies').solution);
  await enter(page, 'check');
  await page.locator('.mission .seen.right').waitFor();
});

test('the first answer is one tab stop away, and the steps of desired-state stop where the orchestrator decides', async () => {
  const { page } = await open('desired-state');
  const focused = (): Promise<string> => page.locator(':focus').innerText();
  const outline = (): Promise<string> => page.locator('.mission .body:focus').evaluate((body) => getComputedStyle(body).outlineStyle);
  expect(await outline()).toBe('none');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Shift+Tab');
  expect(await outline()).toBe('solid');
  await page.keyboard.press('Tab');
  expect(await focused()).toContain('It keeps running');
  await page.keyboard.press('Enter');
  await expect.poll(focused).toBe('Run the command');
  const orchestrator = page.locator('[data-loop=orchestrator]');
  await takeStep(page, 1);
  expect(await orchestrator.innerText()).toContain('5 desired, but 1 recorded');
  await main(page).click();
  await takeStep(page, 2);
  expect(await orchestrator.innerText()).toContain('5 desired, 4 usable');
});

test('the clock stands before the prediction, and typed commands count as steps', async () => {
  const { page, errors } = await open('who-knows-the-swarm');
  expect(await page.locator('.now time').innerText()).toBe('10.0 s');
  expect(await page.locator('body').innerText()).not.toContain('not a swarm manager');
  await page.getByRole('button', { name: 'Only worker1' }).click();
  await enter(page, 'docker  node ls');
  expect(await enter(page, 'docker service ls')).toContain('3/3');
  expect(await page.locator('.mission .entered').count()).toBe(1);
  await enter(page, 'docker service ps web');
  await page.getByText('One node is the manager').waitFor();
  await page.reload();
  await page.getByText('One node is the manager').waitFor();
  expect(errors).toEqual([]);
  await page.close();
});

test('the pauses of a learner are a part of the solution', async () => {
  const { page } = await open('a-node-leaves');
  await press(page, 'Goal');
  await page.locator('.mission .checks').waitFor();
  // The clock runs until worker2 is Down, and only then can it be removed.
  for (const line of ['ssh worker2 docker swarm leave', 'exit', 'docker node rm worker2', 'docker swarm join-token --rotate worker']) await enter(page, line);
  await press(page, 'Check');
  await page.getByText('Goal reached').waitFor();
  await page.close();
});

test('a broken cluster does not tell how it was broken', async () => {
  const { page } = await open('sometimes-no-answer');
  expect(await page.locator('body').textContent()).not.toMatch(/ufw|4789/);
  await press(page, 'All missions');
  await page.locator('.mission .chapter').first().waitFor();
  expect(await page.locator('body').textContent()).not.toMatch(/ufw|4789/);
  await page.close();
});

test('`why` does not solve a broken cluster, not even after a reload', async () => {
  const { page, errors } = await open('sometimes-no-answer');
  await enter(page, 'for i in 1 2 3 4; do curl --max-time 2 manager1:8080; done');
  expect(await enter(page, 'why curl-2')).toContain('yours to find');
  await page.reload();
  await expect.poll(() => page.getByRole('log').textContent()).toContain('yours to find');
  expect(await page.getByRole('log').textContent()).not.toMatch(/4789|`why/);
  expect(errors).toEqual([]);
});

test('`kubernetes` shows both systems, until another line is typed', async () => {
  const { page, errors } = await open('kubernetes-waits');
  await enter(page, 'crash worker2\nsleep 30');
  const [, swarm = '', kubernetes = ''] = /time to heal +web +([\d.]+ s) +([\d.]+ s)/.exec(await enter(page, 'kubernetes')) ?? ['', '?'];
  expect(await page.locator('.comparison').textContent()).toContain(`time to heal${swarm}${kubernetes}`);
  expect(await page.locator('.now span').textContent()).toBe('Replicas that serve: 6 of 6 under Swarm, 4 of 6 under Kubernetes.');
  await enter(page, 'docker service ls');
  expect(await page.getByRole('tab', { selected: true }).textContent()).toBe('Hosts');
  expect(errors).toEqual([]);
});

test('the terminal grows into the room that hosts and lesson leave, and can be dragged', async () => {
  const { page } = await open('who-knows-the-swarm');
  await page.getByRole('button', { name: 'Only worker1' }).click();
  await takeStep(page, 2);
  await expect.poll(() => page.locator('.xterm-rows').innerText()).toContain('HOSTNAME');
  await expect.poll(() => hidden(page)).toBe(0);
  await page.locator('.grip').hover();
  await page.mouse.down();
  await page.mouse.move(600, 300);
  await expect.poll(async () => (await page.locator('.dock').boundingBox())?.height).toBe(380);
});

test('on a phone the lesson, the view and the terminal take turns', async () => {
  const { page, errors } = await open('two-managers-die', PHONE);
  const height = async (selector: string): Promise<number> => (await page.locator(selector).boundingBox())?.height ?? 0;
  expect([await hidden(page), await height('.pictures'), await height('.dock')]).toEqual([0, 0, 0]);
  await page.locator('.mission .answers button').first().click();
  await takeStep(page, 3);
  expect(await height('.pictures')).toBeGreaterThan(250);
  await page.getByRole('button', { name: 'Terminal', exact: true }).click();
  expect([await height('.pictures'), (await height('.dock')) > 300]).toEqual([0, true]);
  await main(page).click();
  await page.locator('.mission .seen').waitFor();
  await main(page).click();
  await page.getByRole('button', { name: 'Lesson', pressed: true }).waitFor();
  expect(errors).toEqual([]);
});

const own = readFileSync(join(ROOT, 'docs/reference/missions.md'), 'utf8').split('```yaml\n')[1]?.split('```')[0] ?? '';

test('`open` begins with the mission of a file', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'swarm-sim-')), 'own.yaml');
  writeFileSync(file, own);
  const served = await serve(file);
  onTestFinished(served.stop);
  const { page } = await openPage(browser, served.address);
  await page.getByRole('button', { name: 'An error' }).waitFor();
  await page.close();
});

test("a teacher's file is played like any mission, on a phone too, and its texts stay text", async () => {
  const { page, errors } = await open('', PHONE);
  const choose = (mission: string): Promise<void> => page.locator('.mission input[type=file]').setInputFiles({ name: 'own.yaml', mimeType: 'text/yaml', buffer: Buffer.from(mission) });
  await choose(own.replace('right: b', 'right: z'));
  await page.locator('.mission').getByText('own.yaml:12:10: invalid answer `z`').waitFor();
  await press(page, 'All missions');
  await choose(own.replace('web has one replica.', '<img src=x onerror=alert(1)>'));
  await page.getByText('<img src=x onerror=alert(1)>').waitFor();
  await page.getByRole('button', { name: 'An error' }).click();
  await takeStep(page, 3);
  await page.getByText('Nothing answers.').waitFor();
  expect((await main(page).boundingBox())?.y).toBeLessThan(PHONE.viewport.height - 40);
  expect(errors).toEqual([]);
  await page.close();
});
