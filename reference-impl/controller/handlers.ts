import { decodeSyncStateSet } from '../remoting/bodies/sync-state-set.ts';
import { readStringList } from '../remoting/bodies/fields.ts';
import { ResponseCode } from '../remoting/codes.ts';
import { brokerHeartbeat } from '../remoting/commands/controller/broker-heartbeat.ts';
import { cleanBrokerData } from '../remoting/commands/controller/clean-broker-data.ts';
import { controllerAlterSyncStateSet } from '../remoting/commands/controller/controller-alter-sync-state-set.ts';
import { controllerApplyBrokerId } from '../remoting/commands/controller/controller-apply-broker-id.ts';
import { controllerElectMaster } from '../remoting/commands/controller/controller-elect-master.ts';
import { controllerGetMetadataInfo } from '../remoting/commands/controller/controller-get-metadata-info.ts';
import { controllerGetNextBrokerId } from '../remoting/commands/controller/controller-get-next-broker-id.ts';
import { controllerGetReplicaInfo } from '../remoting/commands/controller/controller-get-replica-info.ts';
import { controllerGetSyncStateData } from '../remoting/commands/controller/controller-get-sync-state-data.ts';
import { controllerRegisterBroker } from '../remoting/commands/controller/controller-register-broker.ts';
import { getControllerConfig } from '../remoting/commands/controller/get-controller-config.ts';
import { updateControllerConfig } from '../remoting/commands/controller/update-controller-config.ts';
import { parseFastjson } from '../base/fastjson.ts';
import { decodeHeader, encodeHeader, type DecodedHeader } from '../remoting/header.ts';
import type { Connection, RemotingServer, ResponseInit } from '../remoting/types.ts';
import type { ControllerConfig, ControllerMembers } from '../config/controller.ts';
import type { LiveConfig } from '../config/live.ts';
import type { RaftStatus } from '../raft/node.ts';
import { handleGetControllerConfig, handleUpdateControllerConfig } from './config-requests.ts';
import type { DecisionFunction, DecisionQueue } from './decision-queue.ts';
import type { Elections } from './elections.ts';
import { alterSyncStateSet } from './requests/alter-sync-state-set.ts';
import { applyBrokerId, getNextBrokerId, registerBroker } from './requests/broker-ids.ts';
import { decideBrokerCleanup } from './requests/clean-broker-data.ts';
import { getReplicaInfo, getSyncStateData } from './requests/reads.ts';

export interface ControllerHandlerOptions {
  readonly queue: DecisionQueue;
  readonly elections: Elections;
  readonly config: LiveConfig<ControllerConfig>;
  readonly members: ControllerMembers;
  readonly status: () => RaftStatus;
}

export function handleControllerRequests(
  server: Pick<RemotingServer, 'handle'>,
  options: ControllerHandlerOptions,
): void {
  const { queue, elections, config } = options;
  const answer = (decide: DecisionFunction) => queue.submit(decide);

  server.handle(brokerHeartbeat.code, ({ extFields }, connection) =>
    heartbeat(elections, decodeHeader(brokerHeartbeat.request, extFields), connection),
  );
  server.handle(controllerAlterSyncStateSet.code, ({ extFields, body }) => {
    const request = decodeHeader(controllerAlterSyncStateSet.request, extFields);
    return answer((context) => alterSyncStateSet(context, request, decodeSyncStateSet(body)));
  });
  server.handle(controllerElectMaster.code, ({ extFields }) =>
    elections.elect(decodeHeader(controllerElectMaster.request, extFields)),
  );
  server.handle(controllerRegisterBroker.code, ({ extFields }) => {
    const request = decodeHeader(controllerRegisterBroker.request, extFields);
    return answer((context) => registerBroker(context, request));
  });
  server.handle(controllerGetReplicaInfo.code, ({ extFields }) => {
    const request = decodeHeader(controllerGetReplicaInfo.request, extFields);
    return answer((context) => getReplicaInfo(context, request));
  });
  server.handle(controllerGetSyncStateData.code, ({ body }) => {
    const names = body === null ? [] : readStringList(parseFastjson(body.toString()), 'broker names');
    return answer((context) => getSyncStateData(context, names));
  });
  server.handle(cleanBrokerData.code, ({ extFields }) => {
    const request = decodeHeader(cleanBrokerData.request, extFields);
    return answer((context) => decideBrokerCleanup(context, request));
  });
  server.handle(controllerGetNextBrokerId.code, ({ extFields }) => {
    const request = decodeHeader(controllerGetNextBrokerId.request, extFields);
    return answer((context) => getNextBrokerId(context, request));
  });
  server.handle(controllerApplyBrokerId.code, ({ extFields }) => {
    const request = decodeHeader(controllerApplyBrokerId.request, extFields);
    return answer((context) => applyBrokerId(context, request));
  });
  server.handle(controllerGetMetadataInfo.code, () => metadata(options));
  server.handle(updateControllerConfig.code, ({ body }) => handleUpdateControllerConfig(config, body));
  server.handle(getControllerConfig.code, () => handleGetControllerConfig(config));
}

const defaultTimeoutMs = 10000;
const lowestPriority = 2147483647;

const heartbeatAccepted: ResponseInit = { code: ResponseCode.SUCCESS, remark: 'Heart beat success' };

function heartbeat(
  elections: Elections,
  header: DecodedHeader<typeof brokerHeartbeat.request>,
  connection: Connection,
): ResponseInit {
  if (header.brokerId === null) {
    return { code: ResponseCode.CONTROLLER_INVALID_REQUEST, remark: 'Heart beat with empty brokerId' };
  }
  const { clusterName, brokerName, brokerAddr, brokerId } = header;
  // Acknowledge an incomplete heartbeat without recording it. Apache RocketMQ also accepts such a heartbeat, but never
  // matches it to a broker.
  if (clusterName === null || brokerName === null || brokerAddr === null) return heartbeatAccepted;
  const kept = elections.recordHeartbeat(
    {
      clusterName,
      brokerName,
      brokerAddress: brokerAddr,
      brokerId,
      timeoutMs: header.heartbeatTimeoutMills ?? defaultTimeoutMs,
      epoch: header.epoch ?? -1,
      maxOffset: header.maxOffset ?? -1,
      confirmOffset: header.confirmOffset ?? -1,
      electionPriority: header.electionPriority ?? lowestPriority,
      asyncLearner: header.asyncLearner ?? false,
    },
    connection,
  );
  return kept ? heartbeatAccepted : { code: ResponseCode.SYSTEM_BUSY, remark: 'too many brokers send heartbeats' };
}

/** Handles CONTROLLER_GET_METADATA_INFO (1005). Any member responds, from its local state. */
function metadata({ members, config, status }: ControllerHandlerOptions): ResponseInit {
  const { leaderId, role } = status();
  const extFields = encodeHeader(controllerGetMetadataInfo.response, {
    group: config.current.controllerDLegerGroup,
    controllerLeaderId: leaderId,
    controllerLeaderAddress: leaderId === null ? null : members.peers.get(leaderId),
    isLeader: role === 'LEADER',
    peers: [...members.peers].map(([id, address]) => `${id}:${address};`).join(''),
  });
  return { code: ResponseCode.SUCCESS, extFields };
}
