/** Builds the manual and the book with mdBook, into the web site. */
import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

const root = join(import.meta.dirname, '../../..');
const docs = join(root, 'docs');

/** Where the files outside the manual can be read. Without a public repository, that is this checkout. */
function repository(): string {
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: name, GITHUB_SHA: commit } = process.env;
  return server && name && commit ? `${server}/${name}/blob/${commit}` : `file://${root}`;
}

/** The target of a link of a page, on the site. mdBook makes `index.html` of each `README.md`. */
function onSite(page: string, link: string): string {
  const file = join(docs, dirname(page), link);
  if (relative(docs, file).startsWith('..')) return `${repository()}/${relative(root, file)}`;
  return page === 'SUMMARY.md' ? link : link.replace('README.md', 'index.md');
}

export function buildManual(): void {
  const copy = join(root, 'target/manual');
  rmSync(copy, { recursive: true, force: true });
  cpSync(docs, copy, { recursive: true });
  for (const page of readdirSync(copy, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.md'))) {
    const text = readFileSync(join(copy, page), 'utf8').replace(/\]\((?!https?:|#)([^)\s]+)\)/g, (_, link: string) => `](${onSite(page, link)})`);
    // The site has the contents in its sidebar, and the playground beside the manual.
    const playground = 'Try it in [the playground](../index.html). The sidebar also lists';
    writeFileSync(join(copy, page), text.replace('[The contents](SUMMARY.md) also list', playground));
  }
  execFileSync('mdbook', ['build', copy, '--dest-dir', join(root, 'target/site/docs')], { stdio: 'inherit' });
}
