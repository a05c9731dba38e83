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

const failpointFile = z.strictObject({
  /** The phrase that follows "the master is held" in steps. */
  text,
  role: z.enum(roles),
  /** Whether Switchlab's own server has this failpoint too, by calling `failpoint` with the same name. */
  reference: z.boolean(),
  /**
   * The broker roles in which traffic reaches the failpoint many times a second. Campaigns inject faults only there.
   */
  frequentIn: z.array(z.enum(['master', 'slave'])).default([]),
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
