/** The web site: the engine in the browser gives the same runs as the program. */
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { hashOf, openPage, serveFolder, startBrowser } from './program';

const site = join(import.meta.dirname, '../../../../target/site');
let browser: Browser;
beforeAll(async () => {
  browser = await startBrowser();
});
afterAll(() => browser.close());

test('a whole swarm runs in a browser tab, with the same hashes as in the program', async () => {
  const { address, stop } = await serveFolder(site);
  try {
    const { page, errors } = await openPage(browser, address);
    await page.getByRole('button', { name: 'worker-2, no power, listed as Ready' }).waitFor();
    for (const name of ['worker-failure', 'zone-partition', 'stale-backends']) {
      const hash = await page.evaluate(
        (name) =>
          new Promise<string>((resolve) => {
            const worker = new Worker('engine.js');
            worker.onmessage = ({ data }: MessageEvent<string>) => resolve((JSON.parse(data) as { run: { hash: string } }).run.hash);
            worker.postMessage(JSON.stringify({ ask: 'run', name }));
          }),
        name,
      );
      expect(hash, name).toBe(hashOf(name));
    }
    expect(errors).toEqual([]);
  } finally {
    stop();
  }
});
