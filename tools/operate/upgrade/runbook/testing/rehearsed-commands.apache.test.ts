import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { adminCommands } from '../../../../../reference-impl/admin/commands.ts';
import { errorText } from '../../../../../reference-impl/base/errors.ts';
import type { Settings } from '../../../../base/input/settings-file.ts';
import { until } from '../../../../base/waiting/until.ts';
import { Cluster } from '../../../../lab/cluster/cluster.ts';
import { plannedAddress } from '../../../../lab/cluster/plan-servers.ts';
import { prepareTargets } from '../../../../lab/cluster/prepare-targets.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { skipWithout } from '../../../../lab/machine/needs.fixture.ts';
import { readProfile } from '../../../../lab/settings/profile.ts';
import { parseTargets } from '../../../../lab/targets/targets.ts';
import { parseAdminCall } from '../../../../lab/upgrade/commands/admin-call.ts';
import { mqadminRefusal } from '../../../../lab/upgrade/commands/named-mqadmin.ts';
import { fillPlaceholders } from '../../../../lab/upgrade/instructions/placeholders.ts';
import { type AdminSample, adminSamples, lastAdminSamples } from './rehearsed-commands.fixture.ts';
import { stockMqadmin } from './stock-mqadmin.fixture.ts';

const skip = await skipWithout('java', 'javac', 'mvn');
const group = 'broker-a';
const deadline = { deadlineMs: 120_000, pollMs: 500 };

test('the samples have every option of every rehearsed command', () => {
  const calls = [...adminSamples.flat(), ...lastAdminSamples].map(([line]) => parseAdminCall(line.split(' '))!);
  const missing = adminCommands.flatMap((command) => {
    const used = calls.filter((call) => call.command === command).flatMap(({ options }) => Array.from(options.keys()));
    if (!calls.some((call) => call.command === command)) return [command.name];
    const specs = command.releases.flatMap((release) => command.options(release));
    const rehearsed = specs.filter(({ short, long }) => long !== 'interval' && !command.notBuilt?.includes(short));
    return rehearsed.filter(({ short }) => !used.includes(short)).map(({ short }) => `${command.name} -${short}`);
  });
  assert.deepEqual(missing, []);
});

for (const version of ['4.9.7', '5.5.1'])
  test(`a rehearsal accepts exactly the commands that work with the mqadmin of ${version}`, { skip }, async () => {
    await using folder = await temporaryFolder();
    await using cluster = await startPair(version, folder.path);
    const values = await valuesOf(cluster);
    if (version === '4.9.7') await commitOffsets(cluster);
    const disagreements: string[] = [];
    const runAll = async (samples: readonly AdminSample[]) => {
      let mqadmin = await stockMqadmin(version, cluster, folder.path);
      for (const [line, success] of samples) {
        // A runbook adds -n to every command.
        const words = fillPlaceholders(`${line} -n {namesrvs}`, values).split(' ');
        const { stdout, error } = await mqadmin.run(words).catch(async (thrown: unknown) => {
          // Invalid options end the JVM.
          mqadmin = await stockMqadmin(version, cluster, folder.path);
          return { stdout: '', error: errorText(thrown) };
        });
        values.offsetMsgId = /OffsetID: +(\w+)/.exec(stdout)?.[1] ?? values.offsetMsgId ?? '';
        const works = error === null && success.test(stdout) && !/^usage: /m.test(stdout);
        const refusal = mqadminRefusal(words, version);
        const output = (error ?? stdout).replaceAll(/\n\tat .*/g, '').slice(0, 500);
        if (works !== (refusal === null)) disagreements.push(`${line}: ${refusal ?? output}`);
      }
      await mqadmin[Symbol.asyncDispose]();
    };
    await Promise.all(adminSamples.map(runAll));
    await runAll(lastAdminSamples);
    assert.deepEqual(disagreements, []);
  });

/** A master and a slave with access control, which have two controllers on 5.x. */
async function startPair(version: string, folder: string): Promise<Cluster> {
  const isOld = version.startsWith('4.');
  const release = isOld ? 'old' : 'new';
  const config: Settings = isOld ? { aclEnable: true } : { authenticationEnabled: true, authorizationEnabled: true };
  const tuned = readProfile('tuned');
  const targets = parseTargets('5.5.1,4.9.7');
  await prepareTargets(targets.all);
  return await Cluster.start(
    {
      namesrvs: [{ release, controller: false, guest: false, config: {} }],
      controllers: isOld ? [] : [0, 1].map(() => ({ guest: false, config: {} })),
      brokers: [{ group, release, roles: isOld ? 'fixed' : 'elected', replicas: 2, guests: [], config }],
    },
    {
      targets,
      profile: { ...tuned, deadlines: { ...tuned.deadlines, ready: 180_000 } },
      seed: 1,
      evidenceFolder: path.join(folder, 'evidence'),
    },
  );
}

/** A 4.x broker resets and shows only the offsets of a group that has consumed. */
async function commitOffsets(cluster: Cluster): Promise<void> {
  const master = plannedAddress(cluster.replicas(group)[0]!);
  for (const queueId of [0, 1])
    await cluster.observer.operator.commitOffset(master, {
      topic: 'Orders',
      consumerGroup: 'Billing',
      queueId,
      offset: 0,
    });
}

async function valuesOf(cluster: Cluster): Promise<Record<string, string>> {
  const listed = await until('the group has a master', () => cluster.observer.master(group), Boolean, deadline);
  const master = cluster.server(listed.name);
  const slave = cluster.replicas(group).find((replica) => replica !== master)!;
  const addressesOf = (role: string) =>
    cluster.plan.servers.filter((server) => server.role === role).map(plannedAddress);
  const controllers = addressesOf('controller');
  const config = await cluster.observer.operator.config('broker', plannedAddress(master));
  const inSync = async () => (await cluster.observer.record(group))?.inSyncReplicas ?? [];
  const replicas =
    controllers.length === 0 ? [] : await until('the slave is in sync', inSync, ({ length }) => length === 2, deadline);
  const idOf = (server: typeof master) =>
    String(replicas.find(({ brokerAddress }) => brokerAddress === plannedAddress(server))?.brokerId ?? 0);
  return {
    group,
    cluster: config.get('brokerClusterName')!,
    address: plannedAddress(master),
    slave: plannedAddress(slave),
    namesrvs: addressesOf('namesrv').join(';'),
    controllers: controllers.join(';') || 'none',
    controller: controllers[0] ?? 'none',
    aclFile: path.join(config.get('rocketmqHome')!, 'conf/plain_acl.yml'),
    masterId: idOf(master),
    slaveId: idOf(slave),
  };
}
