import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { parseProperties } from '../../../reference-impl/config/properties.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { assertPrintedFilesWork, takenPort } from './recommended-configuration.fixture.ts';
import { recommendedSampleFiles, recommendedSettings } from './recommended-configuration.ts';

test('the printed brokers and those of the production sample have every recommended setting', () => {
  const printed = recommendedSampleFiles.flatMap(({ role, file }) => (role === 'broker' ? [file] : []));
  const production = globSync('configs/samples/production/broker-*.conf', { cwd: projectRoot });
  const wanted = recommendedSettings().flatMap(([{ settings }]) => Object.entries(settings));
  for (const file of [...printed, ...production]) {
    const lines = parseProperties(readFileSync(path.join(projectRoot, file), 'utf8'), file);
    for (const [key, value] of wanted)
      assert.equal(lines.findLast((line) => line.key === key)?.value, String(value), `${file}: ${key}`);
  }
});

test('the printed files do what the page says on the reference server', { skip: await takenPort() }, async () => {
  await assertPrintedFilesWork(parseTargets('reference').new);
});
