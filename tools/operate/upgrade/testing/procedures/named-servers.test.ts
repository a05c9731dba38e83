// Which servers and files the names in a plan and in a deployment mean.
import { test } from 'node:test';
import assert from 'node:assert/strict';
import path from 'node:path';
import { casesFolder } from '../cases.fixture.ts';
import { dryRun } from '../dry-run.fixture.ts';
import { reviewSteps } from './procedures.fixture.ts';

test('named steps run as written, the brokers of a host stop first, and a wait stays with the named group', async () => {
  const { steps } = await reviewSteps('two groups', [
    'restart: 192.0.2.22',
    'forbid writes: master of broker-b',
    'wait: caught up',
    'stop: group broker-b',
  ]);
  assert.deepEqual(
    steps.filter((step) => !step.startsWith('set')),
    [
      'stop broker-a-s, broker-b',
      'stop rmq02-conf-namesrv',
      'start rmq02-conf-namesrv',
      'start broker-a-s, broker-b',
      'forbid writes broker-b',
      'wait broker-b-s, broker-b',
      'stop broker-b-s, broker-b',
    ],
  );
  await assert.rejects(
    reviewSteps('two groups', ['stop: broker-a-z']),
    /plan\.yaml:1 "broker-a-z" is no server.*Did you mean broker-a.*Groups: broker-a, broker-b\./,
  );
});

test('a path means the file of its own host, and a slave can dial the service of its master', async () => {
  const units = await dryRun([path.join(casesFolder, 'one-path-on-every-host')], {
    from: '4.9.7',
    to: '5.5.1',
    hostsByFolder: true,
  });
  assert.equal(String(units.written.get('window.md')).match(/^systemctl stop broker$/gm)!.length, 2);
  const { printed } = await dryRun([path.join(casesFolder, 'slave-dials-a-service-name')], { to: '5.5.1' });
  assert.doesNotMatch(printed, /haMasterAddress/);
});
