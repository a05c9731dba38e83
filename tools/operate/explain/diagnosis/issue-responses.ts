// A known issue records the response with which its scenario fails. That links a logged response to the issue, without
// a signature.
import type { CertainIssue } from '../state/cluster-state.ts';
import type { Verdict } from './candidates.ts';
import type { SignatureMatch } from './course.ts';

/** Decides an open verdict for the issue that the settings always cause, if the matched line has its response. */
export function decidedByIssue(
  verdict: Verdict,
  { places }: SignatureMatch,
  certain: readonly CertainIssue[],
): Verdict {
  const isLogged = (remark: string | undefined) =>
    remark !== undefined && places.some(({ text }) => new RegExp(remark).test(text));
  const found = certain.find(({ issue }) =>
    issue.shows?.some(({ failure }) => failure?.some(({ fields }) => isLogged(fields?.remark))),
  );
  if (verdict.shown !== null || found === undefined) return verdict;
  const {
    issue: { id, title },
    finding,
  } = found;
  const shown = { id, issue: id, cause: title, check: '', remedy: finding.about.remedy, shownBy: [], ruledOutBy: [] };
  return { ...verdict, candidates: [shown], shown, finding };
}
