/** Operates the figures of the essay, and reads what they show. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { parse } from 'yaml';
import { openPage, program } from './program';

/** The scenarios of the figures begin with this many seconds that the reader does not see. */
export const BEGIN = 10;
export const FIGURES = ['desired', 'hand', 'triggers', 'heartbeat', 'partition', 'failover'];
/** The addresses of the sections and figures. */
export const PLACES = [...FIGURES, ...FIGURES.map((name) => `figure-${name}`), 'end', 'sources'];

/** True if an element begins at the top of the window, or the page cannot scroll any nearer to that. */
export function isAtTop(element: Locator): Promise<boolean> {
  return element.evaluate((one) => {
    const { top } = one.getBoundingClientRect();
    const isAtEnd = scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
    return top > -1 && top < (isAtEnd ? innerHeight : 40);
  });
}

/** What a drawing shows. A container is described by its label, such as `web.1 v2 running`. */
export interface View {
  counts: { desired: number; recorded?: number; actual: number };
  machines: { name: string; condition: string; containers: string[] }[];
  /** `ring` is the number of seconds in the ring of a timeout. */
  records: { name: string; isDown: boolean; ring: number | null }[];
  managers: { name: string; role: string }[];
  /** The log of each manager. `term` is null while it does not run. */
  logs: { name: string; term: number | null; entries: { index: number; term: number; isCommitted: boolean }[] }[];
  /** The two hosts of each cable that the reader can repair, as `manager1 and manager2`. */
  cuts: string[];
  /** The seconds of each phase of the latest recovery, by its name. */
  phases: Partial<Record<string, number>>;
  /** Kind, sender and receiver of each message that travels, and of each that is marked as lost. */
  travelling: string[];
  lost: string[];
  caption: string;
}

/** Runs in the page. */
function readView(root: Element): View {
  const all = (selector: string, parent = root): Element[] => [...parent.querySelectorAll(selector)];
  const attribute = (element: Element, name: string): string => element.getAttribute(name) ?? '';
  const state = (element: Element): string => /is-([\w-]+)/.exec(attribute(element, 'class'))?.[1] ?? '';
  const numberIn = (element: Element | null): number | null => element && Number(element.textContent);
  const ways = (selector: string): string[] => all(`.messages ${selector}`).map((message) => attribute(message, 'data-way')).sort();
  return {
    counts: Object.fromEntries(all('[data-count]').map((count) => [attribute(count, 'data-count'), numberIn(count.querySelector('b'))])) as View['counts'],
    machines: all('.machine').map((machine) => ({
      name: attribute(machine, 'data-host'),
      condition: state(machine),
      containers: all('.container', machine).map((container) => attribute(container, 'aria-label')),
    })),
    records: all('.record').map((record) => ({ name: attribute(record, 'data-record'), isDown: state(record) === 'down', ring: numberIn(record.querySelector('.ring text')) })),
    managers: all('.manager[data-host]').map((manager) => ({ name: attribute(manager, 'data-host'), role: state(manager) })),
    logs: all('[data-log]').map((log) => ({
      name: attribute(log, 'data-log'),
      term: Number(/\d+/.exec(log.querySelector('.essay-term')?.textContent ?? '')?.[0]) || null,
      entries: all('.essay-entry', log).map((entry) => ({ index: Number(attribute(entry, 'data-index')), term: Number(entry.textContent), isCommitted: state(entry) === 'committed' })),
    })),
    cuts: all('.essay-switch').flatMap((button) => /^Repair the cable between (.*)/.exec(attribute(button, 'aria-label'))?.[1] ?? []),
    phases: Object.fromEntries(all('[data-phase]').map((phase) => [attribute(phase, 'data-phase'), parseFloat(phase.textContent.replace(/^\D+/, ''))])),
    travelling: ways('.is-travels'),
    lost: ways('.is-lost'),
    caption: root.closest('figure')?.querySelector('[role=status]')?.textContent ?? '',
  };
}

/** A figure whose clock moves only when it is told to, as it does with reduced motion. */
export class Figure {
  readonly frame: Locator;

  constructor(
    page: Page,
    name: string,
    /** The latest text of each scenario that the page has run, by its name. */
    private readonly scenarios: Map<string, string>,
  ) {
    this.frame = page.locator(`#figure-${name}`);
  }

