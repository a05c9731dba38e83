import assert from 'node:assert/strict';
import { test } from 'node:test';
import { execa } from 'execa';
import { propertiesText } from '../../../../base/text/properties-text.ts';
import { until } from '../../../../base/waiting/until.ts';
import { Cluster } from '../../../../lab/cluster/cluster.ts';
import { plannedAddress } from '../../../../lab/cluster/plan-servers.ts';
import { prepareTargets } from '../../../../lab/cluster/prepare-targets.ts';
import { realHost } from '../../../../lab/host/real/real-host.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { skipWithout } from '../../../../lab/machine/needs.fixture.ts';
import { readProfile } from '../../../../lab/settings/profile.ts';
import { parseTargets } from '../../../../lab/targets/targets.ts';
import { command } from '../../../../lab/upgrade/instructions/instruction.ts';
import { planForFiles } from '../../testing/planned.fixture.ts';
import { stockMqadmin } from '../testing/stock-mqadmin.fixture.ts';
import { checksForConditions, subjectFinderFor } from './checks.ts';
import { mqadminIndex } from './mqadmin-outcome.ts';
import { testCommandLine } from './output-test.ts';

const skip = await skipWithout('java', 'javac', 'mvn');
const tuned = readProfile('tuned');
const profile = { ...tuned, deadlines: { ...tuned.deadlines, ready: 180_000 } };

for (const [version, release] of [
  ['5.5.1', 'new'],
  ['4.9.7', 'old'],
] as const)
  test(`on ${version}, "writes forbidden" passes only once no NameServer routes writes to the broker`, {
    skip,
  }, async () => {
    await using folder = await temporaryFolder();
    const targets = parseTargets(`apache:${version}`);
    await prepareTargets([targets[release]]);
    const namesrv = { release, controller: false, guest: false, config: {} };
    // This setting makes the topic that is named after the group read-only, although the broker accepts writes.
    const config = { brokerTopicEnable: false, registerNameServerPeriod: 60_000 };
    const group = { group: 'broker-a', release, roles: 'fixed', replicas: 1, guests: [], config } as const;
    await using cluster = await Cluster.prepare(
      { namesrvs: [namesrv, namesrv], controllers: [], brokers: [group] },
      { targets, profile, seed: 1, host: realHost(null), evidenceFolder: folder.path },
    );
    await cluster.startAll({ profile });
    await using mqadmin = await stockMqadmin(version, cluster, folder.path);
    const namesrvs = cluster.running('namesrv').map(plannedAddress);
    const broker = propertiesText({ brokerName: 'broker-a', brokerIP1: 'mq1', namesrvAddr: namesrvs.join(';') });
    const files = await planForFiles({ 'broker.conf': broker }, 'fixed-roles');
    const step = files.script.find(({ members }) => members[0]!.role === 'broker')!;
    const [check] = checksForConditions(subjectFinderFor(files)(step, 'before'), ['writes forbidden']);
    const result = async () => {
      const outputs = check!.commands.map((query) => mqadmin.run(query.argv.slice(mqadminIndex(query) + 1)));
      const lines = (await Promise.all(outputs)).flatMap(({ stdout }) => stdout.split('\n'));
      const sources = [command(null, ['printf', '%s\\n', ...lines])];
      const line = testCommandLine('writes forbidden', { ...check!.test!, sources });
      return {
        isListed: lines.join().includes('"perm"'),
        printed: (await execa('sh', ['-c', line], { reject: false })).stdout,
      };
    };
    const deadline = { deadlineMs: 60_000 };

    const writable = await until('the broker is listed', result, ({ isListed }) => isListed, deadline);
    assert.equal(writable.printed, 'FAIL: writes forbidden');
    const wiped = await mqadmin.run(['wipeWritePerm', '-n', namesrvs[0]!, '-b', 'broker-a']);
    assert.match(wiped.stdout, /OK/);
    assert.equal((await result()).printed, 'FAIL: writes forbidden');
    const address = plannedAddress(cluster.replicas('broker-a')[0]!);
    await mqadmin.run(['updateBrokerConfig', '-b', address, '-k', 'brokerPermission', '-v', '4']);
    await until('the check passes', result, ({ printed }) => printed === 'PASS: writes forbidden', deadline);
  });
