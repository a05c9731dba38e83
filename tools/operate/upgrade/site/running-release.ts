import { compare, satisfies } from 'semver';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { inControllerMode } from '../../../model/deployment/deployment.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { SetupError } from '../../../base/errors.ts';
import { escapeUnprintable } from '../../../base/text/printable.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';

/** The release assumed to be running when `--from` is not given. */
export interface RunningRelease {
  readonly target: Target;
  /** A sentence that says where the release was found; null if no file names one. */
  readonly origin: string | null;
}

/**
 * Infers the running release from the brokers' image tags, start commands or saved files, and returns the reference
 * server imitating that release. If they name different releases, the oldest is used. If none names a release, 4.x is
 * assumed, unless a file enables controller mode, which 4.x lacks.
 * @param to the new release. Brokers that already run it say nothing about those whose files name no release
 */
export function runningRelease(brokers: readonly ConfFile[], to: string | null = null): RunningRelease {
  const named = brokers.filter(({ facts }) => facts.versionGiven);
  const known = named.length === brokers.length ? named : named.filter(({ version }) => version !== to);
  const [oldest] = known.toSorted((a, b) => compare(a.version, b.version));
  if (oldest === undefined) {
    const assumed = brokers.some(inControllerMode) ? 'reference:new' : 'reference:old';
    return { target: parseOneTarget(assumed), origin: null };
  }
  const { version, release, facts } = oldest;
  const imitation = parseOneTarget(`reference:${release}`);
  const target =
    imitation.rocketmq === version
      ? imitation
      : { ...imitation, name: `${imitation.name} as ${version}`, rocketmq: version };
  return {
    target,
    origin: escapeUnprintable(`${sourceOf(facts)} is release ${version}, so the upgrade starts from that release.`),
  };
}

function sourceOf({ workload, start, path }: ConfFile['facts']): string {
  if (workload != null) return `The image of ${workload.name} in ${workload.path}:${workload.line}`;
  return start === undefined ? `The broker that reads ${path}` : `The broker started in ${start.path}:${start.line}`;
}

/**
 * Returns a copy of a target that is marked as assumed. This is used for the release that a rehearsal starts from, if
 * neither a file nor `--from` names one.
 */
export function asAssumedRelease(target: Target): Target {
  return Object.assign({ isAssumed: true }, target);
}

export const isReleaseAssumed = (target: Target) => 'isAssumed' in target;

/**
 * Throws `SetupError` if the plan depends on behavior of the running release that the reference server does not
 * emulate. Such a plan can be printed but not run.
 * @param command the command that rehearses with the real releases
 */
export function assertRunnableOnOwnServer(
  { target, origin }: RunningRelease,
  plan: UpgradePlan,
  command: string,
): void {
  const emulated = parseOneTarget(`reference:${target.release}`).rocketmq!;
  if (origin === null || satisfies(emulated, plan.from)) return;
  throw new SetupError(
    `${origin} The reference server behaves as ${emulated}, and cannot run the plan ${plan.name}. --dry-run prints its steps. To rehearse with the real releases:\n  ${command}`,
  );
}
