import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { everyRole, writeDistribution } from '../../../lab/targets/dist.fixture.ts';
import { distTarget } from '../../../lab/targets/dist.ts';
import { fixtureReport } from '../../report/fixture/run.ts';
import { baselineBuild, distributionDigest } from './named-baseline.ts';

/** Writes a controller jar that consists of one entry of a ZIP directory. */
function build(home: string, checksum: string, time = '0000'): void {
  const entry = `PK\x01\x02${'-'.repeat(8)}${time}${checksum}${'-'.repeat(26)}org/apache/ControllerManager.class`;
  writeFileSync(path.join(home, 'lib', 'rocketmq-controller-5.5.1.jar'), entry, 'latin1');
}

test("a run's build is the baseline only while its folder still holds that build", async () => {
  await using folder = await temporaryFolder();
  const distribution = () => writeDistribution(folder.path, { version: '5.5.1', roles: everyRole, runserver: '' });
  const tested = distTarget(distribution());
  const baselineOf = (target: string, buildDigest?: string) => {
    const file = path.join(folder.path, 'report.json');
    writeFileSync(file, JSON.stringify({ ...fixtureReport([]), run: 'base', target, buildDigest }));
    return baselineBuild(file, tested);
  };
  const assertFallsBack = ({ target, note = '' }: ReturnType<typeof baselineOf>, reason: RegExp) => {
    assert.equal(target, 'apache:5.5.1');
    assert.match(note, /^The baseline is the nearest release, 5\.5\.1, and not the build of the run base: /);
    assert.match(note, reason);
  };
  const home = distribution();
  const name = `dist:${home}`;
  build(home, 'aaaa');
  const digest = distributionDigest(distTarget(home));

  assert.deepEqual(baselineOf(name, digest), { target: name, fixes: undefined });
  assert.equal(baselineOf(name).target, name);
  assert.equal(baselineOf('apache:5.3.3').target, 'apache:5.3.3');
  build(home, 'aaaa', '1111');
  assert.equal(baselineOf(name, digest).target, name);
  build(home, 'bbbb');
  assertFallsBack(baselineOf(name, digest), /has changed since that run/);
  assertFallsBack(baselineOf(tested.name), /now holds the build under test/);
  assertFallsBack(baselineOf(`dist:${folder.path}/other-job,apache:4.9.7`), /other-job.* is not on this machine/);
});
