import type { SendAttempt } from '../../judge/history/ledger.ts';
import type { InitialMasters, ScriptStep } from './script-step.ts';

export interface StepTime {
  readonly step: ScriptStep;
  readonly fromMs: number;
  readonly untilMs: number;
}

/** How long clients may keep a stale route after a group accepts writes again. */
const staleRouteMs = 1_000;

/**
 * Counts the sends that were rejected during planned write outages. An outage lasts from the step that stops
 * writes to the step that sees new acknowledgements. A send has an empty broker name if the client knew no writable
 * group.
 */
export function countPlannedRefusals(
  attempts: readonly SendAttempt[],
  times: readonly StepTime[],
  masters: InitialMasters,
): number {
  const stops = times
    .filter(({ step }) => stopsWrites(step, masters) || startsElection(step, masters))
    .flatMap(({ step, fromMs }) =>
      step.groups.map((group) => ({ group, fromMs, untilMs: writesResumedAtMs(group, fromMs, times) + staleRouteMs })),
    );
  return attempts.filter(
    ({ outcome, brokerName, sentMs }) =>
      outcome === 'refused' &&
      stops.some(
        ({ group, fromMs, untilMs }) =>
          (brokerName === '' || brokerName === group) && sentMs >= fromMs && sentMs <= untilMs,
      ),
  ).length;
}

/**
 * Returns true if, after this step, a group accepts no writes until a later step. A pause that ends by itself, such as
 * an election, does not count.
 */
export function stopsWrites(step: ScriptStep, masters: InitialMasters): boolean {
  const { effects, closes = [], sends } = step;
  if (effects.writes === 'forbids' || closes.length > 0) return true;
  // Stopping the original master stops writes only if no other replica has become master by now.
  return groupsLosingMaster(step, masters).some((group) => sends?.get(group) !== 'acknowledged');
}

export function startsElection(step: ScriptStep, masters: InitialMasters): boolean {
  return groupsLosingMaster(step, masters).some((group) => step.pauses?.includes(group));
}

function groupsLosingMaster({ effects, members }: ScriptStep, masters: InitialMasters): string[] {
  if (effects.process !== 'stops') return [];
  return members.filter((member) => masters.get(member.group ?? '') === member).map(({ group }) => group!);
}

/** Whether a group acknowledges messages again after this step. */
export function resumesWrites({ groups, after, opens = [], closes = [] }: ScriptStep, group: string): boolean {
  return opens.includes(group) || (groups.includes(group) && after.includes('acknowledged') && !closes.includes(group));
}

/** When a group was seen to accept writes again, or Infinity if it was not. */
function writesResumedAtMs(group: string, fromMs: number, times: readonly StepTime[]): number {
  const again = times.find((time) => time.fromMs > fromMs && resumesWrites(time.step, group));
  return again?.untilMs ?? Number.POSITIVE_INFINITY;
}
