import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PlanEvent } from '../../../../lab/upgrade/run/plan-result.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import type { DeployedServer } from '../../site/server.ts';
import { changesSummary, changesText, eventText, stepsText } from './terminal.ts';
import { textPart } from '../../../../lab/upgrade/instructions/instruction.ts';

const step = (number: number, stage: string, group: string | null, hand: readonly string[]) =>
  ({
    number,
    stage,
    members: [{ group }],
    hand: hand.map((text) => ({ host: null, parts: [textPart(text)] })),
  }) as unknown as ScriptStep;

test('steps are printed under their stage title, with one line per host', () => {
  const script = [
    step(1, 'Upgrade each NameServer', null, ['On n1, stop it.']),
    step(2, 'Upgrade the broker group', 'a', ['On a0, stop it.', 'On a1, stop it.']),
    step(3, 'Upgrade the broker group', 'b', ['On b0, stop it.']),
  ];
  assert.equal(
    stepsText(script),
    `Upgrade each NameServer
[1/3] On n1, stop it.

Upgrade the broker group (a)
[2/3] On a0, stop it.
      On a1, stop it.

Upgrade the broker group (b)
[3/3] On b0, stop it.`,
  );
});

test('progress events are not printed, but completed and failed steps are', () => {
  const load = { sent: 9, acknowledged: 7, refused: 2, unknown: 0, delivered: 6 };
  const textOf = (event: object) => eventText({ atMs: 0, number: 1, load, ...event } as PlanEvent, 3, true);
  assert.equal(textOf({ kind: 'progress', text: 'b0 stopped' }), null);
  assert.equal(
    textOf({ kind: 'step held', ms: 1_240 }),
    "      not run as printed; the lab's own action took 1.2 s; messages acknowledged: 7, delivered: 6",
  );
  assert.equal(textOf({ kind: 'step failed', ms: 5, reason: 'b0 ended.' }), '      Failed: b0 ended.');
});

test("the list of changed lines abbreviates the scratch folder's path", () => {
  const server = { file: { path: 'conf/b0.conf' } } as DeployedServer;
  const change = { key: 'storePathRootDir', line: 4, from: '/data', to: '/tmp/site-1/b0/files/data' };
  const changes = new Map([[server, [change, { key: 'bindAddress', line: null, from: null, to: '127.0.0.1' }]]]);
  const text = changesText(changes, '/tmp/site-1');
  assert.match(
    text,
    /^conf\/b0\.conf\n {2}line 4: storePathRootDir = \/data → …\/b0\/files\/data\n {2}added: bindAddress = 127/m,
  );
  assert.match(changesSummary(changes), / 2 lines .*--changes/);
});
