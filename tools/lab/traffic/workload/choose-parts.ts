// Chooses the parts of the workload for a user's cluster.
import { satisfies } from 'semver';
import type { Release } from '../../../../reference-impl/base/release.ts';
import { type Settings } from '../../../base/input/settings-file.ts';
import { t } from '../../../base/text/language.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { workloadPartsForRelease, type WorkloadPart, messageKinds } from './kinds.ts';

export interface WorkloadCluster {
  readonly release: Release;
  /** The Apache releases that its brokers run. */
  readonly versions: readonly (string | null)[];
  readonly brokers: readonly Settings[];
  readonly hasProxy: boolean;
  readonly unusable?: WorkloadChoice['unusable'];
}

export interface WorkloadChoice {
  readonly parts: readonly WorkloadPart[];
  /** The parts that the lab had to leave out, each with the setting or plan that prevents it. */
  readonly unusable: Readonly<Partial<Record<WorkloadPart, string>>>;
  /**
   * The id of a known issue that topics with a message type trigger on this release. Absent if there is no such issue,
   * or if the user has left typed topics out.
   */
  readonly typedTopicsIssue?: string;
}

export function chooseWorkloadParts(
  { release, versions, brokers, hasProxy, unusable: given = {} }: WorkloadCluster,
  without: readonly string[],
): WorkloadChoice {
  const wanted = workloadPartsForRelease(release).filter((part) => !without.includes(part));
  const reasons = [given, ...brokers.map(unusableWith)].flatMap((some) => Object.entries(some));
  const unusable = Object.fromEntries(reasons.filter(([part]) => wanted.includes(part as WorkloadPart)));
  const parts = wanted.filter((part) => !(part in unusable));
  const issue = knownIssues().find(
    ({ usage, affected }) =>
      usage?.id === 'typed-topics' && versions.some((version) => version !== null && satisfies(version, affected)),
  );
  if (issue === undefined || !parts.includes('typed-topics')) return { parts, unusable };
  // Leave out typed topics unless there is a Proxy, which needs them, because the known issue would hide every other
  // result.
  return { parts: parts.filter((part) => hasProxy || part !== 'typed-topics'), unusable, typedTopicsIssue: issue.id };
}

export function workloadChoiceNotes({ parts, unusable, typedTopicsIssue: issue }: WorkloadChoice): string[] {
  const used = t`The production workload had these kinds: ${parts.join(', ')}. --without leaves out those that you do not use.`;
  const leftOut = Object.entries(unusable).map(
    ([part, reason]) => t`The kind ${part} was not tested, because the lab cannot use it with ${reason}.`,
  );
  if (issue === undefined) return [used, ...leftOut];
  return [
    used,
    ...leftOut,
    parts.includes('typed-topics')
      ? t`Topics with a message type trigger the known issue ${issue} on this release. If yours have none, pass --without typed-topics.`
      : t`No topic had a message type, because your files have no Proxy. If one of yours has, these results do not hold: see the known issue ${issue}.`,
  ];
}

/** Returns the workload parts that cannot run with these broker settings, each with the reason. */
function unusableWith(broker: Settings): WorkloadChoice['unusable'] {
  const reasons = Object.entries(messageKinds).map(([kind, message]) => [kind, message.unusableWith?.(broker)]);
  return Object.fromEntries(reasons.filter(([, reason]) => reason !== undefined));
}
