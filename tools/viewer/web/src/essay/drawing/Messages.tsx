/** The links of the drawing, the messages on them, and the legend of their signs. */
import type { ComponentChildren } from 'preact';
import { t } from '../../words';
import { between, type Point } from './layout';
import type { Message, MessageKind } from './scene';

/** Half the width of the gap in a link that is cut. */
const GAP = 9;
const HEART = 'M0 7C-11-1-6-10 0-4 6-10 11-1 0 7Z';

export function LinkView({ ends: [from, to], isCut }: { ends: [Point, Point]; isCut: boolean }) {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const [near, far] = [length / 2 - GAP, length / 2 + GAP];
  return (
    <g class={isCut ? 'cable is-cut' : 'cable'} transform={`translate(${from.x} ${from.y}) rotate(${angle})`}>
      <path d={isCut ? `M0 0H${near}M${far} 0H${length}` : `M0 0H${length}`} />
      {isCut && <path class="break" d={`M${near - 3}-8l6 16M${far - 3}-8l6 16`} />}
    </g>
  );
}

/** The sign of a message without words. */
function Sign({ kind }: { kind: MessageKind }) {
  if (kind === 'heartbeat' || kind === 'raft-heartbeat') return <path d={HEART} />;
  return kind === 'entries' ? <rect x={-5} y={-5} width={10} height={10} rx={1} /> : <circle r={5} />;
}

/** An estimate of the width of a label. Korean letters are twice as wide as Latin ones. */
function widthOf(text: string): number {
  const wide = text.match(/\p{Script=Hangul}/gu)?.length ?? 0;
  return 18 + 6.6 * (text.length + wide);
}

function Label({ text }: { text: string }) {
  const width = widthOf(text);
  return (
    <>
      <rect x={-width / 2} y={-10} width={width} height={20} rx={10} />
      <text>{text}</text>
    </>
  );
}

/** A message on its link. One that is lost drops off the link, and fades. */
export function MessageView({ message, ends: [from, to], width }: { message: Message; ends: [Point, Point]; width: number }) {
  const { flight, progress, state, fading } = message;
  const isLost = state === 'lost';
  const text = flight.label && t(flight.label.key, { name: flight.label.name });
  const half = text ? widthOf(text) / 2 : 8;
  const place = between(from, to, progress);
  // At a cut it drops to the side, and a machine without power throws it back.
  const drift = isLost ? Math.min(1, 6 * fading) : 0;
  // The button of a link is on its right, except where the link falls to the left.
  const side = (to.x - from.x) * (to.y - from.y) < 0 ? 1 : -1;
  const dropped = progress < 1 ? { x: place.x + side * (half + 14), y: place.y + (text ? 27 : 14) * Math.sign(from.y - to.y) } : between(from, to, 0.72);
  const { x, y } = between(place, dropped, drift);
  const inside = Math.min(Math.max(x, half + 1), width - half - 4);
  const size = state === 'arrived' ? 1 - fading / 2 : 1;
  return (
    <g class={`message is-${flight.kind} is-${state}`} transform={`translate(${inside} ${y}) scale(${size})`} opacity={Math.min(1, 2.5 * (1 - fading))} data-way={`${flight.kind} ${flight.from} ${flight.to}`}>
      {text ? <Label text={text} /> : <Sign kind={flight.kind} />}
      {isLost && <path class="cross" transform={`translate(${text ? half - 1 : 9} -9)`} d="M-4-4 4 4M-4 4 4-4" />}
    </g>
  );
}

/** The two looks of a container that its colour does not explain. */
export function ContainerSigns() {
  return (
    <>
      <li>
        <svg class="drawing" viewBox="-9 -9 18 18" aria-hidden="true">
          <g class="container is-starting">
            <rect x={-7} y={-5} width={14} height={10} rx={2} />
          </g>
        </svg>
        {t('essay-tile-starting')}
      </li>
      <li>
        <svg class="drawing" viewBox="-9 -9 18 18" aria-hidden="true">
          <g class="container">
            <rect class="halo" x={-8} y={-6} width={16} height={12} rx={3} />
            <rect x={-5.5} y={-3.5} width={11} height={7} rx={1} />
          </g>
        </svg>
        {t('essay-legend-unrecorded')}
      </li>
    </>
  );
}

/** Explains the signs of some kinds of messages, and the ring. The children are further items. */
export function Legend({ kinds, ring, children }: { kinds: MessageKind[]; ring: string; children?: ComponentChildren }) {
  return (
    <ul class="essay-legend">
      {kinds.map((kind) => (
        <li key={kind}>
          <svg class="drawing" viewBox="-9 -9 18 18" aria-hidden="true">
            <g class={`message is-${kind}`}>
              <Sign kind={kind} />
            </g>
          </svg>
          {t(`essay-legend-${kind}`)}
        </li>
      ))}
      <li>
        <svg class="drawing" viewBox="-9 -9 18 18" aria-hidden="true">
          <g class="ring">
            <circle r={6} />
            <circle class="left" r={6} pathLength={1} stroke-dasharray="0.7 1" transform="rotate(-90)" />
          </g>
        </svg>
        {ring}
      </li>
      {children}
    </ul>
  );
}
