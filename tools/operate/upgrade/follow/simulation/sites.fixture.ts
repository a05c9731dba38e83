import { readFileSync } from 'node:fs';
import path from 'node:path';
import { lt, satisfies } from 'semver';
import type { Settings } from '../../../../base/input/settings-file.ts';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { propertiesText } from '../../../../base/text/properties-text.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { nonLaunchingTarget } from '../../../../lab/targets/target.ts';
import { parseOneTarget } from '../../../../lab/targets/targets.ts';
import { readPlan, type UpgradePlan } from '../../../../lab/upgrade/plan-file.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import { runbookSectionsOf } from '../../runbook/around-steps.ts';
import { outagesOf } from '../../runbook/outages.ts';
import { type StepsFile, stepsFileSchema, buildStepsFile } from '../../runbook/steps-file.ts';
import type { DeployedServer } from '../../site/server.ts';
import { writeFiles } from '../../testing/containers.fixture.ts';
import { planForServers } from '../../testing/planned.fixture.ts';
import { sampleServers } from '../../testing/samples.fixture.ts';
import { type Runbook, runbookOf } from '../../runbook/runbook.ts';

export interface SiteSize {
  readonly groups: number;
  /** Replicas per group. If the plan requires more, its minimum is used. */
  readonly replicas: number;
}

/**
 * A plan applied to one site. The model and the simulated operator use only `members` and `script`; `follow` uses only
 * `runbook`.
 */
export interface SimulatedSite {
  readonly plan: UpgradePlan;
  readonly from: string;
  readonly to: string;
  readonly members: readonly SiteMember[];
  readonly script: readonly ScriptStep[];
  readonly runbook: StepsFile;
  /** The runbook as the operator reads it. */
  readonly printed: () => Runbook;
}

export const nameOf = ({ labels, name }: SiteMember): string => labels.name ?? name;

/**
 * Builds a site from the plan's declared initial state, so that new plans need no code here. Throws if the plan does
 * not fit the size.
 */
export async function siteFor(named: string | UpgradePlan, size: SiteSize): Promise<SimulatedSite> {
  const plan = typeof named === 'string' ? readPlan(named) : named;
  const files = filesFor(plan, size);
  await using folder = await temporaryFolder();
  writeFiles(folder.path, files);
  const add = Object.keys(files).filter((file) => file.startsWith('added-'));
  return await siteOf(sampleServers(['.'], { base: folder.path, add }), plan, releasesFor(plan));
}

export async function siteOf(
  servers: readonly DeployedServer[],
  named: string | UpgradePlan,
  [old, next]: readonly [from: string, to: string],
): Promise<SimulatedSite> {
  const plan = typeof named === 'string' ? readPlan(named) : named;
  const from = nonLaunchingTarget(parseOneTarget(old));
  const to = nonLaunchingTarget(parseOneTarget(next));
  const planned = await planForServers(servers, plan, to, from);
  const sections = runbookSectionsOf(planned);
  const assessment = { ...sections, hazards: null, advice: null, ownServer: null, fixFirst: [], notes: [] };
  const printed = () => runbookOf({ plan, files: planned, masters: planned.masters, assessment, rehearsed: null });
  const around = { ...sections, outages: outagesOf(planned, planned.masters) };
  const steps = buildStepsFile({ plan, from, to }, planned.script, null, around);
  const runbook = stepsFileSchema.parse(JSON.parse(JSON.stringify(steps)));
  return { plan, from: old, to: next, members: planned.members, script: planned.script, runbook, printed };
}

/** The site with a runbook from before rollbacks had tasks. */
export function withOlderRunbook(site: SimulatedSite): SimulatedSite {
  const { controllers: _, ...runbook } = structuredClone(site.runbook);
  const steps = runbook.steps.map(({ back, before, ...step }) =>
    Object.assign(step, {
      back: back && { hand: back.hand, after: back.after },
      before: before.filter((condition) => condition !== 'group unknown'),
    }),
  );
  return { ...site, runbook: stepsFileSchema.parse({ ...runbook, steps }) };
}

