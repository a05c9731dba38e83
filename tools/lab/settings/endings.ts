import { SetupError } from '../../base/errors.ts';

/** The faults that the final audit applies to a healthy group after the last step. All data must survive them. */
export const endings = {
  planned: 'all servers restart',
  killed: 'all servers are killed and restart',
  /** If the scenario injected a fault into a controller, this ending also kills all controllers. */
  succession: 'two masters are lost one after the other',
} as const;

export type Ending = keyof typeof endings;

export const endingNames = Object.keys(endings) as Ending[];

export interface AssignedEnding {
  readonly ending: Ending;
  /** Before a restart, wait until the brokers must have flushed their consumer offsets. */
  readonly awaitsOffsetFlush: boolean;
}

/** The values of `--ending`. With `:no-wait`, a restart does not wait for consumer offsets to be flushed. */
export const endingChoices = [
  'none',
  ...endingNames,
  ...endingNames.map((name) => `${name}:no-wait` as const),
] as const;

export type EndingChoice = (typeof endingChoices)[number];

export function endingChoiceOf(assigned: AssignedEnding | undefined): EndingChoice {
  if (assigned === undefined) return 'none';
  return assigned.awaitsOffsetFlush ? assigned.ending : `${assigned.ending}:no-wait`;
}

/**
 * All campaign schedules get the same endings, because shrinking reruns a schedule under other titles and must
 * reproduce its result.
 */
export const campaignEndings: readonly AssignedEnding[] = [
  { ending: 'succession', awaitsOffsetFlush: false },
  { ending: 'killed', awaitsOffsetFlush: false },
];

/** Identifies a scenario within one run, even if it has no id. */
export function locationKey({ uri, line }: { readonly uri: string; readonly line: number }): string {
  return `${uri}:${line}`;
}

const endingTagPrefix = '@ending:';

interface TaggedScenario {
  readonly uri: string;
  readonly line: number;
  readonly tags: readonly string[];
}

/** The ending that a tag of the scenario names. Throws `SetupError` if there is no such ending. */
export function pinnedEnding({ tags, uri, line }: TaggedScenario): Ending | undefined {
  const name = tags.findLast((tag) => tag.startsWith(endingTagPrefix))?.slice(endingTagPrefix.length);
  const ending = endingNames.find((known) => known === name);
  if (name !== undefined && ending === undefined)
    throw new SetupError(`${uri}:${line}: there is no ending "${name}". Use one of: ${endingNames.join(', ')}.`);
  return ending;
}
