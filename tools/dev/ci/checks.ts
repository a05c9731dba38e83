import { commandPart, type TestPart } from './part.ts';
import { jobWeights } from './weights.ts';

const check = (name: string, title: string, command: string, ...args: readonly string[]): TestPart =>
  commandPart(name, title, { command, args: () => args, weight: jobWeights.core, reads: ['tests'] });

/** The files that `tsconfig.json` excludes. */
const withoutTests = ['*.test.ts', '*.fixture.ts', 'fixture'].map((pattern) => `--ignore-pattern=${pattern}`);

export const staticChecks: readonly TestPart[] = [
  // The linter reports the compiler's errors too, which saves loading the project a second time for `tsc`.
  check('types', 'types of the source', 'oxlint', '--type-aware', '--type-check', '--deny-warnings', ...withoutTests),
  check('lint', 'lint', 'oxlint', '--deny-warnings'),
  check('format', 'formatting', 'biome', 'format', '.'),
  check('unused', 'unused code', 'knip'),
];
