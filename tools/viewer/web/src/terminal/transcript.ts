/** What the terminal shows at a moment. */
import { computed } from '@preact/signals';
import type { Exchange, Said } from '../data';
import { timeOf, typedLines } from '../engine';
import { looks } from '../entering';
import { type Run, valueAt } from '../run';
import { now, run, veil } from '../state';

/** The commands of a scenario that no line of the shell stands for. */
function scripted(shown: Run): Exchange[] {
  const lines = shown.data.shell?.exchanges ?? [];
  let place = 0;
  return shown.data.commands.flatMap(({ at, took, on, line, out, exit }) => {
    while ((lines[place]?.ended ?? Infinity) < at) place++;
    if ((lines[place]?.at ?? Infinity) <= at) return [];
    return [{ at, ended: took === undefined ? Infinity : at + took, host: on, line, out, exit }];
  });
}

const nameOf = (host: number): string => run.value?.data.hosts[host]?.name ?? '';
const commands = computed(() => (run.value ? scripted(run.value) : []));
const times = computed(() => typedLines().map(timeOf));
const entered = computed(() => run.value?.entered(now.value, times.value).length ?? 0);
/** What the user has entered is answered at once, while the clock catches up. */
const answeredFrom = computed(() => times.value.find((at) => at <= now.value) ?? Infinity);
/** How many lines have begun and ended. It changes only when the transcript does. */
const progress = computed(() =>
  [...commands.value, ...(run.value?.data.shell?.exchanges ?? [])].reduce((sum, one) => sum + Number(one.at <= now.value) + Number(one.ended <= now.value), 0),
);

/** The lines up to the present. Those of the scenario have no output until they have ended. */
export const transcript = computed((): Said[] => {
  const lines = run.value?.data.shell?.exchanges.slice(0, entered.value) ?? [];
  const [time, before = 0] = [now.peek(), veil.value.before];
  const begun = progress.value ? commands.value.filter((one) => one.at <= time) : [];
  const told = (one: Exchange, isAnswered: boolean): Exchange => (isAnswered || one.ended <= time ? one : { ...one, out: '', exit: null });
  const past = [...begun.map((one) => told(one, false)), ...lines.map((one) => told(one, one.at >= answeredFrom.value))]
    .filter((one) => one.at >= Math.min(before, answeredFrom.value))
    .sort((one, other) => one.at - other.at)
    .map((one) => ({ ...one, host: nameOf(one.host) }));
  return [...past, ...(looks.value?.lines ?? [])];
});

/** The host on which a line runs that is entered now. The shell leaves one without power for a manager, or for any. */
export const promptHost = computed((): string => {
  if (looks.value?.prompt.host) return looks.value.prompt.host;
  const { shell, loops, hosts = [] } = run.value?.data ?? {};
  const own = shell?.exchanges[entered.value]?.host ?? shell?.host ?? 0;
  const isUp = (host: number): boolean => valueAt(loops?.hosts[host] ?? [], now.value)?.[1] !== 'off';
  if (isUp(own)) return nameOf(own);
  const up = [...hosts.keys()].filter(isUp);
  return nameOf(up.find((host) => run.value?.role(host, now.value) === 'manager') ?? up[0] ?? own);
});

/** The container in which that line runs. */
export const promptContainer = computed((): string | undefined => {
  if (looks.value) return looks.value.prompt.container ?? undefined;
  const shell = run.value?.data.shell;
  return (shell?.exchanges[entered.value] ?? shell)?.container ?? undefined;
});
