/** An edge-triggered and a level-triggered controller, each with containers of its own and the same crashes. */
import type { Run } from '../run';
import { perRun } from '../views/rows';
import { t } from '../words';
import { toyCaption } from './captions';
import { Drawing } from './drawing/Drawing';
import { bestMoment, countRunning, type Scene } from './drawing/scene';
import { type Design, SECOND } from './experiment';
import { Button, Figure, useExperiment } from './Figure';
import { captionText, Counts, type Recovery, RecoveryBars } from './Readouts';
import { type Crash, endOfToys, lastOutage, NAMES, toyFlights, toyScenario, toyScene, type Trigger } from './toys';

const TRIGGERS: Trigger[] = ['edge', 'level'];
const FLIGHTS = { edge: perRun((run) => toyFlights(run, 'edge')), level: perRun((run) => toyFlights(run, 'level')) };

interface Side {
  trigger: Trigger;
  run: Run;
  scene: Scene;
}

function sidesAt(runs: Run[], time: number): Side[] {
  return TRIGGERS.flatMap((trigger, place) => {
    const run = runs[place];
    return run ? [{ trigger, run, scene: toyScene(run, trigger, FLIGHTS[trigger](run), time) }] : [];
  });
}

const DESIGN: Design<Crash> = {
  scenarios: (crashes) => TRIGGERS.map((trigger) => toyScenario(trigger, crashes)),
  end: (_, crashes) => endOfToys(crashes),
  speed: () => 1.3,
  drawn: { steps: (runs) => sidesAt(runs, 0).flatMap(({ trigger, run }) => FLIGHTS[trigger](run).map(bestMoment)) },
};

function outageOf({ run }: Side, time: number): Recovery[] {
  const outage = lastOutage(run, time);
  return outage ? [{ title: t('essay-missing', { name: outage.name }), phases: [{ ...outage, name: 'missing' }], time }] : [];
}

export function Triggers() {
  const experiment = useExperiment(DESIGN);
  const time = experiment.time.value;
  const sides = sidesAt(experiment.runs.value, time);
  const [edge, level] = sides;
  const runsIn = ({ scene }: Side, name: string): boolean => scene.machines.some(({ containers }) => containers.some((one) => one.name === name && one.state === 'running'));
  const stoppable = NAMES.filter((name) => sides.every((side) => runsIn(side, name)));
  const crash = (name: string | undefined, cutsLink: boolean): void => void (name !== undefined && experiment.act({ name, cutsLink }));
  const next = stoppable[(experiment.actions.value.length + 1) % stoppable.length];
  const hasCrashed = edge !== undefined && lastOutage(edge.run, time) !== undefined;
  const actions = (
    <>
      <Button label={t('essay-stop-one')} isMain={!hasCrashed} isOff={!next} onClick={() => crash(next, false)} />
      <Button label={t('essay-triggers-lose')} isMain={hasCrashed} isOff={!next} onClick={() => crash(next, true)} />
    </>
  );
  const caption = edge && level && toyCaption(level.scene, FLIGHTS.edge(edge.run), time);
  return (
    <Figure name="triggers" experiment={experiment} status={captionText(caption)} actions={actions} opens={false}>
      <div class="essay-sides">
        {sides.map((side) => (
          <div key={side.trigger} data-side={side.trigger}>
            <p>
              <b>{t(`essay-triggers-${side.trigger}`)}</b> <small>{t(`essay-triggers-${side.trigger}-rule`)}</small>
            </p>
            <Drawing scene={side.scene} label={t(`essay-triggers-${side.trigger}`)} controls={{ stop: { names: stoppable, run: (name) => crash(name, false) } }} />
            <Counts desired={NAMES.length} actual={countRunning(side.scene.machines)} />
            <RecoveryBars recoveries={outageOf(side, time)} shortestScale={12 * SECOND} />
          </div>
        ))}
      </div>
    </Figure>
  );
}
