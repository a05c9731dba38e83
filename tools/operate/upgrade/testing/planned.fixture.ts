import path from 'node:path';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { readProfile } from '../../../lab/settings/profile.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { readPlan } from '../../../lab/upgrade/plan-file.ts';
import { type InitialMasters, expandPlanToScript, expectedMasters } from '../../../lab/upgrade/script/script.ts';
import { writeFiles } from './containers.fixture.ts';
import type { DeployedServer, UpgradeInput } from '../site/server.ts';
import { runningRelease } from '../site/running-release.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import { sampleServers } from './samples.fixture.ts';
import { prepareUserSite } from '../site/user-site.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan.ts';

export type Files = Readonly<Record<string, string>>;

export async function serversIn(files: Files): Promise<DeployedServer[]> {
  await using folder = await temporaryFolder();
  writeFiles(folder.path, files);
  return sampleServers(['.'], { base: folder.path });
}

export async function planForFiles(
  files: Files,
  plan: string | UpgradePlan,
  to?: Target,
): ReturnType<typeof planForServers> {
  return await planForServers(await serversIn(files), plan, to);
}

export async function planForServers(
  servers: readonly DeployedServer[],
  named: string | UpgradePlan,
  to: Target = parseOneTarget('reference:new'),
  from: Target = runningRelease(servers.filter(({ role }) => role === 'broker').map(({ file }) => file)).target,
): Promise<PlannedFiles & Pick<UpgradeInput, 'from' | 'to'> & { readonly masters: InitialMasters }> {
  await using folder = await temporaryFolder();
  const plan = typeof named === 'string' ? readPlan(named) : named;
  const profile = readProfile('documented');
  const places = { folder: path.join(folder.path, 'site'), evidenceFolder: folder.path };
  await using prepared = await prepareUserSite({ servers, plan, from, to, profile, ...places, overrides: {} });
  const { site, serverOf } = prepared;
  const masters = expectedMasters(site);
  return { members: site.members, script: expandPlanToScript(plan, site, masters), serverOf, from, to, masters };
}
