import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { SetupError, Unsupported } from '../../base/errors.ts';
import type { Role } from '../settings/role.ts';
import { jarsOfArtifact } from '../targets/apache-library.ts';
import { inheritedRelease, type Target } from '../targets/target.ts';
import { bytemanScript } from './byteman-script.ts';
import { declarePoints, failpointsVariable } from './failpoint-orders.ts';
import { failpoints, locationsIn } from './failpoint.ts';

const byteman = { group: 'org.jboss.byteman', artifact: 'byteman', version: '4.0.26' };

export interface FailpointSupport {
  /** Byteman's jar; null if no target runs RocketMQ's classes. */
  readonly agent: string | null;
}

/** Fetches Byteman once. Throws `SetupError`. */
export async function bytemanJar(): Promise<string> {
  return path.join(await jarsOfArtifact(byteman), `${byteman.artifact}-${byteman.version}.jar`);
}

/** Throws `Unsupported` if Byteman is needed and cannot be fetched. */
export async function failpointSupport(targets: readonly Target[]): Promise<FailpointSupport> {
  if (targets.every((target) => inheritedRelease(target) === null)) return { agent: null };
  try {
    return { agent: await bytemanJar() };
  } catch (thrown) {
    if (!(thrown instanceof SetupError)) throw thrown;
    throw new Unsupported(`Failpoints and disk faults in a Java server need Byteman. ${thrown.message}`);
  }
}

/**
 * Writes one process's failpoint files, and returns the environment variables that enable them. Every JVM reads
 * `JAVA_TOOL_OPTIONS`, whatever script starts it.
 * @param roles the roles of the servers in the process
 */
export function installFailpoints(
  { agent }: FailpointSupport,
  target: Target,
  roles: readonly Role[],
  folder: string,
): Record<string, string> {
  const release = agent === null ? null : inheritedRelease(target);
  const points = failpoints.filter(
    (point) =>
      roles.includes(point.role) &&
      (release === null ? target.isReference && point.reference : locationsIn(release, point).length > 0),
  );
  declarePoints(folder, points);
  if (release === null || points.length === 0) return { [failpointsVariable]: folder };
  const script = path.join(folder, 'rules.btm');
  writeFileSync(script, bytemanScript(release, folder, points));
  const options = [process.env.JAVA_TOOL_OPTIONS ?? '', `"-javaagent:${agent}=script:${script},listener:false"`];
  return { [failpointsVariable]: folder, JAVA_TOOL_OPTIONS: options.join(' ').trim() };
}
