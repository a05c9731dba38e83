import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { readDeployment } from '../../../model/deployment/read/read-deployment.ts';
import { releaseAdvice } from './advice.fixture.ts';
import { issuesOfLaterReleases } from './compared-releases.ts';
import { sampleControllers } from '../../upgrade/testing/samples.fixture.ts';
import { asControllerModeDeployment, entersControllerMode } from './upgraded-files.ts';

const base = path.join(projectRoot, 'configs/samples');
const read = (paths: string[], version = '4.9.7') => readDeployment({ base, paths, versions: [version] }).deployment;

test('controllers that no broker uses yet indicate a migration to controller mode', () => {
  assert.ok(entersControllerMode(read(['production-4.9', ...sampleControllers])));
  assert.ok(!entersControllerMode(read(['production-4.9'])));
  assert.ok(!entersControllerMode(read(['production'], '5.3.3')));
});

test('before a migration, the advice is for controller mode', () => {
  const advice = releaseAdvice(read(['production-4.9', ...sampleControllers]), '4.9.7');
  assert.match(advice, /^Compared with 4\.9\.7, controller mode on 5\.5\.1 adds /);
});

test('later releases are evaluated for the mode that the cluster will have after the migration', () => {
  const now = read(['production-4.9', ...sampleControllers]);
  const later = issuesOfLaterReleases(asControllerModeDeployment(now), '4.9.7');
  const hasIssueOfMode = (releases: typeof later) =>
    releases
      .find(({ version }) => version === '5.5.1')!
      .hits.some(({ issue }) => issue.id === 'lone-master-acknowledges');
  assert.equal(hasIssueOfMode(issuesOfLaterReleases(now, '4.9.7')), false);
  assert.equal(hasIssueOfMode(later), true);
  assert.ok(later.every(({ version }) => version.startsWith('5.')));
});
