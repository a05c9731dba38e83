import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dryRunOf } from '../../testing/dry-run.fixture.ts';

const broker = (n: number, more: string) =>
  `brokerName=a\nbrokerIP1=10.0.0.${n}\nnamesrvAddr=10.0.0.9:9876\nstorePathRootDir=/s\n${more}`;
const mode = 'enableControllerMode=true\ncontrollerAddr=10.0.0.9:9878\nallAckInSyncStateSet=true\n';
const elected = (more = '') => ({
  'controller.conf': 'controllerDLegerPeers=n0-10.0.0.9:9878\ncontrollerDLegerSelfId=n0\ncontrollerStorePath=/c\n',
  ...Object.fromEntries([1, 2, 3].map((n) => [`broker-${n}.conf`, broker(n, mode + more)])),
});
const fixed = {
  'm.conf': broker(1, 'brokerRole=SYNC_MASTER\n'),
  's.conf': broker(2, 'brokerId=1\nbrokerRole=SLAVE\n'),
};
const proxy = { 'rmq-proxy.json': '{"rocketMQClusterName": "DefaultCluster", "namesrvAddr": "10.0.0.9:9876"}' };

const runbookOf = async (...input: Parameters<typeof dryRunOf>) =>
  String((await dryRunOf(...input)).written.get('runbook.md'));
const restart = (release: string) => ({ from: release, to: release, plan: 'rolling-restart' });

test('a restart must not begin if its own failover triggers an issue that another release fixes', async () => {
  assert.match(
    await runbookOf({ ...elected(), ...proxy }, restart('5.3.3')),
    /Do not begin yet: Step 7 replaces a master on 5\.3\.3\. .*message type/,
  );
  assert.match(await runbookOf(elected(), restart('5.5.0')), /Do not begin yet: Step 7 .*consumer offsets/);
});

test('an issue that the files cannot show, or that no release fixes, is an open decision', async () => {
  assert.match(await runbookOf(elected(), restart('5.3.3')), /^- Step 7 .*Do not begin if a topic has a message type/m);
  assert.match(await runbookOf(elected('enableLmq=true\n'), restart('5.5.1')), /^- Step 7 .*light message queues/m);
});

test('an upgrade to the fix warns only that its rollback elects a replica without it', async () => {
  const runbook = await runbookOf({ ...elected(), ...proxy }, { from: '5.3.3', to: '5.3.4', plan: 'elected-roles' });
  const [steps, rollback] = runbook.split('\n## Rollback');
  assert.doesNotMatch(steps!, /replaces a master/);
  assert.match(rollback!, /the rollback replaces a master on 5\.3\.3\. .*message type/);
});

test('unaffected releases and fixed roles get no such warning', async () => {
  assert.doesNotMatch(await runbookOf({ ...elected(), ...proxy }, restart('5.3.4')), /replaces a master/);
  assert.doesNotMatch(await runbookOf(fixed, { from: '5.3.2', to: '5.3.3', plan: 'fixed-roles' }), /replaces a master/);
});
