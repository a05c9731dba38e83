import { z } from 'zod';
import { number, optional, requirement, text } from '../../base/input/settings-file.ts';

/** The schema of `matrix/compatibility.yaml` and `matrix/rolling.yaml`. */
export const compatibilityTable = z.strictObject({
  feature: text,
  nameservers: z.record(z.string(), text),
  brokers: z.record(z.string(), text),
  cells: z.array(
    z.strictObject({
      requirement,
      scenario: text.optional(),
      broker: text,
      nameservers: text,
      online: z.boolean(),
      switches: z.boolean(),
    }),
  ),
});

export const requirementsTable = z.array(
  z.strictObject({
    family: text,
    about: text,
    requirements: z.array(
      z.strictObject({
        id: requirement,
        page: text,
        text,
        none: text.optional(),
        forbidsLoss: z.literal(true).optional(),
        counterexample: z.strictObject({ scenario: text, when: text }).optional(),
      }),
    ),
  }),
);

/** The schema of `matrix/guide.yaml`. */
export const guideTable = z.array(z.strictObject({ title: text, original: text, statements: z.array(requirement) }));

/** The schema of `matrix/statement-checks.yaml`. */
export const checksTable = z.record(requirement, z.array(z.union([text, z.array(text).min(2)])).min(1));

/** The schema of `matrix/durations.yaml`: seconds by profile and scenario id. */
export const durationsTable = optional(z.record(z.string(), optional(z.record(z.string(), number), {})), {});
