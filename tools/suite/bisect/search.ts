/** What a release came to; `none`: it was asked, and neither passed nor failed. */
export type Answer = 'passes' | 'fails' | 'none';
/** By release; one that is missing was not run. */
export type Answers = ReadonlyMap<string, Answer>;

/** A release that does otherwise than the last one before it that gave an answer. */
export interface Change {
  readonly release: string;
  readonly to: 'passes' | 'fails';
  /** Releases just before it that gave no answer: the change may be older. */
  readonly perhaps: readonly string[];
}

/** Releases next to each other that were not run, and the answers on both sides of them. */
interface Gap {
  readonly open: readonly string[];
  readonly before: Answer;
  readonly after: Answer;
}

/**
 * The release to run next, null when all is known: both ends, the middle, then the middle of what lies between a release that
 * passes and one that fails. While nothing fails every release is run, as one alone may be bad. A release that gave no answer
 * is skipped in favour of its neighbour.
 * @param releases the oldest first
 */
export function nextRelease(releases: readonly string[], answers: Answers): string | null {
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
  return middleOf(gaps.reduce((one, other) => (other.open.length >= one.open.length ? other : one)));
}

/** Where the answers change, the oldest first. The first release that gave one is no change. */
export function changesOf(releases: readonly string[], answers: Answers): Change[] {
  const changes: Change[] = [];
  let last: Answer | null = null;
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

/** `The scenario fails from 5.3.2 on; passes again in 5.3.4. No answer from 5.1.2.` */
export function sentenceOf(releases: readonly string[], answers: Answers): string {
  const silent = releases.filter((release) => answers.get(release) === 'none');
  return [answerOfAll(releases, answers), ...(silent.length === 0 ? [] : [`No result for ${silent.join(', ')}.`])].join(
    ' ',
  );
}

function answerOfAll(releases: readonly string[], answers: Answers): string {
  const known = releases.filter((release) => ['passes', 'fails'].includes(answers.get(release) ?? 'none'));
  const [first, last] = [known[0], known.at(-1)];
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

/** @param candidates their ends have answers */
function gapsOf(candidates: readonly string[], answers: Answers): Gap[] {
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
