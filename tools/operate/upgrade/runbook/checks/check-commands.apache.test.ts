// Runs the commands that read a broker's settings, users and exported topics in a shell, against Apache's servers.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { propertiesText } from '../../../../base/text/properties-text.ts';
import { until } from '../../../../base/waiting/until.ts';
import { subscriptionGroupDefaults } from '../../../../lab/assertions/metadata/copied-tables.ts';
import { Cluster } from '../../../../lab/cluster/cluster.ts';
import { plannedAddress, type PlannedServer } from '../../../../lab/cluster/plan-servers.ts';
import { prepareTargets } from '../../../../lab/cluster/prepare-targets.ts';
import { realHost } from '../../../../lab/host/real/real-host.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { skipWithout } from '../../../../lab/machine/needs.fixture.ts';
import { readProfile } from '../../../../lab/settings/profile.ts';
import { parseTargets } from '../../../../lab/targets/targets.ts';
import type { Condition } from '../../../../lab/upgrade/conditions/condition.ts';
import { runbookFor, runbookForFiles } from '../../testing/cases.fixture.ts';
import { writeFiles } from '../../testing/containers.fixture.ts';
import { resultOf } from '../testing/check-shell.fixture.ts';
import { type StockMqadmin, stockMqadmin } from '../testing/stock-mqadmin.fixture.ts';
import { checksForConditions, type OperatorCheck, subjectFinderFor } from './checks.ts';
import { checksBeforeStop } from './stop-checks.ts';

const release = '5.3.3';
const tuned = readProfile('tuned');
const profile = { ...tuned, deadlines: { ...tuned.deadlines, ready: 180_000 } };
const retried = <T>(request: () => Promise<T>) =>
  until('a request succeeds', request, () => true, { deadlineMs: 60_000, pollMs: 1000 });

test('the commands that read settings, users and topics pass and fail as the cluster changes', {
  skip: await skipWithout('java', 'javac', 'mvn'),
}, async (context) => {
  await using folder = await temporaryFolder();
  await using cluster = await startPair(folder.path);
  await using mqadmin = await stockMqadmin(release, cluster, folder.path);
  await using _script = await serveAsScript(mqadmin, folder.path);
  const { operator } = cluster.observer;
  const master = cluster.server((await retried(() => cluster.observer.master('pair'))).name);
  const slave = cluster.replicas('pair').find((replica) => replica !== master)!;
  const checks = await checksFor(cluster, master, slave);
  const wrong: string[] = [];
  const expect = async (check: OperatorCheck, wanted: RegExp) => {
    const result = await resultOf(check, folder.path);
    context.diagnostic(result);
    if (!wanted.test(result)) wrong.push(`${result} does not match ${wanted}`);
  };

  const topic = { topicName: 'Orders', readQueueNums: 1, writeQueueNums: 1, perm: 6 };
  await retried(() => operator.createTopic(plannedAddress(master), topic));
  const group = { ...subscriptionGroupDefaults, groupName: 'billing' };
  await retried(() => operator.createSubscriptionGroup(plannedAddress(master), group));
  await expect(checks.of('elected', master), /^PASS/);
  await expect(checks.of('elected', slave), /^FAIL/);
  await expect(checks.notMaster(master), /^FAIL/);
  await expect(checks.notMaster(slave), /^PASS/);

  for (const isOn of [true, false]) {
    await retried(() => operator.updateConfig('broker', plannedAddress(slave), 'slaveReadEnable', String(isOn)));
    await expect(checks.readFromSlave, isOn ? /^PASS/ : /^FAIL/);
  }

  writeFiles(folder.path, { 'conf/plain_acl.yml': 'accounts:\n- accessKey: billing\n  secretKey: 12345678\n' });
  await expect(checks.of('accounts accepted', master), /^FAIL.*1 missing/);
  await operator.createUser(plannedAddress(master), { username: 'billing', password: '12345678', userType: 'Normal' });
  await expect(checks.of('accounts accepted', master), /^PASS/);

  await expect(checks.of('topics known', slave), /^PASS/);
  await expect(checks.of('does not serve', slave), /^FAIL/);
  await cluster.process(slave.name).kill();
  await expect(checks.of('does not serve', slave), /^PASS/);
  await retried(() => operator.createTopic(plannedAddress(master), { ...topic, topicName: 'Late' }));
  await expect(checks.of('topics known', slave), /^FAIL.*1 missing.*Late/);
  assert.deepEqual(wrong, []);
});

