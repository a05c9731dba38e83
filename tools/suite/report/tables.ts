import { z } from 'zod';
import { numberSchema, optionalWithDefault, requirementIdSchema, textSchema } from '../../base/input/settings-file.ts';

/** The schema of `matrix/compatibility.yaml` and `matrix/rolling.yaml`. */
export const compatibilityTableSchema = z.strictObject({
  feature: textSchema,
  nameservers: z.record(z.string(), textSchema),
  brokers: z.record(z.string(), textSchema),
  cells: z.array(
    z.strictObject({
      requirement: requirementIdSchema,
      scenario: textSchema.optional(),
      broker: textSchema,
      nameservers: textSchema,
      online: z.boolean(),
      switches: z.boolean(),
    }),
  ),
});

export const requirementsTableSchema = z.array(
  z.strictObject({
    family: textSchema,
    about: textSchema,
    requirements: z.array(
      z.strictObject({
        id: requirementIdSchema,
        page: textSchema,
        text: textSchema,
        none: textSchema.optional(),
        forbidsLoss: z.literal(true).optional(),
        counterexample: z.strictObject({ scenario: textSchema, when: textSchema }).optional(),
      }),
    ),
  }),
);

/** The schema of `matrix/guide.yaml`. */
export const guideTableSchema = z.array(
  z.strictObject({ title: textSchema, original: textSchema, statements: z.array(requirementIdSchema) }),
);

/** The schema of `matrix/statement-checks.yaml`. */
export const statementChecksSchema = z.record(
  requirementIdSchema,
  z.array(z.union([textSchema, z.array(textSchema).min(2)])).min(1),
);

/** The schema of `matrix/durations.yaml`: seconds by profile and scenario id. */
export const durationsTableSchema = optionalWithDefault(
  z.record(z.string(), optionalWithDefault(z.record(z.string(), numberSchema), {})),
  {},
);
