import assert from 'node:assert/strict';
import { test } from 'node:test';
import { controllerConfig } from '../config/controller.ts';
import { controllerKeys } from '../config/keys/controller.ts';
import { createLiveConfig } from '../config/live.ts';
import { silentLog } from '../base/log.ts';
import { encodeSyncStateSet } from '../remoting/bodies/sync-state-set.ts';
import { ResponseCode } from '../remoting/codes.ts';
import { controllerAlterSyncStateSet } from '../remoting/commands/controller/controller-alter-sync-state-set.ts';
import { controllerRegisterBroker } from '../remoting/commands/controller/controller-register-broker.ts';
import { encodeHeader } from '../remoting/header.ts';
import type { Connection, RemotingCommand, RequestHandler, ResponseInit } from '../remoting/types.ts';
import { handleControllerRequests, type ControllerHandlerOptions } from './handlers.ts';
import type { DecisionFunction } from './decision-queue.ts';
import { ReplicasInfo } from './state/replicas.ts';

/**
 * Creates controller handlers that apply decisions immediately. In group `b`, broker 1 is master and broker 2 is alive.
 */
function controller() {
  const replicas = new ReplicasInfo();
  for (const newBrokerId of [1, 2]) {
    const broker = { brokerName: 'b', clusterName: 'C', brokerAddress: `h:${newBrokerId}`, registerCheckCode: 'x' };
    replicas.apply({ eventType: 'APPLY_BROKER_ID_EVENT', newBrokerId, ...broker });
  }
  replicas.apply({
    eventType: 'ELECT_MASTER_EVENT',
    brokerName: 'b',
    newMasterBrokerId: 1,
    newMasterElected: true,
  });
  const submit = (decide: DecisionFunction): Promise<ResponseInit> => {
    const context = { replicas, living: () => ({}), enableElectUncleanMaster: false };
    const { response, events } = decide(context as unknown as Parameters<DecisionFunction>[0]);
    for (const event of events) replicas.apply(event);
    return Promise.resolve(response);
  };
  const handlers = new Map<number, RequestHandler>();
  const config = createLiveConfig(controllerKeys, 'new', controllerConfig(), '', silentLog);
  const options = { queue: { submit }, config } as unknown as ControllerHandlerOptions;
  handleControllerRequests({ handle: (code, handler) => void handlers.set(code, handler) }, options);
  const send = async (code: number, extFields: object, body: Uint8Array | null, connectionId: number) => {
    const request = { code, extFields, body: body && Buffer.from(body) } as unknown as RemotingCommand;
    return (await handlers.get(code)!(request, { id: connectionId } as unknown as Connection))!;
  };
  return {
    replicas,
    register: (connectionId: number) => {
      const header = { clusterName: 'C', brokerName: 'b', brokerId: 1, brokerAddress: 'h:1' };
      const extFields = encodeHeader(controllerRegisterBroker.request, header);
      return send(controllerRegisterBroker.code, extFields, null, connectionId);
    },
    alter: (connectionId: number, syncStateSetEpoch = 1) => {
      const extFields = encodeHeader(controllerAlterSyncStateSet.request, {
        brokerName: 'b',
        masterBrokerId: 1,
        masterEpoch: 1,
      });
      const body = encodeSyncStateSet({ syncStateSet: [1, 2], syncStateSetEpoch });
      return send(controllerAlterSyncStateSet.code, extFields, body, connectionId);
    },
  };
}

test('a SyncStateSet change sent before the master registered again is rejected, on any connection', async () => {
  for (const connectionId of [4, 12]) {
    const { replicas, register, alter } = controller();
    await register(9);
    assert.equal((await alter(connectionId)).code, ResponseCode.CONTROLLER_FENCED_SYNC_STATE_SET_EPOCH);
    assert.deepEqual(replicas.set('b')?.syncStateSet, [1]);
  }
});

test('a SyncStateSet change is accepted with the epoch that the registration returned', async () => {
  const { register, alter } = controller();
  const { extFields } = await register(9);
  assert.equal((await alter(9, Number(extFields!.syncStateSetEpoch))).code, ResponseCode.SUCCESS);
});

test('a SyncStateSet change is accepted on any connection if the controller has seen no registration', async () => {
  assert.equal((await controller().alter(1)).code, ResponseCode.SUCCESS);
});
