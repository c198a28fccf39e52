/** Makes the front page of the web site from the bundled page. */

const TERMINAL_SCRIPT = /<script id="terminal">(.*?)<\/script>/s;
const TERMINAL_FILE = 'terminal.js';
const EDITOR_SCRIPT = /<script type="application\/json" id="editor">(.*?)<\/script>/s;
const EDITOR_FILE = 'editor.js';

function part(page: string, pattern: RegExp): string {
  const found = pattern.exec(page)?.[1];
  if (found === undefined) throw new Error(`the page has nothing like ${pattern.source}`);
  return found;
}

/** The texts of the files, by name. The essay needs neither xterm.js nor CodeMirror, so they are files that the page loads on demand. */
export function siteFiles(page: string): Record<'index.html' | typeof TERMINAL_FILE | typeof EDITOR_FILE, string> {
  const title = part(page, /<meta property="og:title" content="(.*?)">/);
  const index = page
    .replace('"data of the page"', '{"engine":"wasm"}')
    .replace('<title>swarm-sim</title>', () => `<title>${title} · swarm-sim</title>`)
    .replace(TERMINAL_SCRIPT, `<script id="terminal" data-file="${TERMINAL_FILE}"></script>`)
    .replace(EDITOR_SCRIPT, `<script id="editor" data-file="${EDITOR_FILE}"></script>`);
  return { 'index.html': index, [TERMINAL_FILE]: part(page, TERMINAL_SCRIPT), [EDITOR_FILE]: JSON.parse(part(page, EDITOR_SCRIPT)) as string };
}
