// Decides which files a job's result depends on. A file that matches none of the kinds below is an input of every job.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';

const kinds = {
  pages: /^(?:docs\/.*\.(?:md|png)|(?:features\/)?[^/]*\.md)$/,
  measurements: /^matrix\/(?:results\/|comparison\/)?[^/]*\.ndjson$/,
  tests: /^(?:reference-impl|tools)\/.*\.test\.ts$/,
};
export type InputKind = keyof typeof kinds;

/**
 * Matches the folders whose code never reads published measurements, such as the server and the lab. Only advice,
 * reports and the commands read them.
 */
const foldersWithoutMeasurements = /^(?:reference-impl|tools\/(?:base|lab|api|operate\/(?:convert|watch)))\//;

export function isJobInput(file: string, items: readonly string[], reads: readonly InputKind[] = []): boolean {
  const kind = (Object.keys(kinds) as InputKind[]).find((key) => kinds[key].test(file));
  return kind === undefined || reads.includes(kind) || items.includes(file);
}

/**
 * Returns the kinds of files that a test file reads. The tests of `tools/dev` read all kinds, because they examine or
 * pack the whole project. A slow test is assumed to read documentation only if its source contains such a path.
 */
export function inputKindsReadBy(testFile: string, isUnit: boolean): InputKind[] {
  if (testFile.startsWith('tools/dev/')) return ['pages', 'measurements', 'tests'];
  const source = path.resolve(projectRoot, testFile);
  const namesPages =
    existsSync(source) && /['`/]docs['/]|README|CONTRIBUTING|CHANGELOG/.test(readFileSync(source, 'utf8'));
  if (foldersWithoutMeasurements.test(testFile)) return namesPages ? ['pages'] : [];
  return namesPages || isUnit ? ['pages', 'measurements'] : ['measurements'];
}
