import {
  accessControlOf,
  type Credentials,
  initialUserCredentials,
  signingCredentials,
} from '../../../../model/deployment/access-control.ts';
import { accountsFilesFor } from '../../../../model/deployment/auxiliary-lookup.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { ConfiguredGroup, Deployment } from '../../../../model/deployment/deployment.ts';
import type { FileLocation } from '../../../../model/deployment/platforms/workload.ts';
import { diagnosticAtPlace } from '../../analysis/docker.ts';
import type { Diagnostic } from '../../rule.ts';

interface Definition extends Credentials {
  /** The key or the file that defines the user. */
  readonly source: string;
  readonly place: FileLocation;
}

const initial = 'initAuthenticationUser';

/**
 * Reports users that the brokers of a group define with different passwords. The diagnostics contain neither user names
 * nor passwords.
 */
export function conflictingPasswordDiagnostics({ replicas }: ConfiguredGroup, deployment: Deployment): Diagnostic[] {
  const all = [...new Set(replicas)].flatMap((broker) =>
    accessControlOf(broker) === 'users' ? configuredUsers(broker).concat(importedUsers(broker, deployment)) : [],
  );
  return [...Map.groupBy(all, ({ accessKey }) => accessKey).values()].flatMap((same) => {
    const first = same.find(({ source }) => source === initial) ?? same[0]!;
    // Skip differences between two sets of internal credentials, or between two accounts files. Other findings report
    // those.
    const others = same.filter(
      ({ source, secretKey }) => secretKey !== first.secretKey && (source !== first.source || source === initial),
    );
    return others.map(({ source, place }) => {
      const sources = source === first.source ? `two ${source} lines` : `${first.source} and ${source}`;
      return diagnosticAtPlace('two-passwords', place, `${sources} give one user different passwords`, undefined, [
        first.place,
      ]);
    });
  });
}

function configuredUsers(broker: ConfFile): Definition[] {
  const users = {
    [initial]: initialUserCredentials(broker),
    innerClientAuthenticationCredentials: signingCredentials(broker),
  };
  return Object.entries(users).flatMap(([source, user]) =>
    user === null || broker.given(source) === undefined || broker.isUnresolved(source)
      ? []
      : [{ ...user, source, place: broker.place(source) }],
  );
}

function importedUsers(broker: ConfFile, deployment: Deployment): Definition[] {
  if (!broker.flag('migrateAuthFromV1Enabled')) return [];
  return accountsFilesFor(broker, deployment).flatMap(({ path, accounts }) =>
    accounts.flatMap(({ accessKey, secretKey }) => {
      if (!accessKey || !secretKey) return [];
      const place = { path, line: secretKey.line };
      return [{ accessKey: accessKey.text, secretKey: secretKey.text, source: 'the imported account file', place }];
    }),
  );
}
