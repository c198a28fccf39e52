/** The page that runs what is typed: its terminal, its address and its languages. */
import { spawn } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { isComplete, writing } from '../src/terminal/input';
import { enter, openPage, program, serve, settled, startBrowser } from './program';

let browser: Browser;
let served: { address: string; stop: () => void };
beforeAll(async () => {
  [browser, served] = await Promise.all([startBrowser(), serve()]);
});
afterAll(async () => {
  served.stop();
  await browser.close();
});

const lines = (page: Page): Promise<string[]> => page.locator('[role=log] pre b').allTextContents();
const clock = async (page: Page): Promise<number> => parseFloat((await page.locator('.now time').textContent()) ?? '');
const screen = (page: Page) => expect.poll(async () => (await page.locator('.xterm-rows').innerText()).replaceAll('\u00a0', ' ').trimEnd());

async function openScenario(link: string): Promise<{ page: Page; errors: string[] }> {
  const opened = await openPage(browser, `${served.address}#${link}`);
  await opened.page.locator('.host').nth(3).waitFor();
  await settled(opened.page);
  return opened;
}

test('a swarm is built by hand in the playground, and a reload loses nothing', async () => {
  const { page, errors } = await openPage(browser, served.address);
  await page.keyboard.type('docker swarm init\n');
  await settled(page);
  const join = /docker swarm join --token .*/.exec((await page.getByRole('log').textContent()) ?? '')?.[0] ?? '';
  await page.getByRole('button', { name: '+ host' }).click();
  await settled(page);
  await page.getByRole('button', { name: 'worker3', exact: true }).click();
  expect(await enter(page, join)).toMatch(/^worker3\$ .*joined a swarm as a worker/s);
  await enter(page, 'ssh manager1\ndocker service create --name web -p 8080:80 --replicas 2 nginx');
  expect(await enter(page, 'curl worker3:8080')).toMatch(/web\.[12]/);
  await enter(page, 'curl manager1:8080');
  expect(await page.locator('.title b').allTextContents()).toEqual(['curl ', 'web ']);
  const before = await lines(page);
  await page.reload();
  await expect.poll(() => lines(page)).toEqual(before);
  expect(errors).toEqual([]);
});

test('the line has a history and completion, and Escape gives the keys back', async () => {
  const { page, errors } = await openScenario('20&scenario=worker-failure');
  await page.keyboard.press('t');
  await page.locator('.xterm.focus').waitFor();
  await page.keyboard.type('docker ser\tsc\twe\t');
  await screen(page).toMatch(/\$ docker service scale web$/);
  await page.keyboard.press('Control+c');
  await page.keyboard.type('docker node ls\n');
  await screen(page).toMatch(/MANAGER STATUS.*worker-3.*\nmanager-1\$$/s);
  expect(await page.getByRole('button', { name: 'Play' }).count()).toBe(1);
  expect(await clock(page)).toBeLessThan(20.1);
  await page.keyboard.press('ArrowUp');
  await screen(page).toMatch(/\$ docker node ls$/);
  await page.keyboard.press('Escape');
  await page.locator('.dock:focus').waitFor();
  await page.keyboard.press(' ');
  await page.getByRole('button', { name: 'Pause' }).waitFor();
  expect(errors).toEqual([]);
});

test('a shell waits for the rest of what is unfinished', () => {
  const unfinished = ['ls \\', 'cat > a <<EOF\nit\'s', 'echo "a', 'for i in 1 2; do\necho', 'docker node ls |', "cat <<'E'\n"];
  const finished = ['ls \\\n-l', 'cat > a <<EOF\nit\'s\nEOF', 'echo "it\'s" # don\'t', 'for i in 1 2; do echo done; done', 'echo "for a <<b"'];
  expect(unfinished.filter(isComplete)).toEqual([]);
  expect(finished.filter(isComplete)).toEqual(finished);
});

test('the playground says what comes next, and later lines get only what has changed', async () => {
  const { page, errors } = await openPage(browser, served.address);
  const sizes: number[] = [];
  page.on('response', (response) => {
    if (response.request().postData()?.includes('"live"')) sizes.push(Number(response.headers()['content-length']));
  });
  for (const line of ['swarm init', 'swarm join --token', 'service create']) {
    await page.locator('.welcome button', { hasText: line }).click();
    await settled(page);
  }
  expect(await page.locator('.now span').textContent()).toBe('All 3 tasks of web are running.');
  await enter(page, 'docker service ls');
  expect(sizes.at(-1)).toBeLessThan(3_000);
  const shown = (): Promise<string[]> => page.locator('.pictures, .side, .tracks').allInnerTexts();
  const live = await shown();
  await page.waitForURL(new RegExp(`#${Math.floor(await clock(page))}`));
  await page.reload();
  await expect.poll(shown).toEqual(live);
  expect(errors).toEqual([]);
});

