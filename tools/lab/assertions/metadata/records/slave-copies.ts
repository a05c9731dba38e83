import { ignoreUnlessLabBug } from '../../../../base/errors.ts';
import type { Answers } from '../../../judge/answers.ts';
import type { RecordComparison } from '../../../judge/tables.ts';
import type { Trial } from '../../../trial/trial.ts';
import { OperatorChanges, spansReleases } from './operator-changes.ts';
import { AnswerReader, type StoredRecord } from './read-answers.ts';
import { progressRecords } from './record-kinds.ts';
import { seededRecords } from './seeded-changes.ts';

/** Puts the same requests to the master and to each slave. */
export class SlaveCopies {
  readonly #trial: Trial;
  /** By record, the lowest positions that a master has reported. */
  readonly #progress = new Map<StoredRecord, Answers>();

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /**
   * Notes how far the master has delivered, which the slaves must reach in `compare`. They copy it meanwhile, so the
   * comparison seldom waits.
   */
  async noteProgress(): Promise<void> {
    const { observer, group, operator } = this.#trial;
    const note = async () => {
      const master = new AnswerReader(operator, (await observer.master(group)).address);
      await Promise.all(Object.values(progressRecords).map((record) => this.#lowestProgress(master, record)));
    };
    if (this.#progress.size === 0) await note().catch(ignoreUnlessLabBug);
  }

  async compare(): Promise<RecordComparison[]> {
    const trial = this.#trial;
    const { observer, group, operator } = trial;
    const { name, address } = await trial.listedMaster();
    const master = new AnswerReader(operator, address);
    const slaves = observer
      .running('broker')
      .filter((broker) => broker.group === group && broker.name !== name)
      .map((slave) => ({ server: slave.name, reader: new AnswerReader(operator, slave.address) }));
    const common = { role: 'slave', against: 'master', spansReleases: spansReleases(trial) } as const;
    const rows = Object.entries({ ...seededRecords, ...progressRecords }).map(async ([entry, record]) => {
      const expected = await (entry in progressRecords ? this.#lowestProgress(master, record) : master.read(record));
      const row = { ...common, entry, what: record.what, allowed: [expected] };
      return await Promise.all(
        slaves.map(async ({ server, reader }) => Object.assign({ server, seen: await reader.read(record) }, row)),
      );
    });
    const compared = (await Promise.all(rows)).flat();
    trial.with(OperatorChanges).noteCopies(name, compared);
    return compared;
  }

  /** A later master can be behind an earlier one, and a slave follows the later one. */
  async #lowestProgress(master: AnswerReader, record: StoredRecord): Promise<Answers> {
    const now = await master.read(record);
    const before = this.#progress.get(record) ?? now;
    const lower = (path: string) => String(Math.min(Number(before[path] ?? 0), Number(now[path])));
    const lowest = Object.fromEntries(Object.keys(now).map((path) => [path, lower(path)]));
    this.#progress.set(record, lowest);
    return lowest;
  }
}
