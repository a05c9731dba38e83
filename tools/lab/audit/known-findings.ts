import { isLoss } from '../judge/checks.ts';
import { isLogged, settingsApply } from '../judge/credit/issue-evidence.ts';
import type { Violation } from '../judge/history/ledger.ts';
import {
  type AuditFinding,
  type EndingTrigger,
  type KnownIssue,
  knownIssues,
  releaseMayHaveIssue,
} from '../../model/known-issues/known-issue.ts';
import { runRules } from '../faults/rule-files.ts';
import { inheritedRelease, type Target } from '../targets/target.ts';
import type { Ending } from '../settings/endings.ts';
import { matchesViolation } from '../../model/known-issues/signature.ts';
import { readProcesses } from './process-files.ts';
import { KnownLosses } from './known-losses.ts';
import type { Observe } from '../trial/trial.ts';
import { auditNotes } from './notes.ts';

export type ExplainedViolation = Pick<Violation, 'check' | 'id' | 'count'>;

export interface KnownFindingsOptions {
  /** The target of each broker, before and after an upgrade. */
  readonly brokers: readonly Target[];
  readonly evidenceFolder: string;
  /** Called once for each issue that is recognized. */
  readonly onIssue?: (issue: KnownIssue) => void;
  readonly issues?: readonly KnownIssue[];
}

/**
 * Separates violations that are known issues of the brokers' releases from all others. Such an issue would otherwise
 * fail most scenarios and prevent the remaining checks. This is the only part of the audit that depends on the release,
 * and no check can see it.
 */
export class KnownFindings {
  readonly losses: KnownLosses;
  /** What `withoutKnownIssues` has taken out. A comparison of builds counts these violations too. */
  readonly explainedViolations: ExplainedViolation[] = [];
  readonly #options: KnownFindingsOptions;
  readonly #issues: readonly KnownIssue[];
  readonly #reported = new Set<KnownIssue>();

  constructor(options: KnownFindingsOptions) {
    const releases = options.brokers.flatMap((target) => inheritedRelease(target) ?? []);
    // Reading all issues takes each thread half a second.
    const { issues = releases.length === 0 ? [] : knownIssues() } = options;
    this.#options = options;
    const { fixes = [] } = runRules() ?? {};
    this.#issues = issues
      .filter(({ id, role }) => role === 'broker' && !fixes.includes(id))
      .filter((issue) => releases.some((release) => releaseMayHaveIssue(release, issue)));
    this.losses = new KnownLosses(this.#issues, options.evidenceFolder);
  }

  /** Whether a topic with a message type triggers an issue that damages the whole cluster. */
  get postponesMessageTypes(): boolean {
    return this.#issues.some(({ audit }) => audit?.postpones === 'message-types');
  }

  /** Whether endings must leave something out, because it makes a release of the brokers lose messages. */
  avoids(trigger: EndingTrigger): boolean {
    return this.triggeredBy(trigger).length > 0;
  }

  /** The ids of the issues that lose messages after this trigger. */
  triggeredBy(trigger: EndingTrigger): string[] {
    return this.#issues.filter(({ audit }) => audit?.avoids?.includes(trigger)).map(({ id }) => id);
  }

  /** The violations that no issue explains. @param after the ending that preceded them */
  unexplained(violations: readonly Violation[], after?: Ending): Violation[] {
    return violations.filter((violation) => this.#issueOf(violation, after) === undefined);
  }

  /** Like `unexplained`, and reports the issues that explain the others. */
  withoutKnownIssues(violations: readonly Violation[], after?: Ending): Violation[] {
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

  #issueOf(violation: Violation, after: Ending | undefined): KnownIssue | undefined {
    // A loss always fails the scenario, and is credited message by message.
    if (isLoss(violation)) return undefined;
    const matches = (issue: KnownIssue, finding: AuditFinding) => {
      const { log } = finding;
      if (!matchesViolation(finding, violation) || finding.after?.every((ending) => ending !== after)) return false;
      const processes = readProcesses(this.#options.evidenceFolder);
      return settingsApply(issue, violation, processes) && (log === undefined || isLogged(log, violation, processes));
    };
    return this.#issues.find((issue) => issue.audit?.findings?.some((finding) => matches(issue, finding)));
  }
}

/** Adds each recognized issue to the report, which then does not hold its violations against the scenario. */
export function notingIssues(observe: Observe): (issue: KnownIssue) => void {
  return ({ id, title }) => observe(auditNotes.knownIssue, id, `known issue of this release: ${title}`);
}
