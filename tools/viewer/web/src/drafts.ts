/** Edits that were neither saved nor discarded. They last as long as the browser's tab. */
import { storedSignal } from './stored';

const drafts = storedSignal<Record<string, string | undefined>>('sessionStorage', 'swarm-sim.drafts', {});

export const draftOf = (name: string): string | undefined => drafts.peek()[name];

/** Keeps a draft, unless it is the text that was there already. */
export function keepDraft(name: string, text: string | undefined, original?: string): void {
  drafts.value = { ...drafts.peek(), [name]: text === original ? undefined : text };
}
