import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addressOf, healthySnapshot, namesrvWith, recordOf, replica } from '../../../model/cluster/snapshot.fixture.ts';
import type { Snapshot } from '../../../model/cluster/snapshot.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { diagnose, findingLocations } from '../diagnose.ts';
import { renderText } from '../output/render-text.ts';
import type { ReferenceResolver } from '../references.ts';
import { file } from '../testing/cluster.fixture.ts';
import { toConfFile, reconstructConfs } from './running-files.ts';

function findingsOf(id: string, running: Snapshot, kept: readonly ConfFile[] = []) {
  const confs = reconstructConfs(running, kept).map((file) => toConfFile(file, file.server.address, null));
  return diagnose(new Deployment(confs, [], [], [], running, kept)).filter(({ rule }) => rule.id === id);
}

const alone = (settings: Record<string, string>, release = '5.3.3') =>
  healthySnapshot({
    brokers: [replica(0, { release, settings: new Map(Object.entries({ brokerName: 'broker-a', ...settings })) })],
    namesrvs: [namesrvWith([addressOf(0)])],
    controllers: [],
    records: null,
  });

test('the operator is not told to wait for a slave that copied nothing between two polls', () => {
  const remedyWith = (sinceMs: number) => {
    const ends = [
      { offset: 900, sinceMs: 0, atMs: 6000 },
      { offset: 706, sinceMs, atMs: 6000 },
    ];
    const brokers = ends.map((logEnd, i) => replica(i, { logEnd }));
    return findingsOf('D54', healthySnapshot({ atMs: 6000, brokers, records: recordOf(0) }))[0]!.about.remedy;
  };
  assert.match(remedyWith(6000), /^Wait until/);
  assert.match(remedyWith(0), /waiting will not help.*procedure resync-replica/);
});

test('the remedy for a running SYNC_MASTER without a slave is to start the slave', () => {
  const running = alone({ brokerRole: 'SYNC_MASTER', namesrvAddr: '10.0.0.9:9876' }, '4.9.7');
  const [found] = findingsOf('D18', running);
  assert.match(found!.text, /NameServers list no slave/);
  assert.match(found!.about.remedy, /^Start the slave/);
});

test('the ratio that a slave lowers at startup is neither a finding nor saved', () => {
  const slave = { brokerRole: 'SLAVE', brokerId: '1' };
  const kept = [file('slave.conf', 'broker', { brokerName: 'broker-a', ...slave })];
  const running = (ratio: string) => alone({ ...slave, accessMessageInMemoryMaxRatio: ratio });
  assert.deepEqual(findingsOf('D36', running('30'), kept), []);
  assert.match(findingsOf('D36', running('20'), kept)[0]!.text, /accessMessageInMemoryMaxRatio = 30/);
  assert.doesNotMatch(
    reconstructConfs(running('30'))
      .flatMap(({ lines }) => lines)
      .join(),
    /InMemoryMaxRatio/,
  );
});

test('the text names each server once, and has no placeholders', () => {
  const unknownKeys = Object.fromEntries(['one', 'two', 'three'].map((key) => [`${key}OfOurOwn`, '1']));
  const running = alone({ brokerRole: 'SYNC_MASTER', ...unknownKeys }, '4.9.7');
  const findings = [...findingsOf('D6', running), ...findingsOf('D18', running)];
  assert.ok(findings.some((finding) => findingLocations(finding).length > 1));
  const references = {
    requirement: () => ({ id: '', text: '', url: null }),
    scenario: () => 'a.feature:3',
    title: () => 'a scenario',
  } as unknown as ReferenceResolver;
  const text = renderText({ clusters: [], leftOut: [] }, findings, references, {
    colour: false,
    columns: 200,
    isVerbose: true,
  });
  assert.match(text, /rerun the doctor with --prove \(a\.feature:3\)\.$/m);
  assert.doesNotMatch(text, /^ +also |<role>/m);
});
