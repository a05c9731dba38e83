// A user's program is named like a stock client: `program:<shell command>`, or `grpc-program:<shell command>` if it needs the Proxy.

export interface UserProgram {
  readonly command: string;
  readonly usesGrpc: boolean;
}

export function clientNameOf({ command, usesGrpc }: UserProgram): string {
  return `${usesGrpc ? 'grpc-' : ''}program:${command}`;
}

/** Null for a stock client, or none. */
export function userProgramOf(client: string | null | undefined): UserProgram | null {
  const [, grpc, command] = /^(grpc-)?program:(.*\S.*)$/s.exec(client ?? '') ?? [];
  return command === undefined ? null : { command, usesGrpc: grpc !== undefined };
}
