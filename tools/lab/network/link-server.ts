import path from 'node:path';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { temporaryFolder } from '../machine/folders.ts';
import { reservePort } from '../machine/ports.ts';
import { createProcess } from '../machine/processes.ts';
import { SetupError } from '../../base/errors.ts';
import { discardEvent } from '../run/timeline.ts';
import { linkServerClient } from './api-client.ts';
import { findToxiproxy, howToGetToxiproxy } from './toxiproxy-binary.ts';
import { entryPointOptions, fileOf } from '../../base/paths/entry-points.ts';

/** The proxy server that carries every connection between the lab's servers. */
export interface LinkServer extends AsyncDisposable {
  /**
   * The address of the server's Toxiproxy-compatible API. Null if no server could be started, which makes every link
   * fault inconclusive.
   */
  readonly url: string | null;
  /** The implementation and its version, such as `Toxiproxy 2.12.0` or `built-in`. */
  readonly name: string | null;
  readonly text: string;
}

interface LinkServerOptions {
  readonly runFolder: string;
  /** A signal that aborts the download of Toxiproxy. */
  readonly stop?: AbortSignal;
}

interface Program {
  readonly command: string;
  readonly args: readonly string[];
  readonly logFile: string;
}

const readyDeadlineMs = 10_000;
const builtIn = fileOf('tools/lab/network/builtin/program.ts');

function wishedServer(): 'builtin' | 'toxiproxy' | null {
  const wish = process.env.SWITCHLAB_LINKS || null;
  if (wish === null || wish === 'builtin' || wish === 'toxiproxy') return wish;
  throw new SetupError(`SWITCHLAB_LINKS is "${wish}": it must be builtin, toxiproxy or unset.`);
}

/**
 * Starts the link server of a run on a loopback port, with its log in `runFolder`. Disposal stops it. Toxiproxy is used
 * if it is installed or can be fetched, otherwise the built-in server. `SWITCHLAB_LINKS` overrides the choice. Throws
 * `SetupError` if it selects Toxiproxy and Toxiproxy is unavailable.
 */
export async function startLinkServer({ runFolder, stop }: LinkServerOptions): Promise<LinkServer> {
  const wish = wishedServer();
  let why = 'SWITCHLAB_LINKS selects it';
  if (wish !== 'builtin') {
    const started = await startToxiproxy(runFolder, stop);
    if (typeof started !== 'string') return started;
    if (wish === 'toxiproxy')
      throw new SetupError(`SWITCHLAB_LINKS selects Toxiproxy, but ${started}.\n${howToGetToxiproxy}`);
    why = started.split('\n')[0]!.replace(/\.$/, '');
  }
  try {
    const args = [...entryPointOptions, builtIn];
    const server = await start({ command: process.execPath, args, logFile: path.join(runFolder, 'links.log') });
    return { ...server, name: 'built-in', text: `Links: the built-in server, because ${why}.` };
  } catch (thrown) {
    const text = `Links cannot be cut: ${errorText(thrown)}. Toxiproxy was not used, because ${why}.`;
    return { url: null, name: null, text, [Symbol.asyncDispose]: async () => undefined };
  }
}

/** Returns the server, or the reason why Toxiproxy is unavailable. */
async function startToxiproxy(runFolder: string, stop?: AbortSignal): Promise<LinkServer | string> {
  const found = await findToxiproxy(stop);
  if ('missing' in found) return found.missing;
  const { command } = found;
  try {
    const server = await start({ command, args: [], logFile: path.join(runFolder, 'toxiproxy.log') });
    const version = found.version ?? server.version;
    const name = `Toxiproxy ${version === 'git' ? 'built from source' : version}`;
    return { ...server, name, text: `Links: ${name}.` };
  } catch (thrown) {
    return errorText(thrown);
  }
}

async function start({ command, args, logFile }: Program) {
  await using resources = new AsyncDisposableStack();
  const { path: workingFolder } = resources.use(await temporaryFolder());
  const port = await reservePort();
  const url = `http://127.0.0.1:${port}`;
  const api = linkServerClient(url);
  let version = '';
  const server = resources.use(
    createProcess({
      name: 'link server',
      command,
      args: [...args, '--host', '127.0.0.1', '--port', String(port)],
      env: { LOG_LEVEL: 'warn' },
      workingFolder,
      logFile,
      note: discardEvent,
      isReady: async () => {
        const text = await api.getVersion();
        version = /"version":\s*"([^"]*)"/.exec(text)?.[1] ?? text.trim();
        return version !== '';
      },
    }),
  );
  try {
    await server.start();
    await server.waitReady(readyDeadlineMs);
  } catch (thrown) {
    throw new Error(`${command} is not responding; see ${logFile}. ${errorText(thrown)}`, { cause: thrown });
  }
  const started = resources.move();
  return { url, version, [Symbol.asyncDispose]: () => started.disposeAsync() };
}
