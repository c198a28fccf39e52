/** The Network and Raft views in a browser. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPage, report, serve, startBrowser } from './program';

let browser: Browser;
beforeAll(async () => {
  browser = await startBrowser();
});
afterAll(() => browser.close());

/** The text of each element, on one line. */
const texts = async (page: Page, selector: string): Promise<string[]> =>
  (await page.locator(selector).allInnerTexts()).map((text) => text.replace(/\s+/g, ' ').trim());

/** Waits until these elements read like this. */
const reads = (page: Page, selector: string) => expect.poll(() => texts(page, selector), { timeout: 15_000 });

test('an election is stepped through message by message', async () => {
  const { page, errors } = await openPage(browser, `${report('leader-crash')}#70&view=raft`);
  await reads(page, '.raft-manager').toEqual([
    'm1 m1 no power its log ends at 108',
    'm2 m2 follower, term 2 times out in 7.5 s voted for m1',
    'm3 m3 follower, term 2 times out in 3.8 s voted for m1',
  ]);
  for (const step of [
    'The timer of m3 has run out. It begins term 3 and votes for itself.',
    'm3 → m1 “Vote for me in term 3? My log ends at 108.” It does not reach the manager.',
    'm3 → m2 “Vote for me in term 3? My log ends at 108.”',
    'm2 → m3 “You have my vote in term 3.” m3 has a majority of the votes and leads term 3. m3 appends entry 109: empty: begins a term.',
    'm3 → m2 “Store entry 109.”',
  ]) {
    await page.getByRole('button', { name: 'Next message' }).click();
    await reads(page, '.raft-step > div').toEqual([step]);
  }
  expect((await texts(page, '.raft-log tbody tr'))[0]).toBe('109 empty: begins a term 3 3 1/3 waits');
  expect(errors).toEqual([]);
});

test('a command that has failed takes effect later, or never', async () => {
  const lost = report('quorum-lost');
  for (const [address, note] of [
    [`${lost}#100`, 'web=9 failed at 79.5 s, but its entry 109 is still in the log of m1. It can take effect later.'],
    [`${lost}#340`, 'web=9 failed at 79.5 s, and took effect at 332.5 s, when its entry 109 was committed.'],
    [`${report('zone-partition')}#370`, 'No log has its entry 110 any more, so that entry never takes effect.'],
  ]) {
    const { page, errors } = await openPage(browser, `${address ?? ''}&view=raft`);
    await reads(page, '.raft-doubt').toEqual([expect.stringContaining(note ?? '')]);
    expect(errors).toEqual([]);
    await page.close();
  }
});

test('each node has its own backends, and a report changes nothing', async () => {
  const { page, errors } = await openPage(browser, `${report('gossip-and-vxlan-blocked', '--ties', 'by-id')}#250&view=network`);
  await page.locator('.net-node', { hasText: 'master' }).click();
  await reads(page, '.net-line').toEqual([
    'web.1 master 10.0.0.12 10/s',
    'web.2 worker1 10.0.0.13 10/s',
    'web.3 worker2 10.0.0.8 10/s lost 4789/udp is blocked',
  ]);
  expect(await texts(page, '.net-ports tbody tr')).toEqual(['worker1 open open open', 'worker2 open open closed']);
  expect(await page.locator('.net-ports button').count()).toBe(0);
  expect(errors).toEqual([]);
});

test('a proxy sends to the task of its last poll', async () => {
  const { page, errors } = await openPage(browser, `${report('traefik-update')}#40&view=network&lang=ko`);
  await reads(page, '.net-routes > div:last-child').toEqual([expect.stringMatching(/^shop\.example\.com shop\.1 .*10\.0\.1\.5:80 .*504: .* shop\.1 .*프록시 목록에 없음$/)]);
  expect(errors).toEqual([]);
});

test('the way of the latest curl is marked', async () => {
  const script = ['docker service create --name web -p 8080:80 --constraint node.role==manager nginx', 'fault block: [a, b], port: 4789', 'curl -m 2 b:8080'];
  const scenario = `name: curl\ncluster: { managers: [a], workers: [b] }\ntimeline: [{ at: 1s, script: ${JSON.stringify(script.join('\n'))} }]\n`;
  const { page, errors } = await openPage(browser, `${report(scenario)}#30&view=network`);
  await reads(page, '.net-probe > span').toEqual(['b:8080 → web.1 on a no answer: it cannot be reached']);
  expect(await texts(page, '.net-taken')).toEqual([expect.stringMatching(/^web\.1 a 10\.0\.0\.\d 4789\/udp is blocked$/)]);
  expect(errors).toEqual([]);
});

test('clicks close a port and heal a link between zones', async () => {
  const { address, stop } = await serve('zone-partition');
  try {
    const { page, errors } = await openPage(browser, `${address}#70&view=network`);
    const row = (host: string) => page.locator('.net-ports tbody tr', { hasText: host });
    await row('m1').getByRole('button').nth(2).click();
    await expect.poll(() => row('m1').innerText(), { timeout: 15_000 }).toMatch(/open\s+open\s+closed\s+heal/);
    await row('w2').getByRole('button', { name: 'heal' }).click();
    await reads(page, '.net-ports tbody tr').toEqual([
      'm1 open open closed heal',
      'm2 open open open cut',
      'w2 open open open cut',
      'm3 closed closed closed heal',
      'w3 closed closed closed heal',
    ]);
    expect(errors).toEqual([]);
  } finally {
    stop();
  }
});

test('every failure, problem of a proxy and kind of entry has its words', () => {
  const read = (path: string): string => readFileSync(join(import.meta.dirname, '../../../..', path), 'utf8');
  const found = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, name = '']) => name);
  const problems = found(read('sim-core/src/model/fact/proxy.rs').split('pub enum ProxyProblem')[1] ?? '', /^ {4}([A-Z]\w+),$/gm);
  const keys = [
    ...found(read('sim-core/src/model/failure.rs'), /Failure::\w+ => "([a-z-]+)"/g).map((name) => `net-failure-${name}`),
    ...problems.map((name) => `net-problem${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`),
    ...found(read('reports/src/formats/page/raft/entries.rs'), /"([a-z]+(?:-[a-z]+)+)"/g)
      .filter((code) => !read('tools/viewer/web/src/views/RaftWords.ts').includes(`'${code}':`))
      .map((code) => `raft-entry-${code}`),
  ];
  expect(keys.length).toBeGreaterThan(70);
  const files = import.meta.glob<string>('../../../../reports/locales/*.ftl', { query: '?raw', import: 'default', eager: true });
  const all = Object.values(files).join('\n');
  for (const key of keys) expect(all.split(`\n${key} =`).length - 1, key).toBeGreaterThanOrEqual(2);
});
