/** What the scenarios of the figures share, and the tiles of their containers in the words of the essay. */
import type { Run } from '../run';
import { isWanted, type Moment, momentOf, State, type Task } from '../views/LoopData';
import type { Look, Tile } from '../views/LoopRows';
import { t } from '../words';
import { BEGIN, changesIn, SECOND, written } from './experiment';

export const COPIES = [1, 2, 3];
/** Images need no download, so that only the loops take time. */
export const SETTINGS = { pull: '0s', ties: 'by-id' };

/** Managers that run no containers themselves. */
export const managers = (...names: string[]): object[] => names.map((name) => ({ name, availability: 'drain' }));

/** The end of a run that goes on for so many seconds after the last action. */
export const until = (actions: { at: number }[], seconds: number): string => written((actions.at(-1)?.at ?? BEGIN) + seconds * SECOND);

/** A moment after the last change of a run's containers and tasks, or of its last action. */
export function calmAfter([run]: Run[], actions: { at: number }[]): number {
  return Math.max(actions.at(-1)?.at ?? BEGIN, ...(run ? changesIn(run) : [])) + SECOND / 2;
}

/** The only service of a figure. */
export const serviceAt = (run: Run | undefined, time: number): Moment | null => (run ? momentOf(run, 0, time) : null);

export function tile(look: Look, name: string, state: string): Tile {
  const note = t(`essay-tile-${state}`);
  return { look, name, note, kind: note };
}

export const wantedCopies = (): Tile[][] => COPIES.map((copy) => [{ look: 'plain', name: `web.${copy}`, note: '', kind: '' }]);

const runs = (task: Task): boolean => task.container === 'running';

/** The container of one copy of a service: it runs, is on its way, or is missing. */
export function copyOfService(moment: Moment, copy: number): Tile {
  const tasks = moment.tasks.filter(({ slot }) => slot === copy);
  if (tasks.some(runs)) return tile('runs', `web.${copy}`, 'running');
  const isComing = tasks.some((task) => isWanted(task) && task.desired === State.Running && task.state < State.Running);
  return isComing ? tile('starts', `web.${copy}`, 'starting') : tile('harm', `web.${copy}`, 'stopped');
}

/** The periods in which a container of this name has run outside any service. */
export function periodsOf(run: Run, name: string): [number, number][] {
  return (run.data.standalone ?? []).flatMap(([, own, start, end]): [number, number][] => (own === name ? [[start, end ?? Infinity]] : []));
}

/** True if a copy runs that was started with `docker run`. */
export const plainCopyRuns = (run: Run, copy: number, time: number): boolean => periodsOf(run, `web.${copy}`).some(([start, end]) => start <= time && time < end);

/** The entry of a timeline that starts such a copy. */
export const startCopy = (at: number, copy: number): object => ({ at: written(at), docker: `run --detach --rm --name web.${copy} web` });
export const killCopy = (at: number, copy: number): object => ({ at: written(at), docker: `kill web.${copy}` });
