import { valid } from 'semver';
import { t, translated } from '../../../../base/text/language.ts';
import { groupOf } from '../../../../model/cluster/groups.ts';
import {
  type BrokerSnapshot,
  brokerNamed,
  runsInControllerMode,
  responds,
  type Snapshot,
} from '../../../../model/cluster/snapshot.ts';
import { ConfFile } from '../../../../model/deployment/conf-file.ts';
import {
  type GuaranteeDifference,
  guaranteeDifferences,
  type Guarantee,
  type Guarantees,
  guaranteesOf,
  guaranteeDescriptions,
} from '../../guarantees/guarantees.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { type StoredStep, launches } from './expected-state.ts';
import { deviationMessage, type OperatorMessage } from '../text/operator-message.ts';
import type { Baseline } from '../progress.ts';

export interface RestartCheckInput {
  readonly runbook: StepsFile;
  readonly step: StoredStep;
  readonly now: Snapshot;
  readonly baseline: Baseline;
}

/**
 * Derives the guarantees of a running broker from its settings. Null if it has not reported its settings or its
 * release.
 */
function liveGuarantees({ servers }: StepsFile, broker: BrokerSnapshot | undefined): Guarantees | null {
  if (broker?.settings == null || !responds(broker) || valid(broker.release) === null) return null;
  const pairs = [...broker.settings]
    .filter(([, value]) => value !== 'null')
    .map(([key, value], i) => ({ key, value, line: i + 1 }));
  const facts = { path: broker.address, role: 'broker', versionGiven: true, host: null, pairs } as const;
  const replicas = servers.filter(({ group }) => group === broker.brokerName).length;
  return guaranteesOf({ file: new ConfFile({ ...facts, version: broker.release! }), replicas, javaOptions: null });
}

/**
 * Updates the baseline for brokers that no step has stopped yet: adds missing ones and advances their log ends.
 * @param isRenewed replace the entries that an earlier run recorded
 */
export function withBaseline(
  runbook: StepsFile,
  baseline: Baseline,
  stopped: ReadonlySet<string>,
  now: Snapshot,
  isRenewed: boolean,
): Baseline {
  const kept = baseline.map((baselineEntry) => {
    const logEnd = stopped.has(baselineEntry.name) ? null : lastingEnd(now, brokerNamed(now, baselineEntry.name));
    return logEnd !== null && logEnd > (baselineEntry.logEnd ?? -1)
      ? Object.assign({}, baselineEntry, { logEnd })
      : baselineEntry;
  });
  const skipped = new Set([...stopped, ...(isRenewed ? [] : kept.map(({ name }) => name))]);
  const added = runbook.servers.flatMap(({ name, group, runs }) => {
    const broker = runs && !skipped.has(name) ? brokerNamed(now, name) : undefined;
    const guarantees = liveGuarantees(runbook, broker);
    if (guarantees === null || group === null) return [];
    const logStart = Number(broker!.runtime?.commitLogMinOffset);
    return [{ name, group, guarantees, logEnd: lastingEnd(now, broker), ...(logStart >= 0 && { logStart }) }];
  });
  const names = new Set(added.map(({ name }) => name));
  return [...kept.filter(({ name }) => !names.has(name)), ...added];
}

/**
 * Returns the log end that must survive a restart. In controller mode it is the group's lowest, because a former master
 * truncates what its successor has not replicated.
 */
export function lastingEnd(now: Snapshot, broker: BrokerSnapshot | undefined): number | null {
  if (broker?.logEnd?.atMs !== now.atMs) return null;
  const replicas = runsInControllerMode(broker) ? groupOf(now, broker.brokerName).replicas : [broker];
  return Math.min(...replicas.flatMap(({ logEnd }) => logEnd?.offset ?? []));
}

/**
 * Guarantees that no plan changes temporarily. Only these are compared while the expected values of the others are
 * unknown.
 */
const invariants: ReadonlySet<Guarantee> = new Set(['flush', 'access', 'data']);

export const skipStepAdvice = ({ number }: StoredStep) =>
  t`If that is intended, continue with follow --done ${number}.`;

export function changedGuarantees(
  name: string,
  { runbook, step, now, baseline }: RestartCheckInput,
): OperatorMessage[] {
  const recorded = baseline.find((candidate) => candidate.name === name);
  const live = liveGuarantees(runbook, brokerNamed(now, name));
  if (recorded === undefined || live === null) return [];
  const group = baseline.filter((peer) => peer.group === recorded.group).map(({ guarantees }) => guarantees);
  const isLastStart = !runbook.steps.slice(step.number).some((step) => launches(step) && step.servers.includes(name));
  const isCompared = ({ guarantee }: GuaranteeDifference) =>
    invariants.has(guarantee) || (isLastStart && runbook.changes !== undefined);
  // A runbook writes the home folder as `~`, so such a path cannot be compared.
  const isAnnounced = ({ guarantee, after }: GuaranteeDifference) =>
    runbook.changes?.some(
      (change) =>
        change.server === name &&
        change.guarantee === guarantee &&
        (change.after === after || change.after.includes('~')),
    );
  return guaranteeDifferences(recorded.guarantees, group, live)
    .filter((difference) => isCompared(difference) && !isAnnounced(difference))
    .map(({ guarantee, before, after }) => {
      const { title, settings } = guaranteeDescriptions[guarantee];
      return deviationMessage(
        t`Do not continue: on ${name}, ${translated(title)} was ${translated(before)} before the upgrade, and is ${translated(after)} now. The runbook does not list this change. Stop the broker, wait for its exit, check ${settings}, and start it again. ${skipStepAdvice(step)}`,
      );
    });
}

export function uncomparedBrokerMessages(
  runbook: StepsFile,
  step: StoredStep,
  baseline: Baseline,
  now: Snapshot,
): OperatorMessage[] {
  const restarted = runbook.servers.filter(
    ({ name, group, runs }) => launches(step) && runs && group !== null && step.servers.includes(name),
  );
  return restarted
    .filter(
      ({ name }) =>
        !baseline.some((entry) => entry.name === name) || liveGuarantees(runbook, brokerNamed(now, name)) === null,
    )
    .map(({ name }) => ({
      kind: 'waits',
      text: t`Not checked: whether ${name} has kept its store and its guarantees. follow has not seen its settings both before and after the restart.`,
    }));
}
