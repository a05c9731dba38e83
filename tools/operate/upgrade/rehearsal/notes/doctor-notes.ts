import { currentLanguage, t, translated, translatedCount } from '../../../../base/text/language.ts';
import { titleWithEvidence } from '../../../../model/known-issues/evidence.ts';
import { releaseRangeText } from '../../../../model/known-issues/known-issue.ts';
import { applicableIssuesOf, knownIssueCountSummary } from '../../../doctor/releases/known-issues.ts';
import { diagnose, type Finding, findingLocations } from '../../../doctor/diagnose.ts';
import { deploymentsBeforeAndAfter, type UserFiles } from '../../runbook/planned-deployments.ts';

export interface DoctorNote {
  /**
   * `before`: the files already have this error, and the cluster may not even start. `after`: only the upgrade causes
   * it.
   */
  readonly when: 'before' | 'after';
  readonly severity: Finding['severity'];
  readonly caseName: string;
  readonly text: string;
}

export type { UserFiles };

/**
 * Returns notes on the real release's known issues, which a rehearsal on the reference server cannot show. The most
 * serious are named.
 */
export function unrehearsedIssueNotes(files: UserFiles): string[] {
  const { from, to } = files;
  const { after } = deploymentsBeforeAndAfter(files);
  const count = knownIssueCountSummary(after);
  if (!(from.isReference || to.isReference) || count === null) return [];
  const worst = applicableIssuesOf(after).slice(0, 3);
  const hidden = to.isReference ? t` A rehearsal on the reference server cannot show them.` : '';
  return [
    t`${count.text}.${hidden} The most serious ones follow.`,
    ...worst.map(({ issue }) => t`Known issue in ${releaseRangeText(issue.affected)}: ${titleWithEvidence(issue)}`),
  ];
}

/**
 * Returns the doctor's findings as notes for the user: errors that the files already have, which may keep the old
 * cluster from starting, and problems that arise only after the upgrade, such as settings that the new release ignores.
 */
export function doctorNotes(files: UserFiles): DoctorNote[] {
  const { before, after } = deploymentsBeforeAndAfter(files);
  // Leave the files of added servers out of the state before the upgrade: those servers do not run yet, so any problem
  // in their files is new.
  const joining = new Set(
    files.members.flatMap((member) => (member.joins ? (files.serverOf(member)?.file.path ?? []) : [])),
  );
  const foundNow = diagnose(before.with(before.files.filter(({ path }) => !joining.has(path))));
  const known = new Set(foundNow.map(kindOf));
  const causes = (findings: readonly Finding[]) => findings.filter(({ follows }) => follows === null);
  return [
    ...causes(foundNow)
      .filter(({ severity }) => severity === 'error')
      .map((finding) => noteOf('before', finding)),
    // Keep a finding that is a consequence of another only if it is an error and its cause is not reported as an error.
    ...diagnose(after)
      .filter(({ severity, follows }) => follows === null || (severity === 'error' && follows.severity !== 'error'))
      .filter((finding) => finding.severity !== 'note' && !known.has(kindOf(finding)))
      // Leave out the findings about host loss and about the hazards that the upgrade adds, which the runbook describes
      // separately.
      .filter(({ rule, caseName }) => rule.name !== 'host-loss' && caseName !== 'advised-against')
      .map((finding) => noteOf('after', finding)),
  ];
}

function kindOf({ rule, caseName, file }: Finding): string {
  return `${rule.id}/${caseName} ${file}`;
}

const introductions = () => ({ before: t`Before the upgrade`, after: t`After the upgrade` }) as const;

function noteOf(when: DoctorNote['when'], finding: Finding): DoctorNote {
  const { rule, text, about, severity, caseName } = finding;
  const [first, ...more] = findingLocations(finding);
  const where = `${first!.path}:${first!.line}${more.length === 0 ? '' : t` (and ${translatedCount(more.length, 'other line')})`}`;
  const details = `${text}. ${about.consequence} ${about.remedy}`;
  // Only the titles of the doctor's rules have translations.
  const said =
    currentLanguage() === 'en'
      ? details
      : t`this breaks the rule ${rule.id}, "${translated(rule.title)}". Details: ${details}`;
  return { when, severity, caseName, text: `${introductions()[when]}, ${where}: ${said}` };
}
