/** The sessions whose lines were replaced by others: after acting in the past, Undo, a new start, or work in another tab. */
import type { Session } from './engine';
import { placeOf } from './left';
import { storedSignal } from './stored';

/** The browser keeps the latest so many, of all scenarios together. */
const COUNT_MAX = 60;

export interface Branch {
  session: Session;
  time: number;
  isTrusted: boolean;
}

const all = storedSignal<Branch[]>('localStorage', 'swarm-sim.branches', []);

/** Compares objects of plain values, whatever the order of their keys. */
const isSame = (one: object, other: object = {}): boolean => JSON.stringify(Object.entries(one).sort()) === JSON.stringify(Object.entries(other).sort());

/** True if a session has all lines of an earlier one, so that nothing of that is lost. */
export function continues(later: Session, earlier: Session): boolean {
  const hasSameBase = later.base === earlier.base || isSame(later.base, earlier.base);
  return hasSameBase && earlier.typed.every((typed, index) => isSame(typed, later.typed[index]));
}

export function keepBranch(branch: Branch): void {
  const { session } = branch;
  if (!session.typed.length || all.peek().some((known) => continues(known.session, session))) return;
  all.value = [...all.peek().filter((known) => !continues(session, known.session)), branch].slice(-COUNT_MAX);
}

/** The branches of the scenario of a session that have lines which it lacks, the latest first. */
export function branchesBeside(current: Session): Branch[] {
  return all.value.filter(({ session }) => placeOf(session.base) === placeOf(current.base) && !continues(current, session)).reverse();
}
