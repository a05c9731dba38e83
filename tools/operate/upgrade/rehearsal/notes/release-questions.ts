import { t } from '../../../../base/text/language.ts';
import type { UpgradePlan } from '../../../../lab/upgrade/plan-file.ts';
import { releaseOfFolder, releaseOfImage } from '../../../../model/deployment/platforms/image.ts';
import type { UpgradeInput } from '../../plan/fit.ts';
import { workloadImage } from '../../platforms/images.ts';
import { isReleaseAssumed } from '../../site/running-release.ts';
import type { DeployedServer } from '../../site/server.ts';

const namedMost = 5;

/** Returns the open decisions about releases that the user did not name, or that the files contradict. */
export function releaseQuestionsOf({ start }: UpgradePlan, { servers, from, to }: UpgradeInput): string[] {
  const others = servers.flatMap((server) => {
    const inFiles = releaseInFiles(server);
    const expected = (start[server.role] === 'from' ? from : to).rocketmq;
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

function releaseInFiles({ container, file: { facts } }: DeployedServer): string | null {
  if (container !== null) return releaseOfImage(workloadImage(container.workload));
  return releaseOfFolder(facts.start?.program ?? '') ?? releaseOfFolder(facts.start?.home?.value ?? '');
}
