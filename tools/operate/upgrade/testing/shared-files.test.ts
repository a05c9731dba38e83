import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { InstructionPart } from '../../../lab/upgrade/instructions/instruction.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { parseProxyConfig } from '../../../model/deployment/read/proxy-file.ts';
import { runbookSectionsOf } from '../runbook/around-steps.ts';
import { sharedSettingDangers } from '../plan/shared-settings.ts';
import { commandLine, instructionText } from '../runbook/instruction-text.ts';
import { commandsAmong, runbookForFiles } from './cases.fixture.ts';
import { controllerModeFiles, kubernetesFiles } from './containers.fixture.ts';
import { serversIn } from './planned.fixture.ts';

const oneSet = {
  'mq.yaml': controllerModeFiles()['mq.yaml']!.replace('replicas: 2', 'replicas: 3').replace('5.1.0', '5.3.3'),
};
const upgrade = { plan: 'elected-roles', from: '5.3.3', to: '5.5.0' };

const actionsIn = (parts: readonly InstructionPart[]) =>
  parts.flatMap((part) => {
    if (part.kind === 'settings') return part.changes.map(({ key, to }) => `${key}=${to}`);
    return part.kind === 'command' ? [commandLine(part).split(' ').slice(0, 2).join(' ')] : [];
  });

const restart = ['kubectl apply', 'kubectl label', 'kubectl delete', 'kubectl exec', 'kubectl wait'];

test('new settings are applied before a pod is deleted and recreated', async () => {
  const { partsOf, rollbackOf } = await runbookForFiles(oneSet, upgrade);
  for (const pod of ['broker-a-0', 'broker-a-1', 'broker-a-2']) {
    assert.deepEqual(actionsIn(partsOf('stop', pod)), ['minInSyncReplicas=2', ...restart]);
    assert.deepEqual(actionsIn([...partsOf('set', pod), ...rollbackOf('set', pod)]), []);
    assert.match(JSON.stringify(rollbackOf('stop', pod)), /roll back step \d+ first/);
    assert.match(
      JSON.stringify(partsOf('stop', pod)),
      /also applies to broker-a-\d, broker-a-\d, from their next start/,
    );
  }
});

test('a shared setting stays until the last server that needs it is rolled back', async () => {
  const { rollbackOf } = await runbookForFiles(oneSet, upgrade);
  assert.deepEqual(
    ['broker-a-0', 'broker-a-2', 'broker-a-1'].map((pod) => actionsIn(rollbackOf('start', pod))),
    [restart, restart, ['minInSyncReplicas=null', ...restart]],
  );
});

test('the wait for a recreated pod cannot accept the terminating one', async () => {
  const { partsOf } = await runbookForFiles(oneSet, upgrade);
  const commands = commandsAmong([...partsOf('stop', 'broker-a-1'), ...partsOf('start', 'broker-a-1')]);
  assert.deepEqual(
    commands.filter((line) => /^kubectl (label|wait) /.test(line)),
    [
      'kubectl label --overwrite pod broker-a-1 switchlab-old-pod=broker-a-1',
      'kubectl wait --for=delete --timeout=10m pod -l switchlab-old-pod=broker-a-1',
      'kubectl wait --for=condition=Ready --timeout=10m pod/broker-a-1',
    ],
  );
});

test('a ConfigMap edit is applied even if no restart follows', async () => {
  const files = { 'mq.yaml': kubernetesFiles['mq.yaml']!.replaceAll('slaveReadEnable=', 'aclEnable=') };
  const { script } = (await runbookForFiles(files, { plan: 'fixed-roles-to-users' })).files;
  const actions = actionsIn(script.at(-1)!.hand.flatMap(({ parts }) => parts));
  assert.deepEqual(actions.slice(-2), ['migrateAuthFromV1Enabled=null', 'kubectl apply']);
});

test('different values for servers that share one configuration are reported as a danger', async () => {
  const { files } = await runbookForFiles(oneSet, upgrade);
  assert.deepEqual(sharedSettingDangers(files), []);
  const script = files.script.map((step) =>
    step.action.verb === 'set' ? { ...step, effects: { setKeys: { brokerIP1: '{name}' } } } : step,
  );
  assert.match(
    sharedSettingDangers({ ...files, script }).join(),
    /^Do not begin yet: broker-a-0, .* different values of brokerIP1\./,
  );
});

