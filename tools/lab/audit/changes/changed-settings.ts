import { type Violation, violationsFromRows } from '../../judge/history/ledger.ts';
import type { Trial } from '../../trial/trial.ts';

/** Keys that no scenario depends on, with harmless values. */
const settings = { consumerFallbehindThreshold: '17179869183', diskSpaceWarningLevelRatio: '89' };

type SettingsByBroker = ReadonlyMap<string, readonly (string | undefined)[]>;

async function settingsOfBrokers({ cluster, operator }: Trial): Promise<SettingsByBroker> {
  const said = cluster.running('broker').map(async (server) => {
    const config = await operator.config('broker', cluster.addressOf(server));
    return [server.name, Object.keys(settings).map((key) => config.get(key))] as const;
  });
  return new Map(await Promise.all(said));
}

/** Changes settings on a group's master one key at a time, and checks that the changes last. */
export class SettingChangeCheck {
  readonly #trial: Trial;
  #before: SettingsByBroker = new Map();

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Makes the changes. Returns a violation if a later change reverted an earlier one. */
  async change(): Promise<Violation[]> {
    const { name, address } = await this.#trial.listedMaster();
    for (const [key, value] of Object.entries(settings))
      await this.#trial.operator.updateConfig('broker', address, key, value);
    this.#before = await settingsOfBrokers(this.#trial);
    const said = this.#before.get(name) ?? [];
    const undone = Object.entries(settings).filter(([, value], i) => said[i] !== undefined && said[i] !== value);
    const rows = undone.map(([key, value]) => ({ broker: name, key, value }));
    return violationsFromRows('settings', rows, "settings were reverted by an operator's next change");
  }

  /** Returns a violation if a broker has lost the changed settings, as in a restart. */
  async forgotten(): Promise<Violation[]> {
    const now = await settingsOfBrokers(this.#trial);
    const lost = [...this.#before].flatMap(([broker, before]) => {
      const after = now.get(broker) ?? before;
      return String(after) === String(before) ? [] : [{ broker, before, after }];
    });
    return violationsFromRows('settings', lost, "brokers lost an operator's settings when they restarted");
  }
}
