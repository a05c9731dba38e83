import { findClosestWord } from '../../../base/input/schema-errors.ts';
import { SetupError } from '../../../base/errors.ts';
import { switchlabCommand } from '../../../base/text/own-command.ts';
import type { UserClusterSummary } from '../../../lab/upgrade/format/implied-start.ts';
import {
  planNames,
  readPlan,
  type UpgradePlan,
  demonstratesHarm,
  readPlanForCluster,
  readOptionPlan,
  goesBack,
} from '../../../lab/upgrade/plan-file.ts';
import { type PlanFit, planFitOf, closestPlanFit, pluralRoleNames, planScopeOf } from './fit.ts';
import { type UpgradeInput, settingsOfConfFile } from '../site/server.ts';
import { goalText, otherPlansText } from './goal-text.ts';
import { alternativesAdvice } from './alternatives.ts';
import { isAddedNamesrv } from './changed-namesrvs.ts';
import { nameableServersOf } from './nameable-servers.ts';
import { upgradedRoles } from '../../../lab/upgrade/script/plan-requirements.ts';
import { roleModeOf } from '../../../lab/cluster/cluster-server.ts';

/** The plan or goal that the user requested. With neither, the plan is chosen from the files. */
export interface PlanRequest {
  readonly plan?: string | undefined;
  readonly goal?: string | undefined;
  readonly backTo?: readonly string[] | undefined;
}

export interface ChosenPlan {
  readonly plan: UpgradePlan;
  /** Lines that explain why this plan was chosen and list the alternatives. */
  readonly why: readonly string[];
}

/** The cluster is already as a plan would leave it. That is a result, and no mistake of the user. */
export class NothingToDo extends Error {
  readonly plan: UpgradePlan;

  constructor(plan: UpgradePlan) {
    super(`The plan ${plan.name} has nothing to do.`);
    this.plan = plan;
  }
}

/** The recommended plan upgrades the most servers, so only its being done means that the goal is reached. */
function throwIfDone(fits: readonly PlanFit[]): void {
  const done = fits.find(({ isDone, plan }) => isDone && plan.rank === 1);
  if (done !== undefined) throw new NothingToDo(done.plan);
}

let harmless: readonly UpgradePlan[] | null = null;

/** Returns the plans that lose no data, sorted by rank so that the recommended plan of each goal comes first. */
function harmlessPlans(): readonly UpgradePlan[] {
  harmless ??= planNames()
    .map(readPlan)
    .filter((plan) => !demonstratesHarm(plan))
    .sort((a, b) => a.rank - b.rank);
  return harmless;
}

/**
 * Returns the named plan, or else the recommended plan of the named goal or of the only goal that fits. A harmful plan
 * is chosen only by name. Throws `SetupError` that lists the goals to choose from or explains why no plan fits.
 */
export function choosePlan({ plan: name, goal, backTo }: PlanRequest, upgrade: UpgradeInput): ChosenPlan {
  if (backTo !== undefined) return { plan: rollbackPlanOf({ plan: name, goal }, upgrade), why: [] };
  if (name !== undefined) {
    if (goal !== undefined) throw new SetupError('--plan and --goal cannot be used together.');
    const { plan, reason, isDone } = planFitOf(readPlanForCluster(name, givenClusterOf(upgrade)), upgrade);
    if (isDone) throw new NothingToDo(plan);
    if (reason !== null)
      throw new SetupError(
        [`The plan "${name}" does not fit: ${reason}`, ...alternativesAdvice(upgrade, planFor)].join('\n'),
      );
    return { plan, why: [] };
  }
  if (goal === undefined && upgrade.servers.some(isAddedNamesrv)) return { plan: namesrvPlanOf(upgrade), why: [] };
  const { fits, goals, open, ready } = goalsFor(upgrade);
  if (goal !== undefined) return ofGoal(goal, goals, upgrade);
  const [only] = ready;
  if (only !== undefined && ready.length === 1) {
    const { plan, why } = recommendedOf(only);
    const others = open.filter((other) => other !== only).map(([other, plans]) => passedOverText(other, plans));
    return { plan, why: [`It is the recommended plan for the goal ${only[0]}.`, ...why, ...others] };
  }
  if (ready.length > 0)
    throw new SetupError(`What do you want to rehearse? Add one of these goals to the command:\n\n${goalsText(open)}`);
  if (open.length === 0) throwIfDone(fits.filter(({ plan }) => upgradedRoles(plan).has('broker')));
  throw new SetupError(noPlanText(upgrade, fits, open));
}

