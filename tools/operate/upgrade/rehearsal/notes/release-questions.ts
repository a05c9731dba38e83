import { t } from '../../../../base/text/language.ts';
import { initialSide, type UpgradePlan } from '../../../../lab/upgrade/plan.ts';
import type { UpgradeInput } from '../../site/server.ts';
import { releaseInFiles } from '../../site/present-releases.ts';
import { isReleaseAssumed } from '../../site/running-release.ts';

const namedMost = 5;

/** Returns the open decisions about releases that the user did not name, or that the files contradict. */
export function releaseQuestionsOf(plan: UpgradePlan, { servers, from, to }: UpgradeInput): string[] {
  const others = servers.flatMap((server) => {
    const inFiles = releaseInFiles(server);
    const expected = { from, to }[initialSide(plan, server)].rocketmq;
    return server.joins || inFiles === null || expected === null || inFiles === expected
      ? []
      : [t`${server.name} runs ${inFiles}, not ${expected}`];
  });
  const more = others.length > namedMost ? t`; and ${others.length - namedMost} more` : '';
  return [
    isReleaseAssumed(from) &&
      t`Which release do you run now? No image tag or start command names it, so the plan, its settings and its risks assume ${from.rocketmq}. mqadmin clusterList shows yours. Rehearse again with --from RELEASE.`,
    others.length > 0 &&
      t`Do your servers run the releases that this plan starts from? By your files, ${others.slice(0, namedMost).join('; ')}${more}. Correct --from, choose another --goal, or bring these servers to that release first.`,
    to.isReference &&
      from.rocketmq !== to.rocketmq &&
      t`Which release do you upgrade to? --to names no Apache release, so the steps are written for ${to.rocketmq}. Rehearse again with --to RELEASE.`,
  ].filter((question) => question !== false);
}
