/** A session is one value: it acts at the moment that is shown, loses no work, and is the same when saved, shared or checked. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { enter, openPage, program, serve, settled, startBrowser } from './program';

const SWARM = `name: swarm
seed: 42
cluster: { managers: [manager1], workers: [worker1, worker2] }
timeline:
  - { at: 0s, docker: service create --name web --replicas 3 nginx:1.26 }
until: 20s
`;
const UPDATE = 'docker service update --image nginx:1.27 --update-delay 5s web';

let browser: Browser;
let server: Awaited<ReturnType<typeof serve>>;

const newFolder = (): string => mkdtempSync(join(tmpdir(), 'swarm-sim-'));

function written(name: string, text: string): string {
  const path = join(newFolder(), name);
  writeFileSync(path, text);
  return path;
}

beforeAll(async () => {
  [browser, server] = await Promise.all([startBrowser(), serve(written('swarm.yaml', SWARM))]);
});

afterAll(async () => {
  server.stop();
  await browser.close();
});

async function ready(page: Page): Promise<Page> {
  await page.locator('.xterm').waitFor({ state: 'attached' });
  await settled(page);
  // The fastest clock.
  await page.locator('.dock').focus();
  for (const key of '+++') await page.keyboard.press(key);
  return page;
}

const open = async (address: string): Promise<Page> => ready((await openPage(browser, address)).page);
const clock = async (page: Page): Promise<number> => parseFloat(await page.locator('.now time').first().innerText());
const lines = async (page: Page): Promise<string[]> => (await page.locator('[role=log] pre b').allTextContents()).map((line) => line.replace(/^\S+ /, ''));

async function press(page: Page, name: string): Promise<void> {
  const button = page.getByRole('button', { name, exact: true });
  if (!(await button.isVisible())) await page.locator('.tools .opener').click();
  await button.click();
  await settled(page);
}

/** Moves the clock by whole seconds. */
async function move(page: Page, seconds: number): Promise<void> {
  await page.locator('.dock').focus();
  for (let step = 0; step < Math.abs(seconds); step++) await page.keyboard.press(seconds < 0 ? 'Shift+ArrowLeft' : 'Shift+ArrowRight');
}

async function toEnd(page: Page): Promise<void> {
  await page.locator('.dock').focus();
  await page.keyboard.press('End');
}

/** Reloads once the address has caught up with the clock. */
async function reload(page: Page): Promise<void> {
  const time = await clock(page);
  await page.waitForFunction((shown) => Math.abs(parseFloat(location.hash.slice(1)) - shown) < 0.1, time);
  await page.reload();
  await expect.poll(() => clock(page)).toBe(time);
  await ready(page);
}

/** Saves the session into an empty folder. */
async function saved(page: Page): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), page.locator('.dock').getByRole('button', { name: 'Save', exact: true }).click()]);
  const path = join(newFolder(), download.suggestedFilename());
  await download.saveAs(path);
  return path;
}

async function sharedLink(page: Page): Promise<string> {
  const link = page.evaluate(() => new Promise<string>((resolve) => Object.defineProperty(navigator, 'clipboard', { configurable: true, value: { writeText: resolve } })));
  await page.getByRole('button', { name: 'Share' }).click();
  return link;
}

function printed(...words: string[]): unknown {
  const ran = spawnSync(program, [...words, '--format', 'json'], { cwd: newFolder(), maxBuffer: 1 << 28 });
  expect(ran.stderr.toString()).not.toContain('error');
  return JSON.parse(ran.stdout.toString());
}

const traceOf = (file: string): string => (printed('run', file, '--no-advice', '--no-tie-check') as { hash: { trace: string } }).hash.trace;
const shownTrace = (page: Page): Promise<string | null> => page.locator('.page').getAttribute('data-trace');

