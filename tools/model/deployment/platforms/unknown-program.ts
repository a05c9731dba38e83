import { isApacheImageOrMirror, isRocketMqImage, releaseOfImage, inferRoleFromNames } from './image.ts';
import { mentionsBrokerOrController, mayRunServer } from './mentions.ts';
import {
  parseContainerCommand,
  isHarmlessCommand,
  hasUnknownEffects,
  mayStartServer,
  programName,
} from './shell/commands.ts';
import type { ShellCommand } from './shell/shell-text.ts';
import type { FileLocation, UncheckedInput, UnrecognizedContainer } from './workload.ts';

interface UnknownContainer extends FileLocation, Omit<UnrecognizedContainer, 'release'> {
  readonly image: string;
  /** The command; empty if the image's default applies. */
  readonly words: readonly string[];
  /** The sources and targets of the container's mounts. */
  readonly paths: readonly string[];
  /** Returns the text of a script, given its path in the container; null if the script is not among the input files. */
  readonly scriptAt: (path: string) => string | null;
}

/** Reports a container in which no RocketMQ program was recognized, unless it is known to run something else. */
export function reportUnknownProgram(unknown: UnknownContainer): UncheckedInput[] {
  const { path, line, name, image, words, paths, replicas, sources } = unknown;
  const commands = parseContainerCommand(words, line);
  const isOpen = commands.some((command) => hasUnknownEffects(command) || mayStartServer(command));
  // The entry point of a non-Apache image may start a server, so its command alone does not prove that it runs
  // something else.
  const isOther = words.length > 0 && (isApacheImageOrMirror(image) || commands.every(isHarmlessCommand));
  const mayRun = mayRunServer(image, name, [...words, ...paths]) || image.startsWith('$');
  if (!mayRun || (isOther && !isOpen)) return [];
  const why = `cannot determine which RocketMQ program ${name} runs`;
  const container = { name, replicas, sources, release: releaseOfImage(image) };
  return [{ path, line, why, isUnresolved: true, ...(mayHaveStore(unknown, commands) && { container }) }];
}

/**
 * Whether a container may run a broker or a controller, judged by its script if that was given, and otherwise by its
 * name.
 */
function mayHaveStore({ name, image, words, scriptAt }: UnknownContainer, commands: readonly ShellCommand[]): boolean {
  const role = inferRoleFromNames(name);
  const isPlausible = role === 'broker' || role === 'controller' || (role === null && isRocketMqImage(image));
  if (words.length === 0) return isPlausible;
  return commands.some((command) => {
    const texts = command.words.map(({ text }) => text);
    if (!hasUnknownEffects(command)) return mayStartServer(command) && mentionsBrokerOrController(texts.join(' '));
    const script = scriptAt(texts.find((text) => text.endsWith(programName(command)))!);
    return script === null ? isPlausible && !/mqadmin/i.test(words.join(' ')) : mentionsBrokerOrController(script);
  });
}

/** Reports a server whose command is unknown, although a mounted file looks like its configuration. */
export function reportAssumedConf({ path, line }: FileLocation): UncheckedInput[] {
  const why = 'an image or a script starts the server, which is assumed to read the mounted configuration';
  return [{ path, line, why, isUnresolved: true }];
}
