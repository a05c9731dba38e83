import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dryRunOf } from '../../testing/dry-run.fixture.ts';

const master = 'brokerName=a\nbrokerIP1=mq0\nbrokerRole=ASYNC_MASTER\nnamesrvAddr=ns:9876\n';
const releases = { from: '4.9.7', to: '5.5.1' };

/** The lines that the runbook tells the operator to change, and those that it tells to keep. */
async function placesIn(files: Readonly<Record<string, string>>) {
  const { printed } = await dryRunOf(files, releases);
  const placesAfter = (start: string) =>
    new RegExp(`^- ${start}.*`, 'm').exec(printed)?.[0].match(/[\w.]+\.(conf|yaml|properties):\d+/g) ?? [];
  return { change: placesAfter('These lines name 4.9.7'), keep: placesAfter('These lines keep data.*Do not change') };
}

for (const key of [
  'storePathRootDir',
  'storePathCommitLog',
  'storePathDLedgerCommitLog',
  'storePathEpochFile',
  'storePathBrokerIdentity',
  'storePathConsumeQueue',
  'readOnlyCommitLogStorePaths',
  'tieredStoreFilePath',
  'authConfigPath',
])
  test(`${key} in the folder of the old release is to be kept, and a certificate there is to be changed`, async () => {
    const text = `${master}${key}=/opt/rocketmq-4.9.7/data\ntlsCertPath=/opt/rocketmq-4.9.7/conf/server.pem\n`;
    assert.deepEqual(await placesIn({ 'm.conf': text }), { change: ['m.conf:6'], keep: ['m.conf:5'] });
  });

test("a NameServer's table in the folder of the old release is to be kept", async () => {
  const files = { 'm.conf': master, 'namesrv.properties': 'kvConfigPath=/opt/rocketmq-4.9.7/kvConfig.json\n' };
  assert.deepEqual(await placesIn(files), { change: [], keep: ['namesrv.properties:1'] });
});

for (const [what, home, volume, line] of [
  ['the source of its volume', '/home/rocketmq', '/opt/rocketmq-4.9.7/store:/home/rocketmq/store', 9],
  ['a relative source of its volume', '/home/rocketmq', './data-4.9.7:/home/rocketmq/store', 9],
  ['its home folder', '/data/4.9.7', '/srv/mq:/data', 6],
] as const)
  test(`a container keeps its store if ${what} names the old release`, async () => {
    const compose = `services:
  ns: { image: "apache/rocketmq:4.9.7", command: sh mqnamesrv }
  mq0:
    image: apache/rocketmq:4.9.7
    command: sh mqbroker -c /etc/mq.conf
    environment: { JAVA_OPT_EXT: -Duser.home=${home} }
    volumes:
      - ./m.conf:/etc/mq.conf
      - ${volume}
`;
    const places = await placesIn({ 'm.conf': master, 'compose.yaml': compose });
    assert.deepEqual(places, { change: [], keep: [`compose.yaml:${line}`] });
  });

test('a pod keeps a hostPath volume that names the old release', async () => {
  const manifest = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: mq0 }
spec:
  serviceName: mq0
  template:
    spec:
      containers:
        - name: broker
          image: apache/rocketmq:4.9.7
          command: [sh, mqbroker, -c, /conf/m.conf]
          volumeMounts: [{ name: conf, mountPath: /conf }, { name: data, mountPath: /home/rocketmq/store }]
      volumes:
        - { name: conf, configMap: { name: conf } }
        - name: data
          hostPath:
            path: /opt/rocketmq-4.9.7/store
`;
  assert.deepEqual(await placesIn({ 'm.conf': master, 'mq.yaml': manifest }), { change: [], keep: ['mq.yaml:17'] });
});
