// REGISTER_BROKER (103), broker -> every NameServer; release 4.9 brokers send it oneway after a topic change.
//   request  ext brokerName! brokerAddr! clusterName! haServerAddr! brokerId! compressed bodyCrc32
//                enableActingMaster (absent in release 4.9) heartbeatTimeoutMillis (release 5) __ZONE_NAME
//            body plain:      {"filterServerList":[..],"topicConfigSerializeWrapper":{..}}, the wrapper alone below version 37
//            body compressed: see register-broker-compressed.ts
//            bodyCrc32 covers the body as sent; 0 means not checked
//   response ext haServerAddr masterAddr, both of the master, for a slave; body KVTable of ORDER_TOPIC_CONFIG
// wrapper:  dataVersion | mappingDataVersion (release 5) | topicConfigTable {topic: TopicConfig}
//           | topicQueueMappingDetailMap {} (release 5) | topicQueueMappingInfoMap {topic: TopicQueueMappingInfo} (release 5)
// Source: RegisterBrokerRequestHeader, RegisterBrokerBody, TopicConfigAndMappingSerializeWrapper, 4.9.7 and 5.3.3.
import type { Release } from '../../../base/release.ts';
import { type DataVersion, dataVersionFields, readDataVersion } from '../../bodies/data-version.ts';
import {
  type BodyFields,
  fieldsOf,
  parseFields,
  mapToRecord,
  readStringKeyedMap,
  readStringList,
} from '../../bodies/fields.ts';
import { readTopicConfig, type TopicConfig, topicTableJson } from '../../bodies/topic-config.ts';
import { readMappingInfo, type TopicQueueMappingInfo } from '../../bodies/topic-queue-mapping-info.ts';
import { RequestCode } from '../../codes.ts';
import { writeFastjson, RawJson } from '../../../base/fastjson-writer.ts';
import { defineCommand } from '../../header.ts';

export const registerBroker = defineCommand({
  code: RequestCode.REGISTER_BROKER,
  request: {
    brokerName: 'string',
    brokerAddr: 'string',
    clusterName: 'string',
    haServerAddr: 'string',
    brokerId: 'long',
    heartbeatTimeoutMillis: 'long',
    enableActingMaster: 'boolean',
    compressed: 'boolean',
    bodyCrc32: 'int',
    __ZONE_NAME: 'string',
  },
  response: { haServerAddr: 'string', masterAddr: 'string' },
});

export interface RegisterBrokerBody {
  readonly dataVersion: DataVersion;
  readonly topicConfigTable: ReadonlyMap<string, TopicConfig>;
  readonly filterServerList: readonly string[];
  /** Static topic mappings by topic. Release 5 only. */
  readonly topicQueueMappingInfoMap: ReadonlyMap<string, TopicQueueMappingInfo>;
}

/**
 * The protocol version from which the body is a `RegisterBrokerBody`. Older brokers send only its
 * `topicConfigSerializeWrapper` part.
 */
const envelopeSince = 37;

/** The data version assumed for an empty body. */
export const noDataVersion: DataVersion = { counter: 0, stateVersion: 0, timestamp: 0 };

/** Encodes the uncompressed body. `dataVersion` is written as the version of both the topics and the mappings. */
export function encodeRegisterBroker(body: RegisterBrokerBody, release: Release): Buffer {
  const dataVersion = dataVersionFields(body.dataVersion, release);
  const topicConfigTable = cachedTopicTableJson(body.topicConfigTable, release);
  const topicQueueMappingInfoMap = mapToRecord(body.topicQueueMappingInfoMap, (info) => info);
  const topicConfigSerializeWrapper =
    release === 'old'
      ? { dataVersion, topicConfigTable }
      : {
          dataVersion,
          mappingDataVersion: dataVersion,
          topicConfigTable,
          topicQueueMappingDetailMap: {},
          topicQueueMappingInfoMap,
        };
  return Buffer.from(writeFastjson({ filterServerList: body.filterServerList, topicConfigSerializeWrapper }));
}

/** Caches the JSON of the last topic table, because a broker usually registers the same table every 30 s. */
let lastEncodedTable = {
  table: new Map<string, TopicConfig>() as ReadonlyMap<string, TopicConfig>,
  release: 'new',
  json: new RawJson('{}'),
};

/**
 * Returns the JSON of a topic table, reusing the previous result if the table holds the same objects. `TopicConfig`
 * objects are immutable, so identical objects mean identical JSON.
 */
function cachedTopicTableJson(table: ReadonlyMap<string, TopicConfig>, release: Release): RawJson {
  if (lastEncodedTable.release !== release || !isSame(lastEncodedTable.table, table)) {
    lastEncodedTable = { table, release, json: topicTableJson(table, release) };
  }
  return lastEncodedTable.json;
}

function isSame(a: ReadonlyMap<string, TopicConfig>, b: ReadonlyMap<string, TopicConfig>): boolean {
  if (a.size !== b.size) return false;
  const others = b.entries();
  for (const [name, topic] of a) {
    const [otherName, other] = others.next().value!;
    if (name !== otherName || topic !== other) return false;
  }
  return true;
}

/**
 * Decodes an uncompressed body as `release` does. `version` is the sender's protocol version. An empty body has no
 * topics. Throws BODY_MALFORMED.
 */
export function decodeRegisterBroker(body: Uint8Array | null, version: number, release: Release): RegisterBrokerBody {
  const fields = parseFields(body, 'RegisterBrokerBody');
  if (version < envelopeSince) return readWrapper(fields, [], release);
  const wrapper = fieldsOf(fields.topicConfigSerializeWrapper, 'topicConfigSerializeWrapper');
  return readWrapper(wrapper, readStringList(fields.filterServerList, 'filterServerList'), release);
}

function readWrapper(wrapper: BodyFields, filterServerList: string[], release: Release): RegisterBrokerBody {
  const topics = Object.entries(fieldsOf(wrapper.topicConfigTable, 'topicConfigTable'));
  const mappings = release === 'old' ? null : wrapper.topicQueueMappingInfoMap;
  return {
    dataVersion: readDataVersion(wrapper.dataVersion, release) ?? noDataVersion,
    topicConfigTable: new Map(topics.map(([name, topic]) => [name, readTopicConfig(topic, name)])),
    filterServerList,
    topicQueueMappingInfoMap: readStringKeyedMap(mappings, 'topicQueueMappingInfoMap', readMappingInfo),
  };
}
