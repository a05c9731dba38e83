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

/** The impact of a fault, worst first. A `notice` needs no action. */
export const impacts = ['start', 'data', 'outage', 'degraded', 'notice'] as const;

/** The shortest fragment determines how densely the matcher must sample all text. */
export const fragmentMin = 12;

const fragment = z.strictObject({
  /** Part of a string constant, or `Class.method` for a frame of a stack trace. */
  text: z.string().min(fragmentMin),
  /** The simple names of the Java classes that contain the text. */
  class: z.array(text).optional(),
  /** The releases in which the text was verified. Matching does not depend on the release. */
  releases: text.refine((range) => validRange(range) !== null).optional(),
  /** Instead of a class and releases, for text that is not in RocketMQ's jars. */
  origin: z.enum(['java', 'library', 'script', 'client']).optional(),
  /** Regular expression that the entry, with its stack trace, must match too. Its named groups are values for `cause`. */
  pattern: text.optional(),
});

const signature = z.strictObject({
  id: z.string().regex(/^[a-z\d-]+$/),
  impact: z.enum(impacts),
  /** Any one of these fragments identifies the signature. */
  fragments: z.array(fragment).min(1),
  /** `{name|default}` inserts a named group of the pattern. Default: the title of `issue`. */
  cause: text.optional(),
  /** Default: the remedy of `issue`, or of the first of `rules`. */
  remedy: text.optional(),
  /** Repairs from matrix/procedures.yaml. Changes to a store's files must be given here, not in `remedy`. */
  procedures: procedureReferences.optional(),
  /** The only broker mode in which the line is logged. */
  mode: z.enum(brokerModes).optional(),
  confirm: text,
  /** The doctor's cases, such as `D65/other-size`, or whole rules that cause this symptom. */
  rules: z.array(z.string().regex(/^D\d+(\/[a-z-]+)?$/)).default([]),
  /** The id of the known issue that the signature indicates. Releases without that issue are not matched. */
  issue: text.optional(),
  /** The ids of the signatures that can cause this one, the most direct first. */
  follows: z.array(text).default([]),
  /** True if the signature is only indirect evidence, to be dropped when the logs have anything more informative. */
  lastResort: z.literal(true).optional(),
  /** The log files that contain the cause, if no signature in `follows` matches. */
  see: z.array(text).default([]),
  /** True if healthy clusters log the line around a start or a failover. */
  transient: z.literal(true).optional(),
  /** True if the line shows that something failed but not why. It ranks below other causes. */
  vague: z.literal(true).optional(),
  /** For a line that unaffected releases log too: it counts only if the release is known and a log was truncated. */
  onlyAfterLoss: z.literal(true).optional(),
});

export type LogLineSignature = Readonly<z.output<typeof signature>>;

const folder = path.join(projectRoot, 'matrix/signatures');
let read: readonly LogLineSignature[] | undefined;

export function signatures(): readonly LogLineSignature[] {
  read ??= globSync('*.yaml', { cwd: folder })
    .sort()
    .flatMap((file) => readYaml(path.join(folder, file), z.array(signature)));
  return read;
}
