import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import type { Fit } from './fit.ts';

/** One goal to choose: its recommended plan, what that costs, and when another plan is better. @param fits the recommended first */
export function goalText(goal: string, [recommended, ...others]: readonly Fit[]): string {
  const { plan, needs } = recommended!;
  const rest = otherPlansText(others.map((fit) => fit.plan));
  return [
    `--goal ${goal}`,
    `    ${plan.title}`,
    ...(needs === null ? [] : [`    Needs ${needs}`]),
    ...(plan.outage === undefined ? [] : [`    Write outage: ${plan.outage}.`]),
    `    Rollback: ${wayBackOf(plan)}`,
    ...rest.map((text) => `    ${text}`),
  ].join('\n');
}

/** Plans for the same goal, each with what speaks for it. */
export function otherPlansText(plans: readonly UpgradePlan[]): string[] {
  return plans.map(({ name, title, takeIf }) =>
    takeIf === undefined ? `Or --plan ${name}: ${title}.` : `Use --plan ${name} if ${takeIf}.`,
  );
}

/** How far an upgrade can be taken back. */
export function wayBackOf({ stages }: UpgradePlan): string {
  const last = stages.find(({ steps }) => steps.some(({ noReturn }) => noReturn !== undefined));
  if (last === undefined) return 'every step can be undone.';
  return `not possible from "${last.title}" on. ${last.steps.find(({ noReturn }) => noReturn !== undefined)!.noReturn}`;
}
