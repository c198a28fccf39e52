/** The Loop and Placement views in a browser. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { openPage, report, serve, startBrowser } from './program';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

let browser: Browser;
beforeAll(async () => {
  browser = await startBrowser();
});
afterAll(() => browser.close());

/** Waits until these elements read like this, each on one line. */
const reads = (page: Page, selector: string) =>
  expect.poll(async () => (await page.locator(selector).allInnerTexts()).map((text) => text.replace(/\s+/g, ' ').trim()), { timeout: 15_000 });

/** The loops that have something to do. */
const BUSY = '.loop-line:not(.is-idle) p';

const SMALL = `name: small
seed: 4
cluster: { managers: 1, workers: 2 }
until: 120s
timeline:
  - { at: 0s, docker: 'service create --name web --replicas 3 --publish 8080:80 nginx' }
`;

test('a slot that was scaled away is not wanted, although an old task stays in it', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'slots-')), 'slots.yaml');
  writeFileSync(file, `${SMALL}  - { at: 10s, docker: service update --force web }\n  - { at: 60s, docker: service scale web=1 }\n`);
  const { page, errors } = await openPage(browser, `${report(file)}#110&view=loop`);
  await reads(page, '[data-row=recorded] .is-runs').toHaveLength(1);
  await reads(page, BUSY).toEqual([]);
  expect(errors).toEqual([]);
});

test('after a crash the record lags behind, and each loop shows its timer', async () => {
  const address = report('worker-crash', '--ties', 'by-id');
  const { page, errors } = await openPage(browser, `${address}#63&view=loop`);
  await reads(page, '[data-row=recorded] .is-stale').toEqual(['web.3 worker2', 'web.6 worker2']);
  await reads(page, '[data-row=real] .is-lost').toEqual(['web.3 no power', 'web.6 no power']);
  await reads(page, '[data-row=requests] .is-harm').toEqual(['5/s no answer', '5/s no answer']);
  await reads(page, '.loop-unrouted').toEqual([expect.stringMatching(/^10\/s try a dead task first/)]);
  await reads(page, BUSY).toEqual(['No heartbeat from worker2. Down in 10.2 s.', 'master drops web.3 and web.6 as backends in 2.1 s.']);
  await reads(page, '.loop-entries li:first-child').toEqual(['108 6 tasks run agent']);

  await page.goto(`${address}#76&view=loop`);
  await reads(page, BUSY).toEqual(['Restart delay of web.3 and web.6: 2.2 s to go.']);
  await reads(page, '.loop-entries li:nth-child(-n+5)').toEqual([
    '109 worker2 is Down dispatcher',
    '110 web.3 and web.6 are replaced orchestrator',
    '111 web.3 and web.6 are allocated allocator',
    '112 web.3 and web.6 get nodes scheduler',
    '114 web.3 and web.6 are prepared agent',
  ].reverse());
  await page.locator('[data-row=recorded]').getByRole('button', { name: 'web.6' }).click();
  await reads(page, '.place-note').toEqual(['web.6 goes to worker1. worker1 has fewer tasks of web than master: 2 against 3.']);
  await page.getByRole('tab', { name: 'Placement' }).click();
  await reads(page, '.place-nodes tbody tr').toEqual(['worker1 chosen 2 2 2 CPU, 2 GiB', 'master passes 3 3 2 CPU, 2 GiB', 'worker2 is Down 0 0 2 CPU, 2 GiB']);
  expect(errors).toEqual([]);
});

test('a short cut promises no Down, and a long one leaves a container that the record has given up', async () => {
  const cuts = '  - { at: 60s, fault: { cut: [worker-2, manager-1], for: 8s } }\n  - { at: 80s, fault: { cut: [worker-2, default] } }\n';
  const address = report(SMALL + cuts);
  const { page, errors } = await openPage(browser, `${address}#66&view=loop`);
  await reads(page, '[data-loop=dispatcher] p').toEqual(['No heartbeat from worker-2. Its timeout has 7.7 s left.']);
  await page.goto(`${address}#72&view=loop`);
  await reads(page, '[data-loop=dispatcher] p').toEqual(['All heartbeats are on time.']);
  await page.goto(`${address}#119&view=loop`);
  await reads(page, BUSY).toEqual(['The old web.3 still runs on worker-2, out of reach.']);
  expect(await page.locator('[data-row=real] .loop-tile').count()).toBe(4);
  expect(errors).toEqual([]);
});

