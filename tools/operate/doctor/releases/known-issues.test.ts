import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compare, satisfies } from 'semver';
import { knownIssues, type ReplicationMode } from '../../../model/known-issues/known-issue.ts';
import { listedReleases } from '../../../model/known-issues/apache-releases.ts';
import { releaseAdvice } from './advice.fixture.ts';
import { issuesOfLaterReleases, releasesCommand } from './compared-releases.ts';
import { broker, fixedBroker, type Keys, namesrv } from '../testing/cluster.fixture.ts';
import { clusterFor } from './affected-cluster.fixture.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { applicableIssuesOf } from './known-issues.ts';
import { rules } from '../rules/index.ts';
import { diagnose } from '../diagnose.ts';

const releases = listedReleases().toSorted(compare);

for (const issue of knownIssues().filter(({ hits }) => hits.during === undefined)) {
  test(`${issue.id} is reported for exactly the affected releases`, () => {
    const isReported = (version: string) => (mode: ReplicationMode) =>
      applicableIssuesOf(clusterFor(issue, mode, version)).some((hit) => hit.issue === issue);
    const reported = releases.filter((version) => issue.hits.modes.some(isReported(version)));
    assert.deepEqual(
      reported,
      releases.filter((version) => satisfies(version, issue.affected)),
    );
  });
}

test('an issue is still reported if a setting only reduces its harm', () => {
  const lone = (keys: Keys) =>
    applicableIssuesOf(new Deployment([0, 1].map((i) => broker(i, keys, { version: '5.5.1' })))).some(
      ({ issue }) => issue.id === 'lone-master-acknowledges',
    );
  assert.equal(lone({}), true);
  assert.equal(lone({ minInSyncReplicas: 2 }), true);
});

test('a release older than the listed ones has its issues, and is compared with the others', () => {
  const old = new Deployment([fixedBroker(0, {}, { version: '4.4.0' }), namesrv({}, { version: '4.4.0' })]);
  const exposed = applicableIssuesOf(old).flatMap(({ issue: { id, harm } }) => (harm === 'exposed' ? [id] : []));
  assert.deepEqual(exposed, ['advisory-cve-2019-17572', 'advisory-cve-2023-33246', 'advisory-cve-2023-37582']);
  assert.equal(issuesOfLaterReleases(old, '4.4.0').at(-1)!.version, '4.4.0');
  assert.match(releaseAdvice(old, '4.4.0'), /^Compared with 4\.4\.0, /);
  assert.ok(!issuesOfLaterReleases(old, '4.4.9').some(({ version }) => version === '4.4.9'));
});

test('an upgrade issue is reported only when upgrading from an unaffected release', () => {
  const reported = (from: string) =>
    applicableIssuesOf(new Deployment([0, 1].map((i) => fixedBroker(i, {}, { version: '5.4.0', from })))).some(
      ({ issue }) => issue.id === 'slave-misses-topics-of-older-master',
    );
  assert.equal(reported('5.3.3'), true);
  assert.equal(reported('5.3.4'), false);
});

test('no remedy of a rule recommends a specific release', () => {
  const names = /\b([Uu]se|[Tt]ake|(?<!an )[Uu]pgrade to|[Gg]o to) (release )?\d+\.\d+/;
  const remedies = rules.flatMap(({ id, cases }) =>
    Object.entries(cases).map(([name, { remedy }]) => [`${id}/${name}`, remedy] as const),
  );
  assert.deepEqual(
    remedies.filter(([, remedy]) => names.test(remedy)),
    [],
  );
});

test('the releases command names a folder that contains all files, even those outside the working folder', () => {
  const at = (place: string) => new ConfFile({ ...broker(0, {}, { version: '5.3.3' }).facts, path: place });
  const command = (...places: readonly string[]) => releasesCommand(new Deployment(places.map(at)), '5.3.3');
  assert.match(command('conf/a/b.conf', 'conf/c.conf'), / -- conf --from 5\.3\.3$/);
  assert.match(command('mq1/b.conf', '../c.conf'), / -- \.\. --from/);
});

test('the doctor warns about every loss that one failure causes, with or without a scenario', () => {
  for (const issue of knownIssues().filter(({ trigger, usage }) => trigger !== undefined && usage === undefined)) {
    const version = releases.findLast((release) => satisfies(release, issue.affected))!;
    const found = diagnose(clusterFor(issue, issue.hits.modes[0]!, version));
    assert.equal(found.find(({ text }) => text.includes(issue.title.slice(0, -1)))?.severity, 'warning', issue.id);
  }
});

test('an issue of three replicas needs three that can be in sync, and a master that waits for them', () => {
  const facts = { version: '5.1.0' };
  const isHit = (...brokers: ConfFile[]) =>
    applicableIssuesOf(new Deployment(brokers)).some(({ issue }) => issue.id === 'third-replica-delays-sends');
  const pair = [0, 1].map((i) => broker(i, {}, facts));
  assert.equal(isHit(...pair, broker(2, {}, facts)), true);
  assert.equal(isHit(pair[0]!), true, 'the size of the group is unknown');
  assert.equal(isHit(...pair), false);
  assert.equal(isHit(...pair, broker(2, { asyncLearner: true }, facts)), false);
  assert.equal(isHit(...[0, 1, 2].map((i) => fixedBroker(i, {}, facts))), false);
});

test('no rule advises removing brokerRole on the releases that need it as a workaround', () => {
  const toRemove = (version: string, keys: Keys) =>
    diagnose(new Deployment([0, 1].map((i) => broker(i, keys, { version }))))
      .filter(({ about }) => /\bremove\b(?! all topics)/i.test(about.remedy))
      .map(({ text }) => text);
  const roles: Keys[] = [
    { brokerRole: 'SYNC_MASTER', allAckInSyncStateSet: null },
    { brokerRole: 'SLAVE', brokerId: -1 },
  ];
  for (const keys of roles) {
    assert.deepEqual(toRemove('5.1.0', keys), []);
    assert.match(toRemove('5.1.1', keys).join(), /brokerRole/);
  }
  assert.deepEqual(toRemove('5.1.0', { brokerRole: 'SYNC_MASTER', brokerId: 0 }), ['brokerId = 0 in controller mode']);
});
