import type { ClusterServer } from '../../cluster/cluster-server.ts';
import type { CheckRule } from '../../judge/check-rule.ts';
import type { Violation } from '../../judge/history/ledger.ts';
import type { Trial } from '../../trial/trial.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';

/** Why a check cannot be made. It follows "because" in the report. */
export interface Skipped {
  readonly skipped: string;
}

/** A check of a group that has a running master. Every final audit runs those that `index.ts` lists. */
export interface Check<Row extends object = object> extends CheckRule<Row> {
  /** True if the check relies on ordinary sends and pulls. It then runs after the audit's application has succeeded. */
  readonly followsApplication?: true;
  /** True if the audit runs the check around failovers and restarts, and not together with the others. */
  readonly hasOwnOccasions?: true;
  /** Asks the servers, and returns plain data, which the history stores. */
  observe(trial: Trial, master: ClusterServer): Promise<readonly Row[] | Skipped>;
}

/** Infers the type of the rows from `observe`. */
export const defineCheck = <Row extends object>(check: Check<Row>): Check<Row> => check;

export async function runCheck(trial: Trial, check: Check): Promise<readonly Violation[]> {
  return recordCheck(trial, check, await check.observe(trial, await trial.listedMaster()));
}

/** Adds what a check has observed to the history and returns its violations, or reports why it was skipped. */
export function recordCheck(trial: Trial, check: Check, observed: readonly object[] | Skipped): readonly Violation[] {
  if ('skipped' in observed) {
    trial.leavesOut(`whether ${check.expects}, because ${observed.skipped}`);
    return [];
  }
  trial.history.learn(check);
  return trial.judge({ type: 'check', check: check.id, observed });
}

/**
 * Returns null if the master has the traffic's topic. A new master that could not copy the metadata tables lacks it,
 * which some scenarios cause on purpose.
 */
export async function lacksTrafficTopic(trial: Trial, master: ClusterServer): Promise<Skipped | null> {
  if (!trial.hasTraffic) return { skipped: 'the ordinary traffic did not run' };
  const topics = await trial.operator.topicConfigs(master.address);
  return trial.traffic.topic in topics ? null : { skipped: 'the master lacks the topic of the traffic' };
}

/**
 * Polls until the rows have no violation, or until the deadline, and returns the last rows. Throws if no poll found a
 * violation either, or if the machine was too busy to tell.
 */
export async function lastPoll<Row>(
  what: string,
  poll: () => Promise<readonly Row[]>,
  violations: (rows: readonly Row[]) => readonly unknown[],
  deadlineMs: number,
): Promise<readonly Row[]> {
  let last: readonly Row[] = [];
  const isSound = (rows: readonly Row[]) => violations(rows).length === 0;
  return await until(what, async () => (last = await poll()), isSound, { deadlineMs }).catch((thrown: unknown) => {
    if (!(thrown instanceof ConditionFailure) || isSound(last)) throw thrown;
    return last;
  });
}
