import { SetupError } from '../../base/errors.ts';

/**
 * The endings: the restarts or failovers that the final audit applies to a healthy group after a scenario's last step.
 * All data must survive them.
 */
export const auditEndings = {
  planned: 'all servers restart',
  killed: 'all servers are killed and restart',
  /** If the scenario injected a fault into a controller, this ending also kills all controllers. */
  succession: 'two masters are lost one after the other',
} as const;

export type AuditEnding = keyof typeof auditEndings;

export const endingNames = Object.keys(auditEndings) as AuditEnding[];

export interface AssignedEnding {
  readonly ending: AuditEnding;
  /** If true, a restart first waits until the brokers must have flushed their consumer offsets. */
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
 * The final restarts that every campaign schedule gets. They are the same for all schedules, because shrinking reruns a
 * schedule under other titles and must reproduce its result.
 */
export const campaignEndings: readonly AssignedEnding[] = [
  { ending: 'succession', awaitsOffsetFlush: false },
  { ending: 'killed', awaitsOffsetFlush: false },
];

/** Identifies a scenario within one run, even if it has no id. */
export function scenarioLocationKey({ uri, line }: { readonly uri: string; readonly line: number }): string {
  return `${uri}:${line}`;
}

const endingTagPrefix = '@ending:';

interface TaggedScenario {
  readonly uri: string;
  readonly line: number;
  readonly tags: readonly string[];
}

/**
 * Returns the ending that the scenario's `@ending:` tag names, if it has such a tag. Throws `SetupError` if there is no
 * such ending.
 */
export function endingFromTag({ tags, uri, line }: TaggedScenario): AuditEnding | undefined {
  const name = tags.findLast((tag) => tag.startsWith(endingTagPrefix))?.slice(endingTagPrefix.length);
  const ending = endingNames.find((known) => known === name);
  if (name !== undefined && ending === undefined)
    throw new SetupError(`${uri}:${line}: there is no ending "${name}". Use one of: ${endingNames.join(', ')}.`);
  return ending;
}
