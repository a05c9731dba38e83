import { t } from '../../../base/text/language.ts';
import { type Acceptance, upgradePrefix } from '../../doctor/accepted.ts';

/** A decision or a risk that an entry of `--accept` can settle. */
export interface OpenPoint {
  /** Users' files have it after `upgrade/`, so it must not change. */
  readonly name: string;
  readonly text: string;
}

export interface Settlement {
  /** The names of the points that no entry settles. */
  readonly open: readonly string[];
  readonly accepted: readonly (OpenPoint & Pick<Acceptance, 'reason'>)[];
  /** The entries for upgrades that match no point. */
  readonly unused: readonly Acceptance[];
  readonly acceptsTrialLoss: boolean;
}

/** A loss in a trial failover that the old settings allowed too. Any other fails the rehearsal. */
export const trialLoss = 'trial-loss';

export function settle(points: readonly OpenPoint[], acceptances: readonly Acceptance[]): Settlement {
  const entryOf = (name: string) => acceptances.find(({ finding }) => finding === upgradePrefix + name);
  const names = [...new Set(points.map(({ name }) => name))];
  const known = new Set([...names, trialLoss].map((name) => upgradePrefix + name));
  return {
    open: names.filter((name) => entryOf(name) === undefined),
    accepted: points.flatMap(({ name, text }) => {
      const entry = entryOf(name);
      return entry === undefined ? [] : { name, text, reason: entry.reason };
    }),
    unused: acceptances.filter(({ finding }) => finding.startsWith(upgradePrefix) && !known.has(finding)),
    acceptsTrialLoss: entryOf(trialLoss) !== undefined,
  };
}

export function settlementNotes({ accepted, unused }: Settlement): string[] {
  return [
    ...accepted.map(({ name, text, reason }) => t`Accepted, ${upgradePrefix + name} (${reason}): ${text}`),
    ...unused.map(
      ({ finding }) => t`--accept: ${finding} matches nothing in this upgrade. Correct or remove the entry.`,
    ),
  ];
}

/** The entries that would settle what is open. Their reasons are empty, so they are refused until someone writes them. */
export function settlementOffer({ open, acceptsTrialLoss }: Settlement, hasTrialLoss: boolean): string[] {
  const names = [...open, ...(hasTrialLoss && !acceptsTrialLoss ? [trialLoss] : [])];
  if (names.length === 0) return [];
  return [
    t`To accept a decision or a risk, copy its entry into a YAML file, write the reason, and pass the file with --accept:`,
    ...names.map((name) => `- { finding: ${upgradePrefix}${name}, reason: "" }`),
  ];
}
