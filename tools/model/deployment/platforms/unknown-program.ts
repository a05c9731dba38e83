import { isApacheImageOrMirror, isRocketMqImage, releaseOfImage, roleByName } from './image.ts';
import { namesStatefulServer, suggestsServer } from './mentions.ts';
import { commandsOfWords, isInert, isOpaque, mayStartServer, programName } from './shell/commands.ts';
import type { ShellCommand } from './shell/shell-text.ts';
import type { FileLocation, LeftOut, UnreadContainer } from './workload.ts';

interface UnknownContainer extends FileLocation, Omit<UnreadContainer, 'release'> {
  readonly image: string;
  /** The command; empty if the image's default applies. */
  readonly words: readonly string[];
  /** The sources and targets of its mounts. */
  readonly paths: readonly string[];
  /** The text of a script by its path in the container; null if it is not among the files. */
  readonly scriptAt: (path: string) => string | null;
}

/** Reports a container in which no RocketMQ program was recognized, unless it is known to run something else. */
export function unknownProgramIn(unknown: UnknownContainer): LeftOut[] {
  const { path, line, name, image, words, paths, replicas, sources } = unknown;
  const commands = commandsOfWords(words, line);
  const isOpen = commands.some((command) => isOpaque(command) || mayStartServer(command));
  // The entry point of a non-Apache image may start a server, so its command alone does not prove that it runs
  // something else.
  const isOther = words.length > 0 && (isApacheImageOrMirror(image) || commands.every(isInert));
  const mayRun = suggestsServer(image, name, [...words, ...paths]) || image.startsWith('$');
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
  const role = roleByName(name);
  const isPlausible = role === 'broker' || role === 'controller' || (role === null && isRocketMqImage(image));
  if (words.length === 0) return isPlausible;
  return commands.some((command) => {
    const texts = command.words.map(({ text }) => text);
    if (!isOpaque(command)) return mayStartServer(command) && namesStatefulServer(texts.join(' '));
    const script = scriptAt(texts.find((text) => text.endsWith(programName(command)))!);
    return script === null ? isPlausible && !/mqadmin/i.test(words.join(' ')) : namesStatefulServer(script);
  });
}

/** Reports a server whose command is unknown, although a mounted file looks like its configuration. */
export function guessedStart({ path, line }: FileLocation): LeftOut[] {
  const why = 'an image or a script starts the server, which is assumed to read the mounted configuration';
  return [{ path, line, why, isUnresolved: true }];
}
