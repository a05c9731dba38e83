import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { SocketAddress } from 'node:net';
import { endianness } from 'node:os';
import { SetupError } from '../../base/errors.ts';
import { hasProc, pidsOfGroup } from './process-stat.ts';

/** Addresses are `host:port`, with an IPv6 host in brackets. The wildcard host is `0.0.0.0`. */
export interface TcpSocket {
  readonly local: string;
  /** Null if the socket listens. */
  readonly remote: string | null;
}

export interface SocketOwner {
  readonly pid: number;
  /** Whether to include the other members of the process group that the process leads. */
  readonly isGroup: boolean;
}

/** Returns the TCP sockets of a process, or none if it has exited. Throws `SetupError` if they cannot be read. */
export function tcpSockets(owner: SocketOwner): TcpSocket[] {
  return hasProc ? procSockets(owner) : lsofSockets(owner);
}

/** Returns an id for each socket of a process, which is far cheaper than `tcpSockets`. Empty without /proc. */
export function socketFiles({ pid, isGroup }: SocketOwner): Set<string> {
  if (!hasProc) return new Set();
  const files = (isGroup ? pidsOfGroup(pid) : [pid]).flatMap(openFiles);
  return new Set(files.filter((file) => file.startsWith('socket:')));
}

/** The second table is missing on a machine without IPv6. */
const tables = ['/proc/self/net/tcp', '/proc/self/net/tcp6'];
const listenState = '0A';

function procSockets(owner: SocketOwner): TcpSocket[] {
  const files = socketFiles(owner);
  const rows = tables.filter(existsSync).flatMap((table) => readFileSync(table, 'latin1').split('\n'));
  return rows.flatMap((row) => {
    const [, local, remote, state, , , , , , inode] = row.trim().split(/ +/);
    if (!files.has(`socket:[${inode}]`)) return [];
    return [{ local: procAddress(local!), remote: state === listenState ? null : procAddress(remote!) }];
  });
}

function openFiles(pid: number): string[] {
  const folder = `/proc/${pid}/fd`;
  const descriptors = unlessGone(() => readdirSync(folder)) ?? [];
  return descriptors.flatMap((descriptor) => unlessGone(() => readlinkSync(`${folder}/${descriptor}`)) ?? []);
}

/** Returns null if the process has exited or closed the file. An exiting process's files belong to root. */
function unlessGone<T>(read: () => T): T | null {
  try {
    return read();
  } catch (thrown) {
    const { code = '' } = thrown as NodeJS.ErrnoException;
    if (['ENOENT', 'ESRCH', 'EACCES'].includes(code)) return null;
    throw thrown;
  }
}

/** Parses `0100007F:2694`. The host is in words of 32 bits, in the machine's byte order. */
function procAddress(text: string): string {
  const [hexHost, hexPort] = text.split(':');
  const bytes = Buffer.from(hexHost!, 'hex');
  if (endianness() === 'LE') bytes.swap32();
  const port = Number.parseInt(hexPort!, 16);
  if (bytes.length === 4) return `${bytes.join('.')}:${port}`;
  const groups = bytes.toString('hex').match(/.{4}/g)!;
  const { address } = new SocketAddress({ family: 'ipv6', address: groups.join(':') });
  return normalized(`[${address}]:${port}`);
}

/** Java binds IPv4 addresses to IPv6 sockets, which show them as `::ffff:127.0.0.1`. */
function normalized(address: string): string {
  return address.replace(/^(\*|\[::\])/, '0.0.0.0').replace(/^\[::ffff:([\d.]+)\]/, '$1');
}

/** Reads lines such as `n*:9876`, which is followed by `TST=LISTEN`, and `n127.0.0.1:50000->127.0.0.1:9876`. */
function lsofSockets({ pid, isGroup }: SocketOwner): TcpSocket[] {
  const selection = ['-a', isGroup ? '-g' : '-p', String(pid), '-iTCP'];
  const { stdout, error } = spawnSync('lsof', ['-nPw', '-Ts', '-FnT', ...selection], { encoding: 'utf8' });
  if (error) throw new SetupError(`Without /proc, Switchlab needs lsof on the PATH to read sockets: ${error.message}`);
  return Array.from(stdout.matchAll(/^n(\S+):(\d+)(?:->(\S+)|\nTST=LISTEN)$/gm), ([, host, port, remote]) => ({
    local: normalized(`${host}:${port}`),
    remote: remote === undefined ? null : normalized(remote),
  }));
}
