import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stringify } from 'yaml';
import { commandsAmong, runbookFor, runbookForFiles } from './cases.fixture.ts';
import { nightSite } from './night-site.fixture.ts';

const waits = /STILL RUNNING|^systemctl (stop|disable)|^docker.* stop |wait --for=delete|delete pod \S+$/;

for (const site of ['two-hosts-with-accounts', 'units-execstop', 'compose-two-files', 'statefulsets', 'operator'])
  test(`${site}: every stop of the upgrade and the rollback ends with a command that waits for the exit`, async () => {
    const { files } = await runbookFor({ paths: [site], to: '5.3.1' });
    const stops = files.script.flatMap((step) =>
      [step, step.rollback].filter((candidate) => candidate?.action?.verb === 'stop'),
    );
    assert.ok(stops.length >= 4);
    for (const stop of stops) assert.match(commandsAmong(stop!.hand.flatMap(({ parts }) => parts)).at(-1)!, waits);
  });

test('a unit whose KillMode leaves the java process running gets a wait of its own', async () => {
  const site = Object.entries(nightSite()).map(([name, text]) => [
    name,
    text.replace('[Service]', '$&\nKillMode=process'),
  ]);
  const { files } = await runbookForFiles(Object.fromEntries(site), { plan: 'cluster-to-controller-mode' });
  const stop = files.script.find(({ action, members }) => action.verb === 'stop' && members[0]!.role === 'broker')!;
  assert.match(commandsAmong(stop.hand[0]!.parts).join('\n'), /^systemctl stop .*\n.*BrokerStartup.*STILL RUNNING/);
});

test('the pod of a Deployment is awaited by its labels, unless they select another server too', async () => {
  const stopWith = async (slaveLabel: string) => {
    const deployments = ['master', 'slave'].map((name, id) => {
      const conf = `brokerName=a\nbrokerId=${id}\nbrokerRole=${id === 0 ? 'ASYNC_MASTER' : 'SLAVE'}\nnamesrvAddr=10.0.0.9:9876`;
      const container = {
        name,
        image: 'apache/rocketmq:4.9.7',
        command: ['sh', 'mqbroker', '-c', '/etc/mq/broker.conf'],
        volumeMounts: [{ name, mountPath: '/etc/mq' }],
      };
      const template = {
        metadata: { labels: { app: id === 0 ? name : slaveLabel } },
        spec: { containers: [container], volumes: [{ name, configMap: { name } }] },
      };
      return [
        { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { 'broker.conf': conf } },
        { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec: { replicas: 1, template } },
      ];
    });
    const { partsOf } = await runbookForFiles({
      'mq.yaml': deployments
        .flat()
        .map((document) => stringify(document))
        .join('---\n'),
    });
    return JSON.stringify(partsOf('stop', 'slave').at(-1));
  };
  assert.match(await stopWith('slave'), /--for=delete.*"app=slave"/);
  assert.match(await stopWith('master'), /Wait until its process has exited/);
});
