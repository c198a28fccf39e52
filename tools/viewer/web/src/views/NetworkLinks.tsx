/** The links between hosts, and the three ports on the links of the chosen host. */
import { engine, isServed } from '../engine';
import { type } from '../entering';
import { t } from '../words';
import type { Network } from './NetworkData';
import { closedWays, type Group, groups, type Link, link, linkScript, partitions, portScript, type Trouble, troubles, troubleText } from './NetworkFaults';
import { useSize } from './size';

const PURPOSES = ['control', 'gossip', 'data'];
const NAME_MAX = 16;

const canType = (): boolean => engine.value !== null || isServed.value;

/** A script as a hint: long lists of hosts are cut short. */
const hint = (script: string): string => (script.length > 120 ? `${script.slice(0, 119)}…` : script);

function linkText(one: Link): string {
  const faults = troubles(one).map((trouble) => troubleText(one, trouble));
  return `${one.one.name} ↔ ${one.other.name}: ${faults.join(', ') || t('net-sound')}`;
}

interface Props {
  network: Network;
  time: number;
  chosen: number;
  choose: (host: number) => void;
}

/** The angle in which a fault points, if it holds in one direction only. */
const pointing = ({ ways: [there, back] }: Trouble, angle: number): number | undefined => (there === back ? undefined : angle + (there ? 0 : 180));

/** The faults of a link, one below the other. */
function Labels({ faults, angle, em }: { faults: Trouble[]; angle: number; em: number }) {
  return faults.map((trouble, place) => {
    const turn = pointing(trouble, angle);
    const arrow = turn === undefined ? 0 : 0.9 * em;
    const width = (trouble.label.length * 0.52 + 0.7) * em + arrow;
    return (
      <g key={trouble.label} transform={`translate(0 ${(place - (faults.length - 1) / 2) * 1.3 * em})`}>
        <rect x={-width / 2} y={-0.6 * em} width={width} height={1.2 * em} rx="3" />
        <text x={-arrow / 2}>{trouble.label}</text>
        {turn !== undefined && <path class="net-arrow" d="M-4.5 0h9M1 -3.5L4.5 0L1 3.5" transform={`translate(${width / 2 - 0.7 * em} 0) rotate(${turn})`} />}
      </g>
    );
  });
}

/** One sign for all faults of a link: an arrow if they all point the same way. */
function Sign({ link: { there, back }, faults, angle, isCrowded }: { link: Link; faults: Trouble[]; angle: number; isCrowded: boolean }) {
  const turns = new Set(faults.map((trouble) => pointing(trouble, angle)));
  const [turn] = turns;
  const isCut = there.cut && back.cut;
  if (!faults.length || (isCut && isCrowded)) return null;
  if (turns.size === 1 && turn !== undefined) return <path class="net-direction" d="M-4 -6L7 0L-4 6z" transform={`rotate(${turn})`} />;
  return (
    <>
      <circle r="7" />
      <path d={isCut ? 'M-4 -4l8 8m0 -8l-8 8' : 'M0 -4.5v5.5m0 1.8v2'} />
    </>
  );
}

