import { t } from '../../../base/text/language.ts';
import { comparisonPagePath, measuredOutcome } from '../../../model/comparison/choice-text.ts';
import { adviceText, graveTexts, unknownReleaseText, upgradeVerdict } from '../../doctor/releases/advice-text.ts';
import { type Advice, adviceFor } from '../../doctor/releases/advice.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { planFitOf, type Upgrade } from '../plan/fit.ts';
import { comparedDeploymentsOf, deploymentsOf, type UserFiles } from '../runbook/planned-deployments.ts';
import { isReleaseAssumed } from '../site/running-release.ts';
import { type OwnServerNotice, ownServerNoticeOf } from './own-server.ts';

export interface ReleaseAdvice {
  /** Advice on which release to upgrade to; null if the release is unknown, or if release and mode stay the same. */
  readonly advice: string | null;
  /** True if the advice is not to upgrade to the release that the user named. */
  readonly isAdvisedAgainst?: boolean;
  /** Null when only real releases take part. */
  readonly ownServer: OwnServerNotice | null;
}

/**
 * Assesses the target release that the user named. If the target is Switchlab's own server, recommends a release
 * instead.
 * @param argv the rehearsal's command-line arguments
 */
export function releaseAdviceFor(
  files: UserFiles,
  upgrade: Upgrade & { readonly plan: UpgradePlan },
  argv: readonly string[],
): ReleaseAdvice {
  const { plan, from, to } = upgrade;
  const ownServer = ownServerNoticeOf(from, to, argv);
  const { before, after } = comparedDeploymentsOf(files);
  // Automatic failovers can trigger a release's issues that fixed roles never met.
  const entersMode = after.controllerModeBrokers.length > 0 && before.controllerModeBrokers.length === 0;
  if (to.rocketmq === null || (from.rocketmq === to.rocketmq && (to.isReference || !entersMode)))
    return { advice: null, isAdvisedAgainst: false, ownServer };
  const found = adviceFor(before, from.rocketmq ?? to.rocketmq, after);
  const advice = found && { ...found, isFromUnknown: from.rocketmq === null };
  const noticeFor = ({ best: { version } }: Advice) => {
    if (planFitOf(plan, { ...upgrade, to: { ...to, rocketmq: version } }).reason !== null) return ownServer;
    const isAgainstImitated = upgradeVerdict(advice, to.rocketmq!).isAdvisedAgainst;
    return ownServerNoticeOf(from, to, argv, { version, isAgainstImitated });
  };
  if (isReleaseAssumed(from)) {
    // A grave issue of the target does not depend on the guess.
    const hazards =
      advice?.releases.filter(({ version }) => version === to.rocketmq).flatMap((one) => graveTexts(one)) ?? [];
    return {
      advice: withAckHint([unknownReleaseText(), ...hazards].join(' '), files),
      isAdvisedAgainst: !to.isReference && upgradeVerdict(advice, to.rocketmq).isAdvisedAgainst,
      ownServer: to.isReference && advice !== null ? noticeFor(advice) : ownServer,
    };
  }
  if (advice === null || !to.isReference) {
    const { text, isAdvisedAgainst } = upgradeVerdict(advice, to.rocketmq);
    return { advice: withAckHint(withMeasurement(text, advice), files), isAdvisedAgainst, ownServer };
  }
  const instead =
    advice.best.version === to.rocketmq
      ? ''
      : t` These steps are for ${to.rocketmq}, because --to names no Apache release.`;
  return {
    advice: withAckHint(withMeasurement(adviceText(advice), advice) + instead, files),
    ownServer: noticeFor(advice),
  };
}

function withMeasurement(text: string, advice: Advice | null): string {
  if (advice?.best.layout === undefined) return text;
  return t`${[text, measuredOutcome(advice.best.version, advice.best.layout)].join(' ')} See ${comparisonPagePath}.`;
}

/** Waiting for slaves costs latency, so a plan leaves an asynchronous group asynchronous unless the user asks. */
function withAckHint(advice: string, files: UserFiles): string {
  const { before, after } = deploymentsOf(files);
  const waits = after.controllerModeBrokers.every(
    (one) => one.flag('asyncLearner') || one.flag('allAckInSyncStateSet'),
  );
  // Such a group stays synchronous, so no change of a guarantee reports its new rule.
  const countsCopies = before.controllerModeBrokers.some(
    (one) => !one.flag('asyncLearner') && !one.flag('allAckInSyncStateSet') && one.number('inSyncReplicas') > 1,
  );
  if (waits && countsCopies)
    return t`${advice} The runbook sets allAckInSyncStateSet=true, so that sends wait for every in-sync replica, whatever inSyncReplicas is. --configure allAckInSyncStateSet=false keeps the present rule.`;
  if (waits) return advice;
  return t`${advice} A failover can lose messages unless masters wait for their slaves: --configure allAckInSyncStateSet=true has the runbook set that.`;
}
