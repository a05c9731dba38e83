// A user's program is named like a stock client: `program:<shell command>`, or `grpc-program:<shell command>` if it
// needs the Proxy. ` #--load <shell command>` and ` #--feed <message>` can follow.

export interface UserProgram {
  readonly command: string;
  readonly usesGrpc: boolean;
  /** The command that makes the program send. */
  readonly load?: string;
  /** The messages that the lab sends to it, in the form that `parseFeed` reads. */
  readonly feeds: readonly string[];
}

export function clientNameOf(program: UserProgram): string {
  const options = loadOptionsOf(program).map(([option, value]) => ` #${option} ${value}`);
  return `${program.usesGrpc ? 'grpc-' : ''}program:${program.command}${options.join('')}`;
}

export function loadOptionsOf({ load, feeds }: UserProgram): (readonly [option: string, value: string])[] {
  return [
    ...(load === undefined ? [] : [['--load', load] as const]),
    ...feeds.map((feed) => ['--feed', feed] as const),
  ];
}

/** Null for a stock client, or none. */
export function userProgramOf(client: string | null | undefined): UserProgram | null {
  const [, grpc, text] = /^(grpc-)?program:(.*\S.*)$/s.exec(client ?? '') ?? [];
  if (text === undefined) return null;
  const [commands, ...feeds] = text.split(' #--feed ');
  const [command, load] = commands!.split(' #--load ');
  return { command: command!, usesGrpc: grpc !== undefined, load, feeds };
}
