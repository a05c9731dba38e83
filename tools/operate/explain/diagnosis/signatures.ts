// matrix/signatures/<area>.yaml: the log lines, exceptions and response remarks that show a fault.
// testing/signatures*.test.ts check their references, and each fragment against the cached jars of 4.9.3, 4.9.7, 5.1.4, 5.3.3 and 5.5.0.
// A line that is an event of the timeline belongs in timeline/event-lines.ts instead.
import { globSync } from 'node:fs';
import path from 'node:path';
import { validRange } from 'semver';
import { z } from 'zod';
import { text } from '../../../base/input/settings-file.ts';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { brokerModes, procedureReferences } from '../../../model/procedures/procedure.ts';

/** What a fault does, the worst first. A `notice` needs no action. */
export const impacts = ['start', 'data', 'outage', 'degraded', 'notice'] as const;

/** The shortest fragment determines how densely the matcher must sample all text. */
export const fragmentMin = 12;

const fragment = z.strictObject({
  /** Part of a string constant, or `Class.method` for a frame of a stack trace. */
  text: z.string().min(fragmentMin),
  /** Simple names of the classes that have it. */
  class: z.array(text).optional(),
  /** The releases in which that was verified. A line is recognized whatever release wrote it. */
  releases: text.refine((range) => validRange(range) !== null).optional(),
  /** Instead of a class and releases, for text that is not in RocketMQ's jars. */
  origin: z.enum(['java', 'library', 'script', 'client']).optional(),
  /** Regular expression that the entry, with its stack trace, must match too. Its named groups are values for `cause`. */
  pattern: text.optional(),
});

const signature = z.strictObject({
  id: z.string().regex(/^[a-z\d-]+$/),
  impact: z.enum(impacts),
  /** Any one of them identifies it. */
  fragments: z.array(fragment).min(1),
  /** `{name|default}` stands for a value of the pattern. Absent: the title of `issue`. */
  cause: text.optional(),
  /** Absent: that of `issue`, or of the first of `rules`. */
  remedy: text.optional(),
  /** Repairs from matrix/procedures.yaml that complete `remedy`, which itself never tells how to change files of a store. */
  procedures: procedureReferences.optional(),
  /** Only brokers in this mode log it. */
  mode: z.enum(brokerModes).optional(),
  confirm: text,
  /** Cases of the doctor that produce it, such as `D65/other-size`, or whole rules. */
  rules: z.array(z.string().regex(/^D\d+(\/[a-z-]+)?$/)).default([]),
  /** Id of the known issue that it shows. It is not matched for a release without that issue. */
  issue: text.optional(),
  /** Ids of signatures that it is a consequence of, the most direct first. */
  follows: z.array(text).default([]),
  /** It shows a fault only by what is absent, so it is dropped if the logs have anything more informative. */
  lastResort: z.literal(true).optional(),
  /** Logs that have its reason, if no signature in `follows` matches. */
  see: z.array(text).default([]),
  /** Healthy clusters log it around a start or a failover. */
  transient: z.literal(true).optional(),
  /** It shows that something failed but not why, so it ranks below other causes. */
  vague: z.literal(true).optional(),
  /** Other releases log it too: it counts only if the release is known and a replica has truncated its log. */
  onlyAfterLoss: z.literal(true).optional(),
});

export type Signature = Readonly<z.output<typeof signature>>;

const folder = path.join(projectRoot, 'matrix/signatures');
let read: readonly Signature[] | undefined;

export function signatures(): readonly Signature[] {
  read ??= globSync('*.yaml', { cwd: folder })
    .sort()
    .flatMap((file) => readYaml(path.join(folder, file), z.array(signature)));
  return read;
}
