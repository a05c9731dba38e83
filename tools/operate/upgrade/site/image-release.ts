import { compare, satisfies } from 'semver';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { SetupError } from '../../../base/errors.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';

/** The release assumed to be running when `--from` is not given. */
export interface RunningRelease {
  readonly target: Target;
  /** A sentence that says where the release was found; null if no image names one. */
  readonly origin: string | null;
}

/**
 * Returns Switchlab's own server standing in for the release in the brokers' image tags. If they differ, the oldest is
 * used.
 */
export function runningRelease(brokers: readonly ConfFile[]): RunningRelease {
  const inContainers = brokers.filter(({ facts }) => facts.workload != null && facts.versionGiven);
  const [oldest] = inContainers.toSorted((a, b) => compare(a.version, b.version));
  if (oldest === undefined) return { target: parseOneTarget('reference:old'), origin: null };
  const { version, release, facts } = oldest;
  const { path, line, name } = facts.workload!;
  const own = parseOneTarget(`reference:${release}`);
  const target = own.rocketmq === version ? own : { ...own, name: `${own.name} as ${version}`, rocketmq: version };
  return {
    target,
    origin: `The image of ${name} in ${path}:${line} is release ${version}, so the upgrade starts from that release.`,
  };
}

/**
 * Throws `SetupError` if the plan depends on behavior of the running release that Switchlab's own server does not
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
    `${origin} Switchlab's own server behaves as ${emulated}, and cannot run the plan ${plan.name}. --dry-run prints its steps. To rehearse with the real releases:\n  ${command}`,
  );
}
