/** The page in a real browser: the player of a report. */
import { statSync } from 'node:fs';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPage, player, report, startBrowser } from './program';

let browser: Browser;
beforeAll(async () => {
  browser = await startBrowser();
});
afterAll(() => browser.close());

test('the player opens where it becomes interesting, and slides through time', async () => {
  const { page, errors } = await openPage(browser, player('worker-failure'));
  const sentence = page.locator('.now span');
  expect(await sentence.textContent()).toBe('5 of 6 tasks of web are running. No manager has noticed yet. 1 of 10 requests failed in this second.');
  expect(await page.locator('.tile.lost').textContent()).toBe('web.3');
  await page.getByRole('slider', { name: 'Time' }).click({ position: { x: 100, y: 20 } });
  expect(await sentence.textContent()).toBe('All 6 tasks of web are running.');
  await page.keyboard.press('Home');
  expect(await sentence.textContent()).toBe('Docker asks the managers to create web.');
  await page.keyboard.press('End');
  expect(await sentence.textContent()).toBe('All 6 tasks of web are running.');
  expect(errors).toEqual([]);
});

test('buttons step to events and failures, and play', async () => {
  const { page, errors } = await openPage(browser, player('worker-failure'));
  const time = page.locator('.now time');
  await page.keyboard.press('Home');
  await page.getByRole('button', { name: 'Next failure' }).click();
  expect(await time.textContent()).toBe('30.0 s');
  await page.getByRole('button', { name: 'Next event' }).click();
  expect(await time.textContent()).toBe('32.9 s');
  await page.getByRole('button', { name: 'Previous event' }).click();
  expect(await time.textContent()).toBe('30.0 s');
  await page.getByRole('button', { name: 'Play' }).click();
  await page.waitForFunction(() => document.querySelector('.now span')?.textContent.startsWith('All 6'));
  expect(errors).toEqual([]);
});

test('a click on a task explains it down from the fault', async () => {
  const { page, errors } = await openPage(browser, `${report('worker-failure')}#46`);
  await page.getByRole('button', { name: 'web.3 is running', exact: true }).click();
  const why = await page.getByRole('region', { name: 'Why' }).textContent();
  expect(why).toMatch(/crash of worker-2.*10\.5 s.*heartbeats are missing.*worker-2 is Down.*5\.0 s.*restart delay.*web\.3 is running/);
  await page.keyboard.press('Escape');
  await page.getByRole('searchbox', { name: 'Filter' }).fill('worker-2 is');
  expect(await page.locator('.event').allTextContents()).toEqual([
    expect.stringMatching(/^30\.55 requests from "users" to web fail/),
    '40.5worker-2 is Down: heartbeat failure',
    '120.0worker-2 is Ready',
    '120.1the old web.3 on worker-2 is reported as failed (exit 255)',
  ]);
  expect(errors).toEqual([]);
});

test('the axis begins at the story, whose list begins with a whole row', async () => {
  const { page } = await openPage(browser, `${report('worker-crash')}#63`, { viewport: { width: 1366, height: 680 } });
  await page.getByText('63.0 s', { exact: true }).waitFor();
  const ticks = (await page.locator('.tick').allTextContents()).map(Number);
  expect([Math.min(...ticks) >= 30, Math.max(...ticks) <= 130]).toEqual([true, true]);
  const isCut = (list: HTMLElement): boolean => ![...list.children].some((row) => Math.abs((row as HTMLElement).offsetTop - list.scrollTop) <= 1);
  await expect.poll(() => page.locator('.story ol').evaluate(isCut)).toBe(false);
  await page.getByRole('button', { name: 'All', exact: true }).click();
  expect((await page.locator('.tick').allTextContents()).at(-1)).toBe('720');
});

test('calls are no requests of users, and no port is open to a host without power', async () => {
  const { page } = await openPage(browser, `${report('shop', '--ties', 'by-id')}#240.002&view=network`);
  await page.locator('.net-ports').waitFor();
  expect(await page.locator('.now span').textContent()).toMatch(/1 other service has lost a task\. 10 of 10 requests failed/);
  expect(await page.locator('.summary').textContent()).toMatch(/Every request to shop_proxy failed for 65\.7 s, after w1 crashed.* took the only replica of shop_db/);
  expect(await page.locator('.net-unpowered').textContent()).toBe('w1 no power–––');
  expect(await page.locator('.net-links h2').textContent()).not.toContain('no faults');
});

test('the leader track shows each leader with its term', async () => {
  const { page, errors } = await openPage(browser, player('leader-crash'));
  expect(await page.locator('.reign').allTextContents()).toEqual(['m1, term 2', 'm3, term 3', 'm3, term 8']);
  expect(errors).toEqual([]);
});

test('a job that runs again counts from zero', async () => {
  const timeline = [
    '{ at: 0s, docker: "service create --detach --name batch --mode replicated-job --replicas 2 work" }',
    '{ at: 30s, docker: "service update --detach --force batch" }',
  ];
  const text = `name: again\ncluster: { managers: 1 }\nimages: { work: { exit: { after: 5s, code: 0 } } }\ntimeline: [ ${timeline.join(', ')} ]\nuntil: 60s\n`;
  const { page } = await openPage(browser, `${report(text)}#33`);
  const sentence = page.locator('.now span');
  expect(await sentence.textContent()).toBe('Job batch has completed 0 of 2 tasks in its second run; 2 are running.');
  await page.keyboard.press('End');
  expect(await sentence.textContent()).toBe('Job batch is complete.');
});

