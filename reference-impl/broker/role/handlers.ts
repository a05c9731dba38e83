// Requests about the role (release 5 only):
//   GET_BROKER_HA_STATUS (907)     body HARuntimeInfo {haClientRuntimeInfo{lastReadTimestamp,lastWriteTimestamp,
//     masterAddr?,masterFlushOffset,maxOffset,transferredByteInSecond},haConnectionInfo[{addr,diff,inSync,
//     slaveAckOffset,transferFromWhere,transferredByteInSecond}],inSyncSlaveNums,master,masterCommitLogMaxOffset}
//   GET_BROKER_EPOCH_CACHE (1007)  body {brokerId (role id),brokerName,clusterName,epochList[{endOffset,epoch,
//     startOffset}],maxOffset}; the last endOffset is Long.MAX_VALUE. Outside controller mode: code 1.
//   NOTIFY_BROKER_ROLE_CHANGED (1008), EXCHANGE_BROKER_HA_INFO (906)  see their command files
//   NOTIFY_MIN_BROKER_ID_CHANGE (905), RESET_MASTER_FLUSH_OFFSET (908)  accepted but ignored: these slaves learn
//     their master from NameServers, and replicate from the end of their own log
import { assert } from '../../base/assert.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { exchangeBrokerHaInfo } from '../../remoting/commands/admin/exchange-broker-ha-info.ts';
import { notifyMinBrokerIdChange } from '../../remoting/commands/namesrv/notify-min-broker-id-change.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { decodeHeader, encodeHeader, required } from '../../remoting/header.ts';
import type { ExtFields, RequestHandler, ResponseInit } from '../../remoting/types.ts';
import type { StoreProgress } from '../../store/types.ts';
import type { BrokerRole, ControlledBrokerRole } from './types.ts';

const longMax = 9223372036854775807n;

export interface RoleHandlerSources {
  readonly config: () => Readonly<BrokerConfig>;
  readonly role: BrokerRole | ControlledBrokerRole;
  readonly store: StoreProgress & { readonly maxPhyOffset: number };
  /** The broker's address, as `brokerIP1:listenPort`. */
  readonly address: string;
}

/** Handlers for the role requests, which only release 5 supports. */
export function roleHandlers(view: RoleHandlerSources): Readonly<Record<number, RequestHandler>> {
  const { role, store } = view;
  const initialOffset = store.maxPhyOffset;
  return {
    [RequestCode.GET_BROKER_HA_STATUS]: () =>
      role.ha === null
        ? { code: ResponseCode.SYSTEM_ERROR, remark: 'A broker of a DLedger group has no HA service.' }
        : { code: ResponseCode.SUCCESS, body: Buffer.from(haStatusBody(view)) },
    [RequestCode.GET_BROKER_EPOCH_CACHE]: () =>
      isControlled(role)
        ? { code: ResponseCode.SUCCESS, body: Buffer.from(epochCacheBody(view, role)) }
        : { code: ResponseCode.SYSTEM_ERROR, remark: 'this request only for controllerMode ' },
    [RequestCode.EXCHANGE_BROKER_HA_INFO]: ({ extFields }) => exchangeHaInfo(view, initialOffset, extFields),
    [RequestCode.NOTIFY_MIN_BROKER_ID_CHANGE]: ({ extFields }) => {
      required(decodeHeader(notifyMinBrokerIdChange.request, extFields).minBrokerId, 'minBrokerId');
      return { code: ResponseCode.SUCCESS };
    },
    [RequestCode.RESET_MASTER_FLUSH_OFFSET]: () => ({ code: ResponseCode.SUCCESS }),
    [RequestCode.NOTIFY_BROKER_ROLE_CHANGED]: (request) => {
      if (isControlled(role)) role.roleChanged(request);
      return { code: ResponseCode.SUCCESS };
    },
  };
}

/**
 * Handles EXCHANGE_BROKER_HA_INFO. If the request has a master's HA address, this broker records it. Otherwise, if this
 * broker is the master, it responds with its own HA address.
 */
function exchangeHaInfo(
  { role, address }: RoleHandlerSources,
  initialOffset: number,
  extFields: ExtFields | null,
): ResponseInit {
  const { masterAddress, masterHaAddress } = decodeHeader(exchangeBrokerHaInfo.request, extFields);
  if (masterHaAddress !== null) role.masterFromNamesrv(masterAddress, masterHaAddress);
  if (masterHaAddress !== null || role.brokerId !== 0) return { code: ResponseCode.SUCCESS, extFields: {} };
  const haInfo = { masterAddress: address, masterFlushOffset: initialOffset, masterHaAddress: role.haServerAddress };
  return { code: ResponseCode.SUCCESS, extFields: encodeHeader(exchangeBrokerHaInfo.response, haInfo) };
}

function isControlled(role: BrokerRole | ControlledBrokerRole): role is ControlledBrokerRole {
  return 'roleChanged' in role;
}

/**
 * The GET_BROKER_HA_STATUS body. A slave is in sync if it is in the SyncStateSet, or without a controller if it lags
 * less than `haMaxGapNotInSync`.
 */
export function haStatusBody({ config, role, store }: RoleHandlerSources): string {
  const master = role.name !== 'SLAVE';
  assert(role.ha !== null, 'a broker of a DLedger group has no HA service');
  const { slave } = role.ha;
  const connections = master ? role.replicas.map((replica) => connectionInfo(replica)) : [];
  function connectionInfo({ brokerId, address, ackOffset, ...replica }: BrokerRole['replicas'][number]) {
    const diff = store.maxPhyOffset - ackOffset;
    return {
      addr: address,
      diff,
      inSync: isControlled(role) ? role.ha.syncStateSet.members.has(brokerId) : diff < config().haMaxGapNotInSync,
      slaveAckOffset: ackOffset,
      transferFromWhere: replica.transferFromWhere,
      transferredByteInSecond: replica.transferredByteInSecond,
    };
  }
  return writeFastjson({
    haClientRuntimeInfo: {
      lastReadTimestamp: slave.lastReadTimestamp,
      lastWriteTimestamp: slave.lastWriteTimestamp,
      masterAddr: slave.masterHaAddress,
      masterFlushOffset: 0,
      maxOffset: master ? 0 : store.maxPhyOffset,
      transferredByteInSecond: slave.transferredByteInSecond,
    },
    haConnectionInfo: connections,
    inSyncSlaveNums: connections.filter((connection) => connection.inSync).length,
    master,
    masterCommitLogMaxOffset: master ? store.maxPhyOffset : 0,
  });
}

export function epochCacheBody({ config, store }: RoleHandlerSources, role: ControlledBrokerRole): string {
  const { brokerName, brokerClusterName } = config();
  const epochList = role.ha.epochs.map(({ epoch, startOffset, endOffset }) => ({
    endOffset: endOffset === Infinity ? longMax : endOffset,
    epoch,
    startOffset,
  }));
  const { brokerId } = role;
  return writeFastjson({
    brokerId,
    brokerName,
    clusterName: brokerClusterName,
    epochList,
    maxOffset: store.maxPhyOffset,
  });
}
