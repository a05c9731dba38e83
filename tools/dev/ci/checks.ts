import { commandPart, type TestPart } from './part.ts';

const check = (name: string, title: string, command: string, ...args: readonly string[]): TestPart =>
  commandPart(name, title, { command, args: () => args, clusters: 0 });

export const staticChecks: readonly TestPart[] = [
  check('types', 'type check', 'tsc'),
  check('lint', 'lint, with the allow list of imports', 'oxlint', '--type-aware', '--deny-warnings'),
  check('format', 'formatting', 'biome', 'format', '.'),
  check('unused', 'unused code', 'knip'),
];
