import { javaCrc32 } from '../base/bytes.ts';
import { encodeKvTable } from '../remoting/bodies/kv-table.ts';
import { dataVersionFields, readDataVersion } from '../remoting/bodies/data-version.ts';
import { parseFields, parseRequiredBody } from '../remoting/bodies/fields.ts';
import { RequestCode, ResponseCode } from '../remoting/codes.ts';
import { addWritePermOfBroker } from '../remoting/commands/namesrv/add-write-perm-of-broker.ts';
import { queryDataVersion } from '../remoting/commands/namesrv/query-data-version.ts';
import {
  decodeRegisterBroker,
  noDataVersion,
  registerBroker as registerBrokerCommand,
  type RegisterBrokerBody,
} from '../remoting/commands/namesrv/register-broker.ts';
import { decodeCompressedRegisterBroker } from '../remoting/commands/namesrv/register-broker-compressed.ts';
import { unregisterBroker } from '../remoting/commands/namesrv/unregister-broker.ts';
import { wipeWritePermOfBroker } from '../remoting/commands/namesrv/wipe-write-perm-of-broker.ts';
import { decodeHeader, encodeHeader, required } from '../remoting/header.ts';
import { writeFastjson } from '../base/fastjson-writer.ts';
import type { Connection, RemotingCommand, RemotingServer, ResponseInit } from '../remoting/types.ts';
import { orderTopicConfigNamespace } from './kv-config.ts';
import type { NamesrvContext } from './namesrv.ts';
import { isDataVersionChanged, registerBroker } from './registration.ts';
import { liveKey, refreshBrokerHeartbeat } from './route-table.ts';
import { changeWritePermission } from './topics.ts';

/**
 * Registers the handlers for broker registration and write permission: codes 103, 104, 205, 322, 327, and 904 in
 * release 5.
 */
export function handleBrokerRequests(server: RemotingServer, namesrv: NamesrvContext): void {
  server.handle(registerBrokerCommand.code, (request, connection) => register(namesrv, request, connection));
  server.handle(unregisterBroker.code, (request) => unregister(namesrv, request));
  server.handle(queryDataVersion.code, (request) => queryVersion(namesrv, request));
  server.handle(wipeWritePermOfBroker.code, ({ extFields }) => {
    const { brokerName } = decodeHeader(wipeWritePermOfBroker.request, extFields);
    const wipeTopicCount = changeWritePermission(namesrv.table, brokerName ?? '', false);
    return { code: ResponseCode.SUCCESS, extFields: encodeHeader(wipeWritePermOfBroker.response, { wipeTopicCount }) };
  });
  server.handle(addWritePermOfBroker.code, ({ extFields }) => {
    const { brokerName } = decodeHeader(addWritePermOfBroker.request, extFields);
    const addTopicCount = changeWritePermission(namesrv.table, brokerName ?? '', true);
    return { code: ResponseCode.SUCCESS, extFields: encodeHeader(addWritePermOfBroker.response, { addTopicCount }) };
  });
  if (namesrv.release === 'old') return;
  server.handle(RequestCode.BROKER_HEARTBEAT, ({ extFields }) => {
    const clusterName = required(extFields?.clusterName ?? null, 'clusterName');
    const brokerAddr = required(extFields?.brokerAddr ?? null, 'brokerAddr');
    refreshBrokerHeartbeat(namesrv.table, clusterName, brokerAddr, namesrv.clock.nowMs());
    return { code: ResponseCode.SUCCESS };
  });
}

