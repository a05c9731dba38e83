import { t, translatedCount } from '../../../../base/text/language.ts';
import type { Target } from '../../../../lab/targets/target.ts';
import type { RehearsalOptions, RehearsalResult } from '../rehearsal.ts';

export const dryRunScope = () => t`Nothing was rehearsed: this is a dry run, which starts no server.`;

type Rehearsed = Pick<RehearsalResult, 'script' | 'failover' | 'failures' | 'wayBack' | 'notChecked'> & {
  readonly run: Pick<RehearsalResult['run'], 'steps'>;
};

type Settings = Pick<RehearsalOptions, 'from' | 'to' | 'stores'>;

/** Says what was rehearsed on which server, and what was not. */
export function rehearsalScopeOf(settings: Settings, rehearsed: Rehearsed): [rehearsed: string, notRehearsed: string] {
  const { servers, done, missing } = summarizeRehearsedParts(settings, rehearsed);
  return [t`Rehearsed on this machine, with ${servers}: ${done.join('; ')}.`, t`Not rehearsed: ${missing.join('; ')}.`];
}

/** `brief` is a short form of `missing`, for the last screen, whose tables show the other gaps. */
export function summarizeRehearsedParts(
  { from, to, stores }: Settings,
  { script, run, failover, failures, wayBack, notChecked = [] }: Rehearsed,
): { servers: string; done: string[]; missing: string[]; brief: string[] } {
  const reached = run.steps.filter(({ outcome }) => outcome !== 'refused').length;
  const total = script.length;
  const parts: readonly (readonly [what: string, isRehearsed: boolean])[] = [
    [t`a trial failover`, failover !== null],
    [t`the cost of failures`, failures !== undefined],
    [t`the rollback`, wayBack !== null],
    [t`your own messages (--store)`, stores.size > 0],
  ];
  const those = (wanted: boolean) => parts.flatMap(([what, isRehearsed]) => (isRehearsed === wanted ? [what] : []));
  const steps = reached === total ? t`all ${total} steps` : t`${reached} of the ${total} steps`;
  const standIns = [...new Set([from, to].filter(({ isReference }) => isReference).map(({ rocketmq }) => rocketmq!))];
  const apache = standIns.length === 0 ? [] : [`Apache RocketMQ ${standIns.join(t` and `)}`];
  const missing = [
    ...apache,
    ...(reached === total ? [] : [t`the steps from ${reached + 1} on`]),
    ...those(false),
    ...notChecked,
    t`the runbook's commands, with your scripts, units, images or manifests`,
    t`your clients and proxies`,
  ];
  const brief = [
    ...apache,
    t`your clients and proxies`,
    ...(stores.size > 0 ? [] : [t`your own messages (--store)`]),
    t`the runbook's commands`,
    ...(notChecked.length === 0 ? [] : [translatedCount(notChecked.length, 'check')]),
  ];
  const servers = [...new Set([from, to].map(serverText))].join(t` and `);
  return { servers, done: [steps, ...those(true)], missing, brief };
}

function serverText({ isReference, name, rocketmq }: Target): string {
  if (isReference) return t`the reference server`;
  return name.startsWith('apache:') ? `Apache RocketMQ ${rocketmq}` : name;
}
