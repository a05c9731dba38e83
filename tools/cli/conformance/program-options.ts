// The `--program` options, shared by `conformance` and `matrix`.
import { InvalidArgumentError, Option } from 'commander';
import { SetupError } from '../../base/errors.ts';
import { parseFeed } from '../../lab/stock-clients/program/feed.ts';
import { programClientName } from '../../lab/stock-clients/program/user-program.ts';

export interface ProgramOptions {
  readonly program?: string;
  readonly load?: string;
  readonly feed?: readonly string[];
  readonly grpc?: true;
}

export function createProgramOption(purpose: string): Option {
  return new Option('--program <command>', `a shell command that starts your client program: ${purpose}`).argParser(
    nonEmptyCommandParser('java -jar orders.jar'),
  );
}

export const loadOption = new Option(
  '--load <command>',
  'with --program: a shell command that makes it send, such as a curl call. It is repeated whenever it ends',
).argParser((command, earlier: string | undefined) => {
  if (earlier !== undefined) throw new InvalidArgumentError('can be given once. Join several commands with ";"');
  return nonEmptyCommandParser('curl -d x localhost:8080/orders')(command);
});

export const feedOption = new Option(
  '--feed <topic=body>',
  'with --program: send it messages with this body, or that of @file. {n} is their number. Repeatable',
).argParser((feed, earlier: readonly string[] | undefined) => [...(earlier ?? []), feed]);

export const grpcOption = new Option(
  '--grpc',
  "with --program: start Apache's Proxy, for a program with a gRPC client",
);

/** Encodes the `--program` options as a client name. Returns null if no program was given. */
export function clientNameForProgram({ program: command, grpc, load, feed }: ProgramOptions): string | null {
  const [given] = Object.entries({ grpc, load, feed }).find(([, value]) => value !== undefined) ?? [];
  if (command === undefined && given !== undefined) throw new SetupError(`--${given} needs --program.`);
  // Validate the `--feed` values now, before a cluster starts.
  for (const text of feed ?? []) parseFeed(text);
  return command === undefined
    ? null
    : programClientName({ command, usesGrpc: grpc ?? false, load, feeds: feed ?? [] });
}

function nonEmptyCommandParser(example: string): (command: string) => string {
  return (command) => {
    if (command.trim() === '') throw new InvalidArgumentError(`must be a command, such as "${example}"`);
    return command;
  };
}
