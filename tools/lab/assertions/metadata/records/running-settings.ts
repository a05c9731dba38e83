import type { Answers } from '../../../judge/answers.ts';
import type { RecordComparison } from '../../../judge/tables.ts';
import type { Trial } from '../../../trial/trial.ts';
import { AnswerReader } from './read-answers.ts';
import { settingsRecords } from './record-kinds.ts';

/** Harmless values for keys that no scenario depends on: a number of each size, and a flag. */
const seededSettings = {
  consumerFallbehindThreshold: '17179869183',
  diskSpaceWarningLevelRatio: '89',
  debugLockEnable: 'true',
};

/**
 * The whole configuration of each broker and NameServer, which a restart must not change. Controllers have a scenario of
 * their own, because Apache RocketMQ's forget every change.
 */
export class RunningSettings {
  readonly #trial: Trial;
  #expected: ReadonlyMap<string, Answers> = new Map();

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Changes settings on the master one key at a time, so that a later change could revert an earlier one. */
  async change(): Promise<void> {
    const { name, address } = await this.#trial.listedMaster();
    for (const [key, value] of Object.entries(seededSettings))
      await this.#trial.operator.updateConfig('broker', address, key, value);
    const expected = await this.#read();
    const ofMaster = { ...expected.get(name) };
    for (const [key, value] of Object.entries(seededSettings)) {
      const path = `GET_BROKER_CONFIG/${key}`;
      // A server ignores a key that its release lacks.
      if (path in ofMaster) ofMaster[path] = value;
    }
    this.#expected = expected.set(name, ofMaster);
  }

  async compare(): Promise<RecordComparison[]> {
    return Array.from(await this.#read()).flatMap(([server, seen]) => {
      const before = this.#expected.get(server);
      if (before === undefined) return [];
      return { server, entry: 'settings', what: 'its settings', against: 'restart', seen, allowed: [before] };
    });
  }

  async #read(): Promise<Map<string, Answers>> {
    const { cluster, operator } = this.#trial;
    const servers = (['broker', 'namesrv'] as const).flatMap((role) => cluster.running(role));
    const answers = servers.map(async (server) => {
      const reader = new AnswerReader(operator, cluster.addressOf(server));
      const record = server.role === 'broker' ? settingsRecords.broker : settingsRecords.namesrv;
      return [server.name, await reader.read(record)] as const;
    });
    return new Map(await Promise.all(answers));
  }
}
