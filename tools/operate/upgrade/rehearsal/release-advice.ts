import { releaseText } from '../../doctor/releases/better-release.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { fitOf, type Upgrade } from '../plan/fit.ts';
import { recommendedRelease, releaseVerdict, type UserFiles } from './doctor-notes.ts';
import { type OwnServer, ownServerOf } from './own-server.ts';

export interface ReleaseAdvice {
  /** Which release to go to; null when the release stays, or is unknown. */
  readonly advice: string | null;
  /** Null when only real releases take part. */
  readonly ownServer: OwnServer | null;
}

/**
 * Assesses the release that the user named. Switchlab's own server names none, so a release is recommended instead.
 * @param argv arguments of this rehearsal
 */
export function releaseAdviceFor(
  files: UserFiles,
  upgrade: Upgrade & { readonly plan: UpgradePlan },
  argv: readonly string[],
): ReleaseAdvice {
  const { plan, from, to } = upgrade;
  if (!to.isReference) return { advice: releaseVerdict(files), ownServer: ownServerOf(from, to, argv) };
  const as = (rocketmq: string) => ({ ...to, rocketmq });
  const best = recommendedRelease(files, (version) => fitOf(plan, { ...upgrade, to: as(version) }).reason === null);
  const ownServer = ownServerOf(from, best === null ? to : as(best.version), argv)!;
  if (best === null) return { advice: null, ownServer };
  const instead = best.version === to.rocketmq ? '' : ` You chose ${to.rocketmq}.`;
  const advice = `Recommended release: ${releaseText(best)}. Of all releases, it has the least serious known issues for your configuration.${instead}`;
  return { advice, ownServer };
}
