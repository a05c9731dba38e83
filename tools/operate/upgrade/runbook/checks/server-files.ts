// The commands that read a server's files, on its host, in its container, or on the volume of a stopped container.
import { shellQuotedPath } from '../../../../base/text/own-command.ts';
import { type CommandPart, command, type InstructionPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import { type SiteMember, operationsOf } from '../../../../lab/upgrade/site.ts';
import { platformOfMember } from '../../platforms/platform.ts';
import type { CheckSubject } from './check-subject.ts';
import { awkString } from './output-test.ts';

/** An awk rule for output from a container, whose lines end with a carriage return if it was given a terminal. */
export const stripCarriageReturnAwkRule = String.raw`{ sub(/\r$/, "") }`;

/**
 * Returns a command that runs a script where a running server has its files: on its host or in its container. Returns
 * undefined if no command is known to reach the container.
 */
export function scriptAtServerCommand(member: SiteMember, script: string): CommandPart | undefined {
  const { host, hostPath, inContainer } = operationsOf(member);
  const argv = ['sh', '-c', script];
  const part = hostPath === undefined ? command(host, argv) : inContainer?.(argv).find(isCommand);
  return part && { ...part, readOnly: true };
}

/**
 * Returns a command that runs a script in a server's store folder. Returns undefined if the user's files do not show
 * how to reach the store.
 */
export function scriptInStoreCommand(
  member: SiteMember,
  script: string,
  subject: CheckSubject,
): CommandPart | undefined {
  const { store } = member.labels;
  if (store === undefined) return undefined;
  if (subject.runs(member) || operationsOf(member).hostPath === undefined)
    return scriptAtServerCommand(member, `cd ${shellQuotedPath(store)} && ${script}`);
  const part = platformOfMember(member)?.inStoppedStore?.(store, script);
  return part && { ...part, readOnly: true };
}

/**
 * Returns the awk expression for the path of a file in which one check saves data for a later check. This is needed
 * because stopped replicas cannot be queried.
 */
export const savedCheckFileExpression = (kind: string, group: string): string =>
  `(ENVIRON["HOME"] ${awkString(`/.switchlab-${kind}-${group.replaceAll(/[^\w.-]/g, '_')}`)})`;

const isCommand = (part: InstructionPart): part is CommandPart => part.kind === 'command';
