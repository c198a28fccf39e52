/** The editor for the files of the lab shell. */
import { CodeJar } from 'codejar';

/** A browser may make elements of line breaks. */
export const textOf = (editor: HTMLElement): string => (editor.childElementCount ? editor.innerText : editor.textContent);

/** Turns an element into an editor. `onChange` gets its text after each change. */
export function createEditor(element: HTMLElement, text: string, onChange: (text: string) => unknown): CodeJar {
  const jar = CodeJar(element, () => undefined, { tab: '  ', addClosing: false, preserveIdent: false });
  const report = (): void => void onChange(textOf(element));
  element.setAttribute('autocorrect', 'off');
  jar.updateCode(text);
  jar.onUpdate(report);
  element.oninput = report;
  // The keyboard of a phone pastes several lines as typed text, in which the browser would double the empty ones.
  element.onbeforeinput = (event) => {
    const selection = getSelection();
    if (event.inputType !== 'insertText' || !event.data?.includes('\n') || !selection?.rangeCount) return;
    event.preventDefault();
    const [range, lines] = [selection.getRangeAt(0), new Text(event.data.replaceAll('\r\n', '\n'))];
    range.deleteContents();
    range.insertNode(lines);
    selection.collapse(lines, lines.length);
    report();
  };
  return jar;
}
