import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ConditionFailure, failureDetails } from '../../base/errors.ts';
import { shortDeadline } from '../../base/waiting/failed-wait.fixture.ts';
import { until } from '../../base/waiting/until.ts';
import { inAuditPhase } from '../../lab/audit/audit-phase.ts';
import { checkContentsKept } from '../../lab/judge/history/contents.ts';
import { type Violation, violation } from '../../lab/judge/history/ledger.ts';
import { checkNoUnsentMessages } from '../../lab/judge/invariants/messages.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { assertNoViolations, failureWithConsequence } from '../../lab/run/violations.ts';
import { knownIssues } from './known-issue.ts';
import { failureParts, matchesFailurePart } from './signature.ts';
import { symptomsIn } from './symptom.ts';

async function thrownBy(run: () => Promise<unknown>): Promise<ConditionFailure> {
  return await run().then(
    () => assert.fail('It did not fail.'),
    (thrown: unknown) => thrown as ConditionFailure,
  );
}

async function violate(violations: readonly Violation[]): Promise<void> {
  await using folder = await temporaryFolder();
  assertNoViolations(violations, folder.path);
}

const violated = (...checks: readonly Violation['check'][]) =>
  thrownBy(() => violate(checks.map((check) => violation(check, '', []))));
const timeout = (id: string, fields = {}) =>
  thrownBy(() =>
    until(
      'it is so',
      () => false,
      Boolean,
      { ...shortDeadline, id },
      () => ({ fields }),
    ),
  );

/** The issues that a failure would be credited to, ignoring their log patterns. */
function issuesFor(thrown: unknown): string[] {
  const parts = failureParts(failureDetails(thrown));
  return knownIssues()
    .filter((issue) =>
      parts.every((part) =>
        symptomsIn(issue, 'scenario').some(
          ({ scenarios, failure }) =>
            scenarios === undefined && failure.some((pattern) => matchesFailurePart(pattern, part)),
        ),
      ),
    )
    .map(({ id }) => id)
    .sort();
}

test("an issue must explain every violation, and some issues apply only before the audit's ending", async () => {
  const lone = 'lone-master-acknowledges';
  const unconfirmed = 'lone-master-gives-out-unconfirmed';
  assert.deepEqual(issuesFor(await violated('given-out-stays', 'one-value-per-place')), [lone, unconfirmed]);
  assert.deepEqual(issuesFor(await violated('given-out-stays', 'exactly-once')), []);
  const inPhase = inAuditPhase('all servers restart', () => violate([violation('given-out-stays', '', [])]));
  const afterPowerLoss = ['shorter-log-leads', 'slave-acknowledges-unflushed-data'];
  assert.deepEqual(issuesFor(await thrownBy(() => inPhase)), [lone, ...afterPowerLoss]);
});

test('a wait is recognized by its id and fields, and does not explain an earlier violation', async () => {
  const online = 'slave-dispatches-without-end';
  assert.deepEqual(issuesFor(await timeout('group-online', { lacks: 'controller' })), [online]);
  const outOfSync = await timeout('group-online', { lacks: 'sync-state-set' });
  assert.deepEqual(issuesFor(outOfSync), [
    'epochs-expire-before-their-log',
    'resumed-epoch-loses-its-start',
    online,
    'slave-reports-log-it-lacks',
    'slave-stays-with-former-master',
  ]);
  assert.deepEqual(issuesFor(failureWithConsequence(await violated('election'), outOfSync)), []);
  assert.deepEqual(issuesFor(new ConditionFailure('the group is online: not within 1 s')), []);
});

test('only a non-batch message that lacks its keys is credited as a partial write', async () => {
  const count = async (violations: readonly Violation[]) => issuesFor(await thrownBy(() => violate(violations))).length;
  const invented = (key: string) => count(checkNoUnsentMessages([], [{ key }]));
  assert.deepEqual(await Promise.all(['', 'null with body x', 'stranger-1'].map(invented)), [1, 1, 0]);
  const altered = (lacksKeys?: true, kind?: 'batch') =>
    count(checkContentsKept([{ key: 'a', kind }], [{ key: 'a', altered: 'changed', lacksKeys }]));
  assert.equal(await altered(true), 1);
  assert.equal(await altered(), 0);
  assert.equal(await altered(true, 'batch'), 0);
});