test('a pasted page becomes a list of commands, which can be corrected and run one by one', async () => {
  const { page, errors } = await openPage(browser, served.address);
  const join = 'docker swarm join --token SWMTKN-1-a-b 192.0.2.1:2377';
  const text = ["# Let's begin", "It's `easy`:", '```sh\n$ docker swarm init\n```', 'Add a node:', `\`\`\`sh\n$ ${join}\n$ docker node rm <NAME>\n$ docker node ls\n\`\`\``].join('\n\n');
  await page.locator('.host').nth(2).waitFor();
  await enter(page, text);
  const list = page.locator('.pasted');
  await list.waitFor();
  const hosts = await list.getByRole('combobox').evaluateAll((inputs) => inputs.map((input) => (input as HTMLInputElement).value));
  expect([hosts, await lines(page)]).toEqual([['manager1', 'worker1', 'manager1', 'manager1'], []]);
  expect(await list.getByLabel('Run command 3').isChecked()).toBe(false);

  await list.getByRole('button', { name: 'Run the next' }).click();
  await list.getByText('1 of 4').waitFor();
  await list.getByLabel('Host of command 2').fill('worker2');
  await list.getByLabel('Command 4', { exact: true }).fill('docker node ls --format {{.Hostname}}');
  await list.getByRole('button', { name: 'Run all' }).click();
  await list.getByText('4 of 4').waitFor();
  await settled(page);
  expect(await page.locator('[role=log] pre').last().textContent()).toMatch(/manager1\nworker2\s*$/);
  expect(errors).toEqual([]);
});

test('hosts have their own files, also after a reload, but not in the link of an earlier version', async () => {
  const { page } = await openPage(browser, served.address);
  await page.locator('.host').nth(2).waitFor();
  await enter(page, "ssh worker1 'echo one > /tmp/who'");
  expect(await enter(page, 'cat /tmp/who')).toContain('No such file');
  await page.waitForURL(/&v=2/);
  const lastOutput = async (link: string) => {
    const opened = await openPage(browser, link);
    return opened.page.locator('[role=log] pre', { hasText: 'cat /tmp/who' }).textContent();
  };
  await expect.poll(() => lastOutput(page.url())).toContain('No such file');
  expect(await lastOutput(page.url().replace('&v=2', ''))).toMatch(/one\s*$/);
});

test('`doctor --open` begins with the diagnosis and its repair', async () => {
  const dump = join(import.meta.dirname, '../../../../examples/pending-tasks.json');
  const child = spawn(program, ['doctor', dump, '--open'], { env: { PATH: '', LC_ALL: 'C' } });
  onTestFinished(() => void child.kill());
  let printed = '';
  child.stdout.on('data', (data: Buffer) => (printed += data.toString()));
  await expect.poll(() => printed, { timeout: 20_000 }).toMatch(/http:\S+\n/);
  const [diagnosis = '', address = ''] = printed.split(/(http:\S+)\n/);
  const { page, errors } = await openPage(browser, address);
  expect(diagnosis).toContain('docker ');
  expect((await page.getByRole('dialog').locator('pre').textContent())?.trim()).toBe(diagnosis.trim());
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Diagnosis' }).waitFor();
  expect(errors).toEqual([]);
});

test('a line that asks for an editor opens one, but not from a link', async () => {
  const { page, errors } = await openPage(browser, served.address);
  await enter(page, `printf 'END\\n$a:\\n' > "it's.yml"; nano "it's.yml"`);
  await page.reload();
  await expect.poll(() => lines(page)).toHaveLength(1);
  expect(await page.locator('dialog[open]').count()).toBe(0);
  await enter(page, `nano "it's.yml"`);
  await page.getByRole('textbox', { name: "Text of it's.yml" }).waitFor();
  await page.keyboard.press('End');
  await page.keyboard.type('S:\n');
  await page.keyboard.insertText('  b: 1\nc:');
  await page.keyboard.press('Control+s');
  await expect.poll(() => lines(page)).toHaveLength(3);
  expect(await enter(page, 'cat "it\'s.yml"')).toMatch(/\nENDS:\n {2}b: 1\nc:\n\$a:\n$/);
  expect(errors).toEqual([]);
  expect([writing('a', ''), writing('a', ' END\n')]).toEqual(["cat > 'a' <<'END'\nEND", "cat > 'a' <<'END_'\n END\nEND_"]);
});

