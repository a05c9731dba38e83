import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { SetupError, Unsupported } from '../../../base/errors.ts';
import type { Role } from '../../settings/role.ts';
import { fetchArtifactJars } from '../../targets/apache-library.ts';
import { inheritedRelease, type Target } from '../../targets/target.ts';
import { bytemanScript } from './byteman-script.ts';
import { createFailpointFolders, failpointFolderEnvVariable } from './failpoint-orders.ts';
import { failpoints, failpointLocationsInRelease } from '../../faults/failpoint.ts';
import { activeBytemanRules } from '../../faults/rule-files.ts';

const byteman = { group: 'org.jboss.byteman', artifact: 'byteman', version: '4.0.26' };

/** No rule applies to subclasses, so Byteman need not read the superclasses of every class that a server loads. */
const exactClassesOnly = 'prop:org.jboss.byteman.skip.overriding.rules=true';

export interface FailpointSupport {
  /** Byteman's jar; null if no target runs RocketMQ's classes. */
  readonly agent: string | null;
}

/** Returns the path of Byteman's jar, downloading it on first use. Throws `SetupError`. */
export async function bytemanJar(): Promise<string> {
  return path.join(await fetchArtifactJars(byteman), `${byteman.artifact}-${byteman.version}.jar`);
}

/**
 * Fetches what the targets need for failpoints, which is Byteman if any of them runs RocketMQ's classes. Throws
 * `Unsupported` if Byteman is needed and cannot be fetched.
 */
export async function prepareFailpointSupport(targets: readonly Target[]): Promise<FailpointSupport> {
  if (targets.every((target) => inheritedRelease(target) === null)) return { agent: null };
  try {
    return { agent: await bytemanJar() };
  } catch (thrown) {
    if (!(thrown instanceof SetupError)) throw thrown;
    throw new Unsupported(`Failpoints and disk faults in a Java server need Byteman. ${thrown.message}`);
  }
}

/**
 * Writes one process's failpoint files, and returns the environment variables that enable its failpoints and the rules
 * of the run. Every JVM reads `JAVA_TOOL_OPTIONS`, whatever script starts it, and can load Byteman only once.
 * @param support undefined if the process runs without failpoints
 * @param roles the roles of the servers in the process
 * @param toolOptions the value that `JAVA_TOOL_OPTIONS` would have without Byteman
 */
export function instrumentProcess(
  support: FailpointSupport | undefined,
  target: Target,
  roles: readonly Role[],
  folder: string,
  toolOptions: string = process.env.JAVA_TOOL_OPTIONS ?? '',
): Record<string, string> {
  const rules = activeBytemanRules();
  const scripts = new Set([
    ...roles.flatMap((role) => rules?.files[target.name]?.[role] ?? []),
    ...(support === undefined ? [] : writeFailpoints(support, target, roles, folder)),
  ]);
  const env: Record<string, string> = support === undefined ? {} : { [failpointFolderEnvVariable]: folder };
  if (scripts.size === 0) return env;
  const options = [...Array.from(scripts, (script) => `script:${script}`), 'listener:false', exactClassesOnly];
  const agent = `"-javaagent:${rules?.agent ?? support?.agent}=${options.join(',')}"`;
  return { ...env, JAVA_TOOL_OPTIONS: `${toolOptions} ${agent}`.trim() };
}

/**
 * Creates the process's failpoint folders, and writes its Byteman script if it needs one. Returns a list with the
 * script's path, or an empty list.
 */
function writeFailpoints(
  { agent }: FailpointSupport,
  target: Target,
  roles: readonly Role[],
  folder: string,
): string[] {
  const release = agent === null ? null : inheritedRelease(target);
  const points = failpoints.filter(
    (point) =>
      roles.includes(point.role) &&
      (release === null
        ? target.isReference && point.reference
        : failpointLocationsInRelease(release, point).length > 0),
  );
  createFailpointFolders(folder, points);
  if (release === null || points.length === 0) return [];
  const script = path.join(folder, 'rules.btm');
  writeFileSync(script, bytemanScript(release, folder, points));
  return [script];
}
