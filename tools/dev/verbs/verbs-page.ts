import path from 'node:path';
import { adminCommands } from '../../../reference-impl/admin/commands.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import type { PlanVerb } from '../../lab/upgrade/action.ts';
import { conditionMeanings } from '../../lab/upgrade/conditions/condition.ts';
import { endOfPlanRules } from '../../lab/upgrade/rules/end-rules.ts';
import { uncheckedStartRule } from '../../lab/upgrade/rules/process-rules.ts';
import { endlessWaitRule } from '../../lab/upgrade/rules/wait-rule.ts';
import { stageSelectors, stepSelectors } from '../../lab/upgrade/format/selectors.ts';
import { verbFamilies, verbs } from '../../lab/upgrade/verbs/verbs.ts';
import { planInvariants } from '../../lab/upgrade/rules/invariants.ts';

export const verbsPageFile = path.join(projectRoot, 'docs/reference/verbs.md');

const table = (head: readonly string[], rows: readonly (readonly string[])[]) =>
  [
    `| ${head.join(' | ')} |`,
    `|${'---|'.repeat(head.length)}`,
    ...rows.map((cells) => `| ${cells.join(' | ')} |`),
  ].join('\n');
const code = (text: string) => `\`${text}\``;

export function verbsPage(): string {
  const families = Object.entries(verbFamilies).flatMap(([title, family]) => [
    `## ${title}`,
    table(
      ['Step', 'What it does'],
      (Object.keys(family) as PlanVerb[]).map((name) => [code(verbs[name].example), verbs[name].about]),
    ),
  ]);
  const ofVerbs = Object.entries(verbs).flatMap(([name, { rules = [] }]) => rules.map((rule) => ({ name, rule })));
  const rules = [
    ...[...Map.groupBy(ofVerbs, ({ rule }) => rule.id).values()].map((ruleUses) => ({
      rule: ruleUses[0]!.rule,
      at: ruleUses.map(({ name }) => code(name)).join(', '),
    })),
    ...[endlessWaitRule([]), uncheckedStartRule, ...planInvariants].map((rule) => ({ rule, at: 'every step' })),
    ...endOfPlanRules.map((rule) => ({ rule, at: 'the end' })),
  ];
  return `${[
    '# Verbs of a plan',
    'Start with [your own procedure](../plans.md). `node tools/dev/verbs/write.ts` generates this page.',
    ...families,
    '## Conditions',
    'These follow `wait`, `check`, `before` and `after`.',
    table(
      ['Condition', 'Holds when'],
      Object.entries(conditionMeanings()).map(([name, meaning]) => [code(name), meaning]),
    ),
    '## Selectors',
    `The servers of a step: ${stepSelectors.map(code).join(', ')}.`,
    `After \`for\`: ${stageSelectors.map(code).join(', ')}.`,
    'Both also take [the names of servers, groups and hosts](plans.md#servers).',
    '## Rules about order',
    table(
      ['Rule', 'Checked at', 'Mistake'],
      rules.map(({ rule, at }) => [code(rule.id), at, rule.about]),
    ),
    '## Rehearsed mqadmin commands',
    `${adminCommands
      .map(({ name }) => code(name))
      .sort()
      .join(', ')}.`,
  ].join('\n\n')}\n`;
}
