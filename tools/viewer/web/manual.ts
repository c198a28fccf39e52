/** Builds the manual and the book with mdBook, into the web site. */
import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

const root = join(import.meta.dirname, '../../..');
const docs = join(root, 'docs');

const LINK = /\[((?:[^[\]]|\[[^[\]]*\])*)\]\((?!https?:|#)([^)\s]+)\)/g;

/** Where the files outside the manual can be read, if the site is built from a public repository. */
function repository(): string | undefined {
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: name, GITHUB_SHA: commit } = process.env;
  return server && name && commit ? `${server}/${name}/blob/${commit}` : undefined;
}

/** A link of a page as the site has it, or only its label if it leads nowhere. mdBook makes `index.html` of each `README.md`. */
function onSite(page: string, label: string, link: string): string {
  const file = join(docs, dirname(page), link);
  if (relative(docs, file).startsWith('..')) {
    const address = repository();
    return address ? `[${label}](${address}/${relative(root, file)})` : label;
  }
  return `[${label}](${page === 'SUMMARY.md' ? link : link.replace('README.md', 'index.md')})`;
}

export function buildManual(): void {
  const copy = join(root, 'target/manual');
  rmSync(copy, { recursive: true, force: true });
  cpSync(docs, copy, { recursive: true });
  for (const page of readdirSync(copy, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.md'))) {
    const text = readFileSync(join(copy, page), 'utf8').replace(LINK, (_, label: string, link: string) => onSite(page, label, link));
    // The site has the contents in its sidebar, and the playground beside the manual.
    const playground = 'Try it in [the playground](../index.html). The sidebar also lists';
    writeFileSync(join(copy, page), text.replace('[The contents](SUMMARY.md) also list', playground));
  }
  execFileSync('mdbook', ['build', copy, '--dest-dir', join(root, 'target/site/docs')], { stdio: 'inherit' });
}
