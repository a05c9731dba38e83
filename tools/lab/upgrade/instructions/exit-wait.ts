// Shell commands that wait for a server to exit. Every stop needs such a wait: `mqshutdown` and `kill` only send a
// signal, a server closes its ports before it has flushed its store, and a second process recovers the store before it
// takes the lock.
import type { Role } from '../../settings/role.ts';

const waitSecondsMax = 600;

/** The main classes that `mqshutdown` signals. A broker with an embedded Proxy runs as that Proxy. */
const mainClasses: Readonly<Record<Role, string>> = {
  broker: '(BrokerStartup|ProxyStartup.*-pm local)',
  controller: 'ControllerStartup',
  namesrv: 'NamesrvStartup',
};

/**
 * Returns a pattern that finds the servers of a role in the output of `ps`. The brackets keep it from matching the
 * search command itself.
 */
export const serverProcessPattern = (role: Role): string => `[j]ava.*${mainClasses[role]}`;

/** The command that waits until the host runs no server of this role. */
export function waitForRoleExitCommand(role: Role): string[] {
  return ['sh', '-c', waitWhile(`ps axww | grep -Eq "${serverProcessPattern(role)}"`)];
}

/** The command that signals the process on a port, and waits until it has exited. */
export function stopByPortCommand(port: number): string[] {
  const listener = `ss -Hltnp sport = :${port} | grep -o "pid=[0-9]*" | cut -d= -f2 | sort -u`;
  // With the quotes, kill fails unless exactly one process listens on the port. A zombie has exited, and has no `exe`.
  return ['sh', '-c', `pid=$(${listener}); kill "$pid" || exit; ${waitWhile('test -e /proc/$pid/exe')}`];
}

function waitWhile(isRunning: string): string {
  return `for i in $(seq ${waitSecondsMax}); do ${isRunning} || exit 0; sleep 1; done; echo STILL RUNNING; exit 1`;
}
