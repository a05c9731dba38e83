import { type Deadline, until } from '../../../../base/waiting/until.ts';
import type { PlannedServer } from '../../../cluster/plan-servers.ts';
import { type Answers, type Difference, differences, differencesText, fieldOf } from '../../../judge/answers.ts';
import type { Trial } from '../../../trial/trial.ts';
import { spansReleases } from './operator-changes.ts';
import { AnswerReader, type StoredRecord } from './read-answers.ts';

/** The master's answers about records at one step, which later steps expect from other replicas. */
export class RememberedRecords {
  readonly #trial: Trial;
  readonly #answers = new Map<StoredRecord, Answers>();

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** @param shows a field, and the value that the master must report for it first */
  async remember(record: StoredRecord, [field, value]: readonly [string, string]): Promise<void> {
    const master = await this.#trial.master();
    const isShown = (answers: Answers) =>
      Object.keys(answers).some((path) => fieldOf(path) === field && answers[path] === value);
    const condition = `${master.name} has ${field}=${value} for ${record.what}`;
    const poll = () => this.#read(record, master);
    this.#answers.set(record, await until(condition, poll, isShown, this.#trial.within('switch')));
  }

  /** Waits until a replica gives the remembered answers. The failure's fields are the values that differ, and the names of the missing ones. */
  async awaitOn(server: PlannedServer, record: StoredRecord, deadline: Deadline & { id?: string }): Promise<void> {
    const expected = { allowed: [this.#answers.get(record)!], spansReleases: spansReleases(this.#trial) };
    await until(
      `${server.name} has ${record.what} as the master had`,
      async () => differences({ ...expected, seen: await this.#read(record, server) }),
      (found) => found.length === 0,
      { pollMs: 250, ...deadline },
      describe,
    );
  }

  #read(record: StoredRecord, server: PlannedServer): Promise<Answers> {
    const { operator, cluster } = this.#trial;
    return new AnswerReader(operator, cluster.addressOf(server)).read(record);
  }
}

function describe(found: readonly Difference[]) {
  const values = Object.fromEntries(found.map(({ path, seen = 'none' }) => [fieldOf(path), seen]));
  const missing = found.filter(({ seen }) => seen === undefined).map(({ path }) => fieldOf(path));
  return {
    seen: `it had ${differencesText(found, 'seen')} instead of ${differencesText(found, 'expected')}`,
    fields: { ...values, missing: [...new Set(missing)].sort().join() },
  };
}
