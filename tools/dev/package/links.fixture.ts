import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** Asserts that the pages of an unpacked package or archive link only to files that it has. */
export function assertLinksWork(root: string): void {
  const pages = globSync('**/*.md', { cwd: root, exclude: ['dist/**', 'node_modules/**'] });
  assert.ok(pages.includes('docs/results.md'), `${root} has no manual`);
  const dead = pages.flatMap((page) => {
    const links = readFileSync(path.join(root, page), 'utf8').matchAll(/\]\((?!https?:)([^)#\s]+)[^)]*\)/g);
    return Array.from(links, ([, target]) => path.join(path.dirname(page), target!))
      .filter((file) => !existsSync(path.join(root, file)))
      .map((file) => `${file}, linked from ${page}`);
  });
  assert.equal(dead.length, 0, `Add these to "files" in package.json:\n${dead.join('\n')}`);
}
