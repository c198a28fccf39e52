import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { build, type Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { viteSingleFile } from 'vite-plugin-singlefile';
import { sources } from './sources.ts';
import { description, STATIC_KEYS, staticEssay, wordsIn } from './src/essay/staticEssay.ts';

/** Puts xterm.js into a script of its own, which `viewer::report` leaves out and the web site loads on demand. */
const terminal: Plugin = {
  name: 'terminal',
  transformIndexHtml: {
    order: 'post',
    handler() {
      const code = readFileSync(new URL(import.meta.resolve('@xterm/xterm/lib/xterm.js')), 'utf8').replace(/\/\/# sourceMappingURL.*/, '');
      return [{ tag: 'script', attrs: { id: 'terminal' }, children: code, injectTo: 'body' }];
    },
  },
};

/** Puts CodeMirror into the page as text, which a level runs when it opens. Reports leave it out with the essay. */
const editor: Plugin = {
  name: 'editor',
  transformIndexHtml: {
    order: 'post',
    async handler(html) {
      const lib = { entry: join(import.meta.dirname, 'src/levels/codemirror.ts'), formats: ['iife' as const], name: 'codeMirror' };
      const [built] = [await build({ configFile: false, logLevel: 'warn', build: { lib, write: false, target: 'es2023' } })].flat();
      if (!built || !('output' in built)) throw new Error('the editor was not bundled');
      const text = JSON.stringify(built.output[0].code).replaceAll('<', '\\u003c');
      return html.replace('</body>', (end) => `<!--essay--><script type="application/json" id="editor">${text}</script><!--/essay-->\n${end}`);
    },
  },
};

/** The messages and comments of a Fluent file. */
const entriesOf = (source: string): string[] => source.split(/^(?=[\w#-])/m);

/**
 * Puts the essay's description, its text for browsers without JavaScript, and its words into the HTML of the page. They stand
 * between the comments by which `viewer::report` leaves them out.
 */
function essay(): Plugin {
  const folder = join(import.meta.dirname, '../../../reports/locales/essay');
  const marked = (html: string): string => `<!--essay-->\n${html}\n<!--/essay-->`;
  const wordsElement = (tag: string, source: string): string => {
    const text = entriesOf(source).filter((entry) => !entry.startsWith(STATIC_KEYS) && !entry.startsWith('#'));
    return `<script type="application/json" id="essay-words-${tag}">${JSON.stringify(text.join('')).replaceAll('<', '\\u003c')}</script>`;
  };
  return {
    name: 'essay',
    enforce: 'pre',
    load(id) {
      if (!id.endsWith('.ftl?raw') || join(dirname(id)) !== folder) return null;
      return `export default JSON.parse(document.getElementById('essay-words-${basename(id, '.ftl?raw')}')?.textContent ?? '""')`;
    },
    transformIndexHtml: {
      order: 'post',
      handler(html) {
        const files = readdirSync(folder).sort().map((name) => ({ tag: basename(name, '.ftl'), source: readFileSync(join(folder, name), 'utf8') }));
        const languages = files.map(({ tag, source }) => wordsIn(tag, source));
        const body = [staticEssay(languages), ...files.map(({ tag, source }) => wordsElement(tag, source))].join('\n');
        // Programs that make previews read only the beginning of a page.
        return html.replace('</title>', (end) => `${end}\n${marked(description(languages))}`).replace('</body>', (end) => `${marked(body)}\n${end}`);
      },
    },
  };
}

/** Leaves out the sentences that only the program says: those whose keys begin like no string in the page's sources. */
function ownWords(): Plugin {
  const folder = join(import.meta.dirname, 'src');
  const sources = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /\.tsx?$/.test(name));
  const stems = sources.flatMap((name) => readFileSync(join(folder, name), 'utf8').match(/(?<=['`])[a-z]+-[\w-]*/g) ?? []);
  return {
    name: 'own words',
    enforce: 'pre',
    load(id) {
      if (!id.endsWith('.ftl?raw')) return null;
      const entries = entriesOf(readFileSync(id.replace('?raw', ''), 'utf8'));
      const own = entries.filter((entry) => entry.startsWith('-') || stems.some((stem) => entry.startsWith(stem)));
      return `export default ${JSON.stringify(own.join(''))}`;
    },
  };
}

// One file with everything in it. The program puts the data of a run into its place.
export default defineConfig({
  plugins: [terminal, editor, sources, essay(), ownWords(), viteSingleFile({ removeViteModuleLoader: true })],
  build: { outDir: 'dist', target: 'es2023', modulePreload: false, reportCompressedSize: false },
  test: { testTimeout: 30_000, hookTimeout: 60_000, expect: { poll: { timeout: 20_000 } }, fileParallelism: false },
});
