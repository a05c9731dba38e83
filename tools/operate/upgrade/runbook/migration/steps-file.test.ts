import assert from 'node:assert/strict';
import { test } from 'node:test';
import { textPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import { migrateStepsFile } from './steps-file.ts';

test('an instruction from a version 1 steps.json is split at its listed commands', () => {
  const start = 'nohup sh bin/mqbroker -c a.conf &';
  const text = `On mq1, start a: ${start}. Go on when mqadmin clusterList lists it.`;
  const parts = [
    textPart('Start a:'),
    { kind: 'shell', line: start },
    textPart('Go on when mqadmin clusterList lists it.'),
  ];
  assert.partialDeepStrictEqual(
    migrateStepsFile({ version: 1, steps: [], hand: [{ host: 'mq1', text, commands: [start] }] }),
    {
      hand: [{ parts }],
    },
  );
});
