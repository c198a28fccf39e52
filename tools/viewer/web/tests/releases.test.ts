/** Links that the page of a release has shared: `tests/compat/RELEASE/stored/link.txt` has one, and the hash of its run. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openPage, serve, startBrowser } from './program';

test('a link of each release opens the same run at the same place', async () => {
  const compat = join(import.meta.dirname, '../../../../tests/compat');
  const files = readdirSync(compat).map((release) => join(compat, release, 'stored/link.txt')).filter(existsSync);
  expect(files).not.toEqual([]);
  const [browser, served] = await Promise.all([startBrowser(), serve()]);
  onTestFinished(async () => {
    served.stop();
    await browser.close();
  });
  for (const file of files) {
    const [link = '', hash] = readFileSync(file, 'utf8').split('\n');
    const { page, errors } = await openPage(browser, 'about:blank');
    const answer = page.waitForResponse((response) => response.request().postData()?.includes('"script"') ?? false);
    await page.goto(served.address + link);
    expect(((await (await answer).json()) as { run: { hash: string } }).run.hash).toBe(hash);
    await page.getByRole('heading', { name: /web\.3/ }).waitFor();
    expect(await page.locator('.now time').textContent()).toMatch(/^30\b/);
    expect(await page.getByRole('tab', { selected: true }).first().textContent()).toBe('조정 루프');
    expect(errors).toEqual([]);
  }
}, 120_000);
