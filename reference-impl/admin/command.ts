import { SwitchlabError } from '../base/errors.ts';
import type { Release } from '../base/release.ts';
import type { Operator } from '../client/operator.ts';
import type { OptionSpec, OptionValues } from './options.ts';

export interface AdminContext {
  readonly operator: Operator;
  readonly release: Release;
  /** All configured NameServers, for commands that contact each one. */
  readonly namesrvAddrs: readonly string[];
  readonly options: OptionValues;
  /** The current time, in ms since the epoch. */
  readonly nowMs: number;
  /** Writes to standard output without adding a newline. */
  readonly print: (text: string) => void;
  /** Reports a non-fatal error. */
  readonly warn: (thrown: unknown) => void;
}

export interface AdminCommand {
  readonly name: string;
  readonly description: string;
  /** The command's class in Apache's mqadmin, which appears in failure messages. */
  readonly javaClass: string;
  readonly releases: readonly Release[];
  /** Whether `-i <seconds>` repeats the command. */
  readonly repeats?: boolean;
  options(release: Release): readonly OptionSpec[];
  /** Options of Apache's command that are not implemented, and are rejected. */
  readonly notBuilt?: readonly string[];
  /** The command requires at least one of these options. Without any of them, it only prints its usage. */
  readonly anyOf?: readonly string[];
  run(context: AdminContext): Promise<void>;
}

export function requiredOptionValue({ options }: AdminContext, short: string): string {
  return options.get(short)!.trim();
}

export function optionValueOrNull({ options }: AdminContext, short: string): string | null {
  return options.get(short)?.trim() ?? null;
}

/**
 * Returns the value of an option as an integer, or `fallback` if the option is absent. Throws COMMAND_LINE_INVALID if
 * the result is not an integer.
 */
export function integerOptionValue(context: AdminContext, short: string, fallback?: number): number {
  const text = optionValueOrNull(context, short) ?? String(fallback);
  if (!/^[+-]?\d{1,19}$/.test(text))
    throw new SwitchlabError('COMMAND_LINE_INVALID', `-${short} ${text}: a whole number is wanted.`);
  return Math.max(-Number.MAX_SAFE_INTEGER, Math.min(Number(text), Number.MAX_SAFE_INTEGER));
}
