import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, describe, test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { startTestNamesrv } from '../../../reference-impl/namesrv/test-namesrv.fixture.ts';
import { createOperator } from '../../../reference-impl/client/operator.ts';
import { directAddressBook } from '../../../reference-impl/base/address.ts';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { startCluster } from '../../api/index.ts';
import { diagnose } from '../../operate/doctor/diagnose.ts';
import { readDeployment } from '../../model/deployment/read/read-deployment.ts';
import { findings, untilFirstFindingIs, untilNoFindings } from '../../operate/doctor/live/found.fixture.ts';
import { cacheFolder } from '../../lab/machine/folders.ts';
import { until } from '../../base/waiting/until.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

// The doctor warns about stores under /tmp, so the test uses the cache folder.
const folder = await cacheFolder('live-tests', String(process.pid));
process.env.TMPDIR = folder;
after(() => rmSync(folder, { recursive: true, force: true }));

/** Production values for the settings that the lab's profiles change, and the workaround that 5.3.3 needs. */
const sound = {
  allAckInSyncStateSet: true,
  timerEnableRetryUntilSuccess: true,
  deleteWhen: '04',
  diskMaxUsedSpaceRatio: 75,
};
const site = `namesrvs: [{ release: new }]
controllers: [{}, {}]
brokers:
  - { group: broker-a, release: new, roles: elected, replicas: 2 }
  - { group: broker-b, release: old, roles: fixed, replicas: 1 }
`;
const deadlineMs = 15_000;

function foundIn(saved: string): string[] {
  const { clusters } = readDeployment({ base: saved, paths: ['.'] });
  return diagnose(...clusters).map(({ text }) => text);
}

async function doctor(...args: string[]) {
  const command = [path.join(projectRoot, 'tools/cli/doctor.ts'), ...args];
  return await startCommand(command, { cwd: folder, env: { INIT_CWD: folder } });
}

function watched(...args: string[]) {
  const script = path.join(projectRoot, 'tools/cli/watch.ts');
  const run = startCommand([script, ...args], { expectsInconclusive: true });
  let seen = '';
  run.stdout.on('data', (text) => (seen += String(text)));
  const sees = async (line: RegExp) =>
    void (await until(
      `it prints ${line}`,
      () => seen,
      (all) => line.test(all),
      { deadlineMs },
    ));
  const end = async () => {
    run.kill('SIGINT');
    return await run;
  };
  return { sees, end, [Symbol.asyncDispose]: async () => void (await end()) };
}

