/** Points a newcomer to the essay. */
import { PLAYGROUND, session } from '../engine';
import { mission } from '../state';
import { t } from '../words';

/** A line above the playground, until the reader has typed something or opened the course. */
export function EssayLink() {
  const current = session.value;
  const isUntouched = current !== null && 'name' in current.base && current.base.name === PLAYGROUND && !current.typed.length;
  if (!isUntouched || mission.value !== null) return null;
  return (
    <a class="essay-link" href="#&essay">
      {t('essay-first')}
    </a>
  );
}
