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
  /** The entries for the doctor, which have no effect here. */
  readonly ofDoctor: readonly Acceptance[];
  readonly acceptsTrialLoss: boolean;
}

/** A loss in a trial failover that the old settings allowed too. Any other fails the rehearsal. */
export const trialLoss = 'trial-loss';

export function settle(points: readonly OpenPoint[], acceptances: readonly Acceptance[]): Settlement {
  const entryOf = (name: string) => acceptances.find(({ finding }) => finding === upgradePrefix + name);
  const names = [...new Set(points.map(({ name }) => name))];
  const known = new Set([...names, trialLoss].map((name) => upgradePrefix + name));
  const ofTrial = { name: trialLoss, text: t`A failover can lose acknowledged messages, as the old settings allowed.` };
  return {
    open: names.filter((name) => entryOf(name) === undefined),
    accepted: [...points, ofTrial].flatMap(({ name, text }) => {
      const entry = entryOf(name);
      return entry === undefined ? [] : { name, text, reason: entry.reason };
    }),
    unused: acceptances.filter(({ finding }) => finding.startsWith(upgradePrefix) && !known.has(finding)),
    ofDoctor: acceptances.filter(({ finding }) => !finding.startsWith(upgradePrefix)),
    acceptsTrialLoss: entryOf(trialLoss) !== undefined,
  };
}

export function acceptedTexts({ accepted }: Settlement): string[] {
  return accepted.map(({ name, text, reason }) => t`Accepted, ${upgradePrefix + name} (${reason}): ${text}`);
}

export function settlementNotes(settlement: Settlement): string[] {
  const { unused, ofDoctor } = settlement;
  const ignored = [...new Set(ofDoctor.map(({ finding }) => finding))].join(', ');
  return [
    ...acceptedTexts(settlement),
    ...(ignored === '' ? [] : [t`--accept: only the doctor reads ${ignored}. Errors must be fixed before an upgrade.`]),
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
