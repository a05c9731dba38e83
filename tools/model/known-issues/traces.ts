// matrix/signatures/evidence/traces.yaml: how a cause of message loss shows in logs. `explain` searches for the steps,
// and the page of the cause prints the text.
import path from 'node:path';
import { z } from 'zod';
import { text } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

const step = z.strictObject({
  /**
   * An id from marks.yaml, `truncated` for a truncation that removed data, or `truncation-undone` if the log has that
   * length again.
   */
  mark: text,
  /** The longest time since the previous step. */
  withinSeconds: z.number().positive().optional(),
  /** Marks that must not lie between the previous step and this one. */
  unless: z.array(text).default([]),
  /**
   * Ignores a line that follows `mark` without `unless` in between. Unlike an earlier step, this allows logs that begin
   * later.
   */
  notAfter: z.strictObject({ mark: text, unless: text }).optional(),
});

const trace = z.strictObject({
  issue: text,
  /** What the lines show, and when that means a loss. Without steps: what to check instead. */
  text,
  /** Lines that one process logs in this order. Empty if no line is known to identify the issue. */
  steps: z.array(step).default([]),
  /** The setting that limits the time from the first step to the last, and its value if the logs do not show it. */
  within: z.strictObject({ setting: text, defaultMs: z.number().positive() }).optional(),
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
