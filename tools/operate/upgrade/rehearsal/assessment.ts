import path from 'node:path';
import { isGrave } from '../../../model/known-issues/known-issue.ts';
import { caseOf } from '../../doctor/rules/D19-versions/issues.ts';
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
import { settlementNotes } from '../guarantees/acceptance.ts';
import { hostLossNotes } from '../guarantees/host-losses.ts';
import { busySlaveNotes } from '../runbook/warnings/busy-slaves.ts';

/** What is known about an upgrade before anything runs. */
export interface Assessment extends RunbookSections, ReleaseAdvice {
  /** Errors in the files as they are before the upgrade. */
  readonly fixFirst: readonly string[];
  readonly notes: readonly string[];
}

/** Assesses the upgrade, and writes the final versions of the user's files to `new-conf`. */
export function assessUpgrade(
  { files, tlsNotes }: Pick<Rehearsal, 'files' | 'tlsNotes'>,
  { settings, leftOut, proxies, releaseQuestions, acceptances }: Omit<ResolvedRequest, 'introduction'>,
  argv: readonly string[],
): Assessment {
  const { plan, access, evidenceFolder, shown } = settings;
  // The verdict already spells out these risks.
  const amongRisks = new Set(
    addedIssuesOf(files)
      .filter((issue) => issue.harm === 'lost' && isGrave(issue))
      .map(caseOf),
  );
  const found = doctorNotes(files).filter(
    ({ caseName, severity }) => severity === 'error' || !amongRisks.has(caseName),
  );
  const doctors = (time: DoctorNote['when'], wanted: DoctorNote['severity']) =>
    found.flatMap(({ when, severity, text }) => (when === time && severity === wanted ? [text] : []));
  const sections = runbookSectionsOf({ ...files, proxies, releaseQuestions, acceptances });
  const newConf = path.join(evidenceFolder, 'new-conf');
  const notes = [
    ...settlementNotes(sections.settlement),
    ...busySlaveNotes(files),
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