describe('doctor --live and watch', { concurrency: true }, () => {
  test('a healthy cluster has no findings, and each injected fault becomes the top finding', async () => {
    const topology = path.join(folder, 'site.yaml');
    writeFileSync(topology, site);
    const { allAckInSyncStateSet, timerEnableRetryUntilSuccess, ...ofAll } = sound;
    // The probe sends once a second, and would miss a failover that takes only one.
    const ofGroup = { allAckInSyncStateSet, timerEnableRetryUntilSuccess, controllerHeartBeatTimeoutMills: 3000 };
    const configOf = { 'broker-a-0': ofGroup, 'broker-a-1': ofGroup };
    await using cluster = await startCluster({ topology, links: false, config: { broker: ofAll }, configOf });
    const at = (name: string) => cluster.servers.find((server) => server.name === name)!.address;

    await untilFirstFindingIs(cluster, /^D59\/groups .*4\.9\.7 \(broker-b\) and 5\.3\.3 \(broker-a\)/);
    await cluster.kill('broker-b-0');
    await untilNoFindings(cluster);

    const { exitCode, stdout, stderr } = await doctor(
      '--live',
      cluster.namesrvAddr,
      cluster.logFolder,
      '--save',
      'saved',
    );
    assert.match(stdout, /^Result: 5 servers: 1 warning\.\nChecked: .*2 brokers as release 5\.3\.3\.$/m);
    assert.match(stdout, /^warning .*broker-b-0\.conf:1\n +D36: no running server uses this file$/m);
    assert.match(
      stderr,
      new RegExp(`^Querying NameServers: ${cluster.namesrvAddr}\\.\nQuerying brokers: .*\nQuerying controllers: `),
    );
    assert.equal(exitCode, 0);
    // Saved files name their release, so its known issues are the only findings.
    const [summary, ...issues] = foundIn(path.join(folder, 'saved'));
    assert.match(summary!, /^5\.3\.3 has \d+ known issues/);
    for (const text of issues) assert.match(text, /^5\.3\.3: /);

    await using other = await startTestNamesrv('new');
    const both = { account: null, namesrvAddr: `${cluster.namesrvAddr};${other.address}` };
    await untilFirstFindingIs(
      both,
      new RegExp(`^D55/unlisted ${other.address}: .* broker-a .*, whose namesrvAddr does not include it`),
    );

    await using operator = createOperator({
      namesrvAddrs: [],
      release: 'new',
      log: silentLog,
      addressBook: directAddressBook,
    });
    const setRatio = (percent: string) =>
      operator.updateConfig('broker', at('broker-a-0'), 'diskMaxUsedSpaceRatio', percent);
    await setRatio('0');
    await untilFirstFindingIs(
      cluster,
      new RegExp(`^D57/tight ${at('broker-a-0')}: .* more than diskMaxUsedSpaceRatio = 0`),
    );
    await setRatio('75');

    const master = await cluster.master('broker-a');
    const topic = { topicName: 'Orders', readQueueNums: 1, writeQueueNums: 1, perm: 6 };
    await operator.createTopic(at(master), topic);
    // The next master must have the topic, too.
    await untilNoFindings(cluster);
    await using watching = watched('--probe', 'Orders', cluster.namesrvAddr);
    await watching.sees(new RegExp(`broker-a: ${at(master)} is master, epoch`));
    // An outage begins only after sends have worked.
    const probed = () => operator.maxOffset(at(master), 'Orders', 0);
    await until('the probe has sent twice', probed, (count) => count > 1, { deadlineMs });
    await cluster.freeze(master);
    await untilFirstFindingIs(
      cluster,
      new RegExp(`^D52/(master|slave) ${at(master)}: .* accepts connections but does not respond`),
    );
    await watching.sees(new RegExp(`broker-a: .* is master, epoch \\d+; previously ${at(master)}`));
    await watching.sees(/broker-a: sending works again after \d/);
    const { exitCode: ended, stdout: seen } = await watching.end();
    assert.match(
      seen,
      /\nResult: Watched for .*\nbroker-a changed its master once: now .*\n[^]*broker-a: sending stopped for /,
    );
    assert.match(seen, /^\d+ messages acknowledged: 0 lost, 0 duplicated\.$/m);
    assert.equal(ended, 2, 'the frozen broker does not respond');

    await cluster.resume(master);
    await cluster.kill(master);
    await untilFirstFindingIs(cluster, new RegExp(`^D52/slave ${at(master)}: .* is not running`));
    await cluster.kill('controller-0');
    await untilFirstFindingIs(cluster, /^D53\/no-leader .*no leader among 2 controllers; no response from /);

    await cluster.kill('namesrv-0');
    await assert.rejects(findings(cluster), /^SetupError: No NameServer answers: .* is not running/);
  });

  test('the doctor reports missing topics and offsets on a slave that ACLs block, and needs an account to do so', async () => {
    // Each broker has a different account, so the slave cannot authenticate, whichever one is master.
    const signingAs = (accessKey: string) => ({
      innerClientAuthenticationCredentials: JSON.stringify({ accessKey, secretKey: 'secret-of-one' }),
    });
    const configOf = { 'broker-a-0': signingAs('one'), 'broker-a-1': signingAs('other') };
    await using cluster = await startCluster({
      accessControl: true,
      links: false,
      configOf,
      config: { broker: sound },
    });
    await cluster.send('Orders', 'one');
    for await (const { text } of cluster.consume('Orders', { group: 'billing' })) {
      assert.equal(text, 'one');
      break;
    }
    await untilFirstFindingIs(cluster, /^D56\/tables .*: this slave is missing 1 topic \(Orders\) that its master/);
    const [, second] = await findings(cluster);
    assert.match(second!, /^D56\/offsets .*: this slave is missing the offsets that billing has on its master/);
    await assert.rejects(
      findings({ ...cluster, account: null }),
      /^SetupError: No broker returns its settings: .*tools\.yml/,
    );
  });
});
