import { hostname } from 'node:os';

/**
 * The content of a JVM's hosts file. The JVM then uses no other resolver, so the file must include this machine's name.
 */
export function jvmHostsFileText(hosts: Readonly<Record<string, string>>): string {
  const lines = Object.entries(hosts).map(([name, address]) => `${address} ${name}\n`);
  return `127.0.0.1 localhost ${hostname()}\n${lines.join('')}`;
}
