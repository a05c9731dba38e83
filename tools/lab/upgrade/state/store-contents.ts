import type { SiteMember } from '../site.ts';

/** What a server's store holds at one point of a plan, and where each part came from. */
export interface StoreContents {
  readonly store: 'plain' | 'dledger' | 'empty';
  /** The broker whose id the file `brokerIdentity` has; null if there is no such file. */
  readonly identity: SiteMember | null;
  /** The broker that last wrote the commit log, and the one that last wrote the epoch file. Null for a missing one. */
  readonly logOf: SiteMember | null;
  readonly epochsOf: SiteMember | null;
  /** True if the log was last written in controller mode, so that only its own epochs describe it. */
  readonly needsEpochs: boolean;
  /** True if the epoch file is from an earlier time in controller mode. */
  readonly hasStaleEpochs: boolean;
  /** True if the log may lack its beginning. An empty replica can begin to copy at its master's newest file. */
  readonly lacksOldLog: boolean;
  /** True if a step has shown that this replica's commit log reaches the end of the master's. */
  readonly isAligned: boolean;
  readonly hasQueues: boolean;
  readonly hasTopics: boolean;
  /** True if a broker's epochs, or a controller's data, are in the format of releases up to 5.1.0. */
  readonly hasOldRecords: boolean;
  /** True if the controller has the records of the broker groups in the folder that it reads. */
  readonly hasRecords: boolean;
}

export const emptyStore: StoreContents = {
  store: 'empty',
  identity: null,
  logOf: null,
  epochsOf: null,
  needsEpochs: false,
  hasStaleEpochs: false,
  lacksOldLog: false,
  isAligned: false,
  hasQueues: false,
  hasTopics: false,
  hasOldRecords: false,
  hasRecords: false,
};

/** A file of each part of a store, and the facts that go wherever that file goes. */
export const storeParts: Readonly<Record<string, readonly (keyof StoreContents)[]>> = {
  brokerIdentity: ['identity'],
  epochFileCheckpoint: ['epochsOf', 'hasStaleEpochs', 'hasOldRecords'],
  'consumequeue/topic': ['hasQueues'],
  'config/topics.json': ['hasTopics'],
};

export const logFacts: readonly (keyof StoreContents)[] = [
  'store',
  'logOf',
  'needsEpochs',
  'lacksOldLog',
  'isAligned',
  'hasRecords',
];
