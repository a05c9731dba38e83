import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseProperties } from '../../../../reference-impl/config/properties.ts';
import { file, fixedBroker, type Keys } from './cluster.fixture.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { diagnose } from '../diagnose.ts';
import { rules } from '../rules/index.ts';

function advice(files: readonly ConfFile[]): ReadonlyMap<string, string> {
  const findings = diagnose(new Deployment(files, []));
  return new Map(findings.map(({ rule, caseName, about }) => [`${rule.id}/${caseName}`, about.remedy]));
}

const pair = (master: Keys, slave: Keys) => [fixedBroker(0, master), fixedBroker(1, slave)];

test('a master whose slave has another name is not advised to raise inSyncReplicas, which would fail every send', () => {
  const remedy = advice(pair({ brokerRole: 'SYNC_MASTER' }, { brokerName: 'broker-a-s' })).get('D18/waits-for-nobody')!;
  assert.match(remedy, /^Check .*same brokerName and brokerClusterName/);
  assert.doesNotMatch(remedy, /inSyncReplicas = 2/);
});

test('a slave with a mistyped cluster name is not advised to change its brokerName', () => {
  const remedy = advice(pair({}, { brokerClusterName: 'Production' })).get('D14/namesrvs')!;
  assert.match(remedy, /^Check .*master and slave/);
  assert.doesNotMatch(remedy, /Rename/);
});

for (const line of [
  'mapedFileSizeConsumeQueue=300000',
  'mappedFileSizeCommitLog=16M',
  'storePathRootdir=/data/store',
  'storePathRootDir=~/store',
  'storePathCommitLog=$HOME/commitlog',
  'storePathRootDir=/data/store # ssd',
  'brokerName=broker-a # first',
  'messageDelaylevel=1s 5s',
  'tieredStoreFilePath=/data/cold',
]) {
  test(`the remedy for ${line} starts with checking the store`, () => {
    const remedies = advice([file('b.conf', 'broker', {}, { more: parseProperties(line, 'b.conf') })]);
    assert.ok(remedies.size > 0);
    for (const [kind, remedy] of remedies) assert.match(remedy, /^Check the store first/, kind);
  });
}

test('the remedy for a guessed key name asks the user to check it', () => {
  const remedies = advice([file('b.conf', 'broker', { enableLitePopLog: true }, { version: '5.5.0' })]);
  for (const remedy of remedies.values()) assert.match(remedy, /^Check the name/);
});

const touchesData =
  /storePath|[Ss]tore\b|[Ff]older|brokerName|brokerIdentity|epochFile|\bclear|\bempty\b|[Rr]ename|[Dd]elete\b|Choose names/;

for (const { id, cases } of rules) {
  test(`${id}: every remedy that touches folders, names or identities starts with a check`, () => {
    for (const [name, { remedy }] of Object.entries(cases))
      if (touchesData.test(remedy)) assert.match(remedy, /^(Look|Compare|Check) /, `${id}/${name}`);
  });
}

test('the remedy for a misspelled key is removal if another line already sets the correct key', () => {
  const remedy = advice([fixedBroker(0, { nameServerAddr: '10.0.0.1:9876' })]).get('D6/misspelled')!;
  assert.match(remedy, /^Remove the line: line \d+ already sets namesrvAddr/);
});

test("the remedy mentions a misspelled line's value only if it differs from the correct key's", () => {
  const remedy = (value: boolean) =>
    advice([fixedBroker(0, { autoCreateTopicEnable: true, enableAutoCreateTopic: value })]).get('D6/misspelled')!;
  assert.match(
    remedy(false),
    /^Remove the line: line \d+ already sets .* If you intended this value, copy it to that line first\.$/,
  );
  assert.match(remedy(true), /^Remove the line: line \d+ already sets autoCreateTopicEnable\.$/);
});
