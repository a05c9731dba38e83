import { satisfies } from 'semver';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { readProfile } from '../../../../lab/settings/profile.ts';
import { apacheTarget } from '../../../../lab/targets/apache.ts';
import { nonLaunchingTarget } from '../../../../lab/targets/target.ts';
import { prepareClusterSite } from '../../../../lab/upgrade/scenarios/cluster-site.ts';
import type { Condition } from '../../../../lab/upgrade/conditions/condition.ts';
import {
  type CommandPart,
  command,
  distinctByJson,
  type Instruction,
} from '../../../../lab/upgrade/instructions/instruction.ts';
import { planNames, readPlan, type UpgradePlan } from '../../../../lab/upgrade/plan-file.ts';
import { upgradedRoles } from '../../../../lab/upgrade/script/plan-requirements.ts';
import { type ScriptStep, expandPlanToScript } from '../../../../lab/upgrade/script/script.ts';
import { operationsOf, type SiteMember } from '../../../../lab/upgrade/site.ts';
import type { PlanAction } from '../../../../lab/upgrade/action.ts';
import { stepsOnMember } from '../../plan/steps-on.ts';
import { subjectFinderFor, checksForConditions } from '../checks/checks.ts';
import { roleModeOf } from '../../../../lab/cluster/cluster-server.ts';

export const checkedReleases: readonly string[] = ['4.9.7', '5.3.3', '5.5.1'];

/** One read-only `mqadmin` command of a runbook, and the releases that are involved when it is run. */
export interface PrintedCheck {
  /** What the output must show: a condition, or a claim from `claimsOfInstructions`. */
  readonly claim: string;
  /** With `{namesrv}`, `{controller}`, `{broker}` and `{group}` in place of the site's values. */
  readonly args: readonly string[];
  readonly mqadmin: string;
  /** The release of the server being checked. */
  readonly release: string;
  /** The release of the NameServer being queried, if any. */
  readonly namesrv: string | null;
  readonly isDledger: boolean;
}

/** What the commands in the instruction of a step other than a wait must show, by verb and subcommand. */
const claimsOfInstructions: Readonly<Record<string, readonly string[]>> = {
  'start getSyncStateSet': ['group unknown', 'master elected'],
  'seed getSyncStateSet': ['master elected'],
  'start getControllerMetaData': ['led'],
  'start brokerStatus': ['caught up'],
  'check listAcl': ['permission listed'],
  'forbid writes brokerConsumeStats': ['offsets kept'],
  'allow writes brokerConsumeStats': ['offsets kept'],
};

/** The distinct checks of all plans, forward and in the rollback, for every pair of releases that a plan accepts. */
export async function printedChecks(): Promise<PrintedCheck[]> {
  const checks: PrintedCheck[] = [];
  for (const plan of planNames().map(readPlan))
    for (const [from, to] of pairsFor(plan)) checks.push(...(await checksOfPlan(plan, from, to)));
  return distinctByJson(checks);
}

function pairsFor(plan: UpgradePlan): (readonly [from: string, to: string])[] {
  const accepted = checkedReleases.filter((release) => satisfies(release, plan.from));
  const origins =
    accepted.length > 0 ? accepted : ['5.1.0', '5.1.4'].filter((release) => satisfies(release, plan.from));
  const upgrades = upgradedRoles(plan).size > 0 || plan.start.groupsJoin;
  const isPossible = (from: string, to: string) =>
    from === to ? !upgrades || plan.mayKeepRelease : upgrades && satisfies(to, `>${from}`);
  const pairs = origins.flatMap((from) =>
    checkedReleases.filter((to) => satisfies(to, plan.to) && isPossible(from, to)).map((to) => [from, to] as const),
  );
  if (pairs.length === 0) throw new Error(`The plan ${plan.name} accepts none of the tested releases.`);
  return pairs;
}