function register(namesrv: NamesrvContext, request: RemotingCommand, connection: Connection): ResponseInit {
  const header = decodeHeader(registerBrokerCommand.request, request.extFields);
  const crc = header.bodyCrc32 ?? 0;
  if (crc !== 0 && crc !== javaCrc32(request.body ?? Buffer.alloc(0))) {
    return refused('crc32 not match');
  }
  const { clusterName, brokerName, brokerAddr } = header;
  const brokerId = required(header.brokerId, 'brokerId');
  const body = decodeRegistrationBody(namesrv, request, header.compressed ?? false);
  // Accept a registration that lacks a name or address, but do not store it. Apache RocketMQ stores it under a null
  // name, where no lookup finds it.
  if (clusterName === null || brokerName === null || brokerAddr === null) {
    return { code: ResponseCode.SUCCESS, extFields: {} };
  }
  const { current } = namesrv.config;
  const registered = registerBroker(
    namesrv.table,
    {
      clusterName,
      brokerName,
      brokerAddr,
      brokerId,
      haServerAddr: header.haServerAddr,
      zoneName: header.__ZONE_NAME,
      enableActingMaster: header.enableActingMaster,
      heartbeatTimeoutMillis: header.heartbeatTimeoutMillis,
      body,
      connectionId: connection.id,
    },
    namesrv.clock.nowMs(),
    current.deleteTopicWithBrokerRegistration,
  );
  if (registered === null) return refused('register broker failed');
  if (registered.minBrokerIdChange !== null) namesrv.notifyMinBrokerIdChange(registered.minBrokerIdChange);
  const order = current.returnOrderTopicConfigToBroker ? namesrv.kv.namespace(orderTopicConfigNamespace) : null;
  return {
    code: ResponseCode.SUCCESS,
    extFields: encodeHeader(registerBrokerCommand.response, registered),
    body: order === null ? null : encodeKvTable(order),
  };
}

function refused(remark: string): ResponseInit {
  return { code: ResponseCode.SYSTEM_ERROR, remark, extFields: {} };
}

function decodeRegistrationBody(
  { release, clock }: NamesrvContext,
  { body, version }: RemotingCommand,
  compressed: boolean,
): RegisterBrokerBody {
  const registered =
    compressed && body !== null
      ? decodeCompressedRegisterBroker(body, version, release)
      : decodeRegisterBroker(body, version, release);
  if (body === null || registered.dataVersion !== noDataVersion) return registered;
  // A body without a data version gets the current time as its version timestamp.
  return { ...registered, dataVersion: { ...noDataVersion, timestamp: clock.nowMs() } };
}

function unregister(namesrv: NamesrvContext, request: RemotingCommand): ResponseInit {
  const header = decodeHeader(unregisterBroker.request, request.extFields);
  const { clusterName, brokerName, brokerAddr, brokerId } = header;
  // No broker is registered with missing fields, so such a request succeeds without effect.
  const hasMissingFields = clusterName === null || brokerName === null || brokerAddr === null || brokerId === null;
  const accepted = hasMissingFields || namesrv.leave([{ clusterName, brokerName, brokerAddr, brokerId }]);
  return { code: accepted ? ResponseCode.SUCCESS : ResponseCode.SYSTEM_ERROR };
}

/**
 * Handles QUERY_DATA_VERSION (322). Release 5 also treats the request as a heartbeat. Release 4.9 treats it as a
 * heartbeat only if the broker's data version is unchanged.
 */
function queryVersion({ table, release, clock }: NamesrvContext, request: RemotingCommand): ResponseInit {
  const header = decodeHeader(queryDataVersion.request, request.extFields);
  // Release 4.9 identifies brokers by address only.
  const clusterName = release === 'old' ? (header.clusterName ?? '') : required(header.clusterName, 'clusterName');
  const brokerAddr = required(header.brokerAddr, 'brokerAddr');
  const fieldsOfBody = release === 'old' ? parseRequiredBody : parseFields;
  const asked = readDataVersion(fieldsOfBody(request.body, 'DataVersion'), release) ?? noDataVersion;
  const changed = isDataVersionChanged(table, clusterName, brokerAddr, asked);
  if (release === 'new' || !changed) refreshBrokerHeartbeat(table, clusterName, brokerAddr, clock.nowMs());
  const known = table.brokerLiveTable.get(liveKey(table, clusterName, brokerAddr))?.dataVersion;
  return {
    code: ResponseCode.SUCCESS,
    extFields: encodeHeader(queryDataVersion.response, { changed }),
    body: known === undefined ? null : Buffer.from(writeFastjson(dataVersionFields(known, release))),
  };
}
