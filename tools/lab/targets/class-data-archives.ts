import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { execa } from 'execa';
import { withLock } from '../machine/lock.ts';
import type { ApacheInstallation } from './apache-installation.ts';
import type { StartEveryRole, Target } from './target.ts';

/**
 * A diagnostic JVM option that turns off bytecode verification, which saves a fifth of the CPU time of a start. The JVM
 * that writes an archive still verifies its classes.
 */
export const skipVerificationOption = '-XX:-BytecodeVerificationRemote';

/** The JVM option that loads a class-data archive. The archive's path must be appended. */
export const archiveOption = '-XX:SharedArchiveFile=';

/** The JVM options without which a JVM that has an agent neither writes an archive, nor loads one written that way. */
export const archiveWithAgentOptions: readonly string[] = [
  '-XX:+UnlockDiagnosticVMOptions',
  '-XX:+AllowArchivingWithJavaAgent',
];

const recordingOptions = [...archiveWithAgentOptions, '-XX:+RecordDynamicDumpInfo'];

const dumpDeadlineMs = 60_000;

/**
 * Creates the class-data archives of a release, which halve the start time of its processes. Starts each role once and
 * dumps the loaded classes. Each archive appears atomically, and only missing ones are created, so the next call
 * completes the work of an interrupted one. Does nothing if the JDK is older than 17.
 */
export async function createClassDataArchives(
  target: Target,
  installation: Pick<ApacheInstallation, 'lib' | 'archiveOf'>,
  start: StartEveryRole,
): Promise<void> {
  const roles =
    target.release === 'new' ? (['namesrv', 'broker', 'controller'] as const) : (['namesrv', 'broker'] as const);
  await withLock(`${installation.lib}-archives`, async () => {
    const missing = roles.filter((role) => !existsSync(installation.archiveOf(role)));
    if (missing.length === 0 || !(await canDump())) return;
    console.error(`First use of ${target.name}: starting it once, to speed up later starts`);
    await using running = await start({ ...target, launch: recordingLaunch(target) });
    for (const role of missing) await dump(running.pidOf(role), installation.archiveOf(role));
  });
}

function recordingLaunch(target: Target): Target['launch'] {
  return (spec) => {
    const launch = target.launch(spec);
    // A JVM that has loaded an archive refuses to record another.
    const args = launch.args.filter((arg) => arg !== skipVerificationOption && !arg.startsWith(archiveOption));
    return { ...launch, args: [...recordingOptions, ...args] };
  };
}

/** A tool that does not respond within this time counts as missing. */
const probeMs = 60_000;

async function canDump(): Promise<boolean> {
  const java = await execa('java', [...recordingOptions, '-version'], { reject: false, timeout: probeMs });
  const jcmd = await execa('jcmd', ['-h'], { reject: false, timeout: probeMs });
  return !java.failed && !jcmd.failed;
}

/** Writes the archive atomically, so that no process starts from a partial one. */
async function dump(pid: number, archive: string): Promise<void> {
  const scratch = `${archive}.new`;
  await rm(scratch, { force: true });
  await execa('jcmd', [String(pid), 'VM.cds', 'dynamic_dump', scratch], { timeout: dumpDeadlineMs });
  await rename(scratch, archive);
}
