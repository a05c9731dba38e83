import { t } from '../../../../base/text/language.ts';
import { comparisonPagePath, describeMeasuredLosses } from '../../../../model/comparison/outcome-text.ts';
import {
  adviceText,
  joinSentences,
  severeIssueSentences,
  hazardsText,
  unknownReleaseText,
} from '../../../doctor/releases/advice-text.ts';
import { type Advice, adviceFor } from '../../../doctor/releases/advice.ts';
import { graveIssues } from '../../../doctor/releases/severity.ts';
import type { UpgradePlan } from '../../../../lab/upgrade/plan-file.ts';
import { listedReleases } from '../../../../model/known-issues/apache-releases.ts';
import { planFitOf } from '../../plan/fit.ts';
import type { UpgradeInput } from '../../site/server.ts';
import {
  deploymentsForIssueComparison,
  deploymentsBeforeAndAfter,
  type UserFiles,
} from '../../runbook/planned-deployments.ts';
import { isReleaseAssumed } from '../../site/running-release.ts';
import { type OwnServerNotice, ownServerNoticeOf } from './own-server.ts';

export interface ReleaseAdvice {
  /**
   * A description of the hazards that the upgrade adds, removes and keeps. Null if the release is unknown, or if the
   * release and the broker mode stay the same.
   */
  readonly hazards: string | null;
  /** The text of `hazards`, followed by the settings to change and the measurements. */
  readonly advice: string | null;
  /** The notice that the rehearsal runs the reference server; null if it runs only real releases. */
  readonly ownServer: OwnServerNotice | null;
}

type PlannedUpgrade = UpgradeInput & { readonly plan: UpgradePlan };

/**
 * Compares the hazards of the files before the first step and after the last.
 * @param argv the rehearsal's command-line arguments
 */
export function releaseAdviceFor(files: UserFiles, upgrade: PlannedUpgrade, argv: readonly string[]): ReleaseAdvice {
  const { from, to } = upgrade;
  const { before, after } = deploymentsForIssueComparison(files);
  // Entering controller mode matters even if the release stays the same: automatic failovers can trigger issues that
  // never occur with fixed roles.
  const entersMode = after.controllerModeBrokers.length > 0 && before.controllerModeBrokers.length === 0;
  const mayDiffer = !to.isReference && (entersMode || isReleaseAssumed(from));
  const goesBack = upgrade.servers.some(({ earlier }) => earlier !== undefined);
  if (goesBack || to.rocketmq === null || (from.rocketmq === to.rocketmq && !mayDiffer))
    return { hazards: null, advice: null, ownServer: ownServerNoticeOf(from, to, argv) };
  const ownServer = ownServerNoticeOf(from, to, argv, exampleReleaseOf(upgrade));
  const compared = adviceFor(before, from.rocketmq ?? to.rocketmq, after, to.rocketmq);
  if (compared?.target.version !== to.rocketmq) {
    const unknown = t`Switchlab has no data on the known issues of ${to.rocketmq}.`;
    return { hazards: unknown, advice: withAckHint(unknown, files), ownServer };
  }
  if (from.rocketmq === null || isReleaseAssumed(from)) {
    // The running release is unknown, so list only the grave issues of the target release, which do not depend on it.
    const hazards = [unknownReleaseText(), ...severeIssueSentences(to.rocketmq, graveIssues(compared.target))].reduce(
      joinSentences,
    );
    return { hazards, advice: withAckHint(hazards, files), ownServer };
  }
  const imitated = to.isReference ? t` These steps are for ${to.rocketmq}, because --to names no Apache release.` : '';
  return {
    hazards: hazardsText(compared),
    advice: withAckHint(withMeasurement(adviceText(compared), compared) + imitated, files),
    ownServer,
  };
}

/**
 * Returns the release to suggest in the command for Apache RocketMQ if the user named no new release. It is the newest
 * one, as in the `releases` command, provided that the plan fits it.
 */
function exampleReleaseOf(upgrade: PlannedUpgrade): string | undefined {
  const { plan, to } = upgrade;
  const [newest] = listedReleases();
  if (!to.isReference || newest === undefined) return undefined;
  return planFitOf(plan, { ...upgrade, to: { ...to, rocketmq: newest } }).reason === null ? newest : undefined;
}

function withMeasurement(text: string, { target: { version, layout } }: Advice): string {
  if (layout === undefined) return text;
  return t`${[text, describeMeasuredLosses(version, layout)].join(' ')} See ${comparisonPagePath}.`;
}

/**
 * Appends a hint about `allAckInSyncStateSet` to the advice. Waiting for slaves costs latency, so a plan leaves an
 * asynchronous group asynchronous unless the user asks otherwise.
 */
function withAckHint(advice: string, files: UserFiles): string {
  const { before, after } = deploymentsBeforeAndAfter(files);
  const waits = after.controllerModeBrokers.every(
    (controllerModeBroker) =>
      controllerModeBroker.flag('asyncLearner') || controllerModeBroker.flag('allAckInSyncStateSet'),
  );
  // Detect a group that now waits for `inSyncReplicas` copies. It stays synchronous with `allAckInSyncStateSet`, so the
  // new acknowledgement rule is not reported as a changed guarantee, and must be mentioned here.
  const countsCopies = before.controllerModeBrokers.some(
    (controllerModeBroker) =>
      !controllerModeBroker.flag('asyncLearner') &&
      !controllerModeBroker.flag('allAckInSyncStateSet') &&
      controllerModeBroker.number('inSyncReplicas') > 1,
  );
  if (waits && countsCopies)
    return t`${advice} The runbook sets allAckInSyncStateSet=true, so that sends wait for every in-sync replica, whatever inSyncReplicas is. --configure allAckInSyncStateSet=false keeps the present rule.`;
  if (waits) return advice;
  return t`${advice} A failover can lose messages unless masters wait for their slaves: --configure allAckInSyncStateSet=true has the runbook set that.`;
}
