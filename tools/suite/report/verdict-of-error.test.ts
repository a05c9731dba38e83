import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { test } from 'node:test';
import { RefusedError } from '../../../reference-impl/client/refused.ts';
import {
  ConditionFailure,
  failureDetails,
  Inconclusive,
  NotYet,
  ProcessExit,
  ScenarioError,
  SetupError,
  Unsupported,
} from '../../base/errors.ts';
import { tooEarlyFailure } from '../../base/waiting/too-early.ts';
import { assertHoldsThroughout, until } from '../../base/waiting/until.ts';
import { verdictOfError, verdictOfFailure } from './verdict-of-error.ts';

/** Converts an error to the form in which Cucumber reports it. */
const told = (thrown: Error) => ({ type: thrown.constructor.name, message: thrown.message });

async function errorOf(work: () => unknown): Promise<Error> {
  try {
    await work();
  } catch (thrown) {
    return thrown as Error;
  }
  throw new Error('nothing was thrown');
}

test('a local file or port error is inconclusive, but a connection refused by the target is a failure', async () => {
  const missing = await errorOf(() => readdirSync('/nowhere/commitlog'));
  assert.equal(verdictOfError(told(missing)), 'inconclusive');
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as { port: number };
  const taken = await errorOf(() => once(createServer().listen(port, '127.0.0.1'), 'listening'));
  assert.equal(verdictOfError(told(taken)), 'inconclusive');
  server.close();
  const refused = await errorOf(() => once(connect(port, '127.0.0.1'), 'connect'));
  assert.equal(verdictOfError(told(refused)), 'fail');
});

test('only errors caused by the target count as failures', () => {
  const verdict = (error: Error) => verdictOfError(told(error));
  const answer = { code: 1, remark: 'no', extFields: null, body: null } as unknown as ConstructorParameters<
    typeof RefusedError
  >[2];
  const ofTheTarget = [
    new ConditionFailure('late'),
    new ProcessExit('gone'),
    new NotYet('no master'),
    new RefusedError('127.0.0.1:1', 1, answer),
  ];
  assert.deepEqual(new Set(ofTheTarget.map(verdict)), new Set(['fail']));
  const ofTheLab = [
    new TypeError('x is not a function'),
    new Error('A stock client printed what is no row'),
    new ScenarioError('no master was killed before'),
    new SetupError('no java'),
    new Inconclusive('the cut did not bite'),
  ];
  assert.deepEqual(new Set(ofTheLab.map(verdict)), new Set(['inconclusive']));
  assert.equal(verdict(new Unsupported('no DLedger')), 'unsupported');
  assert.equal(verdictOfError(undefined), 'inconclusive');
});

test('overload excuses lateness, and neither a wrong value nor an early event', async () => {
  const overloaded = (error: Error) => verdictOfFailure(told(error), failureDetails(error), true);
  const brief = { deadlineMs: 1, machine: { stretch: () => 1, since: () => null } };
  const never = () => false;
  const wrong = [
    new ConditionFailure('broker-a-0 has checkSyncStateSetPeriod=6000, not 5000.'),
    tooEarlyFailure('the slave took over at once', 600_000, Date.now()),
    await errorOf(() => assertHoldsThroughout('nobody takes over', never, Boolean, brief)),
  ];
  assert.deepEqual(wrong.map(overloaded), ['fail', 'fail', 'fail']);
  const late = [
    await errorOf(() => until('a slave takes over', never, Boolean, brief)),
    await errorOf(() => assertHoldsThroughout('no election', never, Boolean, { ...brief, needsHeartbeats: true })),
    new ConditionFailure('No send was answered at all.', { isLate: true }),
    new NotYet('no master'),
  ];
  assert.deepEqual(late.map(overloaded), ['inconclusive', 'inconclusive', 'inconclusive', 'inconclusive']);
});
