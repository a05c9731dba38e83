import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseProperties } from '../../../../reference-impl/config/properties.ts';
import { file, fixedBroker, type Keys } from './cluster.fixture.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { diagnose } from '../diagnose.ts';
import { rules } from '../rules/index.ts';

/** What the doctor tells to do about each finding, by `rule/case`. */
function advice(files: readonly ConfFile[]): ReadonlyMap<string, string> {
  const findings = diagnose(new Deployment(files, []));
  return new Map(findings.map(({ rule, caseName, about }) => [`${rule.id}/${caseName}`, about.remedy]));
}

const pair = (master: Keys, slave: Keys) => [fixedBroker(0, master), fixedBroker(1, slave)];

test('a master whose slave has another name is not told to wait for one: every send would be refused', () => {
  const remedy = advice(pair({ brokerRole: 'SYNC_MASTER' }, { brokerName: 'broker-a-s' })).get('D18/waits-for-nobody')!;
  assert.match(remedy, /^Check .*same brokerName and brokerClusterName/);
  assert.doesNotMatch(remedy, /inSyncReplicas = 2/);
});

test('a slave whose cluster name is mistyped is not cut off by a new name', () => {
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
  test(`${line}: the store comes before the line`, () => {
    const remedies = advice([file('b.conf', 'broker', {}, { more: parseProperties(line, 'b.conf') })]);
    assert.ok(remedies.size > 0);
    for (const [kind, remedy] of remedies) assert.match(remedy, /^Check the store first/, kind);
  });
}

test('a guess at a name is no order to write it', () => {
  const remedies = advice([file('b.conf', 'broker', { enableLitePopLog: true }, { version: '5.5.0' })]);
  for (const remedy of remedies.values()) assert.match(remedy, /^Check the name/);
});

const touchesData =
  /storePath|[Ss]tore\b|[Ff]older|brokerName|brokerIdentity|epochFile|\bclear|\bempty\b|[Rr]ename|[Dd]elete\b|Choose names/;

for (const { id, cases } of rules) {
  test(`${id}: whoever is told to touch folders, names or identities is told to look first`, () => {
    for (const [name, { remedy }] of Object.entries(cases))
      if (touchesData.test(remedy)) assert.match(remedy, /^(Look|Compare|Check) /, `${id}/${name}`);
  });
}

test('a misspelled line is not corrected where another line sets the key already', () => {
  const remedy = advice([fixedBroker(0, { nameServerAddr: '10.0.0.1:9876' })]).get('D6/misspelled')!;
  assert.match(remedy, /^Remove the line: line \d+ already sets namesrvAddr/);
});

test('a misspelled line that says something else than the right one may be what is meant', () => {
  const remedy = (value: boolean) =>
    advice([fixedBroker(0, { autoCreateTopicEnable: true, enableAutoCreateTopic: value })]).get('D6/misspelled')!;
  assert.match(
    remedy(false),
    /^Remove the line: line \d+ already sets .* If you intended this value, copy it to that line first\.$/,
  );
  assert.match(remedy(true), /^Remove the line: line \d+ already sets autoCreateTopicEnable\.$/);
});