async function startPair(folder: string): Promise<Cluster> {
  const targets = parseTargets(`apache:${release}`);
  await prepareTargets([targets.new]);
  await Promise.all(targets.all.map((target) => target.prepare()));
  const config = { authenticationEnabled: true, authorizationEnabled: true };
  const cluster = await Cluster.prepare(
    {
      namesrvs: [{ release: 'new', controller: false, guest: false, config: {} }],
      controllers: [{ guest: false, config: {} }],
      brokers: [{ group: 'pair', release: 'new', roles: 'elected', replicas: 2, guests: [], config }],
    },
    { targets, profile, seed: 1, host: realHost(null), evidenceFolder: path.join(folder, 'evidence') },
  );
  try {
    await cluster.startAll({ profile });
    return cluster;
  } catch (thrown) {
    await cluster[Symbol.asyncDispose]();
    throw thrown;
  }
}

/** Writes a `bin/mqadmin` that hands its arguments to the running JVM, because a new one for each command is slow. */
async function serveAsScript(mqadmin: StockMqadmin, folder: string): Promise<AsyncDisposable> {
  const answer = async (words: string) => {
    const { stdout, error } = await mqadmin.run(words.split(' '));
    return stdout + (error ?? '');
  };
  const server = createServer((request, response) => {
    void text(request)
      .then(answer)
      .then((output) => response.end(output));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const client = `fetch("${url}", { method: "POST", body: process.argv[1] }).then((response) => response.text()).then(console.log)`;
  writeFiles(folder, { 'bin/mqadmin': `exec ${process.execPath} -e '${client}' "$*"\n` });
  return server;
}

/** The checks of a runbook for the cluster, as they are if the files do not name the brokers' addresses. */
async function checksFor(cluster: Cluster, master: PlannedServer, slave: PlannedServer) {
  const [controllerAddr] = cluster.addresses('controller');
  const conf = (broker: PlannedServer) =>
    propertiesText({
      brokerName: 'pair',
      brokerIP1: plannedAddress(broker).split(':')[0]!,
      listenPort: plannedAddress(broker).split(':')[1]!,
      namesrvAddr: cluster.addresses('namesrv').join(';'),
      enableControllerMode: true,
      controllerAddr: controllerAddr!,
      storePathRootDir: String(cluster.configOf(broker).storePathRootDir),
    });
  const controller = `controllerDLegerGroup=c\ncontrollerDLegerPeers=n0-${controllerAddr}\ncontrollerDLegerSelfId=n0\n`;
  const texts = { 'm.conf': conf(master), 's.conf': conf(slave), 'controller.conf': controller };
  const { files } = await runbookForFiles(texts, { plan: 'rolling-restart', from: release, to: release });
  const memberOf = (broker: PlannedServer) =>
    files.members.find(({ labels }) => labels.address === plannedAddress(broker))!;
  const subjectOf = (broker: PlannedServer) => {
    const stop = files.script.find(
      ({ effects, members }) => effects.process === 'stops' && members[0] === memberOf(broker),
    )!;
    return Object.assign(subjectFinderFor(files)(stop, 'before'), { isListedByAddress: () => false });
  };
  const pods = (await runbookFor({ paths: ['statefulsets'] })).files;
  const ofPod = checksForConditions(subjectFinderFor(pods)(pods.script.at(-1)!, 'after'), ['read from slaves'])[0]!;
  return {
    of: (condition: Condition, broker: PlannedServer) => checksForConditions(subjectOf(broker), [condition])[0]!,
    notMaster: (broker: PlannedServer) =>
      checksBeforeStop(subjectOf(broker), new Map([['pair', memberOf(broker === master ? slave : master)]]))[0]!,
    readFromSlave: { ...ofPod, test: { ...ofPod.test!, sources: [subjectOf(slave).settings(memberOf(slave))] } },
  };
}
