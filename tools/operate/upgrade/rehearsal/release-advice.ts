import { releaseText } from '../../doctor/releases/better-release.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { planFitOf, type Upgrade } from '../plan/fit.ts';
import { recommendedRelease, releaseVerdict, type UserFiles } from './doctor-notes.ts';
import { type OwnServerNotice, ownServerNoticeOf } from './own-server.ts';

export interface ReleaseAdvice {
  /** Advice on which release to upgrade to; null if the release is unchanged or unknown. */
  readonly advice: string | null;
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
  if (!to.isReference) return { advice: releaseVerdict(files, fits), ownServer: ownServerNoticeOf(from, to, argv) };
  const best = recommendedRelease(files, fits);
  const ownServer = ownServerNoticeOf(from, best === null ? to : as(best.version), argv)!;
  if (best === null) return { advice: null, ownServer };
  const instead =
    best.version === to.rocketmq ? '' : ` These steps are for ${to.rocketmq}, because --to names no Apache release.`;
  const advice = `Recommended release: ${releaseText(best)}. Of the releases that this plan can reach, it ranks best for your configuration.${instead}`;
  return { advice, ownServer };
}
