/** The editor of a level. */
import { signal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { t } from '../words';
import type * as CodeMirror from './codemirror';

interface Props extends CodeMirror.EditorEvents {
  code: string;
  /** The line that has an error, from 1. */
  wrongLine?: number | null;
}

const library = signal<typeof CodeMirror | 'absent' | 'loading' | 'failed'>('absent');

/** Runs the bundle of CodeMirror. A page that the program serves has it as text, and the web site as a file. */
function loadLibrary(): void {
  const source = document.getElementById('editor');
  if (!source || (library.peek() !== 'absent' && library.peek() !== 'failed')) return;
  const done = (): void => void (library.value = (window as { codeMirror?: typeof CodeMirror }).codeMirror ?? 'failed');

  library.value = 'loading';
  const script = document.createElement('script');
  if (source.dataset.file) Object.assign(script, { src: source.dataset.file, onload: done, onerror: done });
  else script.textContent = JSON.parse(source.textContent) as string;
  document.head.append(script);
  if (!script.src) done();
}

export function CodeEditor(props: Props) {
  const [place, editor, latest] = [useRef<HTMLDivElement>(null), useRef<CodeMirror.Editor>(null), useRef(props)];
  const [loaded, label] = [library.value, t('level-page-code')];
  latest.current = props;

  useLayoutEffect(loadLibrary, []);
  useLayoutEffect(() => {
    if (!place.current || typeof loaded === 'string') return;
    const created = loaded.createEditor(place.current, props.code, { onChange: (code) => latest.current.onChange(code), onTest: () => latest.current.onTest() });
    editor.current = created;
    return created.destroy;
  }, [loaded]);
  useLayoutEffect(() => editor.current?.setCode(props.code), [props.code, loaded]);
  useLayoutEffect(() => editor.current?.markLine(props.wrongLine ?? null), [props.wrongLine, loaded]);
  useLayoutEffect(() => editor.current?.setLabel(label), [label, loaded]);

  return (
    <>
      <div class="level-editor" ref={place} />
      {loaded === 'failed' && <p class="harm">{t('level-page-no-editor')}</p>}
    </>
  );
}
