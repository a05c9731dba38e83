import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseTargets } from '../targets/targets.ts';
import type { Trial } from '../trial/trial.ts';
import { Unsupported } from '../../base/errors.ts';
import { MqadminChecker } from './mqadmin.ts';

test('the mqadmin check is unsupported for releases without broker ids', async () => {
  const trial = { options: { targets: parseTargets('apache:5.1.0') } } as Trial;
  await assert.rejects(new MqadminChecker(trial).assertOutputMatchesCluster(), Unsupported);
});
