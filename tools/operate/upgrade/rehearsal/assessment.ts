import path from 'node:path';
import { occursWithoutCoincidence } from '../../../model/known-issues/known-issue.ts';
import { caseNameOfIssue } from '../../doctor/rules/D19-versions/issues.ts';
import { addedIssuesOf } from '../runbook/warnings/added-issues.ts';
import { t } from '../../../base/text/language.ts';
import { runbookSectionsOf, type RunbookSections } from '../runbook/around-steps.ts';
import { type DoctorNote, doctorNotes, unrehearsedIssueNotes } from './notes/doctor-notes.ts';
import type { Rehearsal } from './rehearsal.ts';
import type { ResolvedRequest } from './request.ts';
import { generalRunbookNotes, notRehearsedNotes } from './notes/notes.ts';
import { type ReleaseAdvice, releaseAdviceFor } from './notes/release-advice.ts';
import { planScopeText } from '../plan/fit.ts';
import { writeNewConf } from '../plan/new-conf/new-conf.ts';
import { acceptanceNotes } from '../guarantees/acceptance.ts';
import { hostLossNotes } from '../guarantees/host-losses.ts';

/** What is known about an upgrade before anything runs. */
export interface UpgradeAssessment extends RunbookSections, ReleaseAdvice {
  /** The errors that the user's files already have before the upgrade, and that must be fixed first. */
  readonly fixFirst: readonly string[];
  readonly notes: readonly string[];
}

/** Assesses the upgrade, and writes the final versions of the user's files to `new-conf`. */
export function assessUpgrade(
  { files, tlsNotes }: Pick<Rehearsal, 'files' | 'tlsNotes'>,
  { settings, leftOut, proxies, releaseQuestions, acceptances }: Omit<ResolvedRequest, 'introduction' | 'earlierRun'>,
  argv: readonly string[],
): UpgradeAssessment {
  const { plan, access, evidenceFolder, shown } = settings;
  // The doctor's cases for the grave issues that the upgrade adds. Their warnings are left out of the notes, because
  // the verdict already describes these risks.
  const amongRisks = new Set(
    addedIssuesOf(files)
      .filter((issue) => issue.harm === 'lost' && occursWithoutCoincidence(issue))
      .map(caseNameOfIssue),
  );
  const found = doctorNotes(files).filter(
    ({ caseName, severity }) => severity === 'error' || !amongRisks.has(caseName),
  );
  const doctors = (time: DoctorNote['when'], wanted: DoctorNote['severity']) =>
    found.flatMap(({ when, severity, text }) => (when === time && severity === wanted ? [text] : []));
  const sections = runbookSectionsOf({ ...files, proxies, releaseQuestions, acceptances });
  const newConf = path.join(evidenceFolder, 'new-conf');
  const notes = [
    ...acceptanceNotes(sections.settlement),
    ...planScopeText(files),
    ...leftOut,
    ...generalRunbookNotes(plan, settings),
    ...notRehearsedNotes(settings),
    ...unrehearsedIssueNotes(files),
    ...(access?.notes ?? []),
    ...tlsNotes,
    ...writeNewConf(files, newConf, shown),
    ...doctors('after', 'warning'),
    ...hostLossNotes(files),
  ];
  return {
    ...sections,
    dangers: [...sections.dangers, ...doctors('after', 'error').map((text) => t`Do not begin yet: ${text}`)],
    ...releaseAdviceFor(files, settings, argv),
    fixFirst: doctors('before', 'error'),
    notes,
  };
}
