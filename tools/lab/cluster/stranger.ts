import path from 'node:path';
import type { Settings } from '../../base/input/settings-file.ts';
import { createFaultyProcess, type FaultyServer } from '../faults/faulty-server.ts';
import type { Profile } from '../settings/profile.ts';
import type { PreparedProcess } from './prepared-process.ts';

/**
 * The settings that are not copied from the stopped broker, because they would connect the `ForeignMaster` to that
 * broker's files, DLedger group or NameServers.
 */
const droppedKeys = /^(storePath|dLeger|enableDLegerCommitLog$|namesrvAddr$|haMasterAddress$|asyncLearner$)/;

/**
 * The master of an unrelated new group, with an empty store, that listens at a stopped broker's address. It registers
 * with no NameServer and creates no topic, so only the replicas and clients that still use the address reach it.
 */
export class ForeignMaster implements NonNullable<FaultyServer['stranger']>, AsyncDisposable {
  readonly #broker: PreparedProcess;
  readonly #deadlines: Profile['deadlines'];
  #starts = 0;
  #prepared: PreparedProcess | null = null;

  constructor(broker: PreparedProcess, deadlines: Profile['deadlines']) {
    this.#broker = broker;
    this.#deadlines = deadlines;
  }

  async start(): Promise<void> {
    // Use a new group name for each start, so that the log begins with epoch 1, like the log of any other group.
    const name = `stranger-${++this.#starts}-at-${this.#broker.spec.name}`;
    const folder = path.join(path.dirname(this.#broker.folder), name);
    const config = foreignMasterSettings(this.#broker.config, name, folder);
    this.#prepared = this.#broker.cloneWith({ name, folder, config, note: () => undefined });
    await createFaultyProcess(this.#prepared.process, this.#deadlines).start();
  }

  async stop(): Promise<void> {
    await this.#prepared?.[Symbol.asyncDispose]();
    this.#prepared = null;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }
}

export function foreignMasterSettings(ofBroker: Settings, brokerName: string, folder: string): Settings {
  return {
    ...Object.fromEntries(Object.entries(ofBroker).filter(([key]) => !droppedKeys.test(key))),
    ...(ofBroker.brokerRole === undefined ? {} : { brokerRole: 'ASYNC_MASTER', brokerId: 0 }),
    brokerName,
    storePathRootDir: path.join(folder, 'store'),
    storePathCommitLog: path.join(folder, 'store', 'commitlog'),
    autoCreateTopicEnable: false,
  };
}
