import assert from 'node:assert/strict';
import { test } from 'node:test';
import { builtInFileNames, parseYaml } from '../../base/input/yaml-file.ts';
import { readProfile } from './profile.ts';
import { whyKeyIsRefused, settingsForFile } from './server-keys.ts';
import { readTopology, topologyFileSchema } from './topology.ts';

test('a misspelled key in a topology is refused with its line and a suggestion', () => {
  const text =
    'brokers:\n  - group: a\n    release: new\n    roles: elected\n    replicas: 2\n    config:\n      allAckInSyncStatSet: true\n';
  assert.throws(
    () => parseYaml(text, topologyFileSchema, 'my.yaml'),
    /my\.yaml:7 brokers\[0\]\.config\.allAckInSyncStatSet: unknown broker key\. Did you mean allAckInSyncStateSet\?/,
  );
});

test('a key of another role is refused, and the built-in files have no unknown key', (t) => {
  const { mock } = t.mock.method(console, 'error', () => undefined);
  assert.match(whyKeyIsRefused('broker', 'enableElectUncleanMaster')!, /It is a controller key/);
  for (const name of builtInFileNames('topology')) assert.doesNotThrow(() => readTopology(name));
  for (const name of builtInFileNames('profile')) assert.doesNotThrow(() => readProfile(name));
  assert.equal(mock.callCount(), 0);
});

test("a server's file gets keys with the + prefix and the keys that its release supports", () => {
  const given = { '+forkKey': 1, allAckInSyncStateSet: true, commitLogRecoverMaxNum: 20 };
  assert.equal(whyKeyIsRefused('broker', '+forkKey'), null);
  assert.deepEqual(settingsForFile('broker', ['old'], given), { forkKey: 1 });
  assert.deepEqual(Object.keys(settingsForFile('broker', ['new', '5.5.1'], given)), [
    'forkKey',
    'allAckInSyncStateSet',
    'commitLogRecoverMaxNum',
  ]);
});

test("a fork's key reaches the server with one warning, unless it is a near miss of a real key", (t) => {
  const { mock } = t.mock.method(console, 'error', () => undefined);
  for (const key of ['brokerRoel', 'flushdisktype', 'minInSyncReplica'])
    assert.match(whyKeyIsRefused('broker', key)!, /Did you mean/);
  const text =
    'brokers:\n  - { group: a, release: new, roles: elected, replicas: 2, config: { ourForkBatchSize: 8 } }\n';
  assert.doesNotThrow(() => parseYaml(text, topologyFileSchema, 'my.yaml'));
  for (const key of ['ourForkBatchSize', '+forkKey', 'constructor']) assert.equal(whyKeyIsRefused('broker', key), null);
  assert.deepEqual(
    mock.calls.map(({ arguments: [line] }) => /^Warning: .* key (\w+), .* write \+\1\.$/.exec(String(line))?.[1]),
    ['ourForkBatchSize', 'constructor'],
  );
  assert.deepEqual(settingsForFile('broker', ['old'], { ourForkBatchSize: 8 }), { ourForkBatchSize: 8 });
});
