import { MessageChannel, type MessagePort, Worker } from 'node:worker_threads';
import { Inconclusive } from '../../base/errors.ts';
import type { RelayOptions } from './relay.ts';
import { entryPointOptions, fileOf } from '../../base/paths/entry-points.ts';

export interface RelayRequest {
  readonly options: Omit<RelayOptions, 'watch' | 'hold'>;
  /**
   * The channel to the relay thread. The thread posts null once the relay listens, or else an error text. When it
   * receives any message, it closes the relay and then this port.
   */
  readonly port: MessagePort;
}

let thread: Worker | undefined;

/**
 * Opens a relay on a thread that does nothing else. Checking the messages of a long-lived cluster blocks the caller's
 * thread for seconds, in which requests between the servers would time out although no fault was injected.
 */
export async function openRelayOnThread(options: RelayRequest['options']): Promise<AsyncDisposable> {
  const { port1: port, port2 } = new MessageChannel();
  const closed = new Promise<string>((resolve) => port.once('close', () => resolve('its thread has exited')));
  // This listener also keeps the process alive until the port is closed.
  const replied = new Promise<string | null>((resolve) => port.on('message', resolve));
  thread ??= startThread();
  thread.postMessage({ options, port: port2 } satisfies RelayRequest, [port2]);
  const failure = await Promise.race([replied, closed]);
  if (failure !== null) throw new Inconclusive(`The relay on ${options.listen} could not be opened: ${failure}`);
  return {
    async [Symbol.asyncDispose]() {
      port.postMessage('close');
      await closed;
    },
  };
}

/**
 * Starts the relay thread. Its errors are deliberately left unhandled, because links that fail silently would look like
 * a failure of the servers.
 */
function startThread(): Worker {
  const worker = new Worker(fileOf('tools/lab/network/relay-program.ts'), {
    execArgv: [...entryPointOptions],
  });
  worker.unref();
  return worker.once('exit', () => (thread = undefined));
}
