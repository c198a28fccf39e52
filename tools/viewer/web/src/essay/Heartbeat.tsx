/** A machine dies, and the record is wrong until its heartbeats are missed. */
import { signal, useSignal } from '@preact/signals';
import { t } from '../words';
import { countRunning } from './drawing/scene';
import { Button, useExperiment } from './Figure';
import type { Recovery } from './Readouts';
import { type Phase, replicaRecovery } from './recovery';
import { LATENCY, MANAGER, SingleManagerFigure } from './SingleManager';
import { swarmControls, swarmDesign } from './swarms';

/** With a shorter period, a heartbeat and its answer could take longer than the timeout on these slow links. */
const [PERIOD_MIN, PERIOD_DEFAULT, PERIOD_MAX] = [2, 5, 8];

/** The seconds between two heartbeats. */
const period = signal(PERIOD_DEFAULT);

const DESIGN = swarmDesign({
  name: 'a-machine-dies',
  managers: [MANAGER],
  workers: ['node1', 'node2', 'node3'],
  latency: LATENCY,
  service: '--name web --replicas 3 --restart-delay 2s web',
  settings: () => ({ heartbeat: `${period.value}s` }),
});

const titleFor = (seconds: number): string => t('essay-heartbeat-outage', { seconds });

export function Heartbeat() {
  const experiment = useExperiment(DESIGN);
  /** The last whole recovery with another period, for comparison. */
  const earlier = useSignal<{ period: number; phases: Phase[] } | null>(null);
  const [[run], time] = [experiment.runs.value, experiment.time.value];
  const scene = run && DESIGN.sceneAt(run, time);
  const phases = run ? replicaRecovery(run, time) : [];
  const recoveries: Recovery[] = [{ title: titleFor(period.value), phases, time }];
  if (earlier.value) recoveries.push({ title: titleFor(earlier.value.period), phases: earlier.value.phases, time: Infinity });

  const choose = (seconds: number): void => {
    if (time >= (phases.at(-1)?.until ?? Infinity)) earlier.value = { period: period.value, phases };
    period.value = seconds;
    void experiment.reset();
  };
  const inUse = scene?.machines.filter((machine) => countRunning([machine]) > 0) ?? [];
  const victim = inUse[Math.floor(inUse.length / 2)];
  const actions = (
    <>
      <Button label={t('essay-heartbeat-crash')} isMain={!phases.length} isOff={!victim} onClick={() => victim && swarmControls(experiment).setPower(victim.name, false)} />
      <label>
        {t('essay-heartbeat-slider', { seconds: period.value })}
        <input type="range" min={PERIOD_MIN} max={PERIOD_MAX} value={period} onInput={(event) => choose(event.currentTarget.valueAsNumber)} />
      </label>
    </>
  );
  const reset = (): void => void ([earlier.value, period.value] = [null, PERIOD_DEFAULT]);
  return <SingleManagerFigure name="heartbeat" experiment={experiment} scene={scene} service="web" recoveries={recoveries} actions={actions} onReset={reset} />;
}
