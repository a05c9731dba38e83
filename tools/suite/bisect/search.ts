/** Whether the scenario passes or fails on a release. `none` means that it was run, but neither passed nor failed. */
export type ReleaseResult = 'passes' | 'fails' | 'none';
/** Results by release. Releases that were not run are absent. */
export type ResultsByRelease = ReadonlyMap<string, ReleaseResult>;

/** A release whose result differs from that of the previous release with a result. */
export interface ResultChange {
  readonly release: string;
  readonly to: 'passes' | 'fails';
  /**
   * The releases just before `release` that neither passed nor failed. The change may have been introduced in any of
   * them.
   */
  readonly perhaps: readonly string[];
}

/** Consecutive releases that were not run, and the results on either side. */
interface Gap {
  readonly open: readonly string[];
  readonly before: ReleaseResult;
  readonly after: ReleaseResult;
}

/**
 * Returns the next release to run, or null when the search is complete. The search runs the oldest and newest releases,
 * then the middle one, and then bisects between a passing and a failing release. As long as none fails, it goes on to
 * run every release, because the failure may be limited to a single one. A release that neither passes nor fails is
 * replaced by its neighbour.
 * @param releases oldest first
 */
export function nextReleaseToRun(releases: readonly string[], answers: ResultsByRelease): string | null {
  const isAsked = (release: string) => answers.get(release) !== 'none';
  const candidates = releases.filter(isAsked);
  const end = [candidates[0], candidates.at(-1)].find((release) => release !== undefined && !answers.has(release));
  if (end !== undefined) return end;
  const gaps = gapsOf(candidates, answers);
  const changing = gaps.find(({ before, after }) => before !== after);
  if (changing !== undefined) return middleOf(changing);
  const known = candidates.filter((release) => answers.has(release));
  const isMiddleKnown = known.length > 2;
  const isBad = known.some((release) => answers.get(release) === 'fails');
  if (gaps.length === 0 || (isBad && isMiddleKnown)) return null;
  return middleOf(gaps.reduce((first, second) => (second.open.length >= first.open.length ? second : first)));
}

export function findResultChanges(releases: readonly string[], answers: ResultsByRelease): ResultChange[] {
  const changes: ResultChange[] = [];
  let last: ReleaseResult | null = null;
  let withoutResult: string[] = [];
  for (const release of releases) {
    const answer = answers.get(release);
    if (answer === 'none') withoutResult.push(release);
    if (answer === undefined || answer === 'none') continue;
    if (last !== null && answer !== last) changes.push({ release, to: answer, perhaps: withoutResult });
    last = answer;
    withoutResult = [];
  }
  return changes;
}

/** Summarizes the search: `The scenario fails from 5.3.2 on; passes again in 5.3.4. No result for 5.1.2.` */
export function bisectSummary(releases: readonly string[], answers: ResultsByRelease): string {
  const withoutResult = releases.filter((release) => answers.get(release) === 'none');
  return [
    answerOfAll(releases, answers),
    ...(withoutResult.length === 0 ? [] : [`No result for ${withoutResult.join(', ')}.`]),
  ].join(' ');
}

function answerOfAll(releases: readonly string[], answers: ResultsByRelease): string {
  const known = releases.filter((release) => ['passes', 'fails'].includes(answers.get(release) ?? 'none'));
  const first = known[0];
  const last = known.at(-1);
  if (first === undefined) return 'It is not known in which releases the scenario fails.';
  const changes = findResultChanges(releases, answers);
  const isBadFirst = answers.get(first) === 'fails';
  if (changes.length === 0) {
    const range = first === last ? `in ${first}` : `from ${first} to ${last}`;
    return `The scenario ${isBadFirst ? 'fails' : 'passes'} ${range}.`;
  }
  const texts = changes.map(({ release, to, perhaps }, i) => {
    const again = to === 'passes' || isBadFirst || i > 0 ? ' again' : '';
    const text = to === 'fails' ? `fails${again} from ${release} on` : `passes${again} in ${release}`;
    return perhaps.length === 0 ? text : `${text} (perhaps ${to === 'fails' ? 'from' : 'in'} ${perhaps[0]})`;
  });
  return `The scenario ${[...(isBadFirst ? [`already fails in ${first}`] : []), ...texts].join('; ')}.`;
}

/**
 * Returns each range of releases that has not been run yet.
 * @param candidates the first and the last release must have results
 */
function gapsOf(candidates: readonly string[], answers: ResultsByRelease): Gap[] {
  const known = candidates.flatMap((release, at) =>
    answers.has(release) ? [{ at, answer: answers.get(release)! }] : [],
  );
  return known.slice(1).flatMap(({ at, answer }, i) => {
    const before = known[i]!;
    const open = candidates.slice(before.at + 1, at);
    return open.length === 0 ? [] : [{ open, before: before.answer, after: answer }];
  });
}

function middleOf({ open }: Gap): string {
  return open[Math.floor(open.length / 2)]!;
}
