// The occasions on which the audit compares the servers' answers.
import { ignoreUnlessLabBug } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { recordCheck, type Skipped } from '../assertions/checks/check.ts';
import { sameAnswers } from '../assertions/checks/same-answers.ts';
import { leavesOutCopiedTables } from '../assertions/metadata/copy-permission.ts';
import { OperatorChanges } from '../assertions/metadata/records/operator-changes.ts';
import { RunningSettings } from '../assertions/metadata/records/running-settings.ts';
import { SlaveCopies } from '../assertions/metadata/records/slave-copies.ts';
import type { Violation } from '../judge/history/ledger.ts';
import { checkViolations } from '../judge/observed-check.ts';
import type { RecordComparison } from '../judge/tables.ts';
import type { Trial } from '../trial/trial.ts';
import type { KnownIssueFilter } from './known-findings.ts';
import { awaitSlaveCopy } from './slave-copy.ts';

/** An Apache RocketMQ slave briefly lacks entries of a metadata table while it copies the table. */
const copyingMs = 1_000;

const violationsOf = (rows: readonly RecordComparison[] | Skipped): Violation[] =>
  'skipped' in rows ? [] : checkViolations(sameAnswers, rows);

/**
 * Returns violations for the operator's changes that brokers have lost. Nothing is judged if the master denies its
 * slaves access, which one scenario does on purpose.
 */
export async function lostChanges(trial: Trial, known: KnownIssueFilter): Promise<readonly Violation[]> {
  const observe = () => sameAnswers.observe(trial, trial.replicas[0]!);
  let [rows] = await Promise.all([observe(), trial.with(SlaveCopies).noteProgress()]);
  if (violationsOf(rows).length > 0) {
    if (await leavesOutCopiedTables(trial)) return [];
    const look = async () => known.unexplained(violationsOf((rows = await observe())));
    // A timeout is not an error here: the judge reports whatever is still missing.
    await until('metadata tables are complete', look, ({ length }) => length === 0, { deadlineMs: copyingMs }).catch(
      ignoreUnlessLabBug,
    );
  }
  return recordCheck(trial, sameAnswers, rows);
}

/**
 * Waits until the slaves answer as their master does, so that any of them can become master. Returns what still
 * differs.
 */
export async function uncopiedChanges(trial: Trial, known: KnownIssueFilter): Promise<readonly Violation[]> {
  if (trial.running.length < 2) return [];
  if (trial.mode === 'fixed') {
    trial.leavesOut("whether slaves have their master's tables, because with fixed roles a copy can take a minute");
    return [];
  }
  const copies = trial.with(SlaveCopies);
  let rows = await copies.compare();
  if (violationsOf(rows).length > 0) {
    if (await leavesOutCopiedTables(trial)) return [];
    await awaitSlaveCopy(trial, "slaves copy their master's tables", async () =>
      known.unexplained(violationsOf((rows = await copies.compare()))),
    );
  }
  return recordCheck(trial, sameAnswers, rows);
}

/** Makes the postponed message type changes, and returns a violation if the master loses one. */
export async function lostMessageTypes(trial: Trial): Promise<readonly Violation[]> {
  const changes = trial.with(OperatorChanges);
  if (!(await changes.changeMessageTypes())) return [];
  const ofMaster = (await changes.compare('typedTopic')).filter(({ role }) => role === 'master');
  return recordCheck(trial, sameAnswers, ofMaster);
}

/** Returns violations for the settings that differ from those after `RunningSettings.change`. */
export async function lostSettings(trial: Trial): Promise<readonly Violation[]> {
  return recordCheck(trial, sameAnswers, await trial.with(RunningSettings).compare());
}
