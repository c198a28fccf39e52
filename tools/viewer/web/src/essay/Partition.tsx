/** A machine is cut off: one database is desired, and two run. */
import { t } from '../words';
import { countRunning } from './drawing/scene';
import { Button, useExperiment } from './Figure';
import { replicaRecovery } from './recovery';
import { LATENCY, MANAGER, SingleManagerFigure } from './SingleManager';
import { swarmControls, swarmDesign } from './swarms';

const DESIGN = swarmDesign({
  name: 'a-partition',
  managers: [MANAGER],
  workers: ['node1', 'node2', 'node3'],
  latency: LATENCY,
  service: '--name db --restart-delay 2s db',
});

export function Partition() {
  const experiment = useExperiment(DESIGN);
  const [[run], time] = [experiment.runs.value, experiment.time.value];
  const scene = run && DESIGN.sceneAt(run, time);
  const { setCut } = swarmControls(experiment);
  const victim = scene?.machines.find((machine) => !machine.isCutOff && countRunning([machine]) > 0);
  const cutOff = scene?.machines.find(({ isCutOff }) => isCutOff);
  const hasTooMany = scene !== undefined && scene.actual > scene.desired;
  const actions = (
    <>
      <Button label={t('essay-partition-cut')} isMain={!cutOff} isOff={!victim} onClick={() => victim && setCut([MANAGER, victim.name], true)} />
      <Button label={t('essay-partition-heal')} isMain={hasTooMany} isOff={!cutOff} onClick={() => cutOff && setCut([MANAGER, cutOff.name], false)} />
    </>
  );
  const recoveries = run ? [{ title: t('essay-partition-outage'), phases: replicaRecovery(run, time), time }] : [];
  return <SingleManagerFigure name="partition" experiment={experiment} scene={scene} service="db" recoveries={recoveries} actions={actions} />;
}
