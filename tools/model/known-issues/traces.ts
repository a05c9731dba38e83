// matrix/signatures/evidence/traces.yaml describes how each cause of message loss appears in logs. `explain` searches
// the logs for a trace's steps, and the page about the cause prints its text.
import path from 'node:path';
import { z } from 'zod';
import { textSchema } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

const step = z.strictObject({
  /**
   * The log event to find: an id from marks.yaml, `truncated` for a truncation that removed data, or
   * `truncation-undone` if the commit log later has its former length again.
   */
  mark: textSchema,
  /** The longest time since the previous step. */
  withinSeconds: z.number().positive().optional(),
  /** Marks that must not appear between the previous step and this step. */
  unless: z.array(textSchema).default([]),
  /**
   * Ignores a matching line if it follows a line with `mark`, and no line with `unless` is between them. Unlike an
   * additional earlier step, this condition also works for logs that begin later.
   */
  notAfter: z.strictObject({ mark: textSchema, unless: textSchema }).optional(),
});

const trace = z.strictObject({
  issue: textSchema,
  /**
   * Explains what the log lines show, and when they indicate a loss. If the trace has no steps, it says what to check
   * instead.
   */
  text: textSchema,
  /** Lines that one process logs in this order. Empty if no line is known to identify the issue. */
  steps: z.array(step).default([]),
  /** The setting that limits the time from the first step to the last, and its value if the logs do not show it. */
  within: z.strictObject({ setting: textSchema, defaultMs: z.number().positive() }).optional(),
});

export type TraceStep = Readonly<z.output<typeof step>>;
type LossTrace = Readonly<z.output<typeof trace>>;

let read: readonly LossTrace[] | undefined;

export function lossTraces(): readonly LossTrace[] {
  read ??= readYaml(path.join(projectRoot, 'matrix/signatures/evidence/traces.yaml'), z.array(trace));
  return read;
}

export function tracedMarks(): Set<string> {
  return new Set(
    lossTraces().flatMap(({ steps }) =>
      steps.flatMap(({ mark, unless, notAfter = {} }) => unless.concat(mark, Object.values<string>(notAfter))),
    ),
  );
}
