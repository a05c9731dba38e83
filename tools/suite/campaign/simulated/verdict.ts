import { readProcessEvidence } from '../../../lab/audit/process-files.ts';
import { isLoss } from '../../../lab/judge/checks.ts';
import type { SimulatedIssue } from '../../../model/known-issues/simulated-issues.ts';
import type { FailureCause } from '../cause.ts';
import type { SimulatedRun } from './simulate.ts';
import { violationText } from './story.ts';
import { attributeViolations } from '../../../lab/judge/credit/credit.ts';

export interface SimulatedVerdict {
  readonly verdict: 'pass' | 'deviates' | 'fail' | 'inconclusive';
  readonly cause: FailureCause | null;
  /** The known issues that match a violation, and whose mechanism was seen to occur in this run. */
  readonly knownIssues?: readonly string[];
  /** Why there is no verdict. */
  readonly error?: string;
}

type Judged = Pick<SimulatedRun, 'violations' | 'folder'> & Partial<SimulatedRun>;

/** Judges a simulated run. Call this before the simulator's next run, which deletes the logs that it reads. */
export function judgeSimulatedRun(
  { violations, startFailure, folder, unproved = [], unchecked = 0 }: Judged,
  expected: readonly SimulatedIssue[],
  unexpected: readonly SimulatedIssue[] = [],
): SimulatedVerdict {
  if (startFailure !== undefined)
    return {
      verdict: 'inconclusive',
      cause: null,
      error: `The cluster did not start: ${startFailure}. A replay saves its logs.`,
    };
  const open = [...unproved, ...(unchecked > 0 ? [`${unchecked} of the acknowledged messages`] : [])];
  if (violations.length === 0)
    return open.length === 0
      ? { verdict: 'pass', cause: null }
      : { verdict: 'inconclusive', cause: null, error: `There is no evidence for ${open.join(', ')}.` };
  const processes = readProcessEvidence(folder);
  const credits = attributeViolations(violations, { in: 'search' }, expected, processes);
  const issues = [...new Set(credits.flatMap((credit) => credit.issues))];
  const unexplained = violations.filter((_, i) => !credits[i]!.isComplete);
  const worst = unexplained.find(isLoss) ?? unexplained[0];
  if (worst === undefined)
    return { verdict: 'deviates', cause: { text: issues.join(', '), isKnown: true }, knownIssues: issues };
  // The build should not have these issues, so its release must not rule them out.
  const anyRelease = unexpected.map((issue) => Object.assign({}, issue, { affected: '*' }));
  const like = attributeViolations([worst], { in: 'search' }, anyRelease, processes)[0]!.issues.join(' or ');
  const { check, id } = worst;
  const key = { kind: 'violation', check, ...(id && { id }), ...(like && { fields: { like } }) } as const;
  return {
    verdict: 'fail',
    cause: { text: `${violationText(worst)}${like && ` (like ${like})`}`, isKnown: false, check, key },
    knownIssues: issues,
  };
}
