// The commands that read a server's files, on its host, in its container, or on the volume of a stopped container.
import { shellQuotedPath } from '../../../../base/text/own-command.ts';
import { type CommandPart, command, type InstructionPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import { type SiteMember, operationsOf } from '../../../../lab/upgrade/site.ts';
import { platformIn } from '../../platforms/platform.ts';
import type { CheckSubject } from './check-subject.ts';
import { awkString } from './output-test.ts';

/** An awk rule for output from a container, whose lines end with a carriage return if it was given a terminal. */
export const withoutReturns = String.raw`{ sub(/\r$/, "") }`;

/** Runs a script where a running server has its files. Undefined if no command is known to reach its container. */
export function besideProcess(member: SiteMember, script: string): CommandPart | undefined {
  const { host, hostPath, inContainer } = operationsOf(member);
  const argv = ['sh', '-c', script];
  const part = hostPath === undefined ? command(host, argv) : inContainer?.(argv).find(isCommand);
  return part && { ...part, readOnly: true };
}

/** Runs a script in a server's store. Undefined if the files do not show how to reach it. */
export function inStore(member: SiteMember, script: string, subject: CheckSubject): CommandPart | undefined {
  const { store } = member.labels;
  if (store === undefined) return undefined;
  if (subject.runs(member) || operationsOf(member).hostPath === undefined)
    return besideProcess(member, `cd ${shellQuotedPath(store)} && ${script}`);
  const part = platformIn(member)?.inStoppedStore?.(store, script);
  return part && { ...part, readOnly: true };
}

/**
 * The awk expression for a file in which a check leaves what a later one needs, because stopped replicas report
 * nothing.
 */
export const recordFile = (kind: string, group: string): string =>
  `(ENVIRON["HOME"] ${awkString(`/.switchlab-${kind}-${group.replaceAll(/[^\w.-]/g, '_')}`)})`;

const isCommand = (part: InstructionPart): part is CommandPart => part.kind === 'command';
