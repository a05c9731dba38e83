import type { SourceText } from '../../../model/deployment/platforms/workload.ts';
import type { DeployedServer } from '../site/server.ts';
import { editBetween } from './file-edits.ts';
import { type HostLaunch, launchOf } from './launch.ts';

const environmentOf = ({ files, start, unit }: HostLaunch) =>
  files.filter(({ path }) => path !== start.path && path !== unit?.path);

/**
 * Returns the servers of other systemd units that read an environment file which is changed by the switch from `launch`
 * to `moved` (the start files for the new release).
 */
export function serversSharingEnvironmentFile(
  launch: HostLaunch,
  moved: HostLaunch,
  neighbours: readonly DeployedServer[],
): DeployedServer[] {
  const changed = new Set(environmentEdits(launch, moved).map(({ file }) => file));
  return changed.size === 0
    ? []
    : neighbours.filter((other) => {
        const otherLaunch = launchOf(other);
        return (
          otherLaunch !== null &&
          otherLaunch.unit?.path !== launch.unit?.path &&
          otherLaunch.files.some(({ path }) => changed.has(path))
        );
      });
}

export function environmentEdits(launch: HostLaunch, moved: HostLaunch) {
  const before = environmentOf(launch);
  return environmentOf(moved).flatMap(({ path, text }, i) => editBetween(path, before[i]!.text, text));
}

/**
 * Returns the start files with the new `ROCKETMQ_HOME` in the systemd unit, leaving the environment files unchanged.
 * Null if those files need other changes too. The variable is set in `ExecStart`, because an `EnvironmentFile`
 * overrides `Environment`.
 */
export function withHomeInUnit(launch: HostLaunch, moved: HostLaunch, home: string): SourceText[] | null {
  const isOnlyHome = environmentEdits(launch, moved).every(({ lines }) =>
    lines.every(({ after }) => /^\s*ROCKETMQ_HOME=/.test(after)),
  );
  const unit = moved.files.find(({ path }) => path === launch.unit?.path);
  const start = /^(\s*ExecStart\s*=\s*)(?:\/usr\/bin\/env ROCKETMQ_HOME=\S+ )?(?=\/)/m;
  if (!isOnlyHome || unit === undefined || !start.test(unit.text) || !/^[\w./-]+$/.test(home)) return null;
  const text = unit.text
    .replace(start, `$1/usr/bin/env ROCKETMQ_HOME=${home} `)
    .replaceAll(/^\s*Exec\w+\s*=.*/gm, (line) => line.replaceAll(/\$\{ROCKETMQ_HOME\}|\$ROCKETMQ_HOME\b/g, home));
  const unchanged = new Map(environmentOf(launch).map((file) => [file.path, file]));
  return moved.files.map((file) => (file === unit ? { path: file.path, text } : (unchanged.get(file.path) ?? file)));
}
