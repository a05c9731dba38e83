// Refuses files that do not show the topology. The order of the steps and the downtime depend on the groups, their
// sizes and their masters. An unknown value in a command can be left to the operator, but the topology cannot be
// guessed.
import { dirname } from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { type Deployment, inControllerMode } from '../../../model/deployment/deployment.ts';
import type { UncheckedInput } from '../../../model/deployment/platforms/workload.ts';

/** Throws `SetupError` unless the files show how many brokers and controllers there are. */
export function assertServersCounted({ files, workloads }: Deployment, leftOut: readonly UncheckedInput[]): void {
  const scaled = workloads.find(({ role, isCountUnknown }) => isCountUnknown === true && role !== 'proxy');
  if (scaled !== undefined)
    throw new SetupError(
      `${scaled.path}:${scaled.line}: how many containers does ${scaled.name} have? A variable decides that, so the steps cannot be written. Rehearse with a copy that has the number itself.`,
    );
  assertSavedBrokersPlaced(files.filter(({ role }) => role === 'broker'));
  const unread = leftOut.filter(({ container }) => container !== undefined);
  // Unrecognized containers are acceptable if there is a configuration for each: the topology is then known, and their
  // steps are manual.
  const unplaced = files.filter(
    ({ role, facts }) => (role === 'broker' || role === 'controller') && facts.workload == null,
  );
  if (unread.reduce((sum, { container }) => sum + container!.replicas, 0) <= unplaced.length) return;
  const names = unread.map(({ container }) => container!.name).join(', ');
  const releases = [...new Set(unread.flatMap(({ container }) => container!.release ?? []))];
  throw new SetupError(
    `${unread[0]!.path}:${unread[0]!.line}: which servers run in ${names}${releases.length === 0 ? '' : ` (release ${releases.join(', ')})`}? These files do not have a configuration for each container, so the steps cannot be written. Give each one a command such as "sh mqbroker -c /etc/broker.conf", and pass that file too. If a container runs no server, add its script.`,
  );
}

/**
 * Throws `SetupError` if the saved configuration of a broker belongs to no pod. That contradicts the assumed number of
 * pods, and steps that scale to that number would leave the broker stopped.
 */
function assertSavedBrokersPlaced(brokers: readonly ConfFile[]): void {
  const assumed = brokers.filter(
    ({ facts: { generatedBy, workload } }) => generatedBy && workload?.pods && workload.otherCount !== undefined,
  );
  const folders = new Set(assumed.map(({ path }) => dirname(path)));
  const stray = brokers.find(
    ({ path, facts }) => (facts.workload ?? facts.start) == null && folders.has(dirname(path)),
  );
  if (stray === undefined) return;
  const places = assumed.map(({ facts }) => {
    const { owner, size } = facts.workload!.pods!;
    return `${owner} (${size.path}:${size.line})`;
  });
  throw new SetupError(
    `${stray.path} belongs to no pod. The manifests leave the number of pods open, so the steps cannot be written. Set replicas of ${[...new Set(places)].sort().join(', ')} to the number that runs.`,
  );
}

/**
 * Throws `SetupError` unless the files show the group of each broker, and its role if that is fixed. Two unresolved
 * values are never assumed to be equal, even if their text is the same.
 * @param brokers one file for each process
 */
export function assertGroupsKnown(brokers: readonly ConfFile[]): void {
  if (brokers.length < 2) return;
  const isUnnamed = ({ facts }: ConfFile) => !facts.pairs.some(({ key }) => key === 'brokerName');
  const unnamed = brokers.filter(isUnnamed);
  for (const file of brokers) {
    const hasFixedRole = !inControllerMode(file) && !file.flag('enableDLegerCommitLog');
    const keys = ['brokerName', 'enableControllerMode', ...(hasFixedRole ? ['brokerId', 'brokerRole'] : [])];
    const open = keys.find((key) => isDecidedAtStart(file, key));
    if (open !== undefined) {
      const { path, line } = file.place(open);
      throw new SetupError(
        `${path}:${line}: ${open} gets its value when the broker starts, so the groups and the order of the steps are unknown. Pass the configuration that each broker actually runs with.`,
      );
    }
    if (isUnnamed(file) && (unnamed.length > 1 || file.isUnresolved('brokerName')))
      throw new SetupError(
        `${file.path} does not set brokerName, so the groups and the order of the steps are unknown. Add the name that mqadmin clusterList shows to the file of each broker.`,
      );
  }
}

function isDecidedAtStart({ facts }: ConfFile, key: string): boolean {
  const lines = facts.pairs.filter((pair) => pair.key === key);
  const last = lines.at(-1);
  if (last?.isUnresolved !== true) return false;
  // A value that a pod's script appends can be evaluated for each pod, so it counts as known, unless the script has
  // several branches and it is unclear which one runs.
  const appended = new Set(lines.flatMap(({ path, value }) => (path === undefined ? [] : [value])));
  return facts.workload?.pods === undefined || appended.size !== 1 || /[$`]/.test(last.value);
}
