/** The panel with the commands of a pasted tutorial. */
import { busy } from '../engine';
import { Body, Words } from '../missions/parts';
import type { Run } from '../run';
import { t } from '../words';
import { addCommand, changeCommand, done as commandsDone, pasted, type PastedCommand, remaining, runNext } from './pasted';

function Command({ command, index, isDone, isNext }: { command: PastedCommand; index: number; isDone: boolean; isNext: boolean }) {
  const { host, text, is_skipped: isSkipped, remarks } = command;
  const number = index + 1;
  return (
    <li class={isNext ? 'news' : ''} aria-current={isNext ? 'step' : undefined}>
      <input type="checkbox" aria-label={t('page-pasted-include', { number })} checked={!isSkipped} disabled={isDone} onChange={() => changeCommand(index, { is_skipped: !isSkipped })} />
      <input
        list="pasted-hosts"
        aria-label={t('page-pasted-host', { number })}
        placeholder={t('page-pasted-here')}
        value={host ?? ''}
        readOnly={isDone}
        autoCapitalize="off"
        onInput={(event) => changeCommand(index, { host: event.currentTarget.value.trim() || null })}
      />
      <textarea
        aria-label={t('page-pasted-command', { number })}
        value={text}
        rows={text.split('\n').length}
        readOnly={isDone}
        spellcheck={false}
        autoCapitalize="off"
        onInput={(event) => changeCommand(index, { text: event.currentTarget.value })}
      />
      {remarks.map((remark) => (
        <p key={remark} class="soft small">
          <Words text={remark} />
        </p>
      ))}
    </li>
  );
}

export function PastedList({ run }: { run: Run }) {
  const [commands, done] = [pasted.value?.commands ?? [], commandsDone.value];
  const [next] = remaining();
  const hosts = new Set([...run.data.hosts.map(({ name }) => name), ...commands.flatMap(({ host }) => host ?? [])]);
  const isOff = busy.value || next === undefined;
  return (
    <section class="side mission pasted" aria-label={t('page-pasted-title')}>
      <h2>
        <span>{t('page-pasted-title')}</span>
        <small>{t('page-pasted-progress', { done, count: commands.length })}</small>
        <button onClick={() => (pasted.value = null)}>{t('page-close')}</button>
      </h2>
      <Body label={t('page-pasted-about')} change={next}>
        <p class="soft small">{t('page-pasted-about')}</p>
        <ul>
          {commands.map((command, index) => (
            <Command key={index} command={command} index={index} isDone={index < done} isNext={index === next} />
          ))}
        </ul>
        <datalist id="pasted-hosts">
          {[...hosts].map((name) => (
            <option key={name} value={name} />
          ))}
        </datalist>
      </Body>
      <div class="foot">
        <button onClick={() => addCommand(next ?? commands.length)}>{t('page-pasted-add')}</button>
        <button aria-disabled={isOff} onClick={() => void (isOff || runNext(Infinity))}>
          {t('page-pasted-all')}
        </button>
        <button class="main" aria-disabled={isOff} onClick={() => void (isOff || runNext(1))}>
          {t('page-pasted-next')}
        </button>
      </div>
    </section>
  );
}
