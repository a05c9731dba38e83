// Each known issue records the error response with which its scenario fails. This file uses that record to attribute a
// logged response to the issue, so that the issue needs no signature.
import type { CertainIssue } from '../state/cluster-state.ts';
import type { CauseVerdict } from './candidates.ts';
import type { SignatureMatch } from './course.ts';

/**
 * If the verdict has no established cause, attributes it to a known issue that the cluster's settings always trigger,
 * provided that the matched line contains that issue's error response.
 */
export function attributeToCertainIssue(
  verdict: CauseVerdict,
  { places }: SignatureMatch,
  certain: readonly CertainIssue[],
): CauseVerdict {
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
