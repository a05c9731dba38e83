// The release gate injects every kind of fault into every role. This file defines those pairs of role and fault, and
// reports which of them a run left out.
import { connectionFaultNames, type FaultName, faultNames } from '../../lab/faults/faults.ts';
import type { StepTraits } from '../../lab/settings/step-traits.ts';
import type { ScenarioResult } from './types.ts';
import { verdictWords } from './verdicts.ts';
import { auditNotes } from '../../lab/run/notes.ts';

export const gateTag = '@gate';

const brokers = ['master', 'slave'] as const;
const others = ['controller', 'namesrv'] as const;
const roles = [...brokers, ...others];

interface Exclusion {
  readonly roles: readonly (typeof roles)[number][];
  readonly faults: readonly FaultName[];
  readonly why: string;
}

const exclusions: readonly Exclusion[] = [
  { roles, faults: ['clock-jump'], why: "the lab cannot change a JVM's clock" },
  { roles: others, faults: ['full-disk'], why: 'the lab fills a disk through a check that only brokers have' },
  {
    roles: ['namesrv'],
    faults: ['slow-disk', 'stalled-disk', 'power-loss'],
    why: 'the lab controls only the flushes of logs, and a NameServer has none',
  },
];

/**
 * Pairs of role and fault that make no sense: a NameServer opens no connections, and the connection faults apply only
 * to brokers.
 */
const meaningless: readonly Omit<Exclusion, 'why'>[] = [
  { roles: ['namesrv'], faults: ['no-controllers', 'no-answers', 'no-brokers'] },
  { roles: others, faults: connectionFaultNames },
];

/** The pairs of role and fault that the gate must inject, such as `master killed`. */
export const gateFaults: readonly string[] = [
  ...new Set(pairsOf({ roles, faults: faultNames })).difference(
    new Set([...exclusions, ...meaningless].flatMap(pairsOf)),
  ),
];

/** The pairs of `gateFaults` that the steps of a scenario declare. */
export function plannedFaultsOf(traits: readonly StepTraits[]): string[] {
  const declared = new Set(traits.flatMap(({ faults = [] }) => faults).map(({ on, what }) => `${on} ${what}`));
  return gateFaults.filter((pair) => declared.has(pair));
}

type Result = Pick<ScenarioResult, 'id' | 'name' | 'verdict' | 'knownIssues' | 'observations' | 'plannedFaults'>;

/**
 * Returns one line for each reason why the gate left out faults. A fault counts as covered only if the lab injected it
 * in a scenario that has a verdict. For a finished shard, only the faults of its own scenarios are considered.
 */
export function omittedGateFaultLines(scenarios: readonly Result[], isFinishedShard: boolean): string[] {
  const injected = new Set(scenarios.filter(hasVerdict).flatMap(injectedIn));
  const missing = gateFaults.flatMap((pair) => {
    const planned = scenarios.filter(({ plannedFaults }) => plannedFaults?.includes(pair));
    if (injected.has(pair) || (isFinishedShard && planned.length === 0)) return [];
    return { pair, why: planned.map(whyNotInjected).join('; ') || 'no finished scenario has it' };
  });
  const impossible = exclusions.flatMap((exclusion) =>
    pairsOf(exclusion).map((pair) => ({ pair, why: exclusion.why })),
  );
  return Array.from(
    Map.groupBy([...missing, ...impossible], ({ why }) => why),
    ([why, some]) => `${some.map(({ pair }) => pair).join(', ')}: ${why}.`,
  );
}

function pairsOf(pairs: Omit<Exclusion, 'why'>): string[] {
  return pairs.roles.flatMap((role) => pairs.faults.map((fault) => `${role} ${fault}`));
}

function hasVerdict({ verdict }: Result): boolean {
  return verdict !== 'inconclusive' && verdict !== 'unsupported';
}

function injectedIn({ observations }: Result): string[] {
  return observations.flatMap(({ what, value }) => (what === auditNotes.faults ? String(value).split(',') : []));
}

function whyNotInjected(result: Result): string {
  const { id, name, verdict, knownIssues = [] } = result;
  if (!hasVerdict(result)) return `${id ?? name} was ${verdictWords[verdict]}`;
  if (verdict === 'pass') return `in ${id ?? name}, the server had another role`;
  return `${id ?? name} ended earlier, with ${verdict === 'fail' ? 'a failure' : knownIssues.join(' and ')}`;
}
