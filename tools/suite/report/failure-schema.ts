// The part of the schema of `report.json` that describes one failure.
import { z } from 'zod';
import { failureKinds, lossTraitNames } from '../../base/failure.ts';

export const countSchema = z.int().min(0);
export const millisecondsSchema = z.number().min(0);

const fields = z.record(z.string(), z.string()).describe('Values that distinguish failures of the same check.');

const singleFailure = z.strictObject({
  kind: z
    .enum(failureKinds)
    .describe(
      'timeout: a condition did not become true by its deadline. lapse: a condition that had to stay true became false. assertion: a single check failed. violation: a checker found the violated invariants in `violations`. process-exit: a process exited unexpectedly; for a server, `fields` has `process` and `exit`. failover: the master changed although no step asked for it. invalid-scenario: the steps of the feature do not fit together. error: anything else, such as a refused request or a fault of the lab.',
    ),
  message: z.string().describe('Human-readable message. Its wording may change.'),
  id: z.string().optional().describe('Stable name of the wait or assertion, if it has one.'),
  expected: z.string().optional().describe('Present where the condition in `wait` does not say it well.'),
  seen: z.string().optional(),
  fields: fields.optional(),
  wait: z
    .strictObject({
      condition: z.string(),
      deadlineMs: millisecondsSchema.describe(
        'The deadline on an idle machine. For a lapse, how long the condition had to hold.',
      ),
      waitedMs: millisecondsSchema.optional(),
      last: z.string().describe('What the last poll returned or threw, possibly truncated.'),
      lastIsJson: z.boolean(),
    })
    .optional(),
  undelivered: z
    .array(z.string())
    .optional()
    .describe('For the wait for deliveries: the keys of all messages that had not arrived.'),
  violations: z
    .array(
      z.strictObject({
        check: z.string(),
        id: z.string().optional(),
        fields: fields.optional(),
        server: z
          .strictObject({ name: z.string(), release: z.string() })
          .optional()
          .describe('The broker on which the final audit saw it, and what that ran.'),
        dependsOnTiming: z
          .literal(true)
          .optional()
          .describe(
            'The violation is not certain, or the settings allow it under unusual timing. It counts as a liveness failure.',
          ),
        isOvertaken: z
          .literal(true)
          .optional()
          .describe('Messages that were due later arrived long ago. It counts as a safety violation.'),
        origins: z
          .array(
            z.strictObject({
              broker: z.string(),
              fromMs: z.number(),
              untilMs: z.number(),
              release: z.string().optional().describe('What the broker ran then.'),
              successorId: z.int().optional().describe('The broker id of the next master.'),
              traits: z.array(z.enum(lossTraitNames)).optional().describe('For a loss: how these messages were lost.'),
              sends: z
                .array(z.tuple([z.number(), z.number()]))
                .optional()
                .describe('For a loss: when each message was sent and acknowledged.'),
              keys: z
                .array(z.string())
                .optional()
                .describe('For a loss of messages that a broker holds back: the key of each send.'),
            }),
          )
          .optional()
          .describe('Which brokers stored the affected messages, and when.'),
        deliveredMs: z
          .tuple([z.number(), z.number()])
          .optional()
          .describe('For messages that were delivered too early: the first and the last delivery.'),
        count: countSchema.optional().describe('For a loss: how many messages or queues are affected.'),
        keys: z.array(z.string()).optional().describe('For a loss without origins: the messages or queues.'),
      }),
    )
    .optional(),

  isLate: z.literal(true).optional().describe('An assertion or lapse that a late server or message can cause.'),
  busy: z.string().optional().describe('What was measured, if the machine was busy.'),
  phase: z.string().optional().describe('What the final audit was doing.'),
  failover: z
    .strictObject({ from: z.string(), to: z.string(), epoch: z.int() })
    .optional()
    .describe('The unexpected failover that is the failure, or preceded it.'),
});

export const failureDetailsSchema = singleFailure
  .extend({
    consequence: singleFailure.optional().describe("The step's own failure, if an earlier violation is the cause."),
  })
  .meta({
    id: 'failureDetails',
    description: 'Structured details of a failure. Absent for a step that never ran.',
  })
  .optional();
