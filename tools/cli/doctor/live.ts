import { valid } from 'semver';
import type { ConfFile } from '../../model/deployment/conf-file.ts';
import { type LiveClusterDiagnosis, examineLiveCluster } from '../../operate/doctor/live/examine.ts';
import { assertSaveFolderEmpty, saveReconstructedConfs } from '../../operate/doctor/live/save-site.ts';
import { SetupError } from '../../base/errors.ts';
import { resolveUserPath } from '../../base/paths/user-folder.ts';
import { mqadminCredentials } from '../../model/cluster/access.ts';
import { ReadOnlyClient } from '../../model/cluster/read-only-client.ts';
import { isAddress } from '../../model/cluster/same-server.ts';

interface LiveOptions {
  readonly save?: string;
  /** The values of `--version`. At most one is allowed: the release to which an upgrade is planned. */
  readonly version?: readonly string[];
  readonly from?: readonly string[];
}

/**
 * Runs `doctor --live`. The servers that it contacts are reported on standard error, separately from the findings.
 * Throws `SetupError`.
 * @param kept configuration files to compare with the running servers
 */
export async function runLiveDoctor(
  live: string,
  kept: readonly ConfFile[],
  options: LiveOptions,
): Promise<LiveClusterDiagnosis> {
  const namesrvAddrs = parseNamesrvAddresses('--live', live);
  const { save, from } = options;
  if (from !== undefined) throw new SetupError('--from cannot be used with --live: the servers report their release.');
  const folder = save === undefined ? null : resolveUserPath(save);
  if (folder !== null) assertSaveFolderEmpty(folder, save!);
  await using client = new ReadOnlyClient(mqadminCredentials(process.env));
  return await examineLiveCluster({
    client,
    namesrvAddrs,
    kept,
    say: (line) => console.error(line),
    to: releaseIn(options.version ?? []),
    save: folder === null ? null : (files) => saveReconstructedConfs(files, folder, save!),
  });
}

/** Parses a list of addresses in the format of `mqadmin -n`. Throws `SetupError`. */
export function parseNamesrvAddresses(option: string, text: string): string[] {
  const addresses = text.split(/[;,\s]+/).filter((address) => address !== '');
  const wrong = addresses.find((address) => !isAddress(address));
  if (addresses.length > 0 && wrong === undefined) return addresses;
  throw new SetupError(`${option} ${wrong ?? text}: expected the address of a NameServer, such as 127.0.0.1:9876.`);
}

function releaseIn(versions: readonly string[]): string | null {
  const [version = null, ...others] = versions;
  if (version === null) return null;
  if (others.length === 0 && valid(version) !== null) return version;
  throw new SetupError(
    `--version ${versions.join(' ')}: with --live, specify the release to upgrade to, such as 5.5.1.`,
  );
}
