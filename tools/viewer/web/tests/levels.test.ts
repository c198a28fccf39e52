/** "Write the loop" in a browser, and the same functions in a terminal. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import axe from 'axe-core';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { codeOf, editor, tested, verdict } from './levels';
import { openPage, program, serve, startBrowser } from './program';
import { ALSO_RIGHT, NAMES, solution, wrongFor } from './reconcilers';

let browser: Browser;
let served: { address: string; stop: () => void };
beforeAll(async () => {
  [browser, served] = await Promise.all([startBrowser(), serve()]);
});
afterAll(async () => {
  served.stop();
  await browser.close();
});

async function openLevel(name: string, options: BrowserContextOptions = {}) {
  const opened = await openPage(browser, `${served.address}#&level=${name}`, options);
  await opened.page.locator('.levels h1').waitFor();
  return opened;
}

const newFolder = (): string => mkdtempSync(join(tmpdir(), 'swarm-sim-'));

function learn(folder: string, ...words: string[]): { code: number | null; said: string } {
  const { status, stdout, stderr } = spawnSync(program, ['learn', ...words], { cwd: folder, encoding: 'utf8', env: { ...process.env, LC_ALL: 'C' } });
  return { code: status, said: (stdout + stderr).replace(/\s+/g, ' ') };
}

async function downloaded(page: Page, button: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: button }).click()]);
  const path = join(newFolder(), download.suggestedFilename());
  await download.saveAs(path);
  return path;
}

/** The serious findings of axe-core, and whether the page scrolls sideways. */
async function findings(page: Page): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  return page.evaluate(async () => {
    const { violations } = await (window as unknown as { axe: typeof axe }).axe.run({ resultTypes: ['violations'] });
    const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical');
    const tooWide = document.documentElement.scrollWidth > innerWidth ? ['the page is too wide'] : [];
    return [...tooWide, ...serious.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html.slice(0, 120)}`))];
  });
}

test('each level begins with code that fails, and the terminal agrees with the page on every function', { timeout: 400_000 }, async () => {
  const { page, errors } = await openLevel(NAMES[0]);
  const agree = async (name: string, code?: string): Promise<string> => {
    const said = await tested(page, code);
    const inTerminal = learn(tmpdir(), name, '--program', `node ${await downloaded(page, 'Download the code')}`);
    expect(inTerminal.said.slice(0, said.length)).toBe(said);
    expect(inTerminal.code).toBe(said.startsWith('Passed') ? 0 : 1);
    return said;
  };
  for (const [index, name] of NAMES.entries()) {
    await page.getByRole('heading', { name: `Level ${index + 1}:` }).waitFor();
    const previous = NAMES[index - 1];
    if (previous) expect(await codeOf(page)).toContain(`// my ${previous}`);
    expect(await agree(name)).toMatch(/^Failed\. At/);
    expect(await agree(name, Object.values(wrongFor(name)).at(-1))).toMatch(/^Failed\. At/);
    // A pass of a late level takes long, so those only pass with their solutions here.
    if (index < 2) expect(await agree(name, Object.values(ALSO_RIGHT[name])[0])).toMatch(/^Passed/);
    expect(await agree(name, `// my ${name}\n${solution(name)}`)).toBe(`Passed all ${50 * (index + 1)} cases.`);
    expect(await page.locator('.level-comparison tbody tr').count()).toBe(3);
    expect(await page.locator('.level-result details pre').textContent()).toMatch(/^\/\/ sim-core\/.*\n[^]*fn \w+\(/);
    await page.locator('.level-result a.main').click();
  }
  await page.locator('.chapter').first().waitFor();
  expect(errors).toEqual([]);
});

test('a failure shows, for each call, what the function saw, what was true, and what it ordered', async () => {
  const { page } = await openLevel('not-visible-yet');
  await tested(page, solution('spread-them').replace('const orders', "console.log('at', now, { seen: observed.containers.length });\n  const orders"));
  const shown = async (): Promise<unknown[]> => [
    await page.locator('[data-record] .container').count(),
    await page.locator('.machine .container').count(),
    await page.locator('.level-story dd').allInnerTexts(),
  ];
  expect(await shown()).toEqual([1, 3, ['start web.4 on node-2\nstart web.5 on node-3', 'at 4 {seen: 1}']]);
  await page.getByRole('button', { name: 'Forward' }).click();
  expect(await shown()).toEqual([0, 5, ['The result of those orders.']]);
  await page.getByRole('slider').press('Home');
  expect(await shown()).toEqual([0, 0, ['start web.1 on node-1\nstart web.2 on node-2\nstart web.3 on node-3', 'at 3 {seen: 0}']]);
});

