/** The locale files as the page parses them. Its parser is not the program's, and drops in silence what it cannot read. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { FluentResource } from '@fluent/bundle';
import { expect, test } from 'vitest';

const FOLDER = join(import.meta.dirname, '../../../../reports/locales');
const FILES = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.ftl'));

const source = (file: string): string => readFileSync(join(FOLDER, file), 'utf8');
const entries = (file: string): FluentResource['body'] => new FluentResource(source(file)).body;

/** The keys of all parsed texts, attributes as `key.attribute`. */
function keys(file: string): string[] {
  return entries(file).flatMap(({ id, value, attributes }) => [...(value === null ? [] : [id]), ...Object.keys(attributes).map((name) => `${id}.${name}`)]);
}

/** The keys that a part of a parsed message refers to, in any of its variants. */
function references(node: unknown): string[] {
  if (typeof node !== 'object' || node === null) return [];
  const { type, name = '', attr } = node as { type?: string; name?: string; attr?: string | null };
  const inner = Object.values(node).flatMap(references);
  if (type !== 'mesg' && type !== 'term') return inner;
  return [`${type === 'term' ? '-' : ''}${name}${attr ? `.${attr}` : ''}`, ...inner];
}

test.each(FILES)('each entry of %s is parsed, and so is all that it refers to', (file) => {
  expect(entries(file).map(({ id }) => id)).toEqual(source(file).match(/^[\w-]+/gm));
  const known = new Set(keys(file));
  expect(references(entries(file)).filter((key) => !known.has(key))).toEqual([]);
});

test.each(FILES.filter((file) => !file.endsWith('en.ftl')))('nothing in %s falls back to English', (file) => {
  const known = new Set(keys(file));
  // Terms belong to one language, and a language needs no past tense.
  const needed = keys(file.replace(/\w+\.ftl$/, 'en.ftl')).filter((key) => !key.startsWith('-') && !key.endsWith('.past'));
  expect(needed.filter((key) => !known.has(key))).toEqual([]);
});
