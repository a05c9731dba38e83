// Gives the schedules and findings that earlier versions stored in a campaign folder the fields that they have today.
import type { FaultName } from '../../../lab/faults/faults.ts';
import type { Action } from '../action.ts';
import type { CauseKey, FailureCause } from '../cause.ts';
import type { FailoverMeasurement } from '../failovers/measurements.ts';
import { inCurrentWording } from './causes.ts';

/** `step` is an action's text. The first version stored only `step` and `at`. */
export type StoredAction = (Action | { readonly kind?: undefined; readonly at: string | null }) & {
  readonly step: string;
};

interface StoredFinding {
  readonly cause: string;
  readonly key?: CauseKey;
  readonly check?: string | null;
}

export function migrateAction({ step, ...action }: StoredAction): Action {
  return action.kind === undefined ? { ...parseOldAction(step), at: action.at } : action;
}

export function migrateEntry<Entry extends { readonly cause: FailureCause | null }>(entry: Entry): Entry {
  const { cause } = entry;
  return cause === null || cause.isKnown || cause.key
    ? entry
    : { ...entry, cause: { ...cause, text: inCurrentWording(cause.text) } };
}

export function migrateFinding<Finding extends StoredFinding>(
  finding: Finding,
): Finding & { readonly check: string | null } {
  const cause = finding.key ? finding.cause : inCurrentWording(finding.cause);
  return { ...finding, cause, check: finding.check === undefined ? oldFindingCheck(finding.cause) : finding.check };
}

/** The checks once permitted a loss only just before a power loss, and did not count it. */
export function migrateMeasuredCluster<Cluster extends { readonly events: readonly FailoverMeasurement[] }>(
  cluster: Cluster,
): Cluster {
  const events = cluster.events.map((event) =>
    Object.assign({ allowed: event.failure === 'master loses power' ? 'unknown' : 0 }, event),
  );
  return { ...cluster, events };
}

/**
 * Extracts the violated check from the cause of an old campaign finding, which has no `check` field. Returns null for
 * another kind of failure.
 */
function oldFindingCheck(cause: string): string | null {
  return /^([a-z-]+): /.exec(cause)?.[1] ?? null;
}

const faultsByText: Readonly<Record<string, FaultName>> = {
  'is killed': 'killed',
  'are killed': 'killed',
  'is terminated': 'terminated',
  'are terminated': 'terminated',
  'is paused': 'paused',
  'are paused': 'paused',
  'loses power': 'power-loss',
  'lose power': 'power-loss',
  'is disconnected': 'disconnected',
  'cannot reach the controllers': 'no-controllers',
  'receives nothing from the controllers': 'no-answers',
  'cannot reach the brokers': 'no-brokers',
  'has a slow network': 'slow-network',
  'has network jitter': 'jitter',
  'has a network that splits packets': 'small-packets',
  'has a slow disk': 'slow-disk',
  'has a full disk': 'full-disk',
  'has a clock that jumps': 'clock-jump',
};
const faultStep = new RegExp(`^(.+?) (${Object.keys(faultsByText).join('|')})(?: together)?(?: for (\\d+) ms)?$`);

/**
 * Parses the step text of a campaign action without `kind`. An unrecognized step becomes a command and is run verbatim.
 */
function parseOldAction(step: string) {
  const [, who, text, ms] = faultStep.exec(step) ?? [];
  if (who !== undefined) {
    const durationMs = ms === undefined ? null : Number(ms);
    return { kind: 'fault', who: who.split(' and '), fault: faultsByText[text!]!, durationMs } as const;
  }
  const [, subject, verb] = /^(.+) (restarts|is upgraded|comes? back)$/.exec(step) ?? [];
  if (subject === undefined) return { kind: 'command', command: step } as const;
  const kind = verb === 'restarts' ? 'restart' : verb === 'is upgraded' ? 'upgrade' : 'recovery';
  return { kind, who: subject } as const;
}