test('a node crashes in the middle of an update, and the other branch is still there after a reload', async () => {
  const page = await open(`${server.address}#10`);
  await enter(page, UPDATE);
  await enter(page, 'docker service scale --detach web=5');
  const whole = await shownTrace(page);

  await page.goto(page.url().replace(/#[\d.]*/, '#18'));
  await expect.poll(() => clock(page)).toBe(18);
  await enter(page, 'crash worker2');
  const file = await saved(page);
  expect(spawnSync(program, ['run', file, '--no-advice']).stdout.toString()).toMatch(/18\.000 s +fault: crash of worker2/);
  expect(await lines(page)).not.toContain('docker service scale --detach web=5');
  expect(await shownTrace(page)).toBe(traceOf(file));

  await reload(page);
  await page.locator('.branches').selectOption({ index: 1 });
  await expect.poll(() => shownTrace(page)).toBe(whole);
  expect(await page.locator('.branches').innerText()).toContain('18.0 s: crash worker2');
});

test('a typed fault can be left out, as one of the file can', async () => {
  const page = await open(`${server.address}#10`);
  await enter(page, 'crash worker2');
  await toEnd(page);
  await page.locator('.story').getByText('crash of worker2').first().click();
  await page.getByRole('button', { name: /^Without .*crash worker2/ }).click();
  await expect.poll(() => page.locator('.now').count()).toBeGreaterThan(1);
});

test('a line that has waited for the prompt is replaced by one that is entered just before it', async () => {
  const page = await open(`${server.address}#10`);
  await enter(page, 'docker node ls');
  await enter(page, 'crash worker2');
  const at = /at: "?([\d.]+)s"?,\s+script: "?crash/.exec(readFileSync(await saved(page), 'utf8').replace(/\n\s+script/g, ', script'))?.[1];
  expect(Number(at)).toBeGreaterThanOrEqual(11);

  await page.goto(page.url().replace(/#[\d.]*/, '#10.5'));
  await expect.poll(() => clock(page)).toBe(10.5);
  await enter(page, 'docker node update --availability drain worker2');
  await toEnd(page);
  expect((await lines(page)).slice(-2)).toEqual(['docker node ls', 'docker node update --availability drain worker2']);
});

test('looking at the past changes nothing, and an action runs on the host that was looked at', async () => {
  const page = await open(`${server.address}#10`);
  await enter(page, UPDATE);
  const whole = await shownTrace(page);

  await page.goto(page.url().replace(/#[\d.]*/, '#8'));
  await expect.poll(() => clock(page)).toBe(8);
  expect(await enter(page, 'docker service ps web')).toContain('nginx:1.26');
  await enter(page, 'for i in 1 2; do docker service ls; done');
  await enter(page, 'nano notes.txt');
  await press(page, 'Discard');
  await page.locator('.hosttabs').getByRole('button', { name: 'worker1' }).click();
  await settled(page);
  expect(await enter(page, 'docker ps')).toMatch(/^worker1\$/);
  expect([await shownTrace(page), await page.locator('.branches').count(), await clock(page)]).toEqual([whole, 0, 8]);

  expect(await enter(page, 'docker swarm leave')).toContain('Node left the swarm');
  expect(await page.locator('.branches').count()).toBe(1);
});

test('the saved file has the other seed, and the editor keeps its draft and obeys its seed', async () => {
  const page = await open(server.address);
  await press(page, 'Another seed');
  expect(readFileSync(await saved(page), 'utf8')).toContain('seed: 43');

  await press(page, 'Scenario');
  const text = page.locator('dialog[open] textarea');
  await text.fill((await text.inputValue()).replace('seed: 43', 'seed: 7'));
  await page.keyboard.press('Escape');
  await reload(page);
  await press(page, 'Scenario');
  await press(page, 'Run');
  await expect.poll(() => shownTrace(page)).toBe(traceOf(written('swarm.yaml', SWARM.replace('42', '7'))));
});

test('the session of a stack file runs elsewhere, as a file and as a link', async () => {
  const stack = written('compose.yaml', 'services:\n  web:\n    image: nginx:1.27\n    env_file: web.env\n    command: [nginx, "$$MODE"]\n');
  writeFileSync(join(stack, '../web.env'), 'MODE=fast\n');
  const own = await serve(stack);
  onTestFinished(own.stop);
  const page = await open(own.address);
  await toEnd(page);
  await enter(page, 'docker stack deploy -c compose.yaml second');

  const file = await saved(page);
  expect([basename(file), traceOf(file)]).toEqual(['compose-session.yaml', await shownTrace(page)]);
  const elsewhere = await open((await sharedLink(page)).replace(own.address, server.address));
  await expect.poll(() => shownTrace(elsewhere)).toBe(await shownTrace(page));
});

test('a pasted tutorial follows Undo and outlasts a reload', async () => {
  const page = await open(`${server.address}#&scenario=playground`);
  await expect.poll(() => page.locator('.hosttabs').innerText()).toContain('manager1');
  await enter(page, 'First create the swarm:\n\n```\ndocker swarm init\n```\n\nThen look at its nodes:\n\n```\ndocker node ls\n```');
  const next = (): Promise<string> => page.locator('.pasted li[aria-current] textarea').inputValue();
  await page.locator('.pasted .main').click();
  await expect.poll(next).toBe('docker node ls');

  await settled(page);
  await reload(page);
  expect(await next()).toBe('docker node ls');
  await press(page, 'Undo');
  await expect.poll(next).toBe('docker swarm init');

  await enter(page, 'Another tutorial lists the services:\n\n```\ndocker service ls\n```');
  await expect.poll(() => page.locator('.pasted textarea').last().inputValue()).toBe('docker service ls');
  expect(await next()).toBe('docker swarm init');
});

async function openGoal(name: string, page?: Page): Promise<Page> {
  const goal = page ?? (await openPage(browser, server.address)).page;
  await goal.goto(`${server.address}#&mission=${name}`);
  await goal.locator('.mission .answers, .mission .checks').waitFor();
  if (await goal.locator('.mission .answers').count()) await goal.locator('.stages button').last().click();
  await goal.locator('.mission .checks').waitFor();
  return ready(goal);
}

async function passes(page: Page): Promise<boolean> {
  await page.locator('.mission .main').click();
  await page.locator('.mission .mark.holds, .mission .mark.fails, .mission .seen').first().waitFor();
  return (await page.locator('.mission .seen.right').count()) > 0;
}

const passesAsFile = (file: string): boolean => (printed('learn', '--check', file) as { passed: boolean }).passed;

test('Check keeps an `exit`, the saved file can be handed in, and a new start can be undone', { timeout: 90_000 }, async () => {
  const page = await openGoal('a-lone-container');
  for (const line of ['ssh worker1', 'docker ps', 'docker rm -f blog', 'exit']) await enter(page, line);
  expect(passesAsFile(await saved(page))).toBe(false);

  await enter(page, 'docker service create --name blog -p 8081:80 nginx');
  expect([await passes(page), passesAsFile(await saved(page))]).toEqual([true, true]);

  const solved = await shownTrace(page);
  await press(page, 'Start again');
  await press(page, 'Undo');
  await expect.poll(() => shownTrace(page)).toBe(solved);
});

test('before a mission begins, a learner can only look, and a file with an earlier line is not marked', { timeout: 90_000 }, async () => {
  const page = await openGoal('desired-state');
  const [begins, untouched] = [await clock(page), await shownTrace(page)];
  await move(page, -2);
  expect(await enter(page, 'docker service ls')).toContain('REPLICAS');
  await enter(page, 'docker service scale web=4 batch=0');
  await page.getByRole('alert').getByText('you can only look').waitFor();
  expect(await shownTrace(page)).toBe(untouched);

  await move(page, 2);
  await enter(page, 'docker service scale web=4 batch=0');
  const file = await saved(page);
  expect(passesAsFile(file)).toBe(true);
  writeFileSync(file, readFileSync(file, 'utf8').replace(new RegExp(`at: "?${begins}s"?(?=,?\\s+script: "?docker service scale)`), `at: ${begins - 1}s`));
  expect(JSON.stringify(printed('learn', '--check', file))).toContain('before the mission begins');
});

test('the ids of another seed count, and a failed command is named', { timeout: 90_000 }, async () => {
  const page = await openGoal('a-node-leaves');
  await press(page, 'Another seed');
  const id = /(\w{25}) +worker2/.exec(await enter(page, 'docker node ls'))?.[1] ?? '';
  await enter(page, `docker node rm ${id}`);
  expect(await passes(page)).toBe(false);
  expect(await page.locator('.mission .hint').innerText()).toContain('docker node rm');

  await enter(page, `ssh worker2 docker swarm leave\nsleep 20\ndocker node rm ${id}\ndocker swarm join-token --rotate worker`);
  expect(await passes(page)).toBe(true);
});

test('an older tab overwrites nothing of a newer one, and Back leads out of a mission', { timeout: 90_000 }, async () => {
  const context = await browser.newContext({ viewport: { width: 1600, height: 900 } });
  onTestFinished(() => context.close());
  const older = await openGoal('desired-state', await context.newPage());
  await enter(older, 'docker service scale --detach web=3');
  const newer = await openGoal('desired-state', await context.newPage());
  await enter(newer, 'docker service scale --detach batch=0');

  await reload(older);
  await expect.poll(() => older.locator('.branches').innerText()).toContain('batch=0');
  await expect.poll(async () => (await lines(await openGoal('desired-state', await context.newPage()))).at(-1)).toContain('batch=0');

  const other = await context.newPage();
  await other.goto(`${server.address}#&mission=`);
  await other.locator('.mission .chapter a').first().click();
  await other.locator('.mission .stages').waitFor();
  await other.goBack();
  await other.locator('.mission .chapter').first().waitFor();
});

const ACTIONS = ['docker service scale web=4', 'docker service scale batch=0', 'docker service update --force web', 'docker service ps web', 'ssh worker1', 'exit', 'sleep 3', 'crash worker2'];

// `.ci/full` plays more seeds.
test.for([...Array(Number(process.env.SESSION_SEEDS ?? 3)).keys()])('random session %i is the same on the page, as a file, as a link, and when it is marked', { timeout: 120_000 }, async (seed) => {
  let state = seed + 1;
  const below = (limit: number): number => Math.floor(((state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32) * limit);
  const page = await openGoal('desired-state');
  // Half of the sessions begin with a solution, so that both verdicts occur.
  if (seed % 2 === 0) for (const line of ACTIONS.slice(0, 2)) await enter(page, line);

  for (let step = 0; step < 8; step++) {
    const choice = below(10);
    if (choice < 5) await enter(page, ACTIONS[below(seed % 2 === 0 ? ACTIONS.length - 1 : ACTIONS.length)] ?? '');
    else if (choice < 8) await move(page, -1 - below(4));
    else if (choice === 8) await press(page, 'Another seed');
    else await reload(page);
  }

  const [file, trace] = [await saved(page), await shownTrace(page)];
  expect(traceOf(file), readFileSync(file, 'utf8')).toBe(trace);
  const linked = await open(await sharedLink(page));
  await expect.poll(() => shownTrace(linked)).toBe(trace);
  expect(await passes(page), readFileSync(file, 'utf8')).toBe(passesAsFile(file));
});
