// Each Then about sends, after each kind of action. The opposite action comes first, so a step that also judges
// earlier sends gives the wrong verdict.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { startCommand } from '../../../base/command.fixture.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { readReport } from '../../report/outputs/write.ts';

const actions = {
  'a fault': {
    close: ['a slave is killed', 'it leaves the SyncStateSet', 'sends are refused'],
    open: ['the slave comes back', 'every replica is in the SyncStateSet'],
    refusal: 'code 1 and "in-sync replicas not enough"',
  },
  'a setting': {
    close: ['an operator sets brokerPermission=4 on every broker'],
    open: ['an operator sets brokerPermission=6 on every broker', 'every NameServer returns a route for producers'],
    refusal: 'code 10003 and ""',
  },
  "a topic's permission": {
    close: ['an operator makes the topic read-only'],
    open: ['an operator makes the topic writable again', 'every NameServer returns a route for producers'],
    refusal: 'code 10003 and ""',
  },
};

const thens = (refusal: string) => ({
  open: ['sends are acknowledged', 'sends keep ending with SEND_OK'],
  close: [
    'sends are refused',
    'sends keep ending with refused',
    'no send is acknowledged',
    `sends are refused with ${refusal}`,
  ],
});

const scenarios = Object.entries(actions).flatMap(([kind, { close, open, refusal }]) =>
  (['close', 'open'] as const).flatMap((last) =>
    Object.entries(thens(refusal)).flatMap(([holdsAfter, steps]) =>
      steps.map((step) => ({
        name: `${step}, after ${kind} has ${last === 'open' ? 'opened' : 'closed'} the group`,
        steps: [...close, '1 second passes', ...(last === 'open' ? [...open, '1 second passes'] : [])],
        step,
        passes: last === holdsAfter,
      })),
    ),
  ),
);

test('a Then about sends judges only the sends after the last When', async () => {
  await using folder = await temporaryFolder();
  const feature = path.join(folder.path, 'sends.feature');
  const texts = scenarios.map(({ name, steps, step }) =>
    [
      `Scenario: ${name}`,
      'Given brokers with minInSyncReplicas=2',
      'And a group under one controller, with traffic',
      ...steps.map((text) => `When ${text}`),
      `Then ${step}`,
    ].join('\n'),
  );
  writeFileSync(feature, `Feature: Sends\n${texts.join('\n')}\n`);
  const options = ['--no-endings', '--no-confirm', '--output', folder.path, '--name', 'run'];
  await startCommand(['tools/cli/switchlab.ts', 'conformance', feature, ...options]);
  const results = readReport(path.join(folder.path, 'run')).report.scenarios.map(({ name, steps }) => {
    const failed = steps.find(({ status }) => status === 'FAILED');
    return [name, failed?.text];
  });
  assert.deepEqual(
    results,
    scenarios.map(({ name, step, passes }) => [name, passes ? undefined : step]),
  );
});
