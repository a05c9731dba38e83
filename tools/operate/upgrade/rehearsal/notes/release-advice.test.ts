import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { nonLaunchingTarget } from '../../../../lab/targets/target.ts';
import { parseOneTarget } from '../../../../lab/targets/targets.ts';
import { readPlan } from '../../../../lab/upgrade/plan-file.ts';
import { planForServers, serversIn } from '../../testing/planned.fixture.ts';
import { sampleControllers, sampleServers } from '../../testing/samples.fixture.ts';
import { releaseAdviceFor } from './release-advice.ts';

async function adviceFor(plan: string, to: string, more: readonly string[] = []) {
  const servers = sampleServers(['production-4.9', ...more]);
  const files = await planForServers(servers, plan, nonLaunchingTarget(parseOneTarget(to)));
  return releaseAdviceFor(files, { ...files, servers, plan: readPlan(plan) }, ['conf/']);
}

test('if no release is named, the imitated one is compared, and the command for Apache RocketMQ is an example', async () => {
  const { advice, ownServer } = await adviceFor('cluster-to-controller-mode', 'reference:new', sampleControllers);
  assert.match(
    advice!,
    /^Compared with 4\.9\.7, controller mode on 5\.3\.3 adds .*timerEnableRetryUntilSuccess = true.* docs\/measurements\.md#modes-compared/,
  );
  assert.match(ownServer!.said, /only imitates 5\.3\.3\. .*name both releases, for example:$/);
  assert.match(ownServer!.command, /conf\/ --from apache:4\.9\.7 --to apache:5\.5\.1$/);
});

test('a named release is assessed for its known issues', async () => {
  assert.match(
    (await adviceFor('fixed-roles', '5.3.3')).advice!,
    /^Compared with 4\.9\.7, 5\.3\.3 adds .*message type.* It removes/,
  );
  const migration = await adviceFor('cluster-to-controller-mode', '5.5.0', sampleControllers);
  assert.match(migration.advice!, /on 5\.5\.0 adds .*never copy consumer offsets.* It removes/);
});

test('a release is also assessed if only the mode changes', async () => {
  const servers = sampleServers(['production-4.9', ...sampleControllers]);
  const plan = 'cluster-to-controller-mode';
  const release = nonLaunchingTarget(parseOneTarget('5.3.3'));
  const files = await planForServers(servers, plan, release, release);
  const { advice } = releaseAdviceFor(files, { ...files, servers, plan: readPlan(plan) }, []);
  assert.match(advice!, /message type/);
});

test('a group in controller mode that does not wait for its slaves is told the option that makes it wait', async () => {
  const adviceWith = async (allAck: boolean) => {
    const texts = globSync(`${projectRoot}/configs/samples/production/*.conf`).map((file) => [
      path.basename(file),
      readFileSync(file, 'utf8').replace('allAckInSyncStateSet = true', `allAckInSyncStateSet = ${allAck}`),
    ]);
    const servers = await serversIn(Object.fromEntries(texts) as Record<string, string>);
    const [to, from] = ['5.3.3', '5.1.4'].map((release) => nonLaunchingTarget(parseOneTarget(release)));
    const files = await planForServers(servers, 'elected-roles', to, from);
    return releaseAdviceFor(files, { ...files, servers, plan: readPlan('elected-roles') }, []).advice!;
  };
  assert.match(await adviceWith(false), /--configure allAckInSyncStateSet=true/);
  assert.doesNotMatch(await adviceWith(true), /--configure/);
});
