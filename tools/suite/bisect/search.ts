/** The result of a release. `none`: it was run, but neither passed nor failed. */
export type ReleaseAnswer = 'passes' | 'fails' | 'none';
/** Results by release. Releases that were not run are absent. */
export type ReleaseAnswers = ReadonlyMap<string, ReleaseAnswer>;

/** A release whose result differs from that of the previous release with a result. */
export interface AnswerChange {
  readonly release: string;
  readonly to: 'passes' | 'fails';
  /** The releases just before it that gave no result. The change may have come in one of them. */
  readonly perhaps: readonly string[];
}

/** Consecutive releases that were not run, and the results on either side. */
interface Gap {
  readonly open: readonly string[];
  readonly before: ReleaseAnswer;
  readonly after: ReleaseAnswer;
}

/**
 * Returns the next release to run, or null when the search is complete. The order is both ends, the middle, then the
 * midpoint between a passing and a failing release. While nothing fails, every release is run, because a single one may
 * be bad. A release without a result is replaced by its neighbour.
 * @param releases oldest first
 */
export function nextRelease(releases: readonly string[], answers: ReleaseAnswers): string | null {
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

export function changesOf(releases: readonly string[], answers: ReleaseAnswers): AnswerChange[] {
  const changes: AnswerChange[] = [];
  let last: ReleaseAnswer | null = null;
  let silent: string[] = [];
  for (const release of releases) {
    const answer = answers.get(release);
    if (answer === 'none') silent.push(release);
    if (answer === undefined || answer === 'none') continue;
    if (last !== null && answer !== last) changes.push({ release, to: answer, perhaps: silent });
    last = answer;
    silent = [];
  }
  return changes;
}

/** Summarizes the search: `The scenario fails from 5.3.2 on; passes again in 5.3.4. No result for 5.1.2.` */
export function bisectSummary(releases: readonly string[], answers: ReleaseAnswers): string {
  const silent = releases.filter((release) => answers.get(release) === 'none');
  return [answerOfAll(releases, answers), ...(silent.length === 0 ? [] : [`No result for ${silent.join(', ')}.`])].join(
    ' ',
  );
}

function answerOfAll(releases: readonly string[], answers: ReleaseAnswers): string {
  const known = releases.filter((release) => ['passes', 'fails'].includes(answers.get(release) ?? 'none'));
  const first = known[0];
  const last = known.at(-1);
  if (first === undefined) return 'It is not known in which releases the scenario fails.';
  const changes = changesOf(releases, answers);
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

/** @param candidates the first and the last must have results */
function gapsOf(candidates: readonly string[], answers: ReleaseAnswers): Gap[] {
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