function Graph({ network, time, chosen, choose, all, links }: Props & { all: Group[]; links: Link[] }) {
  const { box, width, height, em } = useSize();
  const short = (name: string): string => (name.length > NAME_MAX ? `${name.slice(0, NAME_MAX - 1)}…` : name);
  const half = (Math.max(...all.map((group) => short(group.name).length)) * 0.3 + 0.7) * em;
  // Groups stand on an ellipse, stretched so that the outermost ones touch the edges.
  const turn = all.length % 2 ? 0 : 0.5;
  const angles = all.map((_, place) => (2 * Math.PI * (place - turn)) / all.length);
  const spread = (values: number[], margin: number, size: number): number[] => {
    const [low, high] = [Math.min(...values), Math.max(...values)];
    return values.map((value) => (high - low < 0.01 ? size / 2 : margin + ((value - low) / (high - low)) * (size - 2 * margin)));
  };
  const xs = spread(angles.map(Math.sin), Math.max(half, width / 2 - 0.9 * height), width);
  const ys = spread(angles.map((angle) => -Math.cos(angle)), 1.1 * em, height);
  const spot = (group: Group): [number, number] => [xs[all.indexOf(group)] ?? 0, ys[all.indexOf(group)] ?? 0];
  const drawn = links.map((one) => {
    const [[x1, y1], [x2, y2]] = [spot(one.one), spot(one.other)];
    const apart = Math.abs(all.indexOf(one.one) - all.indexOf(one.other));
    // Links across the middle would have their labels on top of each other.
    const share = apart * 2 === all.length && apart > 1 ? 0.33 : 0.5;
    return { one, faults: troubles(one), path: `M${x1} ${y1}L${x2} ${y2}`, x: x1 + (x2 - x1) * share, y: y1 + (y2 - y1) * share, angle: (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI };
  });
  const isCrowded = drawn.filter(({ faults }) => faults.length).length > 4;
  return (
    <div class={all.length > 2 ? 'net-graph' : 'net-graph net-flat'} ref={box}>
      {width > 0 && (
        <svg width={width} height={height} role="img" aria-label={t('net-links')} class={canType() ? 'net-live' : ''}>
          {drawn.map(({ one, faults, path, x, y, angle }) => {
            const script = linkScript(network, one);
            const isCut = one.there.cut || one.back.cut;
            const margin = isCut || isCrowded ? 0 : faults.length * 0.65 * em;
            const isOwn = one.one.hosts[0] === chosen || one.other.hosts[0] === chosen;
            return (
              <g key={path} class={`net-link ${faults.length ? 'net-faulty' : isOwn ? 'net-own' : ''}`} data-link={`${one.one.name} ${one.other.name}`} onClick={() => canType() && void type(script, { waits: false })}>
                <title>{canType() ? `${linkText(one)}\n$ ${hint(script)}` : linkText(one)}</title>
                <path class="net-reach" d={path} />
                <path d={path} stroke-dasharray={isCut ? '3 5' : undefined} />
                <g transform={`translate(${x} ${Math.max(margin, Math.min(height - margin, y))})`}>
                  {isCut || isCrowded ? <Sign link={one} faults={faults} angle={angle} isCrowded={isCrowded} /> : <Labels faults={faults} angle={angle} em={em} />}
                </g>
              </g>
            );
          })}
        </svg>
      )}
      {width > 0 &&
        all.map((group) => {
          const [host = 0] = group.hosts;
          const [left, top] = spot(group);
          const state = group.isMixed ? undefined : network.host(host, time);
          const note = state && (state.condition !== 'runs' ? t(`net-host-${state.condition}`) : state.isMember ? '' : t('net-host-outside'));
          const kind = state && (state.condition !== 'runs' ? 'net-off' : state.isMember ? '' : 'net-outside');
          return (
            <button
              key={host}
              class={`net-node ${kind ?? ''} ${group.hosts.length > 1 ? 'net-several' : ''}`}
              style={{ left: `${left}px`, top: `${top}px` }}
              aria-pressed={host === chosen}
              title={[group.name, group.hosts.length === 1 && state?.address, note].filter(Boolean).join(' · ')}
              onClick={() => choose(host)}
            >
              {short(group.name)}
            </button>
          );
        })}
    </div>
  );
}

/** Something that types a script when it is clicked, or that only shows a state in a report. */
function Switch({ script, label, state, children }: { script: string; label: string; state: string; children: string }) {
  if (!canType()) return <span class={`net-switch ${state}`} title={label}>{children}</span>;
  return (
    <button class={`net-switch ${state}`} title={`${label}\n$ ${hint(script)}`} onClick={() => void type(script, { waits: false })}>
      {children}
    </button>
  );
}

const conditionOf = (network: Network, { isMixed, hosts }: Group, time: number): string => (isMixed ? 'runs' : (network.host(hosts[0] ?? 0, time)?.condition ?? 'runs'));

function PortRow({ network, time, own }: { network: Network; time: number; own: Link }) {
  const condition = conditionOf(network, own.other, time);
  const isPort = (label: string): boolean => own.ports.includes(Number(label));
  const others = troubles(own).filter((trouble) => !isPort(trouble.label) && !(trouble.ways[0] ? own.there : own.back).cut);
  const isOff = [own.one, own.other].some((end) => conditionOf(network, end, time) === 'off');
  return (
    <tr class={isOff ? 'net-unpowered' : ''}>
      <th scope="row">
        {own.other.name} {condition !== 'runs' && <span class="net-harm">{t(`net-host-${condition}`)}</span>}
        {others.map((trouble) => (
          <small key={trouble.label} class="net-harm">{troubleText(own, trouble)}</small>
        ))}
      </th>
      {own.ports.map((port, place) => {
        const [there, back] = closedWays(own, place);
        const state = there && back ? 'closed' : there ? 'out' : back ? 'in' : 'open';
        return (
          <td key={port}>
            <Switch script={portScript(network, own, place)} state={state === 'open' ? '' : 'net-closed'} label={t(`net-port-${isOff && state === 'open' ? 'off' : state}-help`, { port: String(port), one: own.one.name, other: own.other.name })}>
              {isOff && state === 'open' ? '–' : t(`net-port-${state}`)}
            </Switch>
          </td>
        );
      })}
      {canType() && (
        <td>
          <Switch script={linkScript(network, own)} state="net-action" label={linkText(own)}>
            {t(own.ways.length ? 'net-heal' : 'net-cut')}
          </Switch>
        </td>
      )}
    </tr>
  );
}

export function Links(props: Props) {
  const { network, time, chosen } = props;
  const all = groups(network, time, chosen);
  const links = all.flatMap((one, place) => all.slice(place + 1).map((other) => link(network, time, one, other)));
  const self = all.find((group) => group.hosts[0] === chosen);
  const own = self ? all.filter((other) => other !== self).map((other) => link(network, time, self, other)) : [];
  const sides = partitions(all, links).map((set) => set.map((group) => group.name).join(', '));
  const isFaulty = links.some((one) => one.ways.length) || (!canType() && all.some((group) => conditionOf(network, group, time) !== 'runs'));
  const note = sides.length > 1 ? t('net-partition', { sides: sides.join(' | ') }) : isFaulty ? '' : t(canType() && links.length ? 'net-click' : 'net-no-faults');
  return (
    <section class="net-links">
      <h2 title={note}>
        {t('net-links')} <span class={sides.length > 1 ? 'net-harm' : 'net-soft'}>{note}</span>
      </h2>
      <Graph {...props} all={all} links={links} />
      {own[0] && (
        <div class="net-ports" tabIndex={0} role="group" aria-label={t('net-ports-of', { host: self?.name ?? '' })}>
          <table>
            <thead>
              <tr>
                <th scope="col">{t('net-ports-of', { host: self?.name ?? '' })}</th>
                {own[0].ports.map((port, place) => (
                  <th key={port} scope="col" title={t(`net-purpose-${PURPOSES[place] ?? ''}-help`)}>
                    <b>{port}</b>
                    <small>{t(`net-purpose-${PURPOSES[place] ?? ''}`)}</small>
                  </th>
                ))}
                {canType() && <td />}
              </tr>
            </thead>
            <tbody>
              {own.map((one) => (
                <PortRow key={one.other.hosts[0]} network={network} time={time} own={one} />
              ))}
            </tbody>
          </table>
        </div>
      )}
    </section>
  );
}
