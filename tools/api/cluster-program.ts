// The child process that runs the cluster of one `startCluster` call. It exits, with all its servers, when its parent
// does.
import { useWatchedScratchFolder } from '../lab/machine/watcher.ts';
import { HostedCluster } from './hosted-cluster.ts';
import type { IpcReply, IpcRequest } from './operations.ts';

// Exit when the parent disconnects. Exiting kills this process's direct children at once, and the watcher process kills
// any servers that remain.
process.once('disconnect', () => process.exit());
// The parent may have exited while this process was loading.
if (!process.connected) process.exit();
const scratch = await useWatchedScratchFolder();
let hosted: HostedCluster | null = null;

async function perform({ operation, args }: IpcRequest): Promise<unknown> {
  if (operation === 'start') {
    hosted = await HostedCluster.start(args[0] as never, (line) => reply({ line }));
    return hosted.started;
  }
  const work = hosted![operation] as (...args: unknown[]) => Promise<unknown>;
  const value = await work.apply(hosted, [...args]);
  if (operation === 'stop') await scratch[Symbol.asyncDispose]();
  return value;
}

async function answer(request: IpcRequest): Promise<void> {
  const { id } = request;
  try {
    reply({ id, value: await perform(request) });
  } catch (thrown) {
    reply({ id, failure: thrown instanceof Error ? thrown.message : String(thrown) });
  }
}

function reply(message: IpcReply): void {
  // Send errors are ignored: without a channel the parent is gone, and this process is about to exit.
  process.send?.(message, undefined, undefined, () => undefined);
}

process.on('message', (request) => void answer(request as IpcRequest));
