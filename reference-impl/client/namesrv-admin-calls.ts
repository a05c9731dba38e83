import { addWritePermOfBroker } from '../remoting/commands/namesrv/add-write-perm-of-broker.ts';
import { deleteKvConfig } from '../remoting/commands/namesrv/delete-kv-config.ts';
import { deleteTopicInNamesrv } from '../remoting/commands/namesrv/delete-topic-in-namesrv.ts';
import { putKvConfig } from '../remoting/commands/namesrv/put-kv-config.ts';
import { wipeWritePermOfBroker } from '../remoting/commands/namesrv/wipe-write-perm-of-broker.ts';
import { required } from '../remoting/header.ts';
import type { RemotingClient } from '../remoting/types.ts';
import { callCommand } from './call.ts';

/** Admin requests to one specific NameServer. Each throws `RefusedError` if it refuses. */
export interface NamesrvAdminCalls {
  /** Removes write permission from all of a broker group's topics. Returns the number of topics. */
  wipeWritePerm(address: string, brokerName: string): Promise<number>;
  addWritePerm(address: string, brokerName: string): Promise<number>;
  /** Deletes a topic's route for one cluster, or for all if `clusterName` is null. */
  deleteTopicInNamesrv(address: string, topic: string, clusterName: string | null): Promise<void>;
  deleteKvConfig(address: string, namespace: string, key: string): Promise<void>;
  putKvConfig(address: string, namespace: string, key: string, value: string): Promise<void>;
}

export function createNamesrvAdminCalls(remoting: RemotingClient): NamesrvAdminCalls {
  return {
    async wipeWritePerm(address, brokerName) {
      const { header } = await callCommand(remoting, address, wipeWritePermOfBroker, { brokerName });
      return required(header.wipeTopicCount, 'wipeTopicCount');
    },
    async addWritePerm(address, brokerName) {
      const { header } = await callCommand(remoting, address, addWritePermOfBroker, { brokerName });
      return required(header.addTopicCount, 'addTopicCount');
    },
    async deleteTopicInNamesrv(address, topic, clusterName) {
      await callCommand(remoting, address, deleteTopicInNamesrv, { topic, clusterName });
    },
    async deleteKvConfig(address, namespace, key) {
      await callCommand(remoting, address, deleteKvConfig, { namespace, key });
    },
    async putKvConfig(address, namespace, key, value) {
      await callCommand(remoting, address, putKvConfig, { namespace, key, value });
    },
  };
}
