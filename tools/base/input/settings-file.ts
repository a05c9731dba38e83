import { z } from 'zod';
import { notValidMessage, mustBeMessage } from './schema-errors.ts';

/** Configuration keys and values as they go into a properties file. */
export type Settings = Readonly<Record<string, string | number | boolean>>;

/**
 * Parses a boolean setting as Java does. The result is true only for `true` in any letter case, without surrounding
 * spaces.
 */
export function isSettingTrue(value: Settings[string] | undefined): boolean {
  return String(value).toLowerCase() === 'true';
}

export function optionalWithDefault<S extends z.ZodType>(schema: S, absent: NoInfer<z.output<S>>) {
  return schema.nullish().transform((value) => value ?? absent);
}

/** Returns the schema of a YAML mapping that may have only the keys of `shape`. A missing mapping counts as empty. */
export function strictMappingSchema<S extends z.ZodRawShape>(shape: S) {
  return z.preprocess((value) => value ?? {}, z.strictObject(shape));
}

export const settingsSchema = optionalWithDefault(
  z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])),
  {},
);

export const flagSchema = optionalWithDefault(z.boolean(), false);

/** The schema of a non-empty string. An unquoted number is accepted, and converted to a string. */
export const textSchema = z
  .union([z.string().min(1), z.number()], { error: mustBeMessage('a text') })
  .transform((value) => String(value));

export const numberSchema = z
  .union([z.number(), z.string().regex(/^\d+(\.\d+)?$/)], { error: mustBeMessage('a number') })
  .transform((value) => Number(value));

export const requirementIdSchema = z
  .string()
  .regex(/^CTL-[A-Z]+-\d\d$/, { error: notValidMessage('requirement, such as CTL-UPG-01') });
export const versionSchema = z.string().regex(/^\d+\.\d+\.\d+$/, { error: notValidMessage('version, such as 5.1.1') });
export const versionRangeSchema = z
  .string()
  .regex(/^((>=|<=|>|<)?\d+\.\d+\.\d+ ?)+$/, { error: notValidMessage('version range, such as >=5.0.0 <5.1.1') });

export const durationMsSchema = z
  .string({ error: mustBeMessage('a duration such as "30 s"') })
  .regex(/^\d+(\.\d+)? s$/, { error: mustBeMessage('a duration such as "30 s"') })
  .transform((written) => Number(written.slice(0, -' s'.length)) * 1000);
