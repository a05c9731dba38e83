// Fields of `TopicConfig`:
//   attributes {string: string} (release 5) | order boolean | perm int | readQueueNums int | topicFilterType
//   | topicName | topicSysFlag int | writeQueueNums int
// A compressed registration has one space-separated line per topic instead:
//   name read write perm filterType [attributes as JSON (release 5)]
import { SwitchlabError } from '../../base/errors.ts';
import type { Release } from '../../base/release.ts';
import { parseFastjson } from '../../base/fastjson.ts';
import { quoteFastjson, writeFastjson, RawJson } from '../../base/fastjson-writer.ts';
import { booleanField, fieldsOf, numberField, mapToRecord, textField, readStringKeyedMap } from './fields.ts';

export interface TopicConfig {
  readonly topicName: string;
  readonly readQueueNums: number;
  readonly writeQueueNums: number;
  /** Permission bits: 4 read, 2 write, 1 inherit, 8 priority. */
  readonly perm: number;
  /** SINGLE_TAG or MULTI_TAG. */
  readonly topicFilterType: string;
  /**
   * Flag bits: 1 marks a unit topic, and 2 a topic with a unit subscription. A compressed registration omits this
   * field.
   */
  readonly topicSysFlag: number;
  /** True for an ordered topic. A compressed registration omits this field. */
  readonly order: boolean;
  /** The topic's attributes. Only release 5 has them. */
  readonly attributes: ReadonlyMap<string, string>;
}

/** Reads one topic. Missing fields get the defaults of the Java class. */
export function readTopicConfig(value: unknown, topicName: string): TopicConfig {
  const fields = fieldsOf(value, 'TopicConfig');
  return {
    topicName: textField(fields, 'topicName') ?? topicName,
    readQueueNums: numberField(fields, 'readQueueNums', 16),
    writeQueueNums: numberField(fields, 'writeQueueNums', 16),
    perm: numberField(fields, 'perm', 6),
    topicFilterType: textField(fields, 'topicFilterType') ?? 'SINGLE_TAG',
    topicSysFlag: numberField(fields, 'topicSysFlag', 0),
    order: booleanField(fields, 'order'),
    attributes: readStringKeyedMap(fields.attributes, 'attributes', String),
  };
}

export function topicConfigFields(topic: TopicConfig, release: Release): object {
  const { order, perm, readQueueNums, topicFilterType, topicName, topicSysFlag, writeQueueNums } = topic;
  const fields = { order, perm, readQueueNums, topicFilterType, topicName, topicSysFlag, writeQueueNums };
  return release === 'old' ? fields : { attributes: mapToRecord(topic.attributes, String), ...fields };
}

/**
 * Serializes a topic table to JSON. A table can have thousands of topics, and this is several times faster than using
 * `topicConfigFields`.
 */
export function topicTableJson(topics: Iterable<readonly [string, TopicConfig]>, release: Release): RawJson {
  const members = Array.from(topics, ([name, topic]) => `${quoteFastjson(name)}:${topicConfigJson(topic, release)}`);
  return new RawJson(`{${members.join(',')}}`);
}

function topicConfigJson({ attributes, ...topic }: TopicConfig, release: Release): string {
  const attributesJson =
    attributes.size === 0 ? '"attributes":{},' : `"attributes":${writeFastjson(mapToRecord(attributes, String))},`;
  return (
    `{${release === 'old' ? '' : attributesJson}"order":${topic.order},"perm":${topic.perm},"readQueueNums":${topic.readQueueNums},` +
    `"topicFilterType":${quoteFastjson(topic.topicFilterType)},"topicName":${quoteFastjson(topic.topicName)},` +
    `"topicSysFlag":${topic.topicSysFlag},"writeQueueNums":${topic.writeQueueNums}}`
  );
}

export function topicConfigLine(topic: TopicConfig, release: Release): string {
  const { topicName, readQueueNums, writeQueueNums, perm, topicFilterType } = topic;
  const line = `${topicName} ${readQueueNums} ${writeQueueNums} ${perm} ${topicFilterType}`;
  return release === 'old' ? line : `${line} ${writeFastjson(mapToRecord(topic.attributes, String))}`;
}

/**
 * Parses a line of a compressed registration as `release` does. Release 4.9 requires exactly five items. Release 5
 * accepts more, but drops the attributes if they contain a space. Throws BODY_MALFORMED.
 */
export function parseTopicConfigLine(line: string, release: Release): TopicConfig {
  const items = line.split(' ');
  const [topicName = '', read, write, perm, topicFilterType = '', attributes = '{}'] = items;
  const numbers = { readQueueNums: Number(read), writeQueueNums: Number(write), perm: Number(perm) };
  const legal = release === 'old' ? items.length === 5 : items.length >= 5;
  if (!legal || !Object.values(numbers).every(Number.isInteger)) {
    throw new SwitchlabError('BODY_MALFORMED', `Topic line "${line}" is illegal.`);
  }
  return {
    topicName,
    ...numbers,
    topicFilterType,
    topicSysFlag: 0,
    order: false,
    attributes: readStringKeyedMap(items.length > 6 ? null : parseFastjson(attributes), 'attributes', String),
  };
}