function rollbackPlanOf({ plan: name, goal }: PlanRequest, upgrade: UpgradeInput): UpgradePlan {
  if (goal !== undefined) throw new SetupError('--back-to and --goal cannot be used together.');
  const written =
    name === undefined ? readOptionPlan('back-to-fixed-roles') : readPlanForCluster(name, givenClusterOf(upgrade));
  if (upgrade.groups!.length === 0) throw new NothingToDo(written);
  if (!goesBack(written) && upgrade.from.name !== upgrade.to.name)
    throw new SetupError(
      `The plan "${name}" has no step "downgrade", so it does not return to the files of --back-to.`,
    );
  return fitted(written, upgrade);
}

function namesrvPlanOf(upgrade: UpgradeInput): UpgradePlan {
  if (upgrade.from.name !== upgrade.to.name)
    throw new SetupError(
      `Add the NameServer in a window of its own, with ${upgrade.from.name} for both --from and --to, or write a plan for both changes (docs/plans.md).`,
    );
  return fitted(readOptionPlan('add-nameserver', givenClusterOf(upgrade)), upgrade);
}

function fitted(written: UpgradePlan, upgrade: UpgradeInput): UpgradePlan {
  const { plan, reason } = planFitOf(written, upgrade);
  if (reason !== null) throw new SetupError(`The plan "${written.name}" does not fit: ${reason}`);
  return plan;
}

type Goal = readonly [name: string, plans: readonly PlanFit[]];

interface Goals {
  readonly fits: readonly PlanFit[];
  readonly goals: ReadonlyMap<string, readonly PlanFit[]>;
  /** The goals that have a plan that fits the user's files, or would fit if more files were given. */
  readonly open: readonly Goal[];
  /** Among the goals that fit now, those that upgrade the most of the cluster. */
  readonly ready: readonly Goal[];
}

function goalsFor(upgrade: UpgradeInput): Goals {
  const fits = harmlessPlans().map((plan) => planFitOf(plan, upgrade));
  const goals = Map.groupBy(fits, ({ plan }) => plan.goal ?? plan.name);
  const open = [...goals].filter(([, plans]) => plans.some(isPossible));
  return { fits, goals, open, ready: furthest(open.filter(([, plans]) => plans.some(fitsNow))) };
}

/** Returns the plan chosen when the user names none; null if none fits or the user must choose. */
function planFor(upgrade: UpgradeInput): UpgradePlan | null {
  const { ready } = goalsFor(upgrade);
  return ready.length === 1 ? recommendedOf(ready[0]!).plan : null;
}

const fitsNow = ({ reason }: PlanFit) => reason === null;
/** Whether a plan fits, or would fit with more files. */
const isPossible = ({ reason, needs }: PlanFit) => reason === null || needs !== null;

