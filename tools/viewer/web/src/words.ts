/**
 * The words of the page, in each language that has a file in `reports/locales` and its folder `essay`. A key, or its beginning, has to stand in
 * the sources as a string: the build leaves the others out.
 */
import { FluentBundle, FluentResource, type FluentVariable } from '@fluent/bundle';
import { effect, signal } from '@preact/signals';

const FALLBACK = 'en';
const FILES = import.meta.glob<string>('../../../../reports/locales/**/*.ftl', { query: '?raw', import: 'default', eager: true });

const bundles = new Map<string, FluentBundle>();
for (const [path, text] of Object.entries(FILES)) {
  const tag = /(\w+)\.ftl$/.exec(path)?.[1] ?? FALLBACK;
  const bundle = bundles.get(tag) ?? new FluentBundle(tag, { useIsolating: false });
  bundle.addResource(new FluentResource(text));
  bundles.set(tag, bundle);
}

/** The tags of all languages, such as `en`. */
export const LANGUAGES = [...bundles.keys()];

/** The first of these tags that the page speaks. `ko-KR` counts as `ko`. */
export function spoken(...tags: (string | undefined)[]): string {
  return tags.map((tag) => tag?.split(/[-_]/)[0]?.toLowerCase() ?? '').find((tag) => bundles.has(tag)) ?? FALLBACK;
}

export const language = signal(spoken(...navigator.languages));

effect(() => {
  document.documentElement.lang = language.value;
});

/** The sentence with this key in one language, if it has one. */
export function find(key: string, values?: Record<string, FluentVariable>, tag = language.value): string | undefined {
  const bundle = bundles.get(tag);
  const pattern = bundle?.getMessage(key)?.value;
  if (!bundle || !pattern) return undefined;
  const errors: Error[] = [];
  const text = bundle.formatPattern(pattern, values, errors);
  for (const error of errors) console.error(`message ${key} in ${tag}: ${error.message}`);
  return text;
}

/**
 * The sentence with this key. A component that calls it is drawn again when the language changes. Numbers get separators
 * (8,080), so pass ports and the like as strings.
 */
export function t(key: string, values?: Record<string, FluentVariable>): string {
  const text = find(key, values);
  if (text === undefined) console.error(`message ${key} in ${language.value}: it is missing`);
  return text ?? find(key, values, FALLBACK) ?? key;
}

/** The translation of words that the program gives in English. */
export function translated(key: string, english: string): string {
  const text = find(key);
  if (text === undefined && language.value !== FALLBACK) console.error(`message ${key} in ${language.value}: it is missing`);
  return text ?? english;
}
