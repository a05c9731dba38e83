// The `mqadmin` verb runs Switchlab's own mqadmin inside this process. That sends the same requests as Apache's
// mqadmin, but unlike a JVM it can be prevented from connecting to any address outside the local copy of the cluster.

import type { AdminCommand } from '../../../../reference-impl/admin/command.ts';
import { adminCommands } from '../../../../reference-impl/admin/commands.ts';
import { type OptionValues, commonOptions, parseOptions } from '../../../../reference-impl/admin/options.ts';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import type { Release } from '../../../../reference-impl/base/release.ts';
import { createOperator } from '../../../../reference-impl/client/operator.ts';
import { formatHost } from '../../../../reference-impl/message/host.ts';
import { parseOffsetMsgId } from '../../../../reference-impl/message/ids.ts';
import { ConditionFailure, SetupError } from '../../../base/errors.ts';
import { type PlaceholderValues, fillPlaceholders } from '../instructions/placeholders.ts';
import type { Site, SiteMember } from '../site.ts';
import { localizeAddresses, localizeSetting } from './local-values.ts';

export interface AdminCall {
  readonly command: AdminCommand;
  /** The newest release whose version of the command accepts these options. */
  readonly release: Release;
  readonly options: OptionValues;
}

export const needsShell = (words: readonly string[]) => words.some((word) => /^(\d?[<>]|[|&;#])|;$|[$`]/.test(word));

/**
 * Parses the arguments of an mqadmin command. Returns null for a subcommand or an option that only Apache's mqadmin
 * has. Throws if the arguments are invalid.
 */
export function parseAdminCall([name = '', ...args]: readonly string[]): AdminCall | null {
  if (needsShell(args))
    throw new Error(
      'it runs without a shell, so it has no variables, pipes or redirections. Use a placeholder such as {namesrvs}, or the verb "run".',
    );
  const command = adminCommands.find((adminCommand) => adminCommand.name.toLowerCase() === name.toLowerCase());
  if (command === undefined) return null;
  const call = parseCall(command, args);
  const { options } = call;
  // Restrict -k and -v, because the server parses them as a properties file, in which they could set an address under
  // another key.
  if (
    command.name.endsWith('Config') &&
    !/^[\w.]*=[^\r\n\\]*$/.test(`${options.get('k')?.replaceAll('=', ' ') ?? ''}=${options.get('v') ?? ''}`)
  )
    throw new Error('-k must be one key, and -v one line without a backslash.');
  if (command.anyOf?.every((short) => !options.has(short)))
    throw new Error(`it needs -${command.anyOf.join(' or -')}.`);
  return command.notBuilt?.some((short) => options.has(short)) ? null : call;
}

/**
 * Parses the options as the newest release that accepts them. If no release does, throws the error from the newest
 * release.
 */
function parseCall(command: AdminCommand, args: readonly string[]): AdminCall {
  const errors: unknown[] = [];
  for (const release of command.releases.toReversed()) {
    try {
      return { command, release, options: parseOptions([...command.options(release), ...commonOptions], args) };
    } catch (thrown) {
      errors.push(thrown);
    }
  }
  throw errors[0];
}

export const isQuerySubcommand = (subcommand: string) =>
  /^(get|list|query)|(status|stats|list|route|progress|connection)$/i.test(subcommand);

/**
 * The commands in which Apache's mqadmin treats the whole value of -a as one controller address. The other commands
 * accept a list.
 */
const singleControllerCommands = ['electMaster', 'getControllerMetaData', 'cleanBrokerMetadata'];

/**
 * Parses an mqadmin command, and replaces its addresses with those of the cluster's local copy. Throws `SetupError` if
 * it names a server that the copy lacks, or a list of controllers where Apache's mqadmin accepts only one.
 */
export function localizeAdminCall(args: readonly string[], site: Site, values: PlaceholderValues): AdminCall {
  const { command, release, options } = parseAdminCall(args)!;
  const specs = [...command.options(release), ...commonOptions];
  const local = ([short, written]: [string, string]): [string, string] => {
    const { long } = specs.find((spec) => spec.short === short)!;
    const value = fillPlaceholders(written, values);
    if (long === 'brokerName' && site.replicas(value).length === 0)
      throw new SetupError(
        `The cluster has no group "${value}". Use {group}, or one of ${site.groups(false).join(', ')}.`,
      );
    if (short === 'a' && singleControllerCommands.includes(command.name) && value.includes(';'))
      throw new SetupError(`mqadmin ${command.name}: -a takes one controller, not a list. Use {controller}.`);
    // An offset message id contains the address of its broker.
    for (const id of long === 'msgId' ? value.split(',') : []) {
      const host = parseOffsetMsgId(id.trim())?.storeHost;
      if (host !== undefined) localizeAddresses(formatHost(host), site);
    }
    if (long === 'value') return [short, localizeSetting(options.get('k')?.trim() ?? '', written, site, values)];
    return [
      short,
      /^(namesrv|broker|controller)Addr|^(from|to)Broker/.test(long) ? localizeAddresses(value, site) : value,
    ];
  };
  return { command, release, options: new Map([...options].map(local)) };
}

/** The brokers whose setting a call changes. */
export function brokersUpdatedBy(
  { command, options }: AdminCall,
  site: Site,
  isMaster: (broker: SiteMember) => boolean,
): SiteMember[] {
  if (command.name !== 'updateBrokerConfig') return [];
  return site.brokers.filter((broker) =>
    options.has('b') ? broker.address === options.get('b') : options.has('a') || isMaster(broker),
  );
}

/**
 * Runs an mqadmin command on the local copy, and throws if it reports an error. Its output is discarded, because it can
 * contain passwords.
 */
export async function runAdminCall({ command, release, options }: AdminCall, site: Site): Promise<void> {
  const client = site.cluster.clientOptions(release);
  const namesrvAddrs = options.get('n')?.split(';') ?? client.namesrvAddrs;
  // An address can also come from a response, so every connection is checked.
  const addressBook = { dial: (address: string) => site.cluster.addressBook.dial(localizeAddresses(address, site)) };
  await using operator = createOperator({ ...client, namesrvAddrs, addressBook });
  const errors: unknown[] = [];
  await command.run({
    operator,
    release,
    namesrvAddrs,
    options,
    nowMs: Date.now(),
    print: () => undefined,
    warn: (thrown) => errors.push(thrown),
  });
  if (errors.length > 0)
    throw new ConditionFailure(`mqadmin ${command.name}: ${errorText(errors[0])}`, { isLate: true });
}
