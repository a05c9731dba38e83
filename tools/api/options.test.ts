import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertValue, millisecondsSchema, optionsSchema, settingsSchema } from './options.ts';
import { createClient, startCluster } from './index.ts';

test('startCluster rejects unknown or mistyped options and suggests the closest name', async () => {
  const wrong = [
    [{ acessControl: true }, 'startCluster has no option "acessControl". Did you mean accessControl?'],
    [{ config: { brokers: {} } }, 'config has no option "brokers". Did you mean broker?'],
    [{ xyz: 1 }, /^startCluster has no option "xyz"\. Valid options: topology, target, /],
    [{ log: true }, 'log must be a function, such as console.log, not true.'],
    [{ accessControl: 'false' }, 'accessControl must be true or false, not "false".'],
    [{ signal: new AbortController() }, 'signal must be an AbortSignal, such as t.signal, not an object.'],
    [{ configOf: { 'broker-a-0': { minInSyncReplicas: [2] } } }, /^configOf\.broker-a-0\.minInSyncReplicas must be /],
    ['pair', 'startCluster takes options like { name: value }, not "pair".'],
  ] as const;
  for (const [options, message] of wrong)
    await assert.rejects(startCluster(options as never), { name: 'TypeError', message });
});

test('a client rejects unknown options and message fields', async () => {
  const wrong = { namesrvAddr: '127.0.0.1:1', account: { accesKey: 'a' } };
  assert.throws(() => createClient(wrong as never), /account has no option "accesKey"\. Did you mean accessKey\?/);
  await using client = createClient({ namesrvAddr: '127.0.0.1:1', sendTimeoutMs: 1 });
  assert.throws(() => client.consume('Orders', { group: 'a', idle: 1 } as never), /Did you mean idleMs\?/);
  await assert.rejects(client.send('Orders', { body: 'x', tag: 'new' } as never), /Did you mean tags\?/);
  await assert.rejects(client.createTopic('Orders', { queue: 8 } as never), /Did you mean queues\?/);
  await assert.rejects(client.createTopic('Orders', { queues: -1 }), /queues must be a whole number, not -1/);
});

test('options may be null, infinite timeouts or instances of classes', () => {
  class Properties {
    readonly region = 'eu';
    readonly absent = undefined;
  }
  const schema = optionsSchema<{ idleMs: number; properties: object }>({
    idleMs: millisecondsSchema,
    properties: settingsSchema,
  });
  assertValue('call', { idleMs: Number.POSITIVE_INFINITY, properties: new Properties() }, schema);
  assertValue('call', { idleMs: null, properties: undefined, unknown: undefined }, schema);
  assert.throws(() => assertValue('call', { idleMs: Number.NaN }, schema), /idleMs must be a time in ms, not NaN\./);
});