test('the Hosts view stands in for a visualizer that was just started', async () => {
  const { page } = await openPage(browser, `${served.address}#0&view=raft`);
  const tab = () => expect.poll(() => page.getByRole('tab', { selected: true }).textContent());
  await enter(page, 'false');
  await tab().toBe('Raft');
  await enter(page, 'docker run -d -p 8080:8080 dockersamples/visualizer\nfalse');
  await tab().toBe('Hosts');
});

test('the prompt shows the container that the shell is in', async () => {
  const { page } = await openPage(browser, served.address);
  await enter(page, 'docker run -it -h box alpine');
  await screen(page).toMatch(/\nbox@manager1#$/);
  await expect.poll(() => page.locator('.tile.alone').count()).toBe(1);
  await enter(page, 'exit');
  expect((await lines(page)).at(-1)).toBe('box@manager1# exit');
  await screen(page).toMatch(/\nmanager1\$$/);
  await expect.poll(() => page.locator('.tile.alone').count()).toBe(0);
});

test('the prompt is on a host that has power', async () => {
  const { page } = await openScenario('73.83&scenario=leader-crash');
  await screen(page).toMatch(/\nm2\$$/);
  expect(await enter(page, 'true')).toMatch(/^m2\$/);
});

test('buttons type their lines; Undo and typing in the past take lines back', async () => {
  const { page, errors } = await openScenario('130&scenario=worker-failure');
  await page.getByRole('button', { name: 'worker-3, Ready' }).click();
  await page.getByRole('button', { name: 'Pull the plug' }).click();
  await page.getByRole('button', { name: 'worker-3, no power, listed as Down' }).waitFor();
  await settled(page);
  await enter(page, 'docker service scale -d web=2');
  await page.getByRole('button', { name: 'Undo' }).click();
  await settled(page);
  expect((await lines(page)).at(-1)).toBe('manager-1$ crash worker-3');
  await page.getByRole('slider', { name: 'Time' }).click({ position: { x: 60, y: 20 } });
  await enter(page, 'docker service scale -d web=3');
  await page.locator('.dock').press('End');
  expect((await lines(page)).slice(1)).toEqual(['manager-1$ docker service scale -d web=3']);
  expect(errors).toEqual([]);
});

test('output is text, whatever it contains', async () => {
  const { page, errors } = await openScenario('20&scenario=worker-failure');
  await enter(page, 'docker secret create x - <<EOF\na\nEOF\necho "<img src=x>\x1b[2J\x1b]0;title\x07"');
  await screen(page).toContain('\n<img src=x>\ufffd[2J\ufffd]0;title\ufffd\n');
  expect(await page.locator('img').count()).toBe(0);
  expect(errors).toEqual([]);
});

test('a link has the scenario, the view, the language and the commands', { timeout: 90_000 }, async () => {
  const { page } = await openPage(browser, served.address);
  await page.getByRole('combobox', { name: 'Scenario' }).selectOption('worker-failure');
  expect(await page.locator('optgroup').first().getAttribute('label')).toBe('First steps');
  await enter(page, 'docker service scale -d web=7');
  await page.getByRole('tab', { name: 'Raft' }).click();
  await page.getByRole('button', { name: '한국어' }).click();
  await page.waitForURL(/lang=ko&view=raft/);
  const friend = await openPage(browser, page.url());
  await expect.poll(() => lines(friend.page)).toContain('manager-1$ docker service scale -d web=7');
  expect(await friend.page.getByRole('tab', { selected: true }).textContent()).toBe('Raft');
  expect(await friend.page.locator('.now span').textContent()).toMatch(/\p{Script=Hangul}/u);
  expect(await friend.page.locator('.about').textContent()).toMatch(/^워커의 전원이/);
  const cut = await openPage(browser, page.url().slice(0, -9));
  await expect.poll(() => cut.page.getByRole('alert').textContent()).toContain('링크가 손상');
  const short = await openScenario('46/web.5');
  await short.page.getByRole('heading', { name: /^web\.5 on/ }).waitFor();
  expect([...friend.errors, ...cut.errors, ...short.errors]).toEqual([]);
});

test('the commands of a link read no file until the user allows it', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'swarm-sim-'));
  writeFileSync(join(folder, 'mine.yaml'), 'name: mine\ncluster: { managers: 1 }\n');
  writeFileSync(join(folder, 'stack.yml'), 'services: { private: { image: nginx } }\n');
  const { address, stop } = await serve(join(folder, 'mine.yaml'));
  try {
    const { page } = await openPage(browser, address);
    expect(await enter(page, 'docker stack deploy -c stack.yml x')).toContain('x_private');
    await page.reload();
    await expect.poll(() => page.getByRole('log').textContent()).toContain('x_private');
    const linked = (await openPage(browser, page.url())).page;
    for (const again of [() => Promise.resolve(null), () => linked.reload()]) {
      await again();
      await expect.poll(() => lines(linked)).toHaveLength(1);
      expect(await linked.getByRole('log').textContent()).not.toContain('private');
    }
    await linked.getByRole('button', { name: 'Review it' }).click();
    await linked.getByRole('button', { name: 'Run it with my files' }).click();
    await expect.poll(() => linked.getByRole('log').textContent()).toContain('x_private');
  } finally {
    stop();
  }
});

