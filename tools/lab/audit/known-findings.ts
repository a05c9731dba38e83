import type { Violation } from '../judge/history/ledger.ts';
import {
  type FinalRestartTrigger,
  type KnownIssue,
  knownIssues,
  releaseMayHaveIssue,
} from '../../model/known-issues/known-issue.ts';
import { activeBytemanRules } from '../faults/rule-files.ts';
import { inheritedRelease, type Target } from '../targets/target.ts';
import type { AuditEnding } from '../settings/endings.ts';
import { readProcessEvidence } from './process-files.ts';
import { KnownLosses } from './known-losses.ts';
import type { RecordObservation } from '../trial/trial.ts';
import type { BrokerReleases } from '../judge/history/reading.ts';
import { attributeViolations } from '../judge/credit/credit.ts';
import { auditNotes } from '../run/notes.ts';
import { withServer } from '../judge/origins.ts';

export type ExplainedViolation = Pick<Violation, 'check' | 'id' | 'count'>;

export interface KnownIssueFilterOptions {
  /** The target of each broker, before and after an upgrade. */
  readonly brokers: readonly Target[];
  /** What the brokers run now, for a violation that does not name its server. */
  readonly present?: () => BrokerReleases;
  readonly evidenceFolder: string;
  /** Called once for each issue that is recognized. */
  readonly onIssue?: (issue: KnownIssue) => void;
  readonly issues?: readonly KnownIssue[];
}

/**
 * Separates the violations that known issues of the brokers' releases explain from all others. Such an issue would
 * otherwise fail most scenarios and prevent the remaining checks. This is the only part of the audit that depends on
 * the release; the checks themselves have no access to it.
 */
export class KnownIssueFilter {
  readonly losses: KnownLosses;
  /** The violations that `withoutKnownIssues` has removed. A comparison of builds counts these too. */
  readonly explainedViolations: ExplainedViolation[] = [];
  readonly #options: KnownIssueFilterOptions;
  readonly #issues: readonly KnownIssue[];
  readonly #reported = new Set<KnownIssue>();

  constructor(options: KnownIssueFilterOptions) {
    const releases = options.brokers.flatMap((target) => inheritedRelease(target) ?? []);
    // Load the known issues only if some release could have them, because that takes half a second in each thread.
    const { issues = releases.length === 0 ? [] : knownIssues() } = options;
    this.#options = options;
    const { fixes = [] } = activeBytemanRules() ?? {};
    this.#issues = issues
      .filter(({ id, role }) => role === 'broker' && !fixes.includes(id))
      .filter((issue) => releases.some((release) => releaseMayHaveIssue(release, issue)));
    this.losses = new KnownLosses(this.#issues, options.evidenceFolder);
  }

  /** Whether a topic with a message type triggers an issue that damages the whole cluster. */
  get postponesMessageTypes(): boolean {
    return this.#issues.some(({ audit }) => audit?.postpones === 'message-types');
  }

  /**
   * Returns true if the final restarts must avoid this trigger, because it makes one of the brokers' releases lose
   * messages.
   */
  avoids(trigger: FinalRestartTrigger): boolean {
    return this.triggeredBy(trigger).length > 0;
  }

  /** The ids of the issues that lose messages after this trigger. */
  triggeredBy(trigger: FinalRestartTrigger): string[] {
    return this.#issues.filter(({ audit }) => audit?.avoids?.includes(trigger)).map(({ id }) => id);
  }

  /**
   * Returns the violations that no known issue explains.
   * @param after the kind of final restart that preceded them
   */
  unexplained(violations: readonly Violation[], after?: AuditEnding): Violation[] {
    return violations.filter((violation) => this.#issueOf(violation, after) === undefined);
  }

  /** Like `unexplained`, and reports the issues that explain the others. */
  withoutKnownIssues(violations: readonly Violation[], after?: AuditEnding): Violation[] {
    return violations.filter((violation) => {
      const issue = this.#issueOf(violation, after);
      if (issue === undefined) return true;
      const { check, id, count } = violation;
      this.explainedViolations.push({ check, id, count });
      if (!this.#reported.has(issue)) this.#options.onIssue?.(issue);
      this.#reported.add(issue);
      return false;
    });
  }

  #issueOf(violation: Violation, after: AuditEnding | undefined): KnownIssue | undefined {
    if (this.#issues.length === 0) return undefined;
    const { present, evidenceFolder } = this.#options;
    const seen = present === undefined ? violation : withServer(violation, present());
    const [credit] = attributeViolations(
      [seen],
      { in: 'audit', after },
      this.#issues,
      readProcessEvidence(evidenceFolder),
    );
    return this.#issues.find(({ id }) => id === credit!.issues[0]);
  }
}

/**
 * Returns a callback that adds each recognized issue to the report. The scenario then counts as a known
 * issue.
 */
export function knownIssueReporter(observe: RecordObservation): (issue: KnownIssue) => void {
  return ({ id, title }) => observe(auditNotes.knownIssue, id, `known issue of this release: ${title}`);
}
