// Normalizes the string settings that a server interprets after parsing. Numbers, booleans and enums are already
// converted by `applyProperties`.
import { normalizedPath } from './place-on-machine.ts';

interface Choice {
  readonly words: readonly string[];
  readonly ignoresCase: boolean;
  /** The value that the server uses when the text matches none of `words`; absent if the server has no fallback. */
  readonly otherwise?: string;
}

const storeTypes = { words: ['default', 'defaultRocksDB'], ignoresCase: true };

/**
 * The settings whose string value selects one of several implementations. The comment above each entry names the
 * RocketMQ class that compares the value.
 */
export const implementationChoicesByKey: ReadonlyMap<string, Choice> = new Map<string, Choice>([
  // RocketMQ compares this value in MessageStoreConfig.
  ['storeType', { ...storeTypes, otherwise: 'default' }],
  // RocketMQ compares these values in CombineConsumeQueueStore.
  ['combineAssignOffsetCQType', storeTypes],
  ['combineCQPreferCQType', storeTypes],
  // RocketMQ compares this value in BrokerController.
  ['configManagerVersion', { words: ['v1', 'v2'], ignoresCase: false, otherwise: 'v1' }],
  // RocketMQ compares this value in ControllerManager.
  ['controllerType', { words: ['DLedger', 'jRaft'], ignoresCase: false, otherwise: 'DLedger' }],
  // RocketMQ compares this value in ProxyMode.
  ['proxyMode', { words: ['CLUSTER', 'LOCAL'], ignoresCase: true }],
]);

const pathKey = /^storePath|Path$/;

/** Returns the canonical form of a value of `key`, so that values which mean the same to the server compare equal. */
export function normalizedValue(key: string, value: string): string {
  const choice = implementationChoicesByKey.get(key);
  if (choice !== undefined) {
    const fold = (word: string) => (choice.ignoresCase ? word.toLowerCase() : word);
    return choice.words.find((word) => fold(word) === fold(value)) ?? choice.otherwise ?? value;
  }
  if (!pathKey.test(key)) return value;
  // A commit log can have several folders. Normalize only absolute paths: a relative path may start with a placeholder,
  // which a following `..` must not remove.
  const paths = key === 'storePathCommitLog' ? value.split(',') : [value];
  return paths.map((folder) => (folder.startsWith('/') ? normalizedPath(folder) : folder)).join(',');
}
