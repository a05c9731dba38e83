import { closeSync, existsSync, openSync, readFileSync, rmSync, statSync, writeSync } from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SwitchlabError } from './errors.ts';

// <folder>/lock holds the 4 bytes `lock`. The file's existence alone does not lock the folder.
//
// Apache RocketMQ locks byte 0 of the file with fcntl, which Node cannot do. Instead, the holder listens on a local
// socket named after the file's device and inode. The kernel grants the name to one process, and releases it when that
// process exits, even on SIGKILL. The socket replies to each connection with the holder's pid.
// On Linux, a Java broker's lock is detected through /proc/locks. A Java broker cannot detect this lock.

const answerMsMax = 500;
const attemptsMax = 3;
/** Whether the kernel releases the socket name when its process exits (abstract sockets and named pipes). */
const isSocketNameFreedOnExit = process.platform === 'linux' || process.platform === 'win32';

export interface FolderLock {
  /** Releases the lock. Calling it again has no effect. */
  release(): Promise<void>;
}

/** Locks an existing folder. Throws STORE_LOCKED, with the holder's pid if known. */
export async function lockFolder(folder: string): Promise<FolderLock> {
  const path = join(folder, 'lock');
  const fd = openSync(path, 'a+');
  try {
    const { dev, ino } = statSync(path);
    const javaHolder = fcntlHolder(ino);
    if (javaHolder !== null) throw locked(path, `process ${javaHolder}`);
    const server = await holdSocket(`rocketmq-store-${dev}-${ino}`, path);
    if (statSync(path).size === 0) writeSync(fd, 'lock');
    // Keep the file open, so that its inode number cannot be reused if it is deleted.
    let released: Promise<void> | null = null;
    const release = async (): Promise<void> => {
      await new Promise<void>((resolve) => server.close(() => resolve()));
      closeSync(fd);
    };
    return { release: () => (released ??= release()) };
  } catch (thrown) {
    closeSync(fd);
    throw thrown;
  }
}

/** Describes the process that holds the folder's lock, or returns null if it is unlocked. Writes nothing. */
export async function folderLockHolder(folder: string): Promise<string | null> {
  const path = join(folder, 'lock');
  if (!existsSync(path)) return null;
  const { dev, ino } = statSync(path);
  const javaHolder = fcntlHolder(ino);
  if (javaHolder !== null) return `process ${javaHolder}`;
  const holder = await askHolder(socketAddress(`rocketmq-store-${dev}-${ino}`));
  return holder === 'nobody' ? null : holder;
}

async function holdSocket(name: string, lockPath: string): Promise<Server> {
  const address = socketAddress(name);
  let holder = 'nobody';
  for (let i = 0; i < attemptsMax && holder === 'nobody'; i++) {
    const server = await listen(address);
    if (server !== null) return server;
    holder = await askHolder(address);
    // No reply: the holder has just released the lock, or it died and left a stale socket file.
    if (holder === 'nobody' && !isSocketNameFreedOnExit) rmSync(address, { force: true });
  }
  throw locked(lockPath, holder);
}

function socketAddress(name: string): string {
  if (process.platform === 'linux') return `\0${name}`;
  if (process.platform === 'win32') return `\\\\?\\pipe\\${name}`;
  return join(tmpdir(), `${name}.sock`);
}

/**
 * Listens on the lock's socket address, and answers each connection with this process's pid. Returns null if another
 * process holds the address.
 */
function listen(address: string): Promise<Server | null> {
  return new Promise((resolve, reject) => {
    const server = createServer((socket) => {
      socket.on('error', () => socket.destroy());
      socket.end(String(process.pid));
    });
    server.once('error', (error: NodeJS.ErrnoException) =>
      error.code === 'EADDRINUSE' ? resolve(null) : reject(error),
    );
    server.listen(address, () => resolve(server.unref()));
  });
}

function askHolder(address: string): Promise<string> {
  return new Promise((resolve) => {
    const socket = connect(address);
    let answer = '';
    const done = (holder: string) => {
      socket.destroy();
      resolve(holder);
    };
    socket.setTimeout(answerMsMax, () => done('a process that does not answer'));
    socket.on('data', (data) => (answer += data.toString()));
    socket.on('end', () => done(`process ${answer}`));
    socket.on('error', () => done('nobody'));
  });
}

/** The pid that holds an fcntl lock on the inode, as a Java broker does. Null if there is none, or outside Linux. */
function fcntlHolder(inode: number): string | null {
  if (process.platform !== 'linux') return null;
  // Example line: `1: POSIX  ADVISORY  WRITE 4711 fe:00:131081 0 0`
  const line = readFileSync('/proc/locks', 'utf8')
    .split('\n')
    .find((text) => text.includes('POSIX') && text.includes('WRITE') && text.split(/\s+/)[5]?.endsWith(`:${inode}`));
  return line === undefined ? null : line.split(/\s+/)[4]!;
}

function locked(path: string, holder: string): SwitchlabError {
  return new SwitchlabError('STORE_LOCKED', `Lock failed,MQ already started: ${path} is held by ${holder}.`, {
    fields: { holder },
  });
}
