import { commandPart, type TestPart } from './part.ts';
import { jobWeights } from './weights.ts';

const check = (name: string, title: string, command: string, ...args: readonly string[]): TestPart =>
  commandPart(name, title, { command, args: () => args, weight: jobWeights.core, reads: ['tests'] });

export const staticChecks: readonly TestPart[] = [
  // The linter reports the compiler's errors too, which saves loading the project a second time for `tsc`.
  check('lint', 'types and lint', 'oxlint', '--type-aware', '--type-check', '--deny-warnings'),
  check('format', 'formatting', 'biome', 'format', '.'),
  check('unused', 'unused code', 'knip'),
];
