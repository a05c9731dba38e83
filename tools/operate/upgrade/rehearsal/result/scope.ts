import { t } from '../../../../base/text/language.ts';
import type { Target } from '../../../../lab/targets/target.ts';
import type { RehearsalOptions, RehearsalResult } from '../rehearsal.ts';

export const dryRunScope = () => t`Nothing was rehearsed: this is a dry run, which starts no server.`;

type Rehearsed = Pick<RehearsalResult, 'script' | 'failover' | 'wayBack' | 'notChecked'> & {
  readonly run: Pick<RehearsalResult['run'], 'steps'>;
};

type Settings = Pick<RehearsalOptions, 'from' | 'to' | 'stores'>;

/** Says what was rehearsed on which server, and what was not. */
export function rehearsalScopeOf(settings: Settings, rehearsed: Rehearsed): [rehearsed: string, notRehearsed: string] {
  const { servers, done, missing } = summarizeRehearsedParts(settings, rehearsed);
  return [t`Rehearsed on this machine, with ${servers}: ${done.join('; ')}.`, t`Not rehearsed: ${missing.join('; ')}.`];
}

export function summarizeRehearsedParts(
  { from, to, stores }: Settings,
  { script, run, failover, wayBack, notChecked = [] }: Rehearsed,
): { servers: string; done: string[]; missing: string[] } {
  const reached = run.steps.filter(({ outcome }) => outcome !== 'refused').length;
  const total = script.length;
  const disconnected = failover?.disconnected ?? [];
  const parts: readonly (readonly [what: string, isRehearsed: boolean])[] = [
    [t`a killed master`, failover !== null && failover.groups.length > 0],
    [t`an election`, (failover?.elections ?? []).length > 0 || disconnected.some(({ lost }) => lost !== null)],
    [t`a disconnected master`, disconnected.length > 0 && disconnected.every(({ lost }) => lost !== null)],
    [t`the rollback`, wayBack !== null],
    [t`your own messages (--store)`, stores.size > 0],
  ];
  const those = (wanted: boolean) => parts.flatMap(([what, isRehearsed]) => (isRehearsed === wanted ? [what] : []));
  const steps = reached === total ? t`all ${total} steps` : t`${reached} of the ${total} steps`;
  const standIns = [...new Set([from, to].filter(({ isReference }) => isReference).map(({ rocketmq }) => rocketmq!))];
  const missing = [
    ...(standIns.length === 0 ? [] : [`Apache RocketMQ ${standIns.join(t` and `)}`]),
    ...(reached === total ? [] : [t`the steps from ${reached + 1} on`]),
    ...those(false),
    ...notChecked,
    t`the runbook's commands, with your scripts, units, images or manifests`,
    t`your clients and proxies`,
  ];
  return { servers: [...new Set([from, to].map(serverText))].join(t` and `), done: [steps, ...those(true)], missing };
}

function serverText({ isReference, name, rocketmq }: Target): string {
  if (isReference) return t`Switchlab's own server`;
  return name.startsWith('apache:') ? `Apache RocketMQ ${rocketmq}` : name;
}
