/** A report that was made with `--also kubernetes`. */
import { readFileSync, statSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPage, player, report, startBrowser } from './program';

const ALSO = ['--also', 'kubernetes'];

let browser: Browser;
beforeAll(async () => {
  browser = await startBrowser();
});
afterAll(() => browser.close());

const tips = (page: Page, selector: string): Promise<string[]> => page.locator(selector).evaluateAll((all) => all.map((one) => (one as HTMLElement).title));

test('both systems are on one clock, up to the end of the comparison', async () => {
  const { page, errors } = await openPage(browser, player('kubernetes-node-dies', ...ALSO), { viewport: { width: 1366, height: 680 } });
  const sentence = page.locator('.now span');
  expect(await sentence.textContent()).toBe('Replicas that serve: 4 of 6 under Swarm, 4 of 6 under Kubernetes.');
  expect(await page.locator('.track b').allTextContents()).toEqual(['users Swarm', 'users Kubernetes', 'web Swarm', 'web Kubernetes', 'Hosts Swarm', 'Nodes Kubernetes']);
  expect(await page.locator('.tracks').evaluate((tracks) => tracks.scrollHeight - tracks.clientHeight)).toBe(0);
  const terminating = expect.stringMatching(/^web-\d on n1 \(web:1\): terminating \(lost with its host\), from 3\d\d\.\d s to /) as string;
  expect(await tips(page, '.terminating')).toEqual([terminating, terminating]);
  expect((await tips(page, '.reign.out')).at(-1)).toMatch(/^n1: NotReady and tainted, from /);
  expect(await page.locator('.comparison').textContent()).toMatch(/time to heal\d\d(\.\d)? s3\d\d(\.\d)? s.*a Deployment.*Not translated.*The scenario ends at 100 s/);
  expect(new Set(await page.locator('.event .system').allTextContents())).toEqual(new Set(['Swarm', 'Kubernetes']));

  await page.getByRole('slider', { name: 'Time' }).click();
  expect(await sentence.textContent()).toBe('Replicas that serve: 6 of 6 under Swarm, 4 of 6 under Kubernetes.');
  await page.keyboard.press('End');
  expect(await sentence.textContent()).toBe('Replicas that serve: 6 of 6 under Swarm, 6 of 6 under Kubernetes.');
  await page.getByRole('tab', { name: 'Hosts' }).click();
  expect(await sentence.textContent()).toMatch(/^Swarm: All 6 tasks of web are running/);
  expect(await page.locator('.expectations summary').textContent()).toBe('4 of 4 expectations hold');
  expect(errors).toEqual([]);
});

test('the other files stay those of the scenario, and a plain report has no comparison', async () => {
  const [plain, both] = [report('kubernetes-node-dies'), report('kubernetes-node-dies', ...ALSO)];
  for (const file of ['metrics.json', 'metrics.csv']) expect(readFileSync(new URL(file, both), 'utf8')).toBe(readFileSync(new URL(file, plain), 'utf8'));
  const { page, errors } = await openPage(browser, `${plain}#30&view=kubernetes`);
  await page.locator('.map').waitFor();
  expect(await page.getByText('Kubernetes', { exact: true }).count()).toBe(0);
  expect(errors).toEqual([]);
});

test('a worker behind a cut zone is Down, and a job has its track before it succeeds', async () => {
  const zones = await openPage(browser, player('zone-partition', ...ALSO));
  await zones.page.locator('.comparison').waitFor();
  expect(await tips(zones.page, '.reign.out')).toContainEqual(expect.stringMatching(/^w1: Down, from /));
  const jobs = await openPage(browser, `${report('replicated-job', ...ALSO)}#125`);
  expect(await jobs.page.locator('.track', { hasText: 'long Kubernetes' }).locator('em').textContent()).toBe('0 succeeded');
  expect([...zones.errors, ...jobs.errors]).toEqual([]);
});

test('its labels are in Korean too', async () => {
  const { page, errors } = await openPage(browser, player('kubernetes-never-healthy', ...ALSO, '--lang', 'ko'));
  expect(await page.getByRole('row', { name: '업데이트 시간' }).textContent()).toBe('web: 업데이트 시간일시 중지됨끝까지 안 됨');
  expect(errors).toEqual([]);
});

test('ten thousand pods are an area, and add little to the report', async () => {
  const timeline = '[ { at: 0s, docker: "service create --detach --name web --replicas 10000 web:1" }, { at: 30s, fault: { crash: worker-1 } } ]';
  const text = `name: many\ncluster: { managers: 1, workers: 100, settings: { ties: by-id } }\ntimeline: ${timeline}\nuntil: 60s\n`;
  const address = player(text, ...ALSO);
  expect(statSync(new URL(address)).size).toBeLessThan(1_500_000);
  const { page, errors } = await openPage(browser, address);
  const track = page.locator('.track', { hasText: 'web Kubernetes' });
  await track.locator('canvas').waitFor();
  await page.keyboard.press('End');
  expect(await track.locator('em').textContent()).toBe('10,000 of 10,000 serving');
  expect(errors).toEqual([]);
}, 120_000);