async function checksOfPlan(plan: UpgradePlan, from: string, to: string): Promise<PrintedCheck[]> {
  await using folder = await temporaryFolder();
  const hasThree = plan.start.controllersJoin;
  await using prepared = await prepareClusterSite({
    plan,
    shape: { namesrvs: 2, controllers: hasThree ? 3 : 2, groups: 1, replicas: Math.max(2, plan.start.replicasLeast) },
    from: nonLaunchingTarget(apacheTarget(from)),
    to: nonLaunchingTarget(apacheTarget(to)),
    cluster: { profile: readProfile('tuned'), seed: 0, evidenceFolder: folder.path },
  });
  const { site } = prepared;
  const { members } = site;
  const installed = (member: SiteMember) => member.prepared.target.rocketmq!;
  const controllers = site.withControllerAddress.map(({ controllerAddress }) => controllerAddress).join(';');
  const labels = { namesrvs: site.namesrvs.map(({ address }) => address).join(';'), controllers };
  // As on a real host, `mqadmin` comes from the new release if the plan installs it, and otherwise from the server's
  // release.
  for (const member of members) {
    const mqadmin = (args: readonly string[], isUpgraded: boolean) =>
      command(null, ['mqadmin', isUpgraded ? to : installed(member), ...args]);
    Object.assign(member, { labels, operations: { ...operationsOf(member), mqadmin } });
  }
  const script = expandPlanToScript(
    plan,
    site,
    new Map(site.groups(false).map((group) => [group, site.replicas(group)[0]!])),
  );
  const subjectOf = subjectFinderFor({ members, script });

  /** Returns a server's release and mode after the first `done` steps. */
  const stateOf = (member: SiteMember, done: number) => {
    const pastSteps = stepsOnMember(script, member).filter(({ number }) => number <= done);
    const effective = pastSteps.slice(0, pastSteps.findLastIndex(({ action }) => action.verb === 'start') + 1);
    const has = (matches: (action: PlanAction) => boolean) => effective.some(({ action }) => matches(action));
    const leftDledger = has((action) => action.verb === 'unset' && action.of.includes('enableDLegerCommitLog'));
    return {
      release: has(({ verb }) => verb === 'upgrade') ? to : installed(member),
      isDledger: roleModeOf(member.prepared.config) === 'dledger' && !leftDledger,
    };
  };

  const kindsOf = (claim: string, { argv }: CommandPart, step: ScriptStep, done: number): PrintedCheck[] => {
    const [, onHost, ...printed] = argv;
    const at = (text: string) =>
      members.filter((member) =>
        text.split(';').some((address) => [member.address, member.controllerAddress].includes(address)),
      );
    const args = printed.map((text, i) => {
      if (members.some(({ group }) => group === text)) return '{group}';
      return at(text).length === 0 ? text : printed[i - 1] === '-a' ? '{controller}' : `{${at(text)[0]!.role}}`;
    });
    const isAboutBrokers = args.includes('{namesrv}') && !['serves', 'another serves'].includes(claim);
    const brokers = site.brokers.filter(({ group }) => step.groups.includes(group!));
    // Include the new release's `mqadmin` too, because containers always run it from the new image.
    return [onHost!, to].flatMap((mqadmin) =>
      printed.flatMap(at).flatMap((asked) =>
        (isAboutBrokers ? brokers : [asked]).map((subject) => {
          const namesrv = args.includes('{namesrv}') ? stateOf(asked, done).release : null;
          const { release, isDledger } = stateOf(subject, done);
          return { claim, args, mqadmin, release, namesrv, isDledger };
        }),
      ),
    );
  };

  const ofConditions = (step: ScriptStep, conditions: readonly Condition[], done: number) =>
    conditions.flatMap((condition) =>
      checksForConditions(subjectOf(step, done < step.number ? 'before' : 'after'), [condition]).flatMap(
        ({ commands }) => commands.flatMap((query) => kindsOf(condition, query, step, done)),
      ),
    );
  const ofInstructions = (step: ScriptStep, hand: readonly Instruction[], done: number) =>
    hand
      .flatMap(({ parts }) => parts)
      .flatMap((part) => {
        if (part.kind !== 'command' || !part.readOnly || part.argv[0] !== 'mqadmin') return [];
        const key = `${step.action.verb} ${part.argv[2]}`;
        const claims = step.action.verb === 'wait' ? [step.action.of] : (claimsOfInstructions[key] ?? [key]);
        return claims.flatMap((claim) => kindsOf(claim, part, step, done));
      });
  return script.flatMap((step) => {
    const { number, before, hand, after, rollback } = step;
    const back = { ...step, action: rollback?.action ?? step.action };
    return [
      ofConditions(step, before, number - 1),
      ofInstructions(step, hand, number),
      ofConditions(step, after, number),
      ofInstructions(back, rollback?.hand ?? [], number - 1),
      ofConditions(back, rollback?.after ?? [], number - 1),
    ].flat();
  });
}
