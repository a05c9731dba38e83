import { z } from 'zod';
import { notValidMessage, mustBeMessage } from './schema-errors.ts';

/** Configuration keys and values as they go into a properties file. */
export type Settings = Readonly<Record<string, string | number | boolean>>;

/** Parses a boolean as Java does: case-insensitively, and false if there are surrounding spaces. */
export function isOn(value: Settings[string] | undefined): boolean {
  return String(value).toLowerCase() === 'true';
}

export function optional<S extends z.ZodType>(schema: S, absent: NoInfer<z.output<S>>) {
  return schema.nullish().transform((value) => value ?? absent);
}

/** A mapping with only these keys. A missing mapping counts as empty. */
export function mapping<S extends z.ZodRawShape>(shape: S) {
  return z.preprocess((value) => value ?? {}, z.strictObject(shape));
}

export const settings = optional(z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])), {});

export const flag = optional(z.boolean(), false);

/** A non-empty string. An unquoted number is accepted and converted. */
export const text = z
  .union([z.string().min(1), z.number()], { error: mustBeMessage('a text') })
  .transform((value) => String(value));

export const number = z
  .union([z.number(), z.string().regex(/^\d+(\.\d+)?$/)], { error: mustBeMessage('a number') })
  .transform((value) => Number(value));

export const requirement = z
  .string()
  .regex(/^CTL-[A-Z]+-\d\d$/, { error: notValidMessage('requirement, such as CTL-UPG-01') });
export const version = z.string().regex(/^\d+\.\d+\.\d+$/, { error: notValidMessage('version, such as 5.1.1') });
export const versionRange = z
  .string()
  .regex(/^((>=|<=|>|<)?\d+\.\d+\.\d+ ?)+$/, { error: notValidMessage('version range, such as >=5.0.0 <5.1.1') });

export const durationMs = z
  .string({ error: mustBeMessage('a duration such as "30 s"') })
  .regex(/^\d+(\.\d+)? s$/, { error: mustBeMessage('a duration such as "30 s"') })
  .transform((written) => Number(written.slice(0, -' s'.length)) * 1000);
