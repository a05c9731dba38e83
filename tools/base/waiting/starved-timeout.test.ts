import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SwitchlabError } from '../../../reference-impl/base/errors.ts';
import { Inconclusive } from '../errors.ts';
import { inconclusiveIfStarvedTimeout } from './starved-timeout.ts';

const machine = (stretch: number) => ({
  stretch: () => stretch,
  since: () => ({ delayMs: 900, text: 'the machine was busy: a lot' }),
});

test('a request timeout is a failure, but is inconclusive on a starved machine', () => {
  const late = new SwitchlabError('REMOTING_TIMEOUT', 'broker-a-0:1 did not answer request 28 in 5000 ms.');
  assert.equal(inconclusiveIfStarvedTimeout(late, machine(2)), late);
  const excused = inconclusiveIfStarvedTimeout(late, machine(6));
  assert.ok(excused instanceof Inconclusive);
  assert.match(excused.message, /did not answer request 28 in 5000 ms, while the machine was busy: a lot\.$/);
  const refused = new SwitchlabError('REMOTING_CONNECT_FAILED', 'nobody listens');
  assert.equal(inconclusiveIfStarvedTimeout(refused, machine(6)), refused);
});
