/** The editor that `nano` and `vi` open. Saving types the lines that write the file. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { draftOf, keepDraft } from './drafts';
import { createEditor, textOf } from './editor';
import { type } from './entering';
import { edited } from './reactions';
import { writing } from './terminal/input';
import { t } from './words';

/** It stays in the page while it is closed, because CodeJar still looks at its element a moment after the last key. */
export function FileEditor() {
  const { file = '', text = '' } = edited.value ?? {};
  const [dialog, place] = [useRef<HTMLDialogElement>(null), useRef<HTMLDivElement>(null)];
  useLayoutEffect(() => {
    if (!place.current || !edited.value) return;
    const jar = createEditor(place.current, draftOf(file) ?? text, (draft) => edited.peek() && keepDraft(file, draft, text));
    dialog.current?.showModal();
    return () => jar.destroy();
  }, [edited.value]);
  const discard = (): void => {
    edited.value = null;
    keepDraft(file, undefined);
    dialog.current?.close();
  };
  const save = (): void => {
    void type(writing(file, place.current ? textOf(place.current) : ''));
    discard();
  };
  const saveByKey = (event: KeyboardEvent): void => {
    if (event.key !== 's' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    save();
  };
  return (
    <dialog ref={dialog} class="editor file-editor" aria-label={file} onKeyDown={saveByKey} onClose={() => (edited.value = null)}>
      <h2>{file}</h2>
      <div ref={place} role="textbox" aria-multiline="true" aria-label={t('page-editor-text', { file })} tabIndex={0} autoCapitalize="off" />
      <p class="actions">
        <button onClick={save}>{t('page-editor-save')}</button>
        <button onClick={discard}>{t('page-editor-discard')}</button>
        <span class="soft wide">{t('page-editor-keys')}</span>
      </p>
    </dialog>
  );
}