function ofGoal(name: string, goals: ReadonlyMap<string, readonly PlanFit[]>, upgrade: UpgradeInput): ChosenPlan {
  const plans = goals.get(name);
  if (plans === undefined) {
    const near = findClosestWord(name, [...goals.keys()]);
    const hint = near === undefined ? '' : ` Did you mean ${near}?`;
    const back = /back|fixed|downgrade/.test(name) ? ' To plan a rollback, use --back-to.' : '';
    throw new SetupError(`There is no goal "${name}".${hint} Goals: ${[...goals.keys()].sort().join(', ')}.${back}`);
  }
  if (!plans.some(fitsNow)) throwIfDone(plans);
  if (!plans.some(fitsNow))
    throw new SetupError(
      [
        `No plan for the goal "${name}" fits your files.`,
        reasonsText(plans),
        ...alternativesAdvice(upgrade, planFor),
      ].join('\n'),
    );
  const { plan, why } = recommendedOf([name, plans]);
  return { plan, why: [`It is the recommended plan for the goal ${name}.`, ...why] };
}

function recommendedOf([, plans]: Goal): ChosenPlan {
  const fitting = plans.filter(fitsNow).map(({ plan }) => plan);
  const [plan, ...others] = fitting;
  return { plan: plan!, why: otherPlansText(others) };
}

/**
 * Returns the goals that upgrade the most: those that leave the fewest kinds of servers on the old release and, among
 * those, expect the fewest kinds to be upgraded already.
 */
function furthest(ready: readonly Goal[]): Goal[] {
  const restOf = ([, plans]: Goal) => {
    const { left, done } = planScopeOf(plans.find(fitsNow)!.plan);
    return left.length * Object.keys(pluralRoleNames).length + done.length;
  };
  const least = Math.min(...ready.map(restOf));
  return ready.filter((goal) => restOf(goal) === least);
}

function passedOverText(goal: string, plans: readonly PlanFit[]): string {
  const { plan, needs } = plans.find(fitsNow) ?? plans.find(isPossible)!;
  const more = needs === null ? '' : ` It needs ${needs}.`;
  return `Alternative: --goal ${goal}. ${plan.title}.${more}`;
}

function goalsText(goals: readonly Goal[]): string {
  return goals
    .map(([name, plans]) => goalText(name, plans.some(fitsNow) ? plans.filter(fitsNow) : plans.filter(isPossible)))
    .join('\n\n');
}

function noPlanText(upgrade: UpgradeInput, fits: readonly PlanFit[], open: readonly Goal[]): string {
  const { from, to } = upgrade;
  const said = `No upgrade plan fits these files from ${from.name} to ${to.name}`;
  const { plan, reasons, needs } = closestPlanFit(fits, upgrade);
  const closest = [`The closest plan is ${plan.name}: ${plan.title}. It does not fit:`, ...reasons].join('\n  ');
  if (open.length > 0)
    return [
      `${said} yet. With more files, these goals are possible:\n\n${goalsText(open)}`,
      ...(needs === null ? [closest] : []),
      ...alternativesAdvice(upgrade, planFor),
    ].join('\n\n');
  return [
    `${said}. ${closest}`,
    ...alternativesAdvice(upgrade, planFor),
    `\`${switchlabCommand('list', 'plans')}\` lists all plans; --plan <name> explains why a plan does not fit.`,
  ].join('\n');
}

function reasonsText(fits: readonly PlanFit[]): string {
  const byReason = Map.groupBy(fits, ({ reason }) => reason!);
  return [...byReason]
    .map(([reason, plans]) => `  ${plans.map(({ plan }) => plan.name).join(', ')}:\n      ${reason}`)
    .join('\n');
}

function givenClusterOf({ servers, groups }: UpgradeInput): UserClusterSummary {
  const running = servers.filter(({ role, joins }) => role === 'broker' && !joins);
  const brokers = running.filter(({ group }) => groups?.includes(group!) ?? true);
  const controllers = servers.filter(({ controllerAddress }) => controllerAddress !== null);
  return {
    roles: new Map(brokers.map(({ group, file }) => [group!, roleModeOf(settingsOfConfFile(file))])),
    controllers: controllers.length === 0 ? 'none' : controllers.every(({ joins }) => joins) ? 'new' : 'given',
    servers: nameableServersOf(servers),
  };
}