test('another seed shows both runs with their titles and tracks', async () => {
  const { page, errors } = await openScenario('20&scenario=worker-failure&seed=4');
  await page.getByRole('button', { name: 'Another seed' }).click();
  await expect.poll(() => page.locator('.two .now b').allTextContents()).toEqual(['seed 5', 'seed 4']);
  expect(await page.locator('.service .title b').allTextContents()).toEqual(['web seed 5', 'web seed 4']);
  expect(errors).toEqual([]);
});

test('a fault can be switched off, and the tracks show both runs', async () => {
  const { page, errors } = await openScenario('20&scenario=worker-failure');
  const tracks = () => page.locator('.service .title').allInnerTexts();
  await page.locator('.event', { hasText: 'worker-2' }).filter({ hasText: /^30\.0/ }).first().click();
  const crash = page.getByRole('button', { name: 'Without line 8: fault: { crash: worker-2 }' });
  await crash.click();
  await expect.poll(tracks).toEqual([expect.stringMatching(/full run\s+5 of 6/), expect.stringMatching(/without line 8\s+6 of 6/)]);
  expect(await crash.getAttribute('aria-pressed')).toBe('true');
  await crash.click();
  await expect.poll(() => page.locator('.two').count()).toBe(0);

  await page.getByRole('button', { name: 'All events' }).click();
  await page.locator('.event', { hasText: 'service create' }).first().click();
  await page.getByRole('button', { name: 'Without line 6' }).click();
  await expect.poll(() => page.getByRole('alert').textContent()).toContain('not valid without it');
  expect(errors).toEqual([]);
});

test('the page of a served cluster has the terminal, and says when its server is gone', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'swarm-sim-'));
  const child = spawn(program, ['serve', '--sockets', join(folder, 'sockets')], { cwd: folder });
  try {
    const address = await new Promise<string>((resolve) => {
      const look = (data: Buffer): void => void data.toString().replace(/http:\/\/\S+/, (found) => (resolve(found), ''));
      child.stdout.on('data', look);
      child.stderr.on('data', look);
    });
    const { page } = await openPage(browser, address);
    expect(await enter(page, 'docker node ls')).toContain('MANAGER STATUS');
    child.kill();
    await page.getByRole('alert').getByText('swarm-sim no longer answers').waitFor();
  } finally {
    child.kill();
  }
});

test('the lines of a scenario are there again on return, until one starts afresh', { timeout: 90_000 }, async () => {
  const { page, errors } = await openPage(browser, served.address);
  const typed = () => expect.poll(() => lines(page), { timeout: 15_000 });
  const menu = page.getByRole('combobox', { name: 'Scenario' });
  const choose = async (name: string): Promise<void> => {
    await menu.selectOption(name);
    await page.waitForURL(new RegExp(`scenario=${name}`));
  };
  await enter(page, 'docker swarm init');
  await choose('worker-failure');
  await enter(page, 'docker node ls');
  await choose('playground');
  await typed().toEqual(['manager1$ docker swarm init']);
  await page.getByRole('button', { name: 'Missions' }).click();
  await page.locator('.mission button.main').click();
  await page.waitForURL(/text=/);
  await page.reload();
  await page.locator('.mission').waitFor();
  await choose('playground');
  await typed().toEqual(['manager1$ docker swarm init']);
  expect(await page.getByRole('button', { name: 'Undo' }).isEnabled()).toBe(true);
  expect(await menu.locator('> option').allTextContents()).toEqual(['Playground']);
  const more = page.getByRole('button', { name: 'More', exact: true });
  if (await more.isVisible()) await more.click();
  await page.getByRole('button', { name: 'Start afresh' }).click();
  await typed().toEqual([]);
  await choose('worker-failure');
  await typed().toContain('manager-1$ docker node ls');
  await choose('playground');
  await typed().toEqual([]);
  expect(errors).toEqual([]);
});
