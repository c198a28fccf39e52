/** Gives the page the function of the simulated Swarm that each level links to, as the module `virtual:sources`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

const ROOT = join(import.meta.dirname, '../../..');
const MODULE = 'virtual:sources';

/** A method with its comment, without the indentation of its `impl` block. */
function methodIn(file: string, name: string): string {
  const found = new RegExp(`(?:^ {4}///.*\\n)*^ {4}(?:pub\\S* )?fn ${name}\\([^]*?^ {4}}$`, 'm').exec(readFileSync(join(ROOT, file), 'utf8'));
  if (!found) throw new Error(`${file} has no method ${name}, which tools/levels/sources.json names`);
  return found[0].replace(/^ {4}/gm, '');
}

export const sources: Plugin = {
  name: 'sources',
  resolveId: (id) => (id === MODULE ? `\0${id}` : null),
  load(id) {
    if (id !== `\0${MODULE}`) return null;
    const table = JSON.parse(readFileSync(join(ROOT, 'tools/levels/sources.json'), 'utf8')) as Record<string, { file: string; function: string }>;
    const entries = Object.entries(table).map(([level, place]) => [level, { file: place.file, code: methodIn(place.file, place.function) }]);
    return `export default ${JSON.stringify(Object.fromEntries(entries))}`;
  },
};
