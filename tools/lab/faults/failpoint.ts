// Each `matrix/failpoints/<name>.yaml` defines a point in a server's code at which the lab can hold, delay, fail or
// kill it.
import { globSync } from 'node:fs';
import path from 'node:path';
import { satisfies, validRange } from 'semver';
import { z } from 'zod';
import { mustBeMessage } from '../../base/input/schema-errors.ts';
import { text } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { roles } from '../settings/role.ts';

const location = z.strictObject({
  releases: text.refine((range) => validRange(range) !== null, { error: mustBeMessage('a range such as ">=5.0.0"') }),
  class: text,
  method: text,
  /** Byteman's location within the method. */
  at: text.default('ENTRY'),
  /** A Byteman expression. The failpoint triggers only if it is true. */
  if: text.default('true'),
  /** What the point throws when it fails. A checked exception must be one that the method declares. */
  throws: text.default('java.lang.RuntimeException'),
  /** The value to return instead of throwing, for methods with their own `catch`, which Byteman's exceptions bypass. */
  returns: text.optional(),
});

const situation = z.enum([
  'master', // a master under traffic, within a few seconds
  'slave', // a slave under traffic, within a few seconds
  'promotion', // a slave as it becomes master
  'demotion', // a running master with an unreplicated tail, as it becomes a slave
  'start', // a broker as it restarts after a kill, and rejoins as a slave
  'slave-joins', // the master as a slave connects, and rejoins the SyncStateSet
  'election', // a controller during an election
]);

const failpointFile = z.strictObject({
  /** The phrase that follows "the master is held" in steps. */
  text,
  role: z.enum(roles),
  /** Whether Switchlab's own server has this failpoint too, by calling `failpoint` with the same name. */
  reference: z.boolean(),
  /** The situations in which a server reaches the failpoint. Empty if none of them does. */
  reachedBy: z.array(situation),
  java: z.array(location).min(1),
});

export type JavaLocation = z.output<typeof location>;
export type Failpoint = { readonly name: string } & Readonly<z.output<typeof failpointFile>>;

const folder = path.join(projectRoot, 'matrix/failpoints');

export const failpoints: readonly Failpoint[] = globSync('*.yaml', { cwd: folder })
  .sort()
  .map((file) => Object.assign(readYaml(path.join(folder, file), failpointFile), { name: path.parse(file).name }));

export function locationsIn(release: string, { java }: Failpoint): JavaLocation[] {
  return java.filter(({ releases }) => satisfies(release, releases));
}
