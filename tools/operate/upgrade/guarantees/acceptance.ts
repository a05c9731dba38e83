import { t } from '../../../base/text/language.ts';
import { type AcceptanceEntry, upgradeFindingPrefix } from '../../doctor/accepted.ts';

/** A risk or an open decision of an upgrade, which the user can accept with an entry in the `--accept` file. */
export interface AcceptableRisk {
  /** The name that follows `upgrade/` in an `--accept` entry. Users' files contain it, so it must not change. */
  readonly name: string;
  readonly text: string;
  /** A sentence or two for the last screen. Default: the beginning of `text`. */
  readonly summary?: string | undefined;
  /**
   * The id of the known issue that is the same risk. That entry accepts this risk too, and is the entry that
   * Switchlab suggests.
   */
  readonly sameAs?: string | undefined;
}

export interface AcceptanceResult {
  /** The names of the risks that no `--accept` entry covers. */
  readonly open: readonly string[];
  /** Everything that an entry can accept, whether it is open or not. */
  readonly all: readonly AcceptableRisk[];
  readonly accepted: readonly (AcceptableRisk & AcceptanceEntry)[];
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
  const ofTrial: AcceptableRisk = {
    name: trialLossRiskName,
    text: t`A failover can lose acknowledged messages, as the old settings allowed.`,
  };
  const all = [...points, ...existing, ofTrial];
  const known = new Set(
    all.flatMap(({ name, sameAs = name }) => [name, sameAs]).map((name) => upgradeFindingPrefix + name),
  );
  return {
    open: [...new Set(points.filter((point) => entryOf(point) === undefined).map(({ name }) => name))],
    all,
    accepted: all.flatMap((point) => {
      const entry = entryOf(point);
      return entry === undefined ? [] : Object.assign({}, point, entry);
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
 * Returns a risk for each of the fewest entries that would cover all open risks.
 * @param met the names of the risks that the trials have triggered, or are expected to
 */
export function openEntries({ open, all, accepted }: AcceptanceResult, met: readonly string[]): AcceptableRisk[] {
  const names = [
    ...all.filter(({ name }) => open.includes(name)).map(({ name, sameAs }) => sameAs ?? name),
    ...met.filter((name) => accepted.every((point) => point.name !== name)),
  ];
  return Array.from(new Set(names), (name) => riskOfEntry(name, all));
}

/** Returns a risk for each entry that accepts something. */
export function acceptedEntries({ all, accepted }: AcceptanceResult): AcceptableRisk[] {
  const names = accepted.map(({ finding }) => finding.slice(upgradeFindingPrefix.length));
  return Array.from(new Set(names), (name) => riskOfEntry(name, all));
}

function riskOfEntry(name: string, all: readonly AcceptableRisk[]): AcceptableRisk {
  const risk = all.find((point) => point.name === name) ?? all.find(({ sameAs }) => sameAs === name);
  return { text: '', ...risk, name };
}