test('errors show their line, and an endless loop is stopped', { timeout: 60_000 }, async () => {
  const { page } = await openLevel(NAMES[0]);
  const wrongLine = (): Promise<string[]> => page.locator('.level-editor .is-wrong').allInnerTexts();
  expect(await tested(page, 'function reconcile(desired) {\n  return desired.a.b;\n}')).toMatch(/^Failed. Error in line 2: TypeError/);
  expect(await wrongLine()).toEqual(['  return desired.a.b;']);
  expect(await tested(page, '\n\nfunction reconcile() { return [}; }\n')).toMatch(/^Failed. Error in line 3: SyntaxError/);
  expect(await tested(page, 'function reconcile() {\n  return [];\n')).toMatch(/^Failed. Error in line 2: SyntaxError/);
  expect(await tested(page, 'function reconcil() {}')).toContain('must define a function named reconcile');
  expect(await tested(page, 'function reconcile() {}')).toContain('must return a list of orders');
  expect(await tested(page, 'function reconcile(_, __, memory) { memory.names = new Set(); return []; }')).toContain('"names" is a Set');
  expect(await tested(page, 'function reconcile(_, __, ___, now) { while (now === 3); return []; }')).toContain('did not return from its call at 3 s');
  expect(await tested(page, 'async function reconcile() { return []; }')).toContain('remove async');
  expect(await tested(page, 'for (;;);')).toContain('did not finish loading');
  expect(await tested(page, "function reconcile() { throw '<img src=x onerror=alert(1)>'; }")).toContain('<img src=x');
  expect(await tested(page, solution(NAMES[0]))).toBe('Passed all 50 cases.');
  await expect.poll(() => page.workers().length + page.frames().length).toBe(1);
});

test('the code reaches no network, page or storage, and has a simulated clock and repeatable random numbers', async () => {
  const requests: string[] = [];
  const server = createServer((request, response) => response.end(String(requests.push(request.url ?? ''))));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { page } = await openLevel(NAMES[0]);
  const code = `const attempt = (act) => { try { act(); return 'done'; } catch { return 'refused'; } };
    fetch('http://${host}/fetch', { mode: 'no-cors' }).catch(() => {});
    import('http://${host}/import').catch(() => {});
    attempt(() => new WebSocket('ws://${host}/socket'));
    const request = new XMLHttpRequest();
    const results = [() => { request.open('GET', 'http://${host}/request', false); request.send(); }, () => importScripts('http://${host}/script'), () => indexedDB.open('a'), () => localStorage.length, () => parent.document].map(attempt);
    function reconcile() { console.log(origin, ...results, Date.now(), new Date().toISOString(), Math.random(), crypto.randomUUID()); return []; }`;
  const logged = async (): Promise<string> => (await tested(page, code), page.locator('.level-story pre').innerText());
  const first = await logged();
  expect(first).toMatch(/^null( refused){5} 9000 1970-01-01T00:00:09.000Z 0\.\d+ [\da-f-]{36}$/);
  expect([await logged(), requests]).toEqual([first, []]);
  expect((await fetch(served.address)).headers.get('content-security-policy')).toContain("script-src 'unsafe-inline';");
});

test('code from a link replaces nothing and does not run until the reader says so', async () => {
  const { page: sender } = await openLevel('spread-them', { permissions: ['clipboard-read', 'clipboard-write'] });
  await editor(sender).fill(solution('spread-them'));
  await sender.getByRole('button', { name: 'Copy a link' }).click();
  await sender.getByText('The link is copied.').waitFor();
  const { page } = await openPage(browser, await sender.evaluate(() => navigator.clipboard.readText()));
  expect(await page.locator('.level-linked pre').textContent()).toBe(solution('spread-them'));
  expect([page.frames().length, await codeOf(page)]).toEqual([1, expect.stringContaining('const orders = [];')]);

  await editor(page).fill('// my own');
  await page.reload();
  await page.getByRole('button', { name: 'Replace my code' }).click();
  expect(await tested(page)).toBe('Passed all 100 cases.');
  await page.getByRole('button', { name: 'Bring back' }).click();
  await expect.poll(() => codeOf(page)).toBe('// my own');
  expect(await page.locator('.level-verdict').count()).toBe(0);
});

