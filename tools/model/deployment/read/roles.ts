import path from 'node:path';
import { brokerFileKeys } from '../../../../reference-impl/config/broker.ts';
import { controllerFileKeys } from '../../../../reference-impl/config/controller.ts';
import type { KeyTable } from '../../../../reference-impl/config/key-table.ts';
import { namesrvFileKeys } from '../../../../reference-impl/config/namesrv.ts';
import type { Role } from '../role.ts';

const tables: Readonly<Record<'namesrv' | 'controller' | 'broker', KeyTable>> = {
  namesrv: namesrvFileKeys,
  controller: controllerFileKeys,
  broker: brokerFileKeys,
};

const names: readonly (readonly [Role, RegExp])[] = [
  ['namesrv', /name-?(srv|server)/i],
  ['controller', /controller/i],
  ['broker', /broker/i],
  ['proxy', /proxy.*\.json$/i],
];

/**
 * Infers a file's role from its name, else from keys unique to one role, else from the nearest folder that names a
 * role. Returns null if none of these does.
 */
export function inferRole(file: string, keys: readonly string[]): Role | null {
  const [baseName = '', ...folders] = path.resolve(file).split(path.sep).reverse();
  return (
    byName(baseName) ??
    roleByKeys(keys) ??
    folders
      .slice(0, 3)
      .map(byName)
      .find((role) => role !== null) ??
    null
  );
}

function byName(name: string): Role | null {
  const matches = names.filter(([, pattern]) => pattern.test(name));
  return matches.length === 1 ? matches[0]![0] : null;
}

/**
 * Infers a file's role from the keys that belong to only one role; null if they do not decide it. NameServer keys take
 * precedence, because a NameServer's file may also configure an embedded controller.
 */
export function roleByKeys(keys: readonly string[]): Role | null {
  const owners = keys.flatMap((key) => {
    const known = (Object.keys(tables) as (keyof typeof tables)[]).filter((role) => Object.hasOwn(tables[role], key));
    return known.length === 1 ? known : [];
  });
  if (owners.includes('namesrv')) return 'namesrv';
  const [brokers, controllers] = ['broker', 'controller'].map(
    (role) => owners.filter((owner) => owner === role).length,
  );
  if (brokers === controllers) return null;
  return brokers! > controllers! ? 'broker' : 'controller';
}
