import { valid } from 'semver';
import { t, translated } from '../../../../base/text/language.ts';
import { groupOf } from '../../../../model/cluster/groups.ts';
import {
  type BrokerSnapshot,
  brokerNamed,
  runsInControllerMode,
  isResponding,
  type Snapshot,
} from '../../../../model/cluster/snapshot.ts';
import { ConfFile } from '../../../../model/deployment/conf-file.ts';
import {
  type GuaranteeDifference,
  guaranteeDifferences,
  type GuaranteeName,
  type BrokerGuarantees,
  guaranteesOf,
  guaranteeDescriptions,
} from '../../guarantees/guarantees.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { type StoredStep, isLaunchStep } from './expected-state.ts';
import { deviationMessage, type OperatorMessage } from '../text/operator-message.ts';
import type { PreUpgradeBaseline } from '../progress.ts';

export interface RestartCheckInput {
  readonly runbook: StepsFile;
  readonly step: StoredStep;
  readonly now: Snapshot;
  readonly baseline: PreUpgradeBaseline;
}

/**
 * Derives the guarantees of a running broker from its settings. Null if it has not reported its settings or its
 * release.
 */
function liveGuarantees({ servers }: StepsFile, broker: BrokerSnapshot | undefined): BrokerGuarantees | null {
  if (broker?.settings == null || !isResponding(broker) || valid(broker.release) === null) return null;
  const pairs = [...broker.settings]
    .filter(([, value]) => value !== 'null')
    .map(([key, value], i) => ({ key, value, line: i + 1 }));
  const facts = { path: broker.address, role: 'broker', versionGiven: true, host: null, pairs } as const;
  const replicas = servers.filter(({ group }) => group === broker.brokerName).length;
  return guaranteesOf({ file: new ConfFile({ ...facts, version: broker.release! }), replicas, javaOptions: null });
}

/**
 * Updates the baseline (each broker's guarantees and log end before the upgrade) for the brokers that no step has
 * stopped yet: adds the missing brokers, and advances the log ends of the others.
 * @param isRenewed if true, the entries that an earlier run recorded are replaced
 */
export function updateBaseline(
  runbook: StepsFile,
  baseline: PreUpgradeBaseline,
  stopped: ReadonlySet<string>,
  now: Snapshot,
  isRenewed: boolean,
): PreUpgradeBaseline {
  const kept = baseline.map((baselineEntry) => {
    const logEnd = stopped.has(baselineEntry.name)
      ? null
      : requiredLogEndOffset(now, brokerNamed(now, baselineEntry.name));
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
    return [{ name, group, guarantees, logEnd: requiredLogEndOffset(now, broker), ...(logStart >= 0 && { logStart }) }];
  });
  const names = new Set(added.map(({ name }) => name));
  return [...kept.filter(({ name }) => !names.has(name)), ...added];
}

/**
 * Returns the commit log offset up to which a broker's data must survive a restart. In controller mode, this is the
 * lowest log end in the group, because a former master truncates what its successor has not replicated.
 */
export function requiredLogEndOffset(now: Snapshot, broker: BrokerSnapshot | undefined): number | null {
  if (broker?.logEnd?.atMs !== now.atMs) return null;
  const replicas = runsInControllerMode(broker) ? groupOf(now, broker.brokerName).replicas : [broker];
  return Math.min(...replicas.flatMap(({ logEnd }) => logEnd?.offset ?? []));
}

/**
 * Guarantees that no plan changes temporarily. Only these are compared while the expected values of the others are
 * unknown.
 */
const invariants: ReadonlySet<GuaranteeName> = new Set(['flush', 'access', 'data']);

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
  const isLastStart = !runbook.steps
    .slice(step.number)
    .some((step) => isLaunchStep(step) && step.servers.includes(name));
  const isCompared = ({ guarantee }: GuaranteeDifference) =>
    invariants.has(guarantee) || (isLastStart && runbook.changes !== null);
  // Whether the runbook lists this change. A runbook writes the home folder as `~`, so an expected value that contains
  // `~` cannot be compared and is accepted.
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
  baseline: PreUpgradeBaseline,
  now: Snapshot,
): OperatorMessage[] {
  const restarted = runbook.servers.filter(
    ({ name, group, runs }) => isLaunchStep(step) && runs && group !== null && step.servers.includes(name),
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
