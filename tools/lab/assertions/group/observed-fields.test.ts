import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ConditionFailure, failureDetails, Inconclusive } from '../../../base/errors.ts';
import { withObservedFields } from './observed-fields.ts';

const failure = new ConditionFailure('Too late.', { kind: 'timeout', id: 'a-wait', fields: { lacks: 'route' } });
const observe = async () => ({ backlog: 'sent' });

test('a failure keeps its details and gets the observed fields', async () => {
  const details = await withObservedFields(Promise.reject(failure), observe).catch(failureDetails);
  assert.deepEqual(details, { ...failure.details, fields: { lacks: 'route', backlog: 'sent' } });
});

test('a failure is unchanged if the servers do not respond', async () => {
  const refused = () => Promise.reject(new Error('Connection refused.'));
  await assert.rejects(withObservedFields(Promise.reject(failure), refused), (thrown) => thrown === failure);
});

test('an inconclusive check does not become a failure', async () => {
  await assert.rejects(withObservedFields(Promise.reject(new Inconclusive('Busy.')), observe), Inconclusive);
});
