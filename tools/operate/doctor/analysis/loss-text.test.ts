import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { hostLossesOf } from '../../../model/deployment/host-losses.ts';
import { broker, controller, type Keys } from '../testing/cluster.fixture.ts';
import { hostLossEffectsText } from './loss-text.ts';

const brokers = (numbers: number[], keys: Keys = {}) => numbers.map((i) => broker(i, keys));
const lossOf = (host: string, files: ConfFile[]) =>
  hostLossEffectsText(hostLossesOf(new Deployment(files, [])).find(({ domain }) => domain.name === host)!.effects);

test('no failover is promised if the files do not show the controllers', () => {
  for (const keys of [{ controllerAddr: '10.0.1.1:9878' }, { fetchControllerAddrByDnsLookup: true }] as Keys[])
    assert.match(lossOf('10.0.1.1', brokers([0, 1], keys)), /only if a majority of its controllers remains/);
});

test('only its own controllers can elect a master for a group, with or without their files', () => {
  const groups = [
    ...brokers([0, 1], { controllerAddr: '10.0.1.1:9878;10.0.1.2:9878' }),
    ...brokers([2, 3], { brokerName: 'broker-b' }),
  ];
  const controllers = [controller(0, { controllerDLegerPeers: 'n0-10.0.1.1:9878;n1-10.0.1.2:9878' }), controller(1)];
  for (const files of [groups, [...groups, ...controllers]]) {
    assert.match(lossOf('10.0.1.1', files), /broker-a cannot fail over/);
    assert.match(lossOf('10.0.1.3', files), /broker-b can pause, and resume/);
  }
});

test('a group that needs two copies is not promised that its writes resume', () => {
  assert.match(lossOf('10.0.1.1', brokers([0, 1, 2], { minInSyncReplicas: 2 })), /can stall/);
  assert.match(lossOf('10.0.1.1', brokers([0, 1, 2])), /can pause, and resume/);
});
