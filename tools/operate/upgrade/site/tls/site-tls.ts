import { existsSync } from 'node:fs';
import path from 'node:path';
import { t } from '../../../../base/text/language.ts';
import { prepareTls, type TlsOfProcesses } from '../../../../lab/access/tls.ts';
import type { JavaProperties } from '../../../../../reference-impl/base/java-options.ts';
import { searchFoldersNearFile } from '../../plan/find-near-file.ts';
import type { DeployedServer } from '../server.ts';
import { type TlsOptionsCache, tlsOptionsOf } from './tls-options.ts';

export interface SiteTls extends Pick<TlsOfProcesses<DeployedServer>, 'client' | 'optionsOf'> {
  readonly notes: readonly string[];
}

export const plaintextSiteTls: SiteTls = { client: null, notes: [], optionsOf: () => [] };

/**
 * Derives the rehearsal's TLS setup from the Java options of the user's servers.
 * @param folder where certificates and settings are written
 */
export function siteTlsOf(servers: readonly DeployedServer[], base: string, folder: string): SiteTls {
  const known: TlsOptionsCache = new Map();
  const options = servers.map((server) => [server, optionsHere(server, base, known)] as const);
  const given = new Map(options.filter(([, { size }]) => size > 0));
  if (given.size === 0) return plaintextSiteTls;
  const { client, optionsOf, unusable } = prepareTls(given, folder);
  const lacking = [...given.values()]
    .map((homeFiles) => homeFiles.get(settingsFile))
    .find((file) => file && !existsSync(file));
  return {
    client,
    optionsOf,
    notes: [
      lacking
        ? [t`${lacking} does not exist on this machine, so the rehearsal uses RocketMQ's test-mode certificate.`]
        : [],
      unusable === null
        ? []
        : [t`${unusable}: the rehearsal generates its own certificates, so it does not test yours.`],
    ].flat(),
  };
}

const settingsFile = 'tls.config.file';

/**
 * Returns a server's TLS options, with `tls.config.file` pointing to a local copy if one is found through a mount or
 * next to the configuration.
 */
function optionsHere(server: DeployedServer, base: string, known: TlsOptionsCache): JavaProperties {
  const options = tlsOptionsOf(server, base, known);
  const named = options.get(settingsFile);
  if (named === undefined || existsSync(named)) return options;
  const mount = server.container?.workload.mounts.find(({ target }) => target === named);
  const places = [mount?.source ?? [], path.basename(named)].flat();
  const here = searchFoldersNearFile(server.file.path, base, (folder) => {
    const found = places.map((place) => path.resolve(base, folder, place)).find((file) => existsSync(file));
    return found ?? null;
  });
  return here === null ? options : new Map([...options, [settingsFile, here]]);
}
