// Compares what a server answers with what it, or its master, answered before.

/**
 * The responses to some read requests: each value by its path, which begins with the request's name, as in
 * `GET_ALL_TOPIC_CONFIG/topicConfigTable/Orders/perm`. A record that does not exist has no values.
 */
export type Answers = Readonly<Partial<Record<string, string>>>;

export interface Comparison {
  readonly seen: Answers;
  /** The answers that the server may give, the latest last. */
  readonly allowed: readonly Answers[];
  /** True if the answers can come from different releases. */
  readonly spansReleases?: boolean;
}

export interface Difference {
  readonly path: string;
  readonly seen: string | undefined;
  readonly expected: string | undefined;
}

interface Exemption {
  readonly path: RegExp;
  readonly because: string;
  readonly onlyIf?: (difference: Difference, comparison: Comparison) => boolean;
}

/** Everything that may differ. Any other value is compared, including one that a later release adds. */
const mayDiffer: readonly Exemption[] = [
  {
    path: /^GET_CONSUME_STATS\/.*\/(brokerOffset|lastTimestamp)$/,
    because: 'they describe the messages of the queue, to which other checks send',
  },
  { path: /^GET_CONSUME_STATS\/.*\/pullOffset$/, because: 'it is the last pull that this process has served' },
  { path: /^GET_(BROKER|NAMESRV)_CONFIG\/version$/, because: 'it counts the changes since the process started' },
  {
    path: /^GET_BROKER_CONFIG\/(brokerId|brokerRole)$/,
    because: 'an election sets them',
  },
  {
    path: /^GET_BROKER_CONFIG\/accessMessageInMemoryMaxRatio$/,
    because: 'a broker whose file has brokerRole=SLAVE subtracts 10 at its start, also from a value that it has saved',
    onlyIf: ({ seen, expected }) => Number(seen) === Number(expected) - 10,
  },
  {
    path: /^(GET_ALL_DELAY_OFFSET|GET_TIMER_CHECK_POINT)\//,
    because: 'the master goes on delivering, so a slave can have copied a later position',
    onlyIf: ({ seen = '0', expected = '0' }) => Number(seen) >= Number(expected),
  },
  {
    path: /^/,
    because: 'releases add fields and requests; the record itself must exist in both or in neither',
    onlyIf: ({ seen, expected }, comparison) =>
      comparison.spansReleases === true &&
      (seen === undefined || expected === undefined) &&
      [comparison.seen, comparison.allowed.at(-1)!].every(exists),
  },
];

export const exists = (answers: Answers): boolean => Object.keys(answers).length > 0;

/** Returns the values that fit none of the allowed answers, each with the latest value that was expected. */
export function differences(comparison: Comparison): Difference[] {
  const { seen, allowed } = comparison;
  const isExempt = (difference: Difference) =>
    mayDiffer.some(({ path, onlyIf }) => path.test(difference.path) && (onlyIf?.(difference, comparison) ?? true));
  const paths = new Set([allowed.at(-1)!, seen].flatMap((answers) => Object.keys(answers)));
  return [...paths]
    .filter((path) => !allowed.some((answers) => answers[path] === seen[path]))
    .map((path) => ({ path, seen: seen[path], expected: allowed.at(-1)![path] }))
    .filter((difference) => !isExempt(difference));
}

export const requestOf = (path: string): string => path.split('/')[0]!;

export const fieldOf = (path: string): string => path.split('/').at(-1)!;

const shownAtMost = 6;

/** One side of some differences in words, such as `perm=6 order=false`. */
export function differencesText(found: readonly Difference[], side: 'seen' | 'expected'): string {
  const present = found.filter((difference) => difference[side] !== undefined);
  // A value under a number, such as a queue's id, is only named by the other requests that report it.
  const named = present.filter(({ path }) => /^\D/.test(fieldOf(path)));
  const texts =
    named.length > 0
      ? named.map((difference) => `${fieldOf(difference.path)}=${difference[side]}`)
      : present.map((difference) => difference[side]!);
  const distinct = [...new Set(texts)];
  return [...distinct.slice(0, shownAtMost), ...(distinct.length > shownAtMost ? ['…'] : [])].join(' ') || 'none';
}
