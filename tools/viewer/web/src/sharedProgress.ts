/**
 * Shares a learner's progress between the addresses of `swarm-sim open`, each of which has its own storage in the browser. The program
 * keeps a copy for each address, and a page merges them all when it starts or comes to the front.
 */
import { effect } from '@preact/signals';
import { problem } from './engine';
import { mergeLevels, progress } from './levels/progress';
import { kept, mergeMissions } from './missions/progress';
import { t } from './words';

const ROUTE = 'progress';

async function mergeCopies(): Promise<void> {
  try {
    const copies = (await (await fetch(ROUTE)).json()) as ({ levels?: unknown; course?: unknown } | null)[];
    for (const copy of copies) {
      mergeLevels(copy?.levels, 'copy');
      mergeMissions(copy?.course);
    }
  } catch {
    // The program has been stopped. The browser still has the progress of this address.
  }
}

let isSending = false;
let next: string | null = null;

/** Sends one copy at a time, so that an older one never arrives last. */
async function send(copy: string): Promise<void> {
  next = copy;
  if (isSending) return;
  isSending = true;
  while (next !== null) {
    const body = next;
    next = null;
    const answer = await fetch(ROUTE, { method: 'PUT', body }).catch(() => null);
    const reason = await answer?.text().catch(() => '');
    if (reason) problem.value = t('page-progress-not-shared', { reason });
  }
  isSending = false;
}

export async function shareProgress(): Promise<void> {
  await mergeCopies();
  addEventListener('focus', () => void mergeCopies());
  let last = JSON.stringify({ levels: {}, course: { missions: {} } });
  effect(() => {
    const copy = JSON.stringify({ levels: progress.value, course: kept.value });
    if (copy !== last) void send(copy);
    last = copy;
  });
}
