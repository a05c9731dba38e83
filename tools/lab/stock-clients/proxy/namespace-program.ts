// This program is the first process of a network namespace. Its argument is a `NamespaceLaunchSpec` as JSON. It starts
// a server, prints `ready` once that server accepts connections, and exits when the server does.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { forwardConnections } from './forward.ts';
import type { NamespaceLaunchSpec } from './namespace.ts';

const pollMs = 100;

const { command, args, forwards, port } = JSON.parse(process.argv[2]!) as NamespaceLaunchSpec;
execFileSync('ip', ['link', 'set', 'lo', 'up']);
await Promise.all(forwards.map(([from, to]) => forwardConnections(from, to)));
const { fd: log } = process.stderr;
spawn(command, args, { stdio: ['ignore', log, log] }).on('exit', (code) => process.exit(code || 1));
while (!(await isListening())) await delay(pollMs);
console.log('ready');

async function isListening(): Promise<boolean> {
  const socket = connect(port, '127.0.0.1');
  const [{ status }] = await Promise.allSettled([once(socket, 'connect')]);
  socket.destroy();
  return status === 'fulfilled';
}
