import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sampleServers } from '../testing/samples.fixture.ts';
import { casesFolder, commandsAmong, editsAmong, runbookFor } from '../testing/cases.fixture.ts';

const servers = sampleServers(['operator'], { base: casesFolder });

test('operator-managed pods are named after their resource, and their NameServers are found automatically', () => {
  assert.deepEqual(
    servers.map(({ name, address }) => [name, address]),
    [
      ['name-service-0', 'name-service-0:9876'],
      ['name-service-1', 'name-service-1:9876'],
      ...['0-0', '0-1', '1-0', '1-1'].map((pod) => [`orders-${pod}`, `orders-${pod}:10911`]),
    ],
  );
});

test('each operator-managed broker is upgraded by changing the size, image and NAMESRV_ADDR of its StatefulSet', async () => {
  const images = { 'apacherocketmq/rocketmq-broker:4.9.7-alpine-operator-0.4.0': 'example.com/broker:5.3.3' };
  const { partsOf, runbook } = await runbookFor({ paths: ['operator'], images });
  assert.deepEqual(commandsAmong(partsOf('stop', 'orders-1-1')), [
    'kubectl -n mq scale statefulset/orders-1-replica-1 --replicas=0',
    'kubectl -n mq exec orders-1-replica-1-0 -c broker -- sh mqshutdown broker',
    'kubectl -n mq wait --for=delete --timeout=10m pod orders-1-replica-1-0',
  ]);
  const lookup = (i: number) => `host${i}=$(kubectl -n mq get pod name-service-${i} -o 'jsonpath={.status.podIP}')`;
  assert.deepEqual(commandsAmong(partsOf('upgrade', 'orders-1-1')), [
    'kubectl -n mq set image statefulset/orders-1-replica-1 broker=example.com/broker:5.3.3',
    `${lookup(0)} && ${lookup(1)} && kubectl -n mq set env statefulset/orders-1-replica-1 'NAMESRV_ADDR='"\${host0:?}"':9876;'"\${host1:?}"':9876'`,
  ]);
  assert.match(runbook.decisions.join('\n'), /^Which addresses do the pods/m);
});

test('the preparation keeps the operator and Kubernetes from restarting several pods at once', async () => {
  const { preparation } = await runbookFor({ paths: ['operator'] });
  assert.deepEqual(editsAmong(preparation), ['operator/cluster.yaml:36 allowRestart: false']);
  assert.ok(
    commandsAmong(preparation).includes(
      `kubectl -n mq patch statefulset name-service -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'`,
    ),
  );
});

test('operator-managed controllers are pods of one StatefulSet, each with its own address', async () => {
  const { files, partsOf } = await runbookFor({
    paths: ['operator-controllers'],
    plan: 'elected-roles',
    from: '5.1.4',
  });
  assert.deepEqual(
    files.members.flatMap(({ role, labels }) => (role === 'controller' ? [labels.address] : [])),
    [0, 1, 2].map((i) => `controller-${i}.controller-svc-headless:9878`),
  );
  assert.deepEqual(commandsAmong(partsOf('stop', 'controller-1')), [
    'kubectl -n mq label --overwrite pod controller-1 switchlab-old-pod=controller-1',
    'kubectl -n mq delete pod controller-1 --wait=false',
    'kubectl -n mq exec controller-1 -c controller -- sh mqshutdown controller',
    'kubectl -n mq wait --for=delete --timeout=10m pod -l switchlab-old-pod=controller-1',
  ]);
});
