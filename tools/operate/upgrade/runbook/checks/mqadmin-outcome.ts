// Detects the success of an `mqadmin` command from its output. `mqadmin` exits with 0 even after printing an error, so
// its exit code cannot stop a block of commands.
import type { CommandPart } from '../../../../lab/upgrade/instructions/instruction.ts';

/**
 * Maps subcommands to the text that they print on success. Only subcommands for which that text proves that all their
 * work is done are listed; others print a line for each server or user.
 */
const successLines: ReadonlyMap<string, string> = new Map([
  ['updateBrokerConfig', 'update broker config success'],
  ['electMaster', '#BrokerMasterAddr'],
  ['cleanBrokerMetadata', 'metadata from controller success'],
]);

/** The position of `mqadmin` among a command's words, or -1. */
export const mqadminIndex = ({ argv }: CommandPart): number =>
  argv.findLastIndex((word) => /(^|\/)mqadmin$/.test(word));

/** The text that an `mqadmin` command prints only if it has succeeded, or null. */
export function successLineOf(part: CommandPart): string | null {
  const at = mqadminIndex(part);
  if (at === -1 || part.output !== undefined) return null;
  const [subcommand = '', ...options] = part.argv.slice(at + 1);
  const isForAllBrokers = subcommand === 'updateBrokerConfig' && !options.includes('-b');
  return isForAllBrokers ? null : (successLines.get(subcommand) ?? null);
}

/** Whether a command changes something, and only the operator can tell from its output that it has succeeded. */
export const needsManualOutputCheck = (part: CommandPart): boolean =>
  mqadminIndex(part) !== -1 && part.readOnly !== true && successLineOf(part) === null;