  async idle(): Promise<void> {
    await this.frame.page().evaluate(() => new Promise(requestAnimationFrame));
    await this.frame.and(this.frame.page().locator('[aria-busy=false]')).waitFor();
  }

  async press(name: string): Promise<void> {
    await this.frame.getByRole('button', { name, exact: true }).click();
    await this.idle();
  }

  status = (): Promise<string> => this.frame.getByRole('status').innerText();
  title = async (row: string): Promise<string> => (await this.frame.locator(`[data-row=${row}] .loop-title`).innerText()).replace(/\s+what.*/s, '');
  /** The time of the scenario, in seconds. */
  time = async (): Promise<number> => BEGIN + parseFloat(await this.frame.locator('time').innerText());
  bars = async (): Promise<number[]> => (await this.frame.locator('.essay-bars dd').allInnerTexts()).map((text) => parseFloat(text));
  /** The seconds of each phase of the latest recovery. */
  phases = async (): Promise<number[]> => (await this.frame.locator('[data-phase]').allInnerTexts()).map((text) => parseFloat(text.replace(/^\D+/, '')));
  /** The drawing, or one of two. */
  view = (side?: string): Promise<View> => (side ? this.frame.locator(`[data-side=${side}]`) : this.frame).evaluate(readView);
  /** The last time of the slider. */
  end = async (): Promise<number> => BEGIN + Number(await this.frame.locator('.essay-player input').getAttribute('max')) / 10;

  /** Moves the slider to a time of the scenario, or to its end. */
  async seek(seconds: number): Promise<void> {
    const time = Math.min(seconds, await this.end());
    await this.frame.locator('.essay-player input').fill(String(Math.round((time - BEGIN) * 10)));
  }

  /** Takes steps until the figure says this. */
  stepUntil = (words: string): Promise<void> => this.stepUntilDrawn(`[role=status]:has-text("${words}")`);

  async stepUntilDrawn(selector: string): Promise<void> {
    for (let steps = 0; !(await this.frame.locator(selector).count()); steps++) {
      if (steps === 200) throw new Error(`the figure never has ${selector}`);
      await this.frame.getByRole('button', { name: 'Next step' }).dispatchEvent('click');
    }
  }

  /** The text of a scenario that the figure has run last. */
  scenario(name: string): string {
    const text = this.scenarios.get(name);
    if (text === undefined) throw new Error(`the page has not run ${name}`);
    return text;
  }

  /** Has `swarm-sim test` check expectations about a scenario of the figure, which runs ten minutes longer and may get further entries. */
  confirm(name: string, expectations: object[], entries: object[] = []): void {
    const { until, timeline, ...scenario } = parse(this.scenario(name)) as { until: string; timeline: object[] };
    const file = join(mkdtempSync(join(tmpdir(), 'swarm-sim-')), 'figure.yaml');
    writeFileSync(file, JSON.stringify({ ...scenario, timeline: [...timeline, ...entries], until: `${parseFloat(until) + 600}s`, expect: expectations }));
    const { status, stdout, stderr } = spawnSync(program, ['test', file, '--no-strict', '--fail-on', 'expectations'], { encoding: 'utf8' });
    expect(status, stdout + stderr + this.scenario(name)).toBe(0);
  }
}

export interface Essay {
  page: Page;
  errors: string[];
  figure: (name: string) => Figure;
}

/** Opens the page of `swarm-sim open reconciliation`, and waits for all figures. */
export async function essayAt(browser: Browser, address: string, options: BrowserContextOptions = {}): Promise<Essay> {
  const { page, errors } = await openPage(browser, 'about:blank', { viewport: { width: 1366, height: 680 }, reducedMotion: 'reduce', ...options });
  const scenarios = new Map<string, string>();
  page.on('request', (request) => {
    const { text } = (request.postDataJSON() ?? {}) as { text?: string };
    if (text) scenarios.set((parse(text) as { name: string }).name, text);
  });
  await page.goto(address);
  await page.locator('.essay-picture').nth(FIGURES.length - 1).waitFor();
  return { page, errors, figure: (name) => new Figure(page, name, scenarios) };
}
