import { existsSync } from 'node:fs';
import path from 'node:path';
import type { RuleTestCase } from './cluster.fixture.ts';
import { ruleFolders } from '../rules/index.ts';

const fixtures = ruleFolders
  .map((folder) => path.join(import.meta.dirname, '../rules', folder, 'clusters.fixture.ts'))
  .filter((file) => existsSync(file));

export const cases: readonly RuleTestCase[] = (
  await Promise.all(fixtures.map(async (file) => (await import(file)) as { cases: readonly RuleTestCase[] }))
).flatMap(({ cases: ruleCases }) => ruleCases);
