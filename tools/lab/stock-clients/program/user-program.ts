// A user's program is named like a stock client: `program:<shell command>`, or `grpc-program:<shell command>` if it
// needs the Proxy. ` #--load <shell command>` and ` #--feed <message>` can follow.

export interface UserProgram {
  readonly command: string;
  readonly usesGrpc: boolean;
  /** The command that makes the program send. */
  readonly load?: string;
  /** The messages that the lab sends to the program, in the form that `parseFeed` reads. */
  readonly feeds: readonly string[];
}

export function programClientName(program: UserProgram): string {
  const options = loadOptionsOf(program).map(([option, value]) => ` #${option} ${value}`);
  return `${program.usesGrpc ? 'grpc-' : ''}program:${program.command}${options.join('')}`;
}

export function loadOptionsOf({ load, feeds }: UserProgram): (readonly [option: string, value: string])[] {
  return [
    ...(load === undefined ? [] : [['--load', load] as const]),
    ...feeds.map((feed) => ['--feed', feed] as const),
  ];
}

/**
 * Parses a client name that describes a user's program. Returns null for the name of a stock client, or if there is no
 * name.
 */
export function parseUserProgram(client: string | null | undefined): UserProgram | null {
  const [, grpc, text] = /^(grpc-)?program:(.*\S.*)$/s.exec(client ?? '') ?? [];
  if (text === undefined) return null;
  const [commands, ...feeds] = text.split(' #--feed ');
  const [command, load] = commands!.split(' #--load ');
  return { command: command!, usesGrpc: grpc !== undefined, load, feeds };
}
