// Each `matrix/failpoints/<name>.yaml` defines a point in a server's code at which the lab can hold, delay, fail or
// kill it.
import { globSync } from 'node:fs';
import path from 'node:path';
import { satisfies, validRange } from 'semver';
import { z } from 'zod';
import { mustBeMessage } from '../../base/input/schema-errors.ts';
import { textSchema } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { roles } from '../settings/role.ts';

const location = z.strictObject({
  releases: textSchema.refine((range) => validRange(range) !== null, {
    error: mustBeMessage('a range such as ">=5.0.0"'),
  }),
  class: textSchema,
  method: textSchema,
  /** Byteman's location within the method. */
  at: textSchema.default('ENTRY'),
  /** A Byteman expression. The failpoint triggers only if it is true. */
  if: textSchema.default('true'),
  /**
   * The exception that the failpoint throws when it is told to fail. A checked exception must be declared by the
   * method.
   */
  throws: textSchema.default('java.lang.RuntimeException'),
  /**
   * The value to return instead of throwing. It is needed for methods that have their own `catch` block, because
   * exceptions thrown by Byteman bypass that block.
   */
  returns: textSchema.optional(),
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
  text: textSchema,
  role: z.enum(roles),
  /** Whether the reference server has this failpoint too, by calling `failpoint` with the same name. */
  reference: z.boolean(),
  /**
   * The situations in which a server reaches the failpoint. Empty if it is reached in none of the situations defined
   * above.
   */
  reachedBy: z.array(situation),
  java: z.array(location).min(1),
});

export type FailpointJavaLocation = z.output<typeof location>;
export type Failpoint = { readonly name: string } & Readonly<z.output<typeof failpointFile>>;

const folder = path.join(projectRoot, 'matrix/failpoints');

export const failpoints: readonly Failpoint[] = globSync('*.yaml', { cwd: folder })
  .sort()
  .map((file) => Object.assign(readYaml(path.join(folder, file), failpointFile), { name: path.parse(file).name }));

export function failpointLocationsInRelease(release: string, { java }: Failpoint): FailpointJavaLocation[] {
  return java.filter(({ releases }) => satisfies(release, releases));
}
