// Decides which files a job's result depends on. A file of no kind below is an input of every job.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';

const kinds = {
  pages: /^(?:docs\/.*\.(?:md|png)|(?:features\/)?[^/]*\.md)$/,
  measurements: /^matrix\/(?:results\/|comparison\/)?[^/]*\.ndjson$/,
  tests: /^(?:reference-impl|tools)\/.*\.test\.ts$/,
};
export type InputKind = keyof typeof kinds;

/** The server and the lab never read published measurements. Advice, reports and the commands do. */
const belowMeasurements = /^(?:reference-impl|tools\/(?:base|lab|api|operate\/(?:convert|watch)))\//;

export function isInput(file: string, items: readonly string[], reads: readonly InputKind[] = []): boolean {
  const kind = (Object.keys(kinds) as InputKind[]).find((key) => kinds[key].test(file));
  return kind === undefined || reads.includes(kind) || items.includes(file);
}

/**
 * The tests of `tools/dev` examine or pack the whole project. A slow test that reads a page has its path in its source.
 */
export function kindsReadBy(testFile: string, isUnit: boolean): InputKind[] {
  if (testFile.startsWith('tools/dev/')) return ['pages', 'measurements', 'tests'];
  const source = path.resolve(projectRoot, testFile);
  const namesPages =
    existsSync(source) && /['`/]docs['/]|README|CONTRIBUTING|CHANGELOG/.test(readFileSync(source, 'utf8'));
  if (belowMeasurements.test(testFile)) return namesPages ? ['pages'] : [];
  return namesPages || isUnit ? ['pages', 'measurements'] : ['measurements'];
}
