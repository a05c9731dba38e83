import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import type { PlanFit } from './fit.ts';

/**
 * Describes a goal that the user can choose: its recommended plan, the write outage, the rollback, and when another
 * plan is better. The recommended plan must come first in the list.
 */
export function goalText(goal: string, [recommended, ...others]: readonly PlanFit[]): string {
  const { plan, needs } = recommended!;
  const rest = otherPlansText(others.map((fit) => fit.plan));
  return [
    `--goal ${goal}`,
    `    ${plan.title}`,
    ...(needs === null ? [] : [`    Needs ${needs}`]),
    ...(plan.outage === undefined ? [] : [`    Write outage: ${plan.outage}.`]),
    `    Rollback: ${rollbackLimitText(plan)}`,
    ...rest.map((text) => `    ${text}`),
  ].join('\n');
}

export function otherPlansText(plans: readonly UpgradePlan[]): string[] {
  return plans.map(({ name, title, takeIf }) =>
    takeIf === undefined ? `Or --plan ${name}: ${title}.` : `Use --plan ${name} if ${takeIf}.`,
  );
}

export function rollbackLimitText({ stages }: UpgradePlan): string {
  const last = stages.find(({ steps }) => steps.some(({ noReturn }) => noReturn !== undefined));
  if (last === undefined) return 'every step can be undone.';
  return `not possible from "${last.title}" on. ${last.steps.find(({ noReturn }) => noReturn !== undefined)!.noReturn}`;
}
