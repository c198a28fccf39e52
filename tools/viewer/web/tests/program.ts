/** Starts the program and a browser for the tests. */
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';

const root = join(import.meta.dirname, '../../../..');
export const program = process.env.SWARM_SIM ?? join(process.env.CARGO_TARGET_DIR ?? join(root, 'target'), 'debug/swarm-sim');

// The program then fails on a broken or untranslated message.
process.env.SWARM_SIM_CHECK_MESSAGES = '1';

// The progress of the tests' learners stays out of the home of whoever runs them.
process.env.XDG_DATA_HOME = mkdtempSync(join(tmpdir(), 'swarm-sim-'));

/** Where Chromium is, if it is not found by this name. */
const browserPath = process.env.CHROMIUM ?? '/usr/bin/chromium';

export function startBrowser(): Promise<Browser> {
  // Without a graphics card, Chromium would emulate one for every frame.
  return chromium.launch({ executablePath: browserPath, args: ['--disable-gpu', '--disable-software-rasterizer'] });
}

/** A page in which every error fails the test. It is closed with the test, since its clock may be running. */
export async function openPage(browser: Browser, url: string, options: BrowserContextOptions = {}): Promise<{ page: Page; errors: string[] }> {
  const page = await browser.newPage({ viewport: { width: 1600, height: 900 }, ...options });
  const errors: string[] = [];
  onTestFinished(async () => {
    await page.close();
    // A broken or untranslated message also fails a test that does not look at the errors.
    expect(errors.filter((error) => error.startsWith('message '))).toEqual([]);
  });
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('dialog', (dialog) => {
    errors.push(`dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });
  await page.goto(url);
  return { page, errors };
}

/** Waits until the terminal's lines are answered and the clock stands. */
export async function settled(page: Page): Promise<void> {
  await page.locator('.dock[aria-busy=false]').waitFor({ state: 'attached' });
  await page.locator('.now[aria-live=polite]').first().waitFor({ state: 'attached' });
}

/** Enters lines into the terminal, as if they were pasted. Returns what the last one has printed, with its prompt. */
export async function enter(page: Page, lines: string): Promise<string> {
  await page.locator('.xterm textarea').evaluate((input, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, `${lines}\n`);
  await settled(page);
  return (await page.locator('[role=log] pre').allTextContents()).at(-1) ?? '';
}

/** The address of the report of a scenario: one of the library, or a text. */
export function report(scenario: string, ...flags: string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'swarm-sim-'));
  let name = scenario;
  if (scenario.includes('\n')) {
    name = join(folder, 'scenario.yaml');
    writeFileSync(name, scenario);
  }
  const target = join(folder, 'report');
  execFileSync(program, ['run', name, '--no-advice', '--report', target, ...flags], { stdio: 'pipe', cwd: folder });
  return `file://${target}/report.html`;
}

/** The address of the player in that report, which opens where the run becomes interesting. */
export function player(scenario: string, ...flags: string[]): string {
  return `${report(scenario, ...flags)}#player`;
}

/** Serves the page of `swarm-sim open` with these arguments until `stop` is called. */
export async function serve(...words: string[]): Promise<{ address: string; stop: () => void }> {
  const child = spawn(program, ['open', ...words, '--no-browser'], { cwd: tmpdir(), env: { ...process.env, LC_ALL: 'C' } });
  const address = await new Promise<string>((resolve, reject) => {
    child.stdout.once('data', (data: Buffer) => resolve(data.toString().trim()));
    child.once('exit', (code) => reject(new Error(`swarm-sim has ended with code ${code ?? 'none'}`)));
  });
  return { address, stop: () => void child.kill() };
}

const TYPES: Record<string, string> = { '.html': 'text/html', '.css': 'text/css', '.js': 'text/javascript', '.xz': 'application/octet-stream' };

const SUBFOLDER = '/~teacher/week%201/';

/** Serves a folder as any static host does, and not at its root. */
export async function serveFolder(folder: string): Promise<{ address: string; stop: () => void }> {
  const server = createServer((request, response) => {
    const path = (request.url ?? '/').replace(/[?#].*/, '').replace(/\/$/, '/index.html');
    if (!path.startsWith(SUBFOLDER)) return void response.writeHead(404).end();
    readFile(join(folder, path.slice(SUBFOLDER.length))).then(
      (data) => response.writeHead(200, { 'content-type': TYPES[extname(path)] ?? 'text/plain' }).end(data),
      () => response.writeHead(404).end(),
    );
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  if (typeof address !== 'object' || !address) throw new Error('the folder is not served');
  return { address: `http://127.0.0.1:${address.port}${SUBFOLDER}`, stop: () => void server.close() };
}

/** The hash of a run, as the program prints it. */
export function hashOf(scenario: string): string {
  const json = execFileSync(program, ['run', scenario, '--no-advice', '--format', 'json'], { cwd: tmpdir(), maxBuffer: 1 << 28 });
  return (JSON.parse(json.toString()) as { hash: { trace: string } }).hash.trace;
}
