import { crc32 } from 'node:zlib';
import type { DataVersion } from '../../remoting/bodies/data-version.ts';
import type { TopicConfig } from '../../remoting/bodies/topic-config.ts';
import {
  encodeRegisterBroker,
  type RegisterBrokerBody,
  registerBroker,
} from '../../remoting/commands/namesrv/register-broker.ts';
import { encodeCompressedRegisterBroker } from '../../remoting/commands/namesrv/register-broker-compressed.ts';
import { encodeHeader } from '../../remoting/header.ts';
import type { RequestInit } from '../../remoting/types.ts';
import { ReadWrite } from '../topics/topic-config.ts';
import type { RegistrationOptions } from './options.ts';

/**
 * Builds the requests that register `topics`, to be sent in order: one, or with `enableSplitRegistration` one per
 * `splitRegistrationSize` topics.
 */
export function registrationRequests(
  options: RegistrationOptions,
  topics: readonly TopicConfig[],
): readonly RequestInit[] {
  const { enableSplitRegistration, splitRegistrationSize } = options.config();
  const size = enableSplitRegistration ? Math.max(1, splitRegistrationSize) : Infinity;
  const parts = Math.max(1, Math.ceil(topics.length / size));
  const { counter, stateVersion, timestamp } = options.topics.version;
  return Array.from({ length: parts }, (_, i) => {
    const part = parts === 1 ? topics : topics.slice(i * size, (i + 1) * size);
    // A NameServer ignores changes under a version it already has, so each part needs its own. The last has the
    // table's.
    return registrationRequest(options, part, { counter: counter + parts - 1 - i, stateVersion, timestamp });
  });
}

function registrationRequest(
  options: RegistrationOptions,
  topics: readonly TopicConfig[],
  dataVersion: DataVersion,
): RequestInit {
  const { release, config, brokerAddress, role, mappings } = options;
  const settings = config();
  const body: RegisterBrokerBody = {
    dataVersion,
    topicConfigTable: new Map(
      topics.map((topic) => [topic.topicName, withBrokerPermission(topic, settings.brokerPermission)]),
    ),
    filterServerList: [],
    topicQueueMappingInfoMap: mappings.infos(topics.map((topic) => topic.topicName)),
  };
  const bytes = settings.compressedRegister
    ? encodeCompressedRegisterBroker(body, release)
    : encodeRegisterBroker(body, release);
  const isActing = isActingMasterEnabled(options);
  const extFields = encodeHeader(registerBroker.request, {
    brokerName: settings.brokerName,
    brokerAddr: brokerAddress,
    clusterName: settings.brokerClusterName,
    haServerAddr: role.haServerAddress,
    brokerId: role.brokerId,
    enableActingMaster: release === 'new' ? isActing : null,
    heartbeatTimeoutMillis: isActing ? settings.brokerNotActiveTimeoutMillis : null,
    // Set the flag truthfully. 5.3.3 has a bug that compresses the body but sends false, making it unreadable.
    compressed: settings.compressedRegister,
    bodyCrc32: crc32(bytes) & 0x7fffffff,
  });
  return { code: registerBroker.code, extFields, body: bytes };
}

/** Whether acting master mode is on, in which NameServers drop the broker after `brokerNotActiveTimeoutMillis`. */
export function isActingMasterEnabled({ release, config }: RegistrationOptions): boolean {
  return release === 'new' && config().enableSlaveActingMaster;
}

/** The topic config to register, with its permission limited by the broker's. */
export function withBrokerPermission(topic: TopicConfig, brokerPermission: number): TopicConfig {
  const readWrite = (brokerPermission & ReadWrite) === ReadWrite;
  return readWrite ? topic : { ...topic, perm: topic.perm & brokerPermission };
}
