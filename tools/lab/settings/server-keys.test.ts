import assert from 'node:assert/strict';
import { test } from 'node:test';
import { namesOf, parseYaml } from '../../base/input/yaml-file.ts';
import { readProfile } from './profile.ts';
import { settingsForFile, whyUnknownKey } from './server-keys.ts';
import { readTopology, topologyPart } from './topology.ts';

test('a misspelled key in a topology is refused with its line and a suggestion', () => {
  const text =
    'brokers:\n  - group: a\n    release: new\n    roles: elected\n    replicas: 2\n    config:\n      allAckInSyncStatSet: true\n';
  assert.throws(
    () => parseYaml(text, topologyPart, 'my.yaml'),
    /my\.yaml:7 brokers\[0\]\.config\.allAckInSyncStatSet: unknown broker key\. Did you mean allAckInSyncStateSet\?/,
  );
});

test('a key of another role is refused, and the built-in files have no unknown key', () => {
  assert.match(whyUnknownKey('broker', 'enableElectUncleanMaster')!, /It is a controller key/);
  assert.notEqual(whyUnknownKey('broker', 'constructor'), null);
  for (const name of namesOf('topology')) assert.doesNotThrow(() => readTopology(name));
  for (const name of namesOf('profile')) assert.doesNotThrow(() => readProfile(name));
});

test("a server's file gets keys with the + prefix and the keys that its release supports", () => {
  const given = { '+forkKey': 1, allAckInSyncStateSet: true, commitLogRecoverMaxNum: 20 };
  assert.equal(whyUnknownKey('broker', '+forkKey'), null);
  assert.deepEqual(settingsForFile('broker', ['old'], given), { forkKey: 1 });
  assert.deepEqual(Object.keys(settingsForFile('broker', ['new', '5.5.1'], given)), [
    'forkKey',
    'allAckInSyncStateSet',
    'commitLogRecoverMaxNum',
  ]);
});
