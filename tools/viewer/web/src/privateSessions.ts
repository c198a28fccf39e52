/** The sessions that the address may not contain, because they have secrets. It names them by a random id. */

const KEY = 'swarm-sim.private';
/** The browser keeps the latest so many. */
const COUNT_MAX = 20;

function all(): [string, unknown][] {
  try {
    return Object.entries(JSON.parse(localStorage.getItem(KEY) ?? '{}') as object);
  } catch {
    return [];
  }
}

/** It begins with a letter, because objects keep only such keys in order. */
export const newPrivateId = (): string => `s${crypto.getRandomValues(new Uint32Array(2)).join('')}`;

export const privateSession = (id: string | null): unknown => all().find(([other]) => other === id)?.[1];

export function keepPrivate(id: string, session: unknown): void {
  const latest = [...all().filter(([other]) => other !== id), [id, session]].slice(-COUNT_MAX);
  try {
    localStorage.setItem(KEY, JSON.stringify(Object.fromEntries(latest)));
  } catch {
    // The history of the tab has the session too, so it still survives a reload.
  }
}
