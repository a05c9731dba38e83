import assert from 'node:assert/strict';
import { test } from 'node:test';
import { timeoutFailure, lapseFailure } from '../../base/waiting/failed-wait.fixture.ts';
import { fingerprint, scenarioFailureCause } from './cause.ts';
import { scenario } from './draft.fixture.ts';
import { ConditionFailure } from '../../base/errors.ts';
import type { FailureDetails } from '../../base/failure.ts';
import type { SendAttempt, Violation } from '../../lab/judge/history/ledger.ts';
import { checkNoUnsentMessages } from '../../lab/judge/invariants/messages.ts';
import { reportedViolation } from '../report/message-verdict.ts';
import { noAcknowledgedLoss } from '../../lab/judge/invariants/correct-run.fixture.ts';

const causeOfLoss = (violations: readonly Violation[]) =>
  scenarioFailureCause({ ...scenario, broken: violations.map(reportedViolation) });
const acknowledged = (...keys: readonly string[]) => keys.map((key) => ({ key, outcome: 'SEND_OK' }) as SendAttempt);

test('violations of one check have the same cause, regardless of which and how many messages they affect', () => {
  const cause = causeOfLoss(noAcknowledgedLoss(acknowledged('a'), []));
  assert.equal(cause?.check, 'no-acknowledged-loss');
  assert.deepEqual(causeOfLoss(noAcknowledgedLoss(acknowledged('b', 'c'), [])), cause);
  assert.notDeepEqual(causeOfLoss(checkNoUnsentMessages([], [{ key: 'a' }])), cause);
});

test('a fingerprint ignores server names, addresses, times and numbers', () => {
  assert.equal(fingerprint('broker-a-0 at 127.0.0.1:1: 2.5 s'), fingerprint('broker-a-1 at 127.0.0.2:22: 12 s'));
  assert.equal(fingerprint('x at 02:30:00.000Z, y'), fingerprint('x from 02:30:00.000Z to 02:31:00.500Z, y'));
  assert.notEqual(fingerprint('broker-a-0'), fingerprint('controller-0'));
});

test('the text of a cause stays compatible with existing campaign folders', async () => {
  const keyOf = (failureDetails: FailureDetails) =>
    scenarioFailureCause({ ...scenario, failureDetails, broken: [] })!.text;
  const fields = { missing: 'broker-a-1 is not in the SyncStateSet of broker-a' };
  assert.equal(
    keyOf(await timeoutFailure('the group is online', false, () => ({ seen: 'it was not', fields }), 'it is up')),
    'This did not happen within … s: the group is online. a broker is not in the SyncStateSet of broker-a',
  );
  assert.equal(
    keyOf(await lapseFailure('no election takes place', 2, () => 'broker-a-1 was elected')),
    'This was so for a while, and then no longer: no election takes place.',
  );
  assert.equal(
    keyOf(new ConditionFailure('The epoch list of broker-a-0 should begin with [[1,0]], and is [].').details),
    'The epoch list of a broker should begin with.',
  );
});
