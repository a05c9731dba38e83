// The `--program` options, shared by `conformance` and `matrix`.
import { InvalidArgumentError, Option } from 'commander';
import { SetupError } from '../base/errors.ts';
import { clientNameOf } from '../lab/stock-clients/program/user-program.ts';

export interface ProgramOptions {
  readonly program?: string;
  readonly grpc?: true;
}

export function programOption(purpose: string): Option {
  return new Option('--program <command>', `a shell command that starts your client program: ${purpose}`).argParser(
    (command) => {
      if (command.trim() === '') throw new InvalidArgumentError('must be a command, such as "java -jar orders.jar"');
      return command;
    },
  );
}

export const grpcOption = new Option(
  '--grpc',
  "with --program: start Apache's Proxy, for a program with a gRPC client",
);

/** Encodes the `--program` options as a client name. Returns null if no program was given. */
export function programClient({ program: command, grpc }: ProgramOptions): string | null {
  if (command === undefined && grpc) throw new SetupError('--grpc needs --program.');
  return command === undefined ? null : clientNameOf({ command, usesGrpc: grpc ?? false });
}
