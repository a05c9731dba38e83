// A plan is written for the user's hosts, but is rehearsed on a local copy of the cluster. Each address and path in a
// plan's values is therefore replaced with its counterpart in the copy, or refused.

import { isSecretKey } from '../../../base/secrets.ts';
import { parseAddress } from '../../../../reference-impl/base/address.ts';
import { SetupError } from '../../../base/errors.ts';
import { type Settings, isSettingTrue } from '../../../base/input/settings-file.ts';
import { type PlaceholderValues, fillPlaceholders } from '../instructions/placeholders.ts';
import type { Site } from '../site.ts';

/**
 * Replaces each address in a list with its counterpart in the local copy. Throws `SetupError` if an address belongs to
 * none of the cluster's servers.
 */
export function localizeAddresses(list: string, { members }: Site, arePeers = false): string {
  const known = new Map(
    members.flatMap(({ address, controllerAddress, labels }) => [
      [address, address] as const,
      [labels.address ?? address, address] as const,
      ...(controllerAddress === null
        ? []
        : [controllerAddress, labels.controllerAddress ?? controllerAddress].map(
            (known) => [known, controllerAddress] as const,
          )),
    ]),
  );
  const local = (entry: string) => {
    const id = !arePeers ? '' : (/^\w+-/.exec(entry)?.[0] ?? '');
    const address = known.get(entry.slice(id.length));
    if (address === undefined) throw refusal(`${entry} is not a server in your files`);
    return id + address;
  };
  return list.replaceAll(/[^;,\s]+/g, local);
}

/** Keys whose value a server connects to, or announces for others to connect to. */
const addressKey = /(Addr|Address|Peers|InitConf|Domain|Endpoint|Target|Url)$/i;
const hostKey = /(IP\d|Host|^bindAddress)$/;

/**
 * Translates the value of a plan's setting for a server of the local copy. Throws `SetupError` if the value could reach
 * outside the copy.
 */
export function localizeSetting(key: string, written: string, site: Site, values: PlaceholderValues): string {
  const value = fillPlaceholders(written, values);

  if (/^fetch.*Addr/.test(key) && isSettingTrue(value)) throw refusal(`${key} makes a server look up other addresses`);
  if (hostKey.test(key)) {
    if (value === '0.0.0.0') return '127.0.0.1';
    const hostOf = (address: string) => parseAddress(address).host;
    const owner = site.members.find(({ address, labels }) =>
      [address, labels.address ?? address].map(hostOf).includes(value),
    );
    if (owner === undefined) throw refusal(`${value} is not a host in your files`);
    return hostOf(owner.address);
  }
  // Recognize addresses by their value too, because a plug-in's key can have any name. A `metricsLabel` looks like an
  // address but is not one.
  const looksRemote = /^\w+:\/\/|^[\w.-]+:\d{2,5}($|[;,])/.test(written) && key !== 'metricsLabel' && !isSecretKey(key);
  if (looksRemote || (addressKey.test(key) && !/^(true|false)$/.test(value)))
    return localizeAddresses(value, site, key.endsWith('Peers'));
  if (/(^|[/,])\.\.(\/|$)/.test(written)) throw refusal(`${key} leads out of the copy's folder`);
  return fillPlaceholders(written.replaceAll(/(^|,)\s*(?=\/)/g, '$1{home}/files'), values);
}

export function localizeSettings(settings: Settings, site: Site, values: PlaceholderValues): Settings {
  const local = ([key, value]: [string, Settings[string]]) => {
    const text = localizeSetting(key, String(value), site, values);
    return [key, text === String(value) ? value : text] as const;
  };
  return Object.fromEntries(Object.entries(settings).map(local));
}

function refusal(reason: string): SetupError {
  return new SetupError(
    `${reason}, and a rehearsal reaches only its local copy. Nothing was contacted. Use an address from your files, or a placeholder such as {address}, {namesrvs} or {controllers}.`,
  );
}
