/**
 * The document that the report of a run opens on. The program writes it as HTML beside the player, so it needs no script. An
 * address without a fragment shows the document, and every other address the player.
 */
import { signal } from '@preact/signals';
import { playing } from './state';

const report = document.getElementById('report');

/** False on the pages that have only the player. */
export const hasReport = report !== null;
/** True while the document takes the place of the player. */
export const isReportShown = signal(hasReport && !location.hash);

/** Switches between the document and the player as the address changes. `start` is called when the player is first needed. */
export function startPlayerOnDemand(start: () => void): void {
  if (!report) {
    start();
    return;
  }
  let isStarted = false;
  /** Where the reader has left the document. */
  let place: { top: number; focused: Element | null } | null = null;
  const follow = (): void => {
    isReportShown.value = !location.hash;
    report.hidden = !isReportShown.value;
    if (isReportShown.value) {
      playing.value = false;
      if (place?.focused instanceof HTMLElement) place.focused.focus({ preventScroll: true });
      if (place) scrollTo(0, place.top);
    } else if (!isStarted) {
      isStarted = true;
      start();
    }
  };
  report.addEventListener('click', () => (place = { top: scrollY, focused: document.activeElement }));
  addEventListener('hashchange', follow);
  report.dataset.player = '';
  follow();
}