test('without a quorum the loops of the leader stand still, also in Korean', async () => {
  const { page, errors } = await openPage(browser, `${report('quorum-lost')}#130&view=loop&lang=ko`);
  await reads(page, BUSY).toEqual(['쿼럼이 없습니다(매니저 3대 중 1대 동작). 기록을 바꿀 수 없습니다.', 'web.1 태스크가 끝났지만 아직 기록되지 않았습니다.']);
  expect(errors).toEqual([]);
});

test('a pending task shows the filter that rejects each node', async () => {
  const { page, errors } = await openPage(browser, `${report('why-pending')}#55&view=loop`);
  await page.getByRole('button', { name: 'Why?', exact: true }).click();
  await reads(page, '.place-head p').toEqual(['A node is out at the first filter that it fails: 1 at state, 1 at resources, 4 at constraints.']);
  await reads(page, '.place-nodes tbody tr:nth-last-child(-n+3)').toEqual([
    'w5 needs node.labels.tier==gold, not set 0 0 4 CPU, 8 GiB',
    'w2 needs 2 GiB, 1 GiB free 0 0 4 CPU, 1 GiB tier=gold',
    'w1 is Down also: constraints 0 0 4 CPU, 8 GiB',
  ]);
  expect(errors).toEqual([]);
});

test('the page of `open` chooses among services, and counts the tasks of a large one', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'swarm-sim-')), 'two.yaml');
  writeFileSync(file, `${SMALL}  - { at: 20s, docker: 'service create --name large --replicas 30 nginx' }\n`);
  const { address, stop } = await serve(file, '--ties', 'by-id');
  try {
    const { page, errors } = await openPage(browser, `${address}#0&view=loop`);
    await reads(page, '.loop-empty h2').toEqual(['No service exists']);
    await page.keyboard.press('End');
    await reads(page, '.loop-counts').toEqual(['30 nginx', '30 Running', '30 running']);
    await page.getByRole('group', { name: 'Service' }).getByRole('button', { name: 'web' }).click();
    await reads(page, '[data-row=real] .loop-tile').toEqual(['web.1 manager-1', 'web.2 worker-1', 'web.3 worker-2']);
    await page.getByRole('tab', { name: 'Placement' }).click();
    await reads(page, '.place-head :is(h2, p)').toEqual(['large.30 goes to worker-2.', 'worker-2 has fewer tasks of large than manager-1: 9 against 10.']);
    expect(errors).toEqual([]);
  } finally {
    stop();
  }
});

test('a tie is put down to age only if age decided', async () => {
  const timeline = [
    '{ at: 1s, on: manager1, docker: "swarm init" }',
    '{ at: 5s, on: worker1, docker: "swarm join --token worker-token manager1:2377" }',
    '{ at: 10s, on: worker2, docker: "swarm join --token worker-token manager1:2377" }',
    '{ at: 20s, on: manager1, docker: "service create --name web --replicas 5 nginx" }',
    '{ at: 60s, on: manager1, docker: "node update --availability drain manager1" }',
  ];
  const address = report(`name: ties\ncluster: { start: empty, managers: [manager1], workers: [worker1, worker2], settings: { ties: by-id } }\ntimeline: [ ${timeline.join(', ')} ]\nuntil: 90s\n`);
  const { page, errors } = await openPage(browser, `${address}#50/web.1&view=placement`);
  await reads(page, '.place-head p').toEqual(['manager1 ties with worker1. Here the older node wins; a real swarm may take either.']);
  await page.goto(`${address}#50/web.2&view=placement`);
  await reads(page, '.place-head p').toEqual([expect.stringMatching(/^worker1 ties with worker2\. .* the turn of worker1\.$/)]);
  await page.goto(`${address}#80/web.4&view=placement`);
  await reads(page, '.place-head p').toEqual([expect.stringMatching(/^worker2 ties with worker1 by now\. It got the task just before/)]);
  expect(errors).toEqual([]);
});
