import { t } from '../../../../base/text/language.ts';
import { type Instruction, textPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import type { Outage } from '../outages.ts';
import type { Runbook } from '../runbook.ts';
import type { TaskSection } from '../../platforms/platform.ts';
import type { RunbookStep } from '../runbook-steps.ts';

/** Returns the hosts that have steps, in step order; empty if all steps run in one place. */
export function hostsWithSteps({ steps }: Runbook): string[] {
  const hosts = [...new Set(steps.flatMap(({ hand }) => hand.flatMap(({ host }) => host ?? [])))];
  return hosts.length < 2 ? [] : hosts;
}

/**
 * Maximum number of other hosts that a host's runbook names for one step. Without a limit, the total size of all
 * runbooks would grow quadratically.
 */
const hostsNamedMax = 8;
/**
 * Maximum number of characters that a host's runbook repeats from each section of the full runbook, to keep the total
 * size linear.
 */
const sectionLengthMax = 10_000;
const textLengthMax = 2_000;
const seeWhole = () => t`See the runbook for the whole cluster for the rest.`;

/**
 * Yields a runbook for each host in `hostsWithSteps`, with that host's steps and what must be done elsewhere before
 * each. Steps keep their numbers.
 */
export function* hostRunbooks(runbook: Runbook): Generator<[host: string, Runbook]> {
  const all = runbook.steps;
  const visits = all.flatMap(({ hand }, i) => [...new Set(hand.map(({ host }) => host))].map((host) => ({ host, i })));
  const visitsByHost = Map.groupBy(visits, ({ host }) => host);
  const preparation = choresByHost(runbook.preparation);
  const verification = choresByHost(runbook.verification);
  const warningsByStep = Map.groupBy(
    runbook.backWarnings.flatMap((warning) => warning.steps.map((number) => ({ number, warning }))),
    ({ number }) => number,
  );
  const beforeRollback = byHost(runbook.beforeRollback);
  const cleanup = byHost(runbook.cleanup);
  const shared = {
    ...runbook,
    dangers: abridged(runbook.dangers),
    decisions: abridged(runbook.decisions),
    fixFirst: abridged(runbook.fixFirst),
    notes: abridged(runbook.notes),
    addedIssues: abridged(runbook.addedIssues),
    result: abridged(runbook.result),
  };
  for (const host of hostsWithSteps(runbook)) {
    const indexes = visitsByHost.get(host)!.map(({ i }) => i);
    const steps = indexes.map((i, n) => stepOfHost(all, host, indexes[n - 1] ?? -1, i, indexes[n + 1] ?? all.length));
    const ofHost = {
      title: `${runbook.title}: ${host}`,
      hosts: [],
      preparation: preparation(host),
      verification: verification(host),
      beforeRollback: beforeRollback(host),
      cleanup: cleanup(host),
      outages: runbook.outages.filter((outage) => steps.some(({ number }) => isDuring(outage, number))),
      backWarnings: [
        ...new Set(steps.flatMap(({ number }) => warningsByStep.get(number) ?? []).map(({ warning }) => warning)),
      ],
    };
    yield [host, { ...shared, ...ofHost, steps }];
  }
}

function isDuring({ stops, readsStop, resumes }: Outage, number: number): boolean {
  return stops <= number && number <= (resumes ?? readsStop ?? stops);
}

/** Returns a function that gives a host's instructions, followed by those not tied to a host. */
function byHost(hand: readonly Instruction[]): (host: string) => Instruction[] {
  const grouped = Map.groupBy(hand, ({ host }) => host);
  const forAll = (grouped.get(null) ?? []).map(({ parts }) => ({
    host: null,
    parts: parts.map((part) => (part.kind === 'text' ? textPart(shortened(part.text)) : part)),
  }));
  return (host) => [...(grouped.get(host) ?? []), ...forAll];
}

function choresByHost(chores: readonly TaskSection[]): (host: string) => TaskSection[] {
  const indexed = chores.map(({ title, hand }) => ({ title, handOf: byHost(hand) }));
  return (host) => indexed.map(({ title, handOf }) => ({ title, hand: handOf(host) }));
}

function stepOfHost(all: readonly RunbookStep[], host: string, previous: number, i: number, next: number): RunbookStep {
  const step = all[i]!;
  const hand = step.hand.filter((instruction) => instruction.host === host);
  const rollback = step.rollback.filter((instruction) => instruction.host === host);
  const waitsFor = nearestOnOthers(all, i, previous, 'hand')
    ?.toSorted(([, a], [, b]) => a - b)
    .map(([other, number]) => t`Step ${number} is done on ${other}.`) ?? [
    t`All steps up to ${step.number - 1} are done on the other hosts.`,
  ];
  // In a rollback, the later steps are undone first.
  const later = rollback.length === 0 ? [] : nearestOnOthers(all, i, next, 'rollback');
  const rollbackWaitsFor = later?.map(([other, number]) => t`Step ${number} is undone on ${other}.`) ?? [
    t`All steps from ${step.number + 1} on are undone on the other hosts.`,
  ];
  return { ...step, hand: hand, rollback: rollback, waitsFor, rollbackWaitsFor };
}

/**
 * Among the steps between two indexes, returns each host's step that is nearest to `from`; null if there are too many
 * hosts to name.
 */
function nearestOnOthers(
  all: readonly RunbookStep[],
  from: number,
  to: number,
  instructions: 'hand' | 'rollback',
): [host: string, number: number][] | null {
  const nearest = new Map<string, number>();
  const direction = Math.sign(to - from);
  for (let i = from + direction; i !== to; i += direction) {
    const step = all[i]!;
    for (const { host } of step[instructions]) if (host !== null && !nearest.has(host)) nearest.set(host, step.number);
    if (nearest.size > hostsNamedMax) return null;
  }
  return [...nearest];
}

function abridged(texts: readonly string[]): string[] {
  const short = texts.map(shortened);
  let length = 0;
  const fitting = short.filter((text) => (length += text.length) <= sectionLengthMax);
  return fitting.length === short.length ? short : [...fitting, seeWhole()];
}

function shortened(text: string): string {
  return text.length > textLengthMax ? `${text.slice(0, 300).replace(/\s*\S*$/, '')} … ${seeWhole()}` : text;
}
