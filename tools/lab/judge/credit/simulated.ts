// Attributes the violations of a simulation to known issues. Unlike a scenario, a simulation does not trigger a
// particular issue on purpose, so each attribution needs proof from a log.
import { matchesViolation, type SimulatedSign } from '../../../model/known-issues/signature.ts';
import type { SimulatedIssue } from '../../../model/known-issues/simulated-issues.ts';
import { isLoss } from '../checks.ts';
import type { Violation } from '../history/ledger.ts';
import type { ProcessEvidence } from './issue-evidence.ts';
import { lostMessagesOf, messagesLostByMechanism } from './lost-messages.ts';

/** The line that the simulator writes to every server's log when a check has passed. */
export const passedCheckLine = 'The check has passed.';

export interface SimulatedIssueAttribution {
  readonly issues: readonly string[];
  /** The violations that no issue explains, or that are explained for only some of their messages. */
  readonly unexplained: readonly Violation[];
}

export function attributeSimulatedViolations(
  violations: readonly Violation[],
  issues: readonly Pick<SimulatedIssue, 'id' | 'signs'>[],
  processes: readonly ProcessEvidence[],
): SimulatedIssueAttribution {
  const signs = issues.flatMap(({ id, signs: issueSigns }) => issueSigns.map((sign) => ({ id, sign })));
  const credited = new Set<string>();
  const isExplained = (violation: Violation) => {
    const fitting = signs.filter(
      ({ sign }) =>
        sign.failure.some((pattern) => matchesViolation(pattern, violation)) &&
        processes.some((process) => shows(process, sign, violation)),
    );
    const left = new Set(isLoss(violation) ? lostMessagesOf(violation) : [{}]);
    const all = [...left];
    for (const { id, sign } of fitting) {
      const explained = isLoss(violation) ? messagesLostByMechanism(sign.loses, all, processes) : all;
      for (const message of explained) left.delete(message);
      if (explained.length > 0) credited.add(id);
    }
    return left.size === 0 && all.length >= (violation.count ?? 1);
  };
  const unexplained = violations.filter((violation) => !isExplained(violation));
  return { issues: [...credited], unexplained };
}

function shows(
  server: ProcessEvidence,
  { log, ofDamaged, checksBack, settings = {} }: SimulatedSign,
  { fields }: Violation,
): boolean {
  if (ofDamaged && server.name !== fields?.process) return false;
  if (Object.entries(settings).some(([key, value]) => (server.settings[0]![key] ?? null) !== value)) return false;
  const whole = server.logs().join('');
  const lines =
    checksBack === undefined ? whole : whole.split(passedCheckLine).slice(-checksBack).join(passedCheckLine);
  return log.every((pattern) => matches(pattern, lines));
}

/**
 * Tests a pattern against log text. Returns false if the regular expression overflows the stack, which can happen on a
 * log of many megabytes.
 */
function matches(pattern: string, lines: string): boolean {
  try {
    return new RegExp(pattern).test(lines);
  } catch (thrown) {
    if (thrown instanceof RangeError) return false;
    throw thrown;
  }
}
