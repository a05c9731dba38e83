// `applyProperties` converts numbers, booleans and enums. The strings that a server interprets later are normalized
// here.
import { normalizedPath } from './place-on-machine.ts';

interface Choice {
  readonly words: readonly string[];
  readonly ignoresCase: boolean;
  /** The word that any other text stands for; absent if the server has none. */
  readonly otherwise?: string;
}

const storeTypes = { words: ['default', 'defaultRocksDB'], ignoresCase: true };

/** The strings that select one of several implementations, each below the class that compares it. */
export const choices: ReadonlyMap<string, Choice> = new Map<string, Choice>([
  // MessageStoreConfig
  ['storeType', { ...storeTypes, otherwise: 'default' }],
  // CombineConsumeQueueStore
  ['combineAssignOffsetCQType', storeTypes],
  ['combineCQPreferCQType', storeTypes],
  // BrokerController
  ['configManagerVersion', { words: ['v1', 'v2'], ignoresCase: false, otherwise: 'v1' }],
  // ControllerManager
  ['controllerType', { words: ['DLedger', 'jRaft'], ignoresCase: false, otherwise: 'DLedger' }],
  // ProxyMode
  ['proxyMode', { words: ['CLUSTER', 'LOCAL'], ignoresCase: true }],
]);

const pathKey = /^storePath|Path$/;

/** The one spelling of all values of `key` that mean the same to the server. */
export function normalizedValue(key: string, value: string): string {
  const choice = choices.get(key);
  if (choice !== undefined) {
    const fold = (word: string) => (choice.ignoresCase ? word.toLowerCase() : word);
    return choice.words.find((word) => fold(word) === fold(value)) ?? choice.otherwise ?? value;
  }
  if (!pathKey.test(key)) return value;
  // A commit log can have several folders. A relative path may start with a placeholder, which `..` must not remove.
  const paths = key === 'storePathCommitLog' ? value.split(',') : [value];
  return paths.map((folder) => (folder.startsWith('/') ? normalizedPath(folder) : folder)).join(',');
}
