import { t } from '../../../base/text/language.ts';
import { type AcceptanceEntry, upgradeFindingPrefix } from '../../doctor/accepted.ts';

/** A risk or an open decision of an upgrade, which the user can accept with an entry in the `--accept` file. */
export interface AcceptableRisk {
  /** The name that follows `upgrade/` in an `--accept` entry. Users' files contain it, so it must not change. */
  readonly name: string;
  readonly text: string;
  /**
   * The id of the known issue that is the same risk. That entry accepts this risk too, and is the entry that
   * Switchlab suggests.
   */
  readonly sameAs?: string | undefined;
}

export interface AcceptanceResult {
  /** The names of the risks that no `--accept` entry covers. */
  readonly open: readonly string[];
  /** The names of the fewest `--accept` entries that would cover all open risks. */
  readonly missing: readonly string[];
  readonly accepted: readonly (AcceptableRisk & Pick<AcceptanceEntry, 'reason'>)[];
  /** The `upgrade/` entries of the `--accept` file that match no risk. */
  readonly unused: readonly AcceptanceEntry[];
  /** The entries of the `--accept` file that are meant for the doctor, and have no effect on an upgrade. */
  readonly ofDoctor: readonly AcceptanceEntry[];
  readonly acceptsTrialLoss: boolean;
}

/**
 * The name under which a user accepts a message loss in a trial failover, if the old settings allowed that loss too.
 * Any other loss must be accepted as a known issue.
 */
export const trialLossRiskName = 'trial-loss';

/**
 * Matches the entries of the `--accept` file with the risks and decisions of an upgrade.
 * @param existing the risks that the cluster already has, which need an entry only if a trial failover triggers them
 */
export function applyAcceptances(
  points: readonly AcceptableRisk[],
  acceptances: readonly AcceptanceEntry[],
  existing: readonly AcceptableRisk[] = [],
): AcceptanceResult {
  const named = (name?: string) =>
    acceptances.find(({ finding }) => name !== undefined && finding === upgradeFindingPrefix + name);
  const entryOf = ({ name, sameAs }: AcceptableRisk) => named(name) ?? named(sameAs);
  const known = new Set(
    [...[...points, ...existing].flatMap(({ name, sameAs = name }) => [name, sameAs]), trialLossRiskName].map(
      (name) => upgradeFindingPrefix + name,
    ),
  );
  const open = points.filter((point) => entryOf(point) === undefined);
  const ofTrial: AcceptableRisk = {
    name: trialLossRiskName,
    text: t`A failover can lose acknowledged messages, as the old settings allowed.`,
  };
  return {
    open: [...new Set(open.map(({ name }) => name))],
    missing: [...new Set(open.map(({ name, sameAs }) => sameAs ?? name))],
    accepted: [...points, ...existing, ofTrial].flatMap((point) => {
      const entry = entryOf(point);
      return entry === undefined ? [] : { name: point.name, text: point.text, reason: entry.reason };
    }),
    unused: acceptances.filter(({ finding }) => finding.startsWith(upgradeFindingPrefix) && !known.has(finding)),
    ofDoctor: acceptances.filter(({ finding }) => !finding.startsWith(upgradeFindingPrefix)),
    acceptsTrialLoss: named(trialLossRiskName) !== undefined,
  };
}

export function acceptedTexts({ accepted }: AcceptanceResult): string[] {
  return [
    ...new Set(
      accepted.map(({ name, text, reason }) => t`Accepted, ${upgradeFindingPrefix + name} (${reason}): ${text}`),
    ),
  ];
}

export function acceptanceNotes(settlement: AcceptanceResult): string[] {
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

/**
 * Returns the `--accept` entries that would cover the open risks, for the user to copy. Their reasons are empty, so the
 * entries are refused until the user writes one.
 * @param shown the names of the risks that the trial failovers have triggered
 */
export function suggestAcceptEntries({ missing, accepted }: AcceptanceResult, shown: readonly string[] = []): string[] {
  const names = [...new Set([...missing, ...shown.filter((name) => accepted.every((point) => point.name !== name))])];
  if (names.length === 0) return [];
  return [
    t`To accept a decision or a risk, copy its entry into a YAML file, write the reason, and pass the file with --accept:`,
    ...names.map((name) => `- { finding: ${upgradeFindingPrefix}${name}, reason: "" }`),
  ];
}
