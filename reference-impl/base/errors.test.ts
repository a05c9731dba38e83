import assert from 'node:assert/strict';
import { test } from 'node:test';
import { errorText, SwitchlabError } from './errors.ts';

test('describe() gives the message, the remedy and the code in one line', () => {
  const error = new SwitchlabError('PORT_IN_USE', '127.0.0.1:9876 is taken.');
  assert.equal(
    error.describe(),
    '127.0.0.1:9876 is taken. Stop the process that holds the port, or choose another one. [PORT_IN_USE]',
  );
});

test('describe() adds a missing full stop before the remedy', () => {
  const error = new SwitchlabError('ROCKETMQ_HOME_MISSING', 'Please set the ROCKETMQ_HOME variable');
  assert.match(error.describe(), /^Please set the ROCKETMQ_HOME variable\. Set /);
});

test('errorText lists the causes of an AggregateError that has no message', () => {
  // Node throws this for localhost, which resolves to both 127.0.0.1 and ::1.
  const refused = ['::1', '127.0.0.1'].map((host) => new Error(`connect ECONNREFUSED ${host}:9876`));
  assert.equal(
    errorText(new AggregateError(refused)),
    'connect ECONNREFUSED ::1:9876, connect ECONNREFUSED 127.0.0.1:9876',
  );
});
