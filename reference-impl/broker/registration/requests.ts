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
 * Builds the requests that register `topics`; they must be sent in order. There is a single request, or with
 * `enableSplitRegistration` one request for every `splitRegistrationSize` topics.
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
    // Give each part a different data version, because a NameServer ignores changes under a version that it already
    // has. The last part gets the topic table's version.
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
    // Say truthfully whether the body is compressed. Apache RocketMQ 5.3.3 has a bug: it compresses the body but sends
    // false, so the body cannot be read.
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