test('what users write stays text', async () => {
  const evil = '<img src=x onerror=alert(1)>';
  const text = `name: mine\nabout: "</script><script>alert(2)</script>"\ncluster: { managers: 1 }\ntimeline:\n  - { at: 1s, note: "${evil}" }\n`;
  const { page, errors } = await openPage(browser, player(text));
  expect(await page.locator('.event').allTextContents()).toContain(`1.0${evil}`);
  expect(await page.locator('.about').textContent()).toBe('</script><script>alert(2)</script>');
  expect(await page.locator('img').count()).toBe(0);
  expect(errors).toEqual([]);
});

test('hosts stand under the role that they have at the moment', async () => {
  const timeline = [
    '{ at: 5s, on: a, docker: "swarm init" }',
    '{ at: 10s, on: b, docker: "swarm join --token worker-token a:2377" }',
    '{ at: 20s, on: a, docker: "node promote b" }',
    '{ at: 40s, on: a, docker: "node demote b" }',
    '{ at: 60s, on: b, docker: "swarm leave" }',
  ];
  const address = report(`name: roles\ncluster: { start: empty, managers: [a], workers: [b, c] }\ntimeline: [ ${timeline.join(', ')} ]\nuntil: 90s\n`);
  const { page, errors } = await openPage(browser, `${address}#0`);
  const at = async (time: number): Promise<string> => {
    await page.goto(`${address}#${time}`);
    await page.getByText(`${time}.0 s`, { exact: true }).waitFor();
    return (await page.locator('.zone h2, .name').allTextContents()).map((text) => text.trim()).join(' ');
  };
  expect(await at(1)).toBe('Not in a swarm a b c');
  expect(await at(18)).toBe('Managers a Workers b Not in a swarm c');
  expect(await at(38)).toBe('Managers a b Not in a swarm c');
  expect(await at(58)).toBe('Managers a Workers b Not in a swarm c');
  await at(68);
  await page.getByRole('button', { name: 'b, has left, still listed' }).waitFor();
  expect(await at(80)).toBe('Managers a Not in a swarm b c');
  expect(errors).toEqual([]);
});

test('an update shows versions, and services have tracks only while they exist', async () => {
  const timeline = [
    '{ at: 0s, docker: "service create -d --name web --replicas 3 app:1" }',
    '{ at: 0s, docker: "service create -d --name early app:1" }',
    '{ at: 10s, docker: "service rm early" }',
    '{ at: 30s, docker: "service update -d --image app:2 web" }',
    '{ at: 90s, docker: "service create -d --name late app:1" }',
  ];
  const text = `name: versions\ncluster: { managers: 1 }\nimages: { app: { stop: 5s } }\ntimeline: [ ${timeline.join(', ')} ]\nuntil: 100s\n`;
  const { page, errors } = await openPage(browser, `${report(text)}#38`);
  const tiles = await page.locator('button.tile').evaluateAll((all) => all.map((tile) => `${tile.dataset.version ?? ''} ${tile.ariaLabel?.slice(6) ?? ''}`).sort());
  expect(tiles).toEqual([':1 is running an old version', ':1 is stopping', ':2 is running', ':2 is starting']);
  expect(await page.locator('.service .title b').allTextContents()).toEqual(['web ']);
  expect(errors).toEqual([]);
});

test('a report without a fault opens on running tasks, and shows its commands', async () => {
  const text = 'name: calm\ncluster: { managers: 1 }\ntimeline: [ { at: 0s, docker: ["service create --name web --replicas 2 nginx"] } ]\nuntil: 30s\n';
  const { page, errors } = await openPage(browser, player(text));
  expect(await page.locator('.tile.runs').count()).toBe(2);
  await page.keyboard.press('End');
  await page.getByRole('button', { name: /^Commands/ }).click();
  expect(await page.getByRole('log').innerText()).toMatch(/\$ docker service create --name web.*\n\w{25}\n/);
  expect(errors).toEqual([]);
});

test('a hundred hosts have names, and are one stop of the Tab key', { timeout: 90_000 }, async () => {
  const address = player('hundred-nodes');
  expect(statSync(new URL(address)).size).toBeLessThan(1_500_000);
  const { page, errors } = await openPage(browser, address);
  await page.getByText('worker-97', { exact: true }).waitFor();
  expect(await page.locator('.host', { hasText: 'm1' }).getByText('leader', { exact: true }).isVisible()).toBe(true);
  const focused = (): Promise<string> => page.evaluate(() => document.activeElement?.ariaLabel ?? '');
  await page.getByRole('group', { name: 'Cluster' }).focus();
  for (let step = 0; step < 5; step++) await page.keyboard.press('Shift+ArrowDown');
  expect(await focused()).toBe('worker-2, Ready');
  await page.keyboard.press('Tab');
  expect(await focused()).toBe('Previous event');
  expect(errors).toEqual([]);
});
