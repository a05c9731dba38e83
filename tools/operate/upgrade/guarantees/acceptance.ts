import { t, translatedCount } from '../../../base/text/language.ts';
import { type Acceptance, upgradePrefix } from '../../doctor/accepted.ts';

/** A decision or a risk that an entry of `--accept` can settle. */
export interface OpenPoint {
  /** Users' files have it after `upgrade/`, so it must not change. */
  readonly name: string;
  readonly text: string;
  /** The name of an entry that settles this point together with others. It is the one that is offered. */
  readonly partOf?: string;
  /** The point is offered under its own name, although `partOf` settles it too. */
  readonly isGrave?: boolean;
  /** The known issue that is the same risk. Its entry settles this point too, and is the one that is offered. */
  readonly sameAs?: string | undefined;
}

export interface Settlement {
  /** The names of the points that no entry settles. */
  readonly open: readonly string[];
  /** The fewest entries that would settle them. */
  readonly missing: readonly string[];
  readonly accepted: readonly (OpenPoint & Pick<Acceptance, 'reason'>)[];
  /** The entries for upgrades that match no point. */
  readonly unused: readonly Acceptance[];
  /** The entries for the doctor, which have no effect here. */
  readonly ofDoctor: readonly Acceptance[];
  readonly acceptsTrialLoss: boolean;
}

/** A loss in a trial failover that the old settings allowed too. Any other must be accepted as a known issue. */
export const trialLoss = 'trial-loss';

/** @param existing what the cluster has already, and what therefore needs an entry only if a trial shows it */
export function settle(
  points: readonly OpenPoint[],
  acceptances: readonly Acceptance[],
  existing: readonly OpenPoint[] = [],
): Settlement {
  const named = (name?: string) =>
    acceptances.find(({ finding }) => name !== undefined && finding === upgradePrefix + name);
  const entryOf = ({ name, partOf, sameAs }: OpenPoint) => named(name) ?? named(partOf) ?? named(sameAs);
  const known = new Set(
    [
      ...[...points, ...existing].flatMap(({ name, partOf = name, sameAs = name }) => [name, partOf, sameAs]),
      trialLoss,
    ].map((name) => upgradePrefix + name),
  );
  const open = points.filter((point) => entryOf(point) === undefined);
  const ofTrial: OpenPoint = {
    name: trialLoss,
    text: t`A failover can lose acknowledged messages, as the old settings allowed.`,
  };
  return {
    open: [...new Set(open.map(({ name }) => name))],
    missing: [...new Set(open.map(({ name, partOf = name, isGrave, sameAs }) => sameAs ?? (isGrave ? name : partOf)))],
    accepted: [...points, ...existing, ofTrial].flatMap((point) => {
      const entry = entryOf(point);
      return entry === undefined
        ? []
        : {
            name: point.name,
            text: point.text,
            partOf: named(point.name) ? undefined : point.partOf,
            reason: entry.reason,
          };
    }),
    unused: acceptances.filter(({ finding }) => finding.startsWith(upgradePrefix) && !known.has(finding)),
    ofDoctor: acceptances.filter(({ finding }) => !finding.startsWith(upgradePrefix)),
    acceptsTrialLoss: named(trialLoss) !== undefined,
  };
}

export function acceptedTexts({ accepted }: Settlement): string[] {
  // The runbook lists the risks of a release anyway, so an entry for all of them needs one line.
  return [...Map.groupBy(accepted, ({ name, text, partOf }) => partOf ?? name + text).values()].map((same) => {
    const [{ name, text, reason, partOf }] = same as [(typeof accepted)[number]];
    const what =
      partOf === undefined
        ? text
        : t`${translatedCount(same.length, 'known issue')} that this upgrade adds, which the runbook lists under "Verification".`;
    return t`Accepted, ${upgradePrefix + (partOf ?? name)} (${reason}): ${what}`;
  });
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

/**
 * The entries that would settle what is open. Their reasons are empty, so they are refused until someone writes them.
 * @param shown the names of what the trials have shown
 */
export function settlementOffer({ missing, accepted }: Settlement, shown: readonly string[] = []): string[] {
  const names = [...new Set([...missing, ...shown.filter((name) => accepted.every((point) => point.name !== name))])];
  if (names.length === 0) return [];
  return [
    t`To accept a decision or a risk, copy its entry into a YAML file, write the reason, and pass the file with --accept:`,
    ...names.map((name) => `- { finding: ${upgradePrefix}${name}, reason: "" }`),
  ];
}
