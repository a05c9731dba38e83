import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { readDeployment } from '../../../model/deployment/read/read-deployment.ts';
import { composeFiles, controllerModeFiles } from '../testing/containers.fixture.ts';
import { dryRunOf } from '../testing/dry-run.fixture.ts';

type Site = Record<string, string>;

const cases = path.join(import.meta.dirname, 'cases');

function filesOf(name: string): Site {
  const cwd = path.join(cases, name);
  return Object.fromEntries(
    globSync('**/*.*', { cwd }).map((file) => [file, readFileSync(path.join(cwd, file), 'utf8')]),
  );
}

async function assertRefused(files: Site, reason: RegExp, from?: string): Promise<void> {
  await assert.rejects(dryRunOf(files, { to: '5.5.1', from }), ({ message }: Error) => {
    assert.match(message, reason);
    assert.match(message, /doctor (-- )?--live \S+ --save /);
    return true;
  });
}

test('brokers whose group or role is decided at the start are refused', async () => {
  await assertRefused(
    filesOf('groups-named-by-script'),
    /mq\.yaml:12: brokerName gets its value when the broker starts/,
  );
  const script = (settings: string) =>
    `cat > /etc/b.conf <<EOF\nnamesrvAddr=10.0.0.9:9876\n${settings}\nEOF\nsh /opt/mq/bin/mqbroker -c /etc/b.conf &\n`;
  const onHosts = (settings: string) =>
    Object.fromEntries([1, 2].map((n) => [`mq${n}/start.sh`, script(`brokerIP1=10.0.0.${n}\n${settings}`)]));
  await assertRefused(onHosts('brokerName=$GROUP'), /start\.sh:4: brokerName gets its value/);
  await assertRefused(onHosts('brokerName=a\nbrokerId=$ID'), /start\.sh:5: brokerId gets its value/);
  await assertRefused(onHosts('brokerId=0'), /start\.sh does not set brokerName/);
});

test('containers that outnumber the configurations are refused, whether or not their script is given', async () => {
  const files = filesOf('brokers-behind-a-script');
  const reason = /compose\.yaml:6: which servers run in east, west \(release 5\.2\.0\)\?/;
  await assertRefused(files, reason);
  await assertRefused(files, reason, '5.2.0');
  delete files['etc/boot.sh'];
  await assertRefused(files, reason);
});

test('a configuration has the release of the unread containers that mount it', async () => {
  const { brokers } = readDeployment({ base: cases, paths: ['brokers-behind-a-script'] }).deployment;
  assert.deepEqual(
    brokers.map(({ version }) => version),
    ['5.2.0'],
  );
  const files = filesOf('brokers-behind-a-script');
  const conf = (name: string) => files['etc/broker.conf']!.replace('@ME@', name);
  const each = { 'etc/broker.conf': conf('east'), 'etc/broker-west.conf': conf('west') };
  const script = 'exec ./mqbroker -c $CONF\n';
  const { printed } = await dryRunOf({ ...files, ...each, 'etc/boot.sh': script }, { to: '5.5.1' });
  assert.match(printed, /is release 5\.2\.0, so the upgrade starts from that release/);
});

test('a number of replicas that a variable decides is refused', async () => {
  const manifest = controllerModeFiles()['mq.yaml']!.replace('replicas: 2', 'replicas: ${COUNT}');
  await assertRefused({ 'mq.yaml': manifest }, /how many containers does \S+ have\?/);
  const compose = composeFiles['compose.yaml']!.replace('  broker-a:\n', '$&    scale: ${COUNT}\n');
  await assertRefused({ ...composeFiles, 'compose.yaml': compose }, /how many containers does broker-a have\?/);
});

test('a container whose script only creates topics is no server', async () => {
  const setup = '  setup: { image: "apache/rocketmq:4.9.7", command: sh /t.sh, volumes: ["./topics.sh:/t.sh"] }\n';
  const compose = composeFiles['compose.yaml']!.replace('  broker-a:\n', `${setup}$&`);
  const files = { ...composeFiles, 'compose.yaml': compose, 'topics.sh': 'sh mqadmin updateTopic -t orders\n' };
  assert.ok((await dryRunOf(files, { plan: 'fixed-roles' })).written.has('runbook.md'));
});