function releasesFor({ from, to, start, name, stages }: UpgradePlan): [string, string] {
  const upgrades = [start.namesrv, start.controller, start.broker].includes('from');
  const setsUsers = JSON.stringify(stages).includes('authenticationEnabled');
  const next = [start.accounts && !setsUsers ? '5.3.2' : '5.3.3', '5.5.1'].find((release) => satisfies(release, to));
  const candidates = upgrades ? ['4.9.7', '5.1.0', '5.1.4', '5.3.2'] : [next ?? ''];
  const old = candidates.find(
    (candidate) => satisfies(candidate, from) && (!upgrades || lt(candidate, next ?? candidate)),
  );
  if (old === undefined || next === undefined) throw new Error(`The simulation has no releases for the plan ${name}.`);
  return [old, next];
}

const numbers = (count: number) => Array.from({ length: count }, (_, i) => i);

function filesFor({ start }: UpgradePlan, size: SiteSize): Record<string, string> {
  const isEmbedded = start.controllers === 'in NameServers';
  const shareHosts = isEmbedded || start.controllersMove;
  const namesrvs = numbers(shareHosts ? 3 : 2).map((i) => `ns-${i}`);
  const hosts = start.controller === 'none' ? [] : shareHosts ? namesrvs : numbers(3).map((i) => `ctl-${i}`);
  const running = start.controllersJoin ? hosts.slice(0, 1) : hosts;
  const controller = (host: string, peers: readonly string[]): Settings => ({
    controllerDLegerGroup: 'ctl',
    controllerDLegerPeers: peers.map((peer, i) => `n${i}-${peer}:9878`).join(';'),
    controllerDLegerSelfId: `n${peers.indexOf(host)}`,
  });
  const elected = {
    enableControllerMode: true,
    allAckInSyncStateSet: true,
    controllerAddr: running.map((host) => `${host}:9878`).join(';'),
  };
  const replicas = numbers(Math.max(size.replicas, start.replicasLeast, start.roles === 'dledger' ? 3 : 1));
  const roles = (group: string, i: number): Settings =>
    ({
      elected,
      fixed: { brokerId: i, brokerRole: i === 0 ? 'SYNC_MASTER' : 'SLAVE' },
      dledger: {
        enableDLegerCommitLog: true,
        dLegerGroup: group,
        dLegerPeers: replicas.map((replica) => `n${replica}-${group}-${replica}:40911`).join(';'),
        dLegerSelfId: `n${i}`,
      },
    })[start.roles];
  const broker = (group: string, i: number, settings: Settings): Settings => ({
    brokerClusterName: 'production',
    brokerName: group,
    brokerIP1: `${group}-${i}`,
    listenPort: 10911,
    namesrvAddr: namesrvs.map((host) => `${host}:9876`).join(';'),
    storePathRootDir: '/data/store',
    ...(start.accounts && { aclEnable: true }),
    ...settings,
  });
  const files: Record<string, Settings> = {};
  for (const host of namesrvs)
    files[`${host}.conf`] = {
      listenPort: 9876,
      ...(isEmbedded && { enableControllerInNamesrv: true, ...controller(host, hosts) }),
    };
  for (const host of isEmbedded ? [] : hosts)
    if (running.includes(host)) files[`controller-${host}.conf`] = controller(host, running);
    else files[`added-controller-${host}.conf`] = controller(host, hosts);
  for (const group of numbers(size.groups).map((i) => `broker-${'abc'[i]}`)) {
    for (const i of replicas) files[`${group}-${i}.conf`] = broker(group, i, roles(group, i));
    if (start.replicasJoin) files[`added-${group}-${replicas.length}.conf`] = broker(group, replicas.length, elected);
    for (const i of numbers(start.groupsJoin ? 2 : 0))
      files[`added-${group}-new-${i}.conf`] = broker(`${group}-new`, i, elected);
  }
  const accounts = (start.accounts ? ['plain_acl.yml', 'tools.yml'] : []).map((file) => [
    file,
    readFileSync(path.join(projectRoot, 'golden/acl/samples/acl1-4.9.7', file), 'utf8'),
  ]);
  const texts = Object.entries(files).map(([file, settings]) => [file, propertiesText(settings)]);
  return Object.fromEntries([...texts, ...accounts]) as Record<string, string>;
}
