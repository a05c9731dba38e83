import { z } from 'zod';
import { mustBeMessage } from '../../../base/input/schema-errors.ts';

/** The operations that each server's platform implements. */
const operation = z.enum([
  'stop',
  'start',
  'new release',
  'old release',
  'change',
  'undo',
  'back up conf',
  'restore conf',
  'forbid writes',
  'allow writes',
  'keep writes forbidden',
  'freeze',
  'unfreeze',
  'copy accounts',
  'copy log',
  'elect',
  'set leftovers aside',
]);
/**
 * The schema of one word of a command. Its error message mentions quotes, because YAML parses an unquoted placeholder
 * as a mapping.
 */
export const commandWordSchema = z
  .union([z.string(), z.number(), z.boolean()], {
    error: mustBeMessage("a word (put quotes around a placeholder, as in '{address}')"),
  })
  .transform(String);
const argv = z.array(commandWordSchema).min(1);
const text = z.string().trim().min(1);

const handPart = z.union(
  [
    text,
    z.strictObject({ use: operation }),
    z.strictObject({ run: argv, output: text.optional() }),
    /** A read-only command. */
    z.strictObject({ read: argv }),
  ],
  { error: mustBeMessage('a string, or a mapping with use, run or read') },
);

/** The operator's instruction for a step, with the placeholders of `placeholderValuesOf`. */
export const instructionTemplateSchema = z.union([text, z.array(handPart).min(1)], {
  error: mustBeMessage('a string or a list'),
});

export type TemplatePart = z.infer<typeof handPart> | { readonly shell: string };

export type InstructionTemplate = z.infer<typeof instructionTemplateSchema>;
export type OperationName = z.infer<typeof operation>;
