import { isApacheImageOrMirror } from './image.ts';
import { suggestsServer } from './mentions.ts';
import { commandsOfWords, isInert, isOpaque, mayStartServer } from './shell/commands.ts';
import type { FileLocation, LeftOut } from './workload.ts';

interface UnknownContainer extends FileLocation {
  readonly name: string;
  readonly image: string;
  /** The command; empty if the image's default applies. */
  readonly words: readonly string[];
  /** The sources and targets of its mounts. */
  readonly paths: readonly string[];
}

/** Reports a container in which no RocketMQ program was recognized, unless it is known to run something else. */
export function unknownProgramIn({ path, line, name, image, words, paths }: UnknownContainer): LeftOut[] {
  const commands = commandsOfWords(words, line);
  const isOpen = commands.some((command) => isOpaque(command) || mayStartServer(command));
  // Another image's entry point may start a server, whatever the command is.
  const isOther = words.length > 0 && (isApacheImageOrMirror(image) || commands.every(isInert));
  const mayRun = suggestsServer(image, name, [...words, ...paths]) || image.startsWith('$');
  if (!mayRun || (isOther && !isOpen)) return [];
  return [{ path, line, why: `cannot determine which RocketMQ program ${name} runs`, isUnresolved: true }];
}

/** Reports a server whose command is unknown, although a mounted file looks like its configuration. */
export function guessedStart({ path, line }: FileLocation): LeftOut[] {
  const why = 'an image or a script starts the server, which is assumed to read the mounted configuration';
  return [{ path, line, why, isUnresolved: true }];
}