const brokerConf = (id: string) =>
  `brokerName=a\nbrokerId=${id}\nbrokerRole=${id === '0' ? 'ASYNC_MASTER' : 'SLAVE'}\nnamesrvAddr=10.0.0.9:9876\n`;

test('servers generated from a template are named after their hosts, and steps edit the generated files', async () => {
  const { partsOf, runbook } = await runbookForFiles({
    hosts: '[brokers]\nmq1 id=0 role=ASYNC_MASTER\nmq2 id=1 role=SLAVE\n',
    'broker.conf.j2': brokerConf('{{ id }}').replace('SLAVE', '{{ role }}'),
  });
  assert.match(
    instructionText({ host: null, parts: partsOf('set', 'broker-mq2') }),
    /the file generated from the template/,
  );
  assert.match(runbook.decisions.join('\n'), /Do not run the playbook until/);
});

test('servers whose configurations one script writes are named after those configurations', async () => {
  const start = (id: string) =>
    `cat > /etc/b${id}.conf <<EOF\n${brokerConf(id)}listenPort=${id}0911\nEOF\nsh /opt/mq/bin/mqbroker -c /etc/b${id}.conf &\n`;
  const servers = await serversIn({ 'start.sh': start('1') + start('2') });
  assert.deepEqual(
    servers.flatMap(({ role, name }) => (role === 'broker' ? [name] : [])),
    ['b1', 'b2'],
  );
});

const withProxy = {
  'conf/broker.conf': `${brokerConf('0')}brokerIP1=10.0.0.1\n`,
  'conf/rmq-proxy.json': '{ "enableACL": true }\n',
  'start.sh': 'sh /opt/rocketmq-5.1.4/bin/mqbroker -c /opt/rocketmq-5.1.4/conf/broker.conf --enable-proxy &\n',
};

test("the user's conf files replace those that the new release ships", async () => {
  const { preparation } = await runbookForFiles(withProxy, { from: '5.1.4', to: '5.3.2' });
  assert.deepEqual(
    commandsAmong(preparation).filter((line) => /^(cp -a |diff -rq)/.test(line)),
    [
      'diff -rq /opt/rocketmq-5.1.4/conf /opt/rocketmq-5.3.2/conf',
      'cp -a /opt/rocketmq-5.1.4/conf/. /opt/rocketmq-5.3.2/conf/',
    ],
  );
});

test('nothing is overwritten in a folder from which another server already runs', async () => {
  const files = {
    ...withProxy,
    'namesrv.sh': 'sh /opt/rocketmq-5.3.2/bin/mqnamesrv &\n',
    'conf/broker.conf': withProxy['conf/broker.conf'].replace('10.0.0.9', '10.0.0.1'),
  };
  const { preparation } = await runbookForFiles(files, { from: '5.1.4', to: '5.3.2' });
  assert.deepEqual(
    commandsAmong(preparation).filter(
      (line) => /^(cp -a|rm) .*5\.3\.2\/conf\/$|^rm .*5\.3\.2\/conf/.test(line) && !line.includes('-new'),
    ),
    ['cp -a -n /opt/rocketmq-5.1.4/conf/. /opt/rocketmq-5.3.2/conf/'],
  );
});

test('a proxy inside a broker is reported as a danger if the new release ignores its enableACL', async () => {
  const dangers = async (to: string, json: string) => {
    const { files } = await runbookForFiles(withProxy, { from: '5.1.4', to });
    const facts = { path: 'rmq-proxy.json', role: 'proxy', version: '5.1.4', versionGiven: true, host: null } as const;
    return runbookSectionsOf({
      ...files,
      proxies: [new ConfFile({ ...facts, pairs: parseProxyConfig(json) })],
    }).dangers.join();
  };
  assert.match(await dangers('5.3.3', '{ "enableACL": true }'), /^Do not begin yet: 5\.3\.3 ignores enableACL/);
  assert.equal(await dangers('5.3.2', '{ "enableACL": true }'), '');
  assert.equal(await dangers('5.3.3', '{ "enableACL": true, "authenticationEnabled": true }'), '');
});