test('logs show all kinds of values, also outside the function, before an endless loop and after a pass', { timeout: 60_000 }, async () => {
  const { page } = await openLevel(NAMES[0]);
  const logged = (): Promise<string> => page.locator('.level-story pre, .level-log pre').innerText();
  const values = "const loop = { name: 'a' }; loop.self = loop; console.log(new Map([['a', 1]]), new Set([NaN]), new RangeError('far'), loop);";
  await tested(page, `function reconcile() { ${values} while (true); }`);
  expect(await logged()).toBe('Map {"a" => 1} Set {NaN} RangeError: far {name: "a", self: [Circular]}');
  // This loop is reached only in a case with a fault, among many other calls.
  await tested(page, solution(NAMES[0]).replace('{', "{ if (desired.replicas === 6) { console.log('six'); while (true); }"));
  expect(await logged()).toBe('six');
  expect(await tested(page, 'function reconcile() { throw { a: 1 }; }')).toContain('{a: 1}');
  await tested(page, "console.log('%d of %s', 1, 'x'); console.table([new Map().keys()]); console.assert(false, new Error('a', { cause: 2 })); while (true);");
  expect(await logged()).toBe('1 of x\n[[Map Iterator: log [...it] to see its items]]\nAssertion failed: Error: a (cause: 2)');

  expect(await tested(page, `console.log('loaded');\n${solution(NAMES[0])}`)).toBe('Passed all 50 cases.');
  expect(await logged()).toContain('loaded');
  expect(learn(tmpdir(), NAMES[0], '--program', `node ${await downloaded(page, 'Download the code')}`).code).toBe(0);
});

test('the editor takes back the indentation of a closing brace, and wraps a long line on a phone', async () => {
  const { page } = await openLevel(NAMES[0], { viewport: { width: 390, height: 700 } });
  await editor(page).fill('');
  await page.keyboard.type(`function reconcile() {\nreturn []; // ${'word '.repeat(20)}\n}`);
  expect((await codeOf(page)).split('\n').map((line) => line.slice(0, 8))).toEqual(['function', '  return', '}']);
  expect(await page.locator('.cm-scroller').evaluate((scroller) => scroller.scrollWidth - scroller.clientWidth)).toBe(0);
});

test('progress survives a reload, and moves to another browser in a file', async () => {
  const { page: first } = await openLevel(NAMES[0]);
  await tested(first, solution(NAMES[0]));
  await first.reload();
  expect(await codeOf(first)).toBe(solution(NAMES[0]));
  await first.getByRole('link', { name: 'Write the loop' }).click();
  const file = await downloaded(first, 'Save my progress');
  const { page } = await openLevel('');
  await page.locator('input[type=file]').setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer: Buffer.from('{"levels":7}') });
  await page.getByText('not a file of saved progress').waitFor();
  await page.locator('input[type=file]').setInputFiles(file);
  await page.getByText('Your progress is loaded.').waitFor();
  expect(await page.locator('.level-list li:has(small) a').allInnerTexts()).toEqual(['Level 1: Keep them running']);
});

test('loading a progress file keeps the newer code of each level', async () => {
  const { page } = await openLevel(NAMES[0]);
  const write = async (name: string, code: string): Promise<void> => {
    await page.goto(`${served.address}#&level=${name}`);
    await page.getByRole('heading', { name: `Level ${NAMES.findIndex((one) => one === name) + 1}:` }).waitFor();
    await editor(page).fill(code);
    await page.getByRole('link', { name: 'Write the loop' }).click();
  };
  const codes = async (of: Page): Promise<unknown[]> => {
    const { levels } = JSON.parse(readFileSync(await downloaded(of, 'Save my progress'), 'utf8')) as { levels: Record<string, { code: string }> };
    return Object.values(levels).map(({ code }) => code);
  };
  await write(NAMES[0], '// one');
  await write(NAMES[1], '// two, old');
  const older = await downloaded(page, 'Save my progress');
  await write(NAMES[1], '// two, new');
  const newer = await downloaded(page, 'Save my progress');
  await page.locator('input[type=file]').setInputFiles(older);
  await page.getByText('Level 2 keeps the code that you have here').waitFor();
  expect(await codes(page)).toEqual(['// one', '// two, new']);

  const { page: elsewhere } = await openLevel('');
  for (const file of [older, newer]) {
    await elsewhere.locator('input[type=file]').setInputFiles(file);
    await expect.poll(() => codes(elsewhere)).toEqual(['// one', file === older ? '// two, old' : '// two, new']);
  }
});

test('progress survives a restart of the program, and follows the learner to the address of a second one', async () => {
  const context = await browser.newContext();
  const programs = [await serve(), await serve()];
  onTestFinished(async () => {
    for (const { stop } of programs) stop();
    await context.close();
  });
  const codeAt = async (address: string, code?: string): Promise<string | null> => {
    const page = await context.newPage();
    await page.goto(`${address}#&level=${NAMES[0]}`);
    const found = await codeOf(page);
    if (code) await Promise.all([page.waitForResponse((response) => response.request().postData()?.includes(code) ?? false), editor(page).fill(code)]);
    await page.close();
    return found;
  };
  const [first = '', second = ''] = programs.map(({ address }) => address);
  expect([first, second].map((address) => Math.floor((Number(new URL(address).port) - 23_770) / 100))).toEqual([0, 0]);
  await codeAt(first, '// at the first');
  expect(await codeAt(second, '// at the second')).toBe('// at the first');

  for (const { stop } of programs) stop();
  const restarted = await serve();
  programs.push(restarted);
  expect(await codeAt(restarted.address)).toBe('// at the second');
  const { page: anotherLearner } = await openPage(browser, `${restarted.address}#&level=${NAMES[0]}`);
  expect(await codeOf(anotherLearner)).not.toContain('// at the');
});

