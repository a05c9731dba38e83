import assert from 'node:assert/strict';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../machine/folders.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { setActiveBytemanRules } from '../faults/rule-files.ts';
import { apacheTarget } from '../targets/apache.ts';
import { referenceTarget } from '../targets/reference.ts';
import type { Target } from '../targets/target.ts';
import { KnownIssueFilter } from './known-findings.ts';

const staleOffset = (role: string) => ({
  check: 'operator-changes' as const,
  fields: { role, entry: 'offset', seen: '0' },
  text: '',
  rows: [],
});

test('a violation is a known issue only with the release, the fields and the log line of that issue', async () => {
  await using scratch = await temporaryFolder();
  writeFileSync(path.join(scratch.path, 'broker-a-1.conf'), 'enableControllerMode=true');
  const reported: string[] = [];
  const findingsOf = (target: Target) =>
    new KnownIssueFilter({ brokers: [target], evidenceFolder: scratch.path, onIssue: ({ id }) => reported.push(id) });
  const slave = staleOffset('slave');
  const master = staleOffset('master');
  const affected = findingsOf(apacheTarget('5.5.0'));
  assert.deepEqual(affected.withoutKnownIssues([slave]), [slave]);
  writeFileSync(path.join(scratch.path, 'broker-a-1.log'), 'ERROR SyncConsumerOffset Exception');
  assert.deepEqual(affected.withoutKnownIssues([slave, master, slave]), [master]);
  assert.deepEqual(findingsOf(apacheTarget('5.5.1')).withoutKnownIssues([slave]), [slave]);
  assert.deepEqual(reported, ['consumer-offsets-not-copied']);
});

test('message types are postponed only on releases whose slaves lose topics because of them', () => {
  const targets = [apacheTarget('5.3.3'), apacheTarget('5.5.0'), referenceTarget('new')];
  const postponed = targets.map(
    (target) => new KnownIssueFilter({ brokers: [target], evidenceFolder: '' }).postponesMessageTypes,
  );
  assert.deepEqual(postponed, [true, false, false]);
});

test('endings avoid the triggers of data loss only on the releases that have it, unless it is fixed', (t) => {
  const avoided = (target: Target) => {
    const known = new KnownIssueFilter({ brokers: [target], evidenceFolder: '' });
    return (['disconnected-master', 'timers-during-restart'] as const).filter((trigger) => known.avoids(trigger));
  };
  assert.deepEqual(avoided(apacheTarget('5.5.1')), ['disconnected-master', 'timers-during-restart']);
  assert.deepEqual(avoided(referenceTarget('new')), []);
  setActiveBytemanRules({ agent: '', fixes: ['lone-master-acknowledges'], files: {} });
  t.after(() => setActiveBytemanRules(null));
  assert.deepEqual(avoided(apacheTarget('5.5.1')), ['timers-during-restart']);
});

test('no check depends on which implementation is under test', () => {
  const files = globSync('{tools/lab/{audit,assertions,actions},tools/lab/judge/invariants,steps}/**/*.ts', {
    cwd: projectRoot,
  });
  const identity = /isReference|referenceOnly|inheritedRelease|target\.name( [!=]==|\.)/;
  const asking = files
    .filter((file) => !file.endsWith('.test.ts') && path.basename(file) !== 'known-findings.ts')
    .filter((file) => identity.test(readFileSync(path.join(projectRoot, file), 'utf8')));
  assert.ok(files.length > 50);
  assert.deepEqual(asking, [], 'Use a capability of the target or a file in matrix/known-issues.');
});

test('an issue of the old release does not explain a violation on an upgraded broker', async () => {
  await using scratch = await temporaryFolder();
  writeFileSync(path.join(scratch.path, 'broker-a-0.conf'), 'enableControllerMode=true');
  const skipped = { check: 'index' as never, id: 'time-lookup', fields: { storeTimes: 'equal' }, text: '', rows: [] };
  const unexplainedOn = (release: string) =>
    new KnownIssueFilter({
      brokers: [apacheTarget('4.9.7'), apacheTarget('5.5.1')],
      present: () => ({ master: 'broker-a-0', releases: { 'broker-a-0': release } }),
      evidenceFolder: scratch.path,
    }).unexplained([skipped]).length;
  assert.deepEqual(['4.9.7', '5.5.1'].map(unexplainedOn), [0, 1]);
});
