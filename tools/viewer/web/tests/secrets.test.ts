/** Secrets that a user types stay in the browser, unless the user agrees. */
import { readFileSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { enter, serve, startBrowser } from './program';

const WITH_SECRET = 'docker service create -d --name db -e POSTGRES_PASSWORD=hunter postgres';

let browser: Browser;
let served: { address: string; stop: () => void };
beforeAll(async () => {
  [browser, served] = await Promise.all([startBrowser(), serve()]);
});
afterAll(async () => {
  served.stop();
  await browser.close();
});

async function inNewBrowser(address: string): Promise<Page> {
  const context = await browser.newContext({ permissions: ['clipboard-read', 'clipboard-write'] });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  await page.goto(address);
  await page.locator('.xterm textarea').waitFor({ state: 'attached' });
  return page;
}

const transcript = async (page: Page): Promise<string> => (await page.locator('[role=log] pre').allTextContents()).join('\n');

test('the address has no line of a session with a secret, and still brings it back in the same browser', async () => {
  const page = await inNewBrowser(served.address);
  await enter(page, 'docker swarm init\ndocker service create -d --name web -e LOG_LEVEL=debug nginx');
  await expect.poll(() => page.url()).toContain('typed=');
  expect(await enter(page, WITH_SECRET)).toContain(WITH_SECRET);
  await expect.poll(() => page.url()).toMatch(/&private=s\d+$/);
  expect(page.url()).not.toContain('typed=');

  await page.reload();
  await expect.poll(() => transcript(page)).toContain(WITH_SECRET);
  const otherTab = await page.context().newPage();
  await otherTab.goto(page.url());
  await expect.poll(() => transcript(otherTab)).toContain(WITH_SECRET);
  const stranger = await inNewBrowser(page.url());
  await stranger.getByText('This address leaves out its commands').first().waitFor({ state: 'attached' });
});

test('Share and Save ask before they include a secret', async () => {
  const page = await inNewBrowser(served.address);
  await enter(page, `docker swarm init\n${WITH_SECRET}`);
  const click = async (name: string, agrees: boolean): Promise<void> => {
    const asked = page.waitForEvent('dialog').then(async (dialog) => {
      expect(dialog.message()).toContain('may be a secret');
      await (agrees ? dialog.accept() : dialog.dismiss());
    });
    await Promise.all([asked, page.getByRole('button', { name, exact: true }).click()]);
  };
  const clipboard = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
  const downloads: unknown[] = [];
  page.on('download', (download) => downloads.push(download));
  await page.evaluate(() => navigator.clipboard.writeText('nothing'));
  await click('Share', false);
  await click('Save', false);
  expect([await clipboard(), downloads]).toEqual(['nothing', []]);

  const [download] = await Promise.all([page.waitForEvent('download'), click('Save', true)]);
  expect(readFileSync(await download.path(), 'utf8')).toContain(WITH_SECRET);
  await click('Share', true);
  await expect.poll(clipboard).toContain('typed=');
  const reader = await inNewBrowser(await clipboard());
  await expect.poll(() => transcript(reader)).toContain(WITH_SECRET);
  await expect.poll(() => reader.url()).toContain('private=');
});
