import path from 'node:path';
import type { Settings } from '../../base/input/settings-file.ts';
import { faultyProcess, type FaultyServer } from '../faults/faulty-server.ts';
import type { Profile } from '../settings/profile.ts';
import type { PreparedProcess } from './prepared-process.ts';

/**
 * The keys that would tie a stranger to the files, the DLedger group or the NameServers of the broker whose address it
 * takes.
 */
const droppedKeys = /^(storePath|dLeger|enableDLegerCommitLog$|namesrvAddr$|haMasterAddress$|asyncLearner$)/;

/**
 * The master of a new group, with an empty store, that listens at a stopped broker's address. It registers with no
 * NameServer and creates no topic, so only the replicas and clients that still use the address meet it.
 */
export class Stranger implements NonNullable<FaultyServer['stranger']>, AsyncDisposable {
  readonly #broker: PreparedProcess;
  readonly #deadlines: Profile['deadlines'];
  #starts = 0;
  #prepared: PreparedProcess | null = null;

  constructor(broker: PreparedProcess, deadlines: Profile['deadlines']) {
    this.#broker = broker;
    this.#deadlines = deadlines;
  }

  async start(): Promise<void> {
    // Each stranger has a new name, so that its log begins with epoch 1 as that of every group does.
    const name = `stranger-${++this.#starts}-at-${this.#broker.spec.name}`;
    const folder = path.join(path.dirname(this.#broker.folder), name);
    const config = strangerSettings(this.#broker.config, name, folder);
    this.#prepared = this.#broker.cloneWith({ name, folder, config, note: () => undefined });
    await faultyProcess(this.#prepared.process, this.#deadlines).start();
  }

  async stop(): Promise<void> {
    await this.#prepared?.[Symbol.asyncDispose]();
    this.#prepared = null;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }
}

export function strangerSettings(ofBroker: Settings, brokerName: string, folder: string): Settings {
  return {
    ...Object.fromEntries(Object.entries(ofBroker).filter(([key]) => !droppedKeys.test(key))),
    ...(ofBroker.brokerRole === undefined ? {} : { brokerRole: 'ASYNC_MASTER', brokerId: 0 }),
    brokerName,
    storePathRootDir: path.join(folder, 'store'),
    storePathCommitLog: path.join(folder, 'store', 'commitlog'),
    autoCreateTopicEnable: false,
  };
}
