import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { withoutLaunching } from '../../../lab/targets/target.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { readPlan } from '../../../lab/upgrade/plan-file.ts';
import { planForServers, serversIn } from '../testing/planned.fixture.ts';
import { sampleControllers, sampleServers } from '../testing/samples.fixture.ts';
import { releaseAdviceFor } from './release-advice.ts';

async function adviceFor(plan: string, to: string, more: readonly string[] = []) {
  const servers = sampleServers(['production-4.9', ...more]);
  const files = await planForServers(servers, plan, withoutLaunching(parseOneTarget(to)));
  return releaseAdviceFor(files, { ...files, servers, plan: readPlan(plan) }, ['conf/']);
}

test('if no release is named, one is recommended for the upgraded cluster, with the command to rehearse it', async () => {
  const { advice, ownServer } = await adviceFor('cluster-to-controller-mode', 'reference:new', sampleControllers);
  assert.match(
    advice!,
    /^You can rehearse controller mode on 5\.5\.1\. Compared with 4\.9\.7, .*timerEnableRetryUntilSuccess = true.* losses in \d+ of \d+ simulated.* docs\/reference\/comparison\.md/,
  );
  assert.match(ownServer!.said, /imitates 5\.3\.3, which you should not upgrade to\. .*advised release.* 5\.5\.1:$/);
  assert.match(ownServer!.command, /conf\/ --from apache:4\.9\.7 --to apache:5\.5\.1$/);
});

test('a named release is assessed for its known issues', async () => {
  assert.match((await adviceFor('fixed-roles', '5.3.3')).advice!, /^Do not upgrade to 5\.3\.3 .*message type/);
  const migration = await adviceFor('cluster-to-controller-mode', '5.5.0', sampleControllers);
  assert.match(migration.advice!, /^Do not upgrade to 5\.5\.0 .*consumer offsets.* on 5\.5\.1/);
});

test('a release is also assessed if only the mode changes', async () => {
  const [servers, plan] = [sampleServers(['production-4.9', ...sampleControllers]), 'cluster-to-controller-mode'];
  const release = withoutLaunching(parseOneTarget('5.3.3'));
  const files = await planForServers(servers, plan, release, release);
  const { advice, isAdvisedAgainst } = releaseAdviceFor(files, { ...files, servers, plan: readPlan(plan) }, []);
  assert.match(advice!, /message type/);
  assert.equal(isAdvisedAgainst, true);
});

test('a group in controller mode that does not wait for its slaves is told the option that makes it wait', async () => {
  const adviceWith = async (allAck: boolean) => {
    const texts = globSync(`${projectRoot}/configs/samples/production/*.conf`).map((file) => [
      path.basename(file),
      readFileSync(file, 'utf8').replace('allAckInSyncStateSet = true', `allAckInSyncStateSet = ${allAck}`),
    ]);
    const servers = await serversIn(Object.fromEntries(texts) as Record<string, string>);
    const [to, from] = ['5.3.3', '5.1.4'].map((release) => withoutLaunching(parseOneTarget(release)));
    const files = await planForServers(servers, 'elected-roles', to, from);
    return releaseAdviceFor(files, { ...files, servers, plan: readPlan('elected-roles') }, []).advice!;
  };
  assert.match(await adviceWith(false), /--configure allAckInSyncStateSet=true/);
  assert.doesNotMatch(await adviceWith(true), /--configure/);
});
