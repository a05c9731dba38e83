import { globSync } from 'node:fs';
import { projectRoot } from '../../base/paths/project-root.ts';
import { nodeOptions } from './part.ts';

/**
 * The suffixes, as in `*.system.test.ts`, that decide which command runs a test file. A file without such a suffix is a
 * unit test.
 */
const slowKinds = ['system', 'long', 'apache'] as const;
export type TestKind = 'unit' | (typeof slowKinds)[number];

/** Timeout for one test. It is shorter than the job's, so that a hanging test is reported by name. */
const testMinutes = 8;

export function testFiles(kind: TestKind): string[] {
  const kindOf = (file: string) => slowKinds.find((suffix) => file.endsWith(`.${suffix}.test.ts`)) ?? 'unit';
  return globSync('{reference-impl,tools}/**/*.test.ts', { cwd: projectRoot })
    .filter((file) => kindOf(file) === kind)
    .sort();
}

/** Node's arguments for running test files. Options in `args` come first. */
export function nodeTestArgs(...args: readonly string[]): string[] {
  return [
    ...nodeOptions,
    '--test',
    `--test-timeout=${testMinutes * 60_000}`,
    '--test-reporter=spec',
    '--test-reporter-destination=stdout',
    ...args,
  ];
}
