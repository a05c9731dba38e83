import { t } from '../../../base/text/language.ts';
import { releaseText } from '../../doctor/releases/better-release.ts';
import { caveatsOf } from '../../doctor/releases/caveats.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { planFitOf, type Upgrade } from '../plan/fit.ts';
import { deploymentsOf } from '../runbook/planned-deployments.ts';
import { recommendedRelease, releaseVerdict, type UserFiles } from './doctor-notes.ts';
import { type OwnServerNotice, ownServerNoticeOf } from './own-server.ts';

export interface ReleaseAdvice {
  /** Advice on which release to upgrade to; null if the release is unchanged or unknown. */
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
  const as = (rocketmq: string) => ({ ...to, rocketmq });
  const fits = (version: string) => planFitOf(plan, { ...upgrade, to: as(version) }).reason === null;
  if (!to.isReference) {
    const { text = null, isAdvisedAgainst = false } = releaseVerdict(files, fits) ?? {};
    return { advice: withAckHint(text, files), isAdvisedAgainst, ownServer: ownServerNoticeOf(from, to, argv) };
  }
  const best = recommendedRelease(files, fits);
  const ownServer = ownServerNoticeOf(from, best === null ? to : as(best.version), argv)!;
  if (best === null) return { advice: null, ownServer };
  const instead =
    best.version === to.rocketmq ? '' : t` These steps are for ${to.rocketmq}, because --to names no Apache release.`;
  const advice = t`Recommended release: ${releaseText(best)}. Of the releases that this plan can reach, it ranks best for your configuration.${caveatsOf(best)}${instead}`;
  return { advice: withAckHint(advice, files), ownServer };
}

/** Waiting for slaves costs latency, so a plan leaves an asynchronous group asynchronous unless the user asks. */
function withAckHint(advice: string | null, files: UserFiles): string | null {
  const { controllerModeBrokers } = deploymentsOf(files).after;
  const waits = controllerModeBrokers.every((one) => one.flag('asyncLearner') || one.flag('allAckInSyncStateSet'));
  if (advice === null || waits) return advice;
  return t`${advice} A failover can lose messages unless masters wait for their slaves: --configure allAckInSyncStateSet=true has the runbook set that.`;
}