test('the progress file and the link with code of a release open whole', async () => {
  const stored = join(import.meta.dirname, '../../../../tests/compat/c45a4c64/stored');
  const unfinished = '// Not finished yet.\nfunction reconcile() {\n  return [];\n}\n';
  const { page } = await openLevel('');
  await page.locator('input[type=file]').setInputFiles(join(stored, 'progress.json'));
  await page.getByText('Your progress is loaded.').waitFor();
  const [before, after] = [join(stored, 'progress.json'), await downloaded(page, 'Save my progress')].map((file) => JSON.parse(readFileSync(file, 'utf8')) as object);
  expect(after).toMatchObject(before ?? {});

  const { page: reader } = await openPage(browser, served.address + readFileSync(join(stored, 'link-with-code.txt'), 'utf8').trim());
  expect(await reader.locator('.level-linked pre').textContent()).toBe(unfinished);
});

test('a level can be played with the keyboard alone', async () => {
  const { page } = await openLevel(NAMES[0]);
  const focused = (): Promise<string | null | undefined> => page.evaluate(() => document.activeElement?.getAttribute('role') ?? document.activeElement?.textContent);
  await page.keyboard.press('Tab');
  expect(await focused()).toBe('textbox');
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('function reconcile() {\nreturn [];\n}');
  await page.keyboard.press('Control+Enter');
  expect(await verdict(page)).toContain('0 containers run instead of 3');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  expect(await focused()).toBe('Test');
});

test.for([
  { viewport: { width: 1366, height: 680 }, colorScheme: 'light', locale: 'en' },
  { viewport: { width: 360, height: 740 }, colorScheme: 'dark', locale: 'ko' },
] as const)('all parts fit $viewport.width px in $locale, and are accessible', { timeout: 120_000 }, async (options) => {
  const { page, errors } = await openLevel('', options);
  expect(await findings(page)).toEqual([]);
  await page.locator('.level-list a').last().click();
  const said = await tested(page);
  expect(/\p{Script=Hangul}/u.test(said)).toBe(options.locale === 'ko');
  for (let hint = 0; hint < 4; hint++) await page.locator('.level-hints button').click();
  await page.locator('.level-failure summary').click();
  expect(await findings(page)).toEqual([]);
  await tested(page, await page.locator('.level-hints pre').innerText());
  await page.locator('.level-comparison').waitFor();
  expect([await findings(page), errors]).toEqual([[], []]);
});

test('the starter files run, and a class is marked only with the runners that the teacher names', { timeout: 120_000 }, () => {
  const folder = newFolder();
  const [python = '', javascript = ''] = ['python', 'javascript'].map((language) => spawnSync(program, ['learn', NAMES[0], '--starter', language], { encoding: 'utf8' }).stdout);
  const orders = 'orders += [{"action": "start", "node": "node-1"}] * (desired["replicas"] - len(observed["containers"]))\n    orders += [{"action": "stop", **one} for one in observed["containers"][desired["replicas"]:]]';
  const files = {
    'one/keep-them-running.py': python.replace(/# orders.append.*/, orders),
    'two/keep-them-running.js': `require('node:fs').writeFileSync('ran', '');\n${javascript}`,
    "it's $(three)/keep-them-running.py": python.replace(/# orders.append.*/, 'desired["count"]'),
    'four/spread-them.py': 'def broken(:',
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(folder, 'class', name, '..'), { recursive: true });
    writeFileSync(join(folder, 'class', name), text);
  }
  expect(learn(folder, '--check', 'class')).toEqual({ code: 1, said: expect.stringContaining('were not run') as string });
  expect(() => readFileSync(join(folder, 'ran'))).toThrow();
  const { programs } = JSON.parse(learn(folder, '--check', 'class', '--runner', 'py=python3', '--runner', 'js=node', '--format', 'json').said) as { programs: object[] };
  expect(programs).toMatchObject([
    { level: 'spread-them', passed: false, refusal: expect.stringContaining('has ended without an answer') as string },
    { passed: false, failure: "Error in line 16: KeyError: 'count'" },
    { file: 'one/keep-them-running.py', passed: true },
    { passed: false, failure: expect.stringContaining('0 containers run instead of 3') as string },
  ]);
});
