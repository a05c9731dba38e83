import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dryRunOf } from './dry-run.fixture.ts';

const raft = 'controllerDLegerGroup=ctl\ncontrollerDLegerPeers=n0-ns:9878\ncontrollerDLegerSelfId=n0\n';
const store = 'controllerStorePath=/data/ctl\n';
const broker = 'brokerName=a\nnamesrvAddr=ns:9876\nenableControllerMode=true\ncontrollerAddr=ns:9878\n';
const lostData = /may not find the data of the controller/;

async function moveController(files: Readonly<Record<string, string>>) {
  const { printed, written } = await dryRunOf(
    {
      'ns/namesrv.conf': 'kvConfigPath=/data/kv.json\n',
      'ns/controller.conf': raft + store,
      'broker-0.conf': `${broker}brokerIP1=mq0\n`,
      'broker-1.conf': `${broker}brokerIP1=mq1\n`,
      ...files,
    },
    { from: '5.3.3', to: '5.3.3', plan: 'controllers-into-nameservers' },
  );
  return { printed, read: (name: string) => String(written.get(name)) };
}

function composeFile(namesrvVolume: string): string {
  const service = (name: string, volume: string) => `
  ${name}:
    image: apache/rocketmq:5.3.3
    network_mode: host
    command: sh mq${name} -c /etc/${name}.conf
    volumes: ['./${name}.conf:/etc/${name}.conf', '${volume}']`;
  return `services:${service('namesrv', namesrvVolume)}${service('controller', '/srv/ctl:/data/ctl')}\n`;
}

test('a controller moves into its NameServer with its settings and its address', async () => {
  const { printed, read } = await moveController({
    'ns/namesrv.conf': 'controllerDLegerGroup=stale\n',
    'ns/controller.conf': `${raft}${store}listenPort=9878\n`,
  });
  const linesOf = (text: string) => text.trim().split('\n').sort();
  assert.deepEqual(linesOf(read('new-conf/ns/namesrv.conf')), linesOf(`${raft}${store}enableControllerInNamesrv=true`));
  assert.doesNotMatch(printed, /Do not begin yet/);
  assert.match(read('window.md'), /^\+controllerDLegerPeers=n0-ns:9878$/m);
  assert.match(read('rollback.md'), /^-controllerDLegerPeers=n0-ns:9878$/m);
  assert.match(read('window.md'), /getControllerMetaData -a ns:9878/);
  assert.doesNotMatch(read('window.md'), /127\.0\.0\.1/);
});

test('a store that depends on the process is a danger when its controller moves', async () => {
  for (const line of ['', 'controllerStorePath=ctl\n'])
    assert.match((await moveController({ 'ns/controller.conf': raft + line })).printed, lostData);
});

test('a container that embeds a controller needs the volume of that controller', async () => {
  const withVolume = (volume: string) => moveController({ 'ns/docker-compose.yml': composeFile(volume) });
  assert.match((await withVolume('/srv/ns:/data/ns')).printed, lostData);
  assert.match((await withVolume('/srv/ns:/data/ctl')).printed, lostData);
  assert.doesNotMatch((await withVolume('/srv/ctl:/data/ctl')).printed, lostData);
});
