/** CodeMirror for JavaScript. It is bundled on its own, and runs only once a level is opened. */
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { Compartment } from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';

export interface EditorEvents {
  onChange: (code: string) => void;
  onTest: () => void;
}

export interface Editor {
  /** Replaces the code in a way that Ctrl+Z takes back. */
  setCode: (code: string) => void;
  /** Marks a line, counted from 1, and scrolls to it. */
  markLine: (line: number | null) => void;
  setLabel: (label: string) => void;
  destroy: () => void;
}

export function createEditor(parent: HTMLElement, doc: string, { onChange, onTest }: EditorEvents): Editor {
  const [marks, attributes] = [new Compartment(), new Compartment()];
  const test = (): boolean => {
    onTest();
    return true;
  };
  const extensions = [
    [lineNumbers(), EditorView.lineWrapping, history(), indentOnInput(), bracketMatching()],
    [javascript(), syntaxHighlighting(classHighlighter), marks.of([]), attributes.of([])],
    keymap.of([{ key: 'Mod-Enter', run: test }, indentWithTab, ...defaultKeymap, ...historyKeymap]),
    EditorView.updateListener.of(({ docChanged, state }) => docChanged && onChange(state.doc.toString())),
  ];
  const view = new EditorView({ parent, doc, extensions });

  return {
    setCode(code) {
      if (code !== view.state.doc.toString()) view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: code } });
    },
    markLine(line) {
      const start = line !== null && line >= 1 && line <= view.state.doc.lines ? view.state.doc.line(line).from : null;
      view.dispatch({ effects: marks.reconfigure([]) });
      if (start === null) return;
      const mark = Decoration.set(Decoration.line({ class: 'is-wrong' }).range(start));
      view.dispatch({ effects: [marks.reconfigure(EditorView.decorations.of((shown) => (shown.state.doc.length >= start ? mark : Decoration.none))), EditorView.scrollIntoView(start)] });
    },
    setLabel(label) {
      view.dispatch({ effects: attributes.reconfigure(EditorView.contentAttributes.of({ 'aria-label': label, 'aria-describedby': 'level-keys', tabindex: '0' })) });
    },
    destroy: () => view.destroy(),
  };
}
