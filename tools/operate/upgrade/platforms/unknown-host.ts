import { parseAddress } from '../../../model/deployment/host.ts';
import { shellQuoted } from '../../../base/text/own-command.ts';
import type { Platform } from './platform.ts';
import type { DeployedServer } from '../site/server.ts';

const withoutHost = new WeakMap<readonly DeployedServer[], readonly DeployedServer[]>();

/**
 * Puts a placeholder into commands for each broker whose host no file names. Such a broker has its own name as host,
 * which could resolve to any machine.
 */
export function withHostPlaceholders(
  platform: Platform,
  server: DeployedServer,
  servers: readonly DeployedServer[],
): Platform {
  // Filtered once, so that a cluster whose hosts are known takes linear time.
  if (!withoutHost.has(servers))
    withoutHost.set(
      servers,
      servers.filter((one) => !one.isHostKnown),
    );
  const withGap = (argument: string) => {
    const unknown = withoutHost.get(servers)!.find(({ address }) => address === argument);
    return unknown === undefined ? argument : `<host of ${unknown.name}>:${parseAddress(argument).port}`;
  };
  const { name, file, isHostKnown } = server;
  const question = `Which host runs ${name}? No file names it, so the steps say "On ${name}", and commands have <host of ${name}>. Rehearse again with --host ${shellQuoted(file.path)}=HOST.`;
  return {
    ...platform,
    mqadmin: (args, isUpgraded) => platform.mqadmin(args.map(withGap), isUpgraded),
    questions: [...platform.questions, ...(isHostKnown ? [] : [question])],
  };
}
