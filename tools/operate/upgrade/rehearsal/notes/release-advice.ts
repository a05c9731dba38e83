import { t } from '../../../../base/text/language.ts';
import { comparisonPagePath, measuredOutcome } from '../../../../model/comparison/outcome-text.ts';
import {
  adviceText,
  followedBy,
  graveTexts,
  hazardsText,
  unknownReleaseText,
} from '../../../doctor/releases/advice-text.ts';
import { type Advice, adviceFor } from '../../../doctor/releases/advice.ts';
import { graveIssues } from '../../../doctor/releases/severity.ts';
import type { UpgradePlan } from '../../../../lab/upgrade/plan-file.ts';
import { listedReleases } from '../../../../model/known-issues/apache-releases.ts';
import { planFitOf, type Upgrade } from '../../plan/fit.ts';
import { comparedDeploymentsOf, deploymentsOf, type UserFiles } from '../../runbook/planned-deployments.ts';
import { isReleaseAssumed } from '../../site/running-release.ts';
import { type OwnServerNotice, ownServerNoticeOf } from './own-server.ts';

export interface ReleaseAdvice {
  /**
   * The hazards that the upgrade adds, removes and keeps. Null if the release is unknown, or if release and mode stay
   * the same.
   */
  readonly hazards: string | null;
  /** `hazards`, followed by the settings to change and the measurements. */
  readonly advice: string | null;
  /** Null when only real releases take part. */
  readonly ownServer: OwnServerNotice | null;
}

type PlannedUpgrade = Upgrade & { readonly plan: UpgradePlan };

/**
 * Compares the hazards of the files before the first step and after the last.
 * @param argv the rehearsal's command-line arguments
 */
export function releaseAdviceFor(files: UserFiles, upgrade: PlannedUpgrade, argv: readonly string[]): ReleaseAdvice {
  const { from, to } = upgrade;
  const { before, after } = comparedDeploymentsOf(files);
  // Automatic failovers can trigger a release's issues that fixed roles never met.
  const entersMode = after.controllerModeBrokers.length > 0 && before.controllerModeBrokers.length === 0;
  const mayDiffer = !to.isReference && (entersMode || isReleaseAssumed(from));
  if (to.rocketmq === null || (from.rocketmq === to.rocketmq && !mayDiffer))
    return { hazards: null, advice: null, ownServer: ownServerNoticeOf(from, to, argv) };
  const ownServer = ownServerNoticeOf(from, to, argv, exampleReleaseOf(upgrade));
  const compared = adviceFor(before, from.rocketmq ?? to.rocketmq, after, to.rocketmq);
  if (compared?.target.version !== to.rocketmq) {
    const unknown = t`Switchlab has no data on the known issues of ${to.rocketmq}.`;
    return { hazards: unknown, advice: withAckHint(unknown, files), ownServer };
  }
  if (from.rocketmq === null || isReleaseAssumed(from)) {
    // A grave issue of the target does not depend on the running release.
    const hazards = [unknownReleaseText(), ...graveTexts(to.rocketmq, graveIssues(compared.target))].reduce(followedBy);
    return { hazards, advice: withAckHint(hazards, files), ownServer };
  }
  const imitated = to.isReference ? t` These steps are for ${to.rocketmq}, because --to names no Apache release.` : '';
  return {
    hazards: hazardsText(compared),
    advice: withAckHint(withMeasurement(adviceText(compared), compared) + imitated, files),
    ownServer,
  };
}

/** If the user named no new release, the command for Apache RocketMQ has the newest, as `releases` does. */
function exampleReleaseOf(upgrade: PlannedUpgrade): string | undefined {
  const { plan, to } = upgrade;
  const [newest] = listedReleases();
  if (!to.isReference || newest === undefined) return undefined;
  return planFitOf(plan, { ...upgrade, to: { ...to, rocketmq: newest } }).reason === null ? newest : undefined;
}

function withMeasurement(text: string, { target: { version, layout } }: Advice): string {
  if (layout === undefined) return text;
  return t`${[text, measuredOutcome(version, layout)].join(' ')} See ${comparisonPagePath}.`;
}

/** Waiting for slaves costs latency, so a plan leaves an asynchronous group asynchronous unless the user asks. */
function withAckHint(advice: string, files: UserFiles): string {
  const { before, after } = deploymentsOf(files);
  const waits = after.controllerModeBrokers.every(
    (controllerModeBroker) =>
      controllerModeBroker.flag('asyncLearner') || controllerModeBroker.flag('allAckInSyncStateSet'),
  );
  // Such a group stays synchronous, so no change of a guarantee reports its new rule.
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
