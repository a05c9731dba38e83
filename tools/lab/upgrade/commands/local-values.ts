// A plan is written for the user's hosts. Before one of its values reaches the copy, each address and path in it is
// replaced with the copy's own, or refused.

import { isSecret } from '../../../base/secrets.ts';
import { parseAddress } from '../../../../reference-impl/base/address.ts';
import { SetupError } from '../../../base/errors.ts';
import { type Settings, isOn } from '../../../base/input/settings-file.ts';
import { type PlaceholderValues, fillPlaceholders } from '../instructions/placeholders.ts';
import type { Site } from '../site.ts';

/** Maps a list of addresses to the copy. Throws `SetupError` if one belongs to none of its servers. */
export function localAddresses(list: string, { members }: Site, arePeers = false): string {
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

/** The value that a server of the copy gets for a plan's setting. Throws `SetupError`. */
export function localSetting(key: string, written: string, site: Site, values: PlaceholderValues): string {
  const value = fillPlaceholders(written, values);

  if (/^fetch.*Addr/.test(key) && isOn(value)) throw refusal(`${key} makes a server look up other addresses`);
  if (hostKey.test(key)) {
    if (value === '0.0.0.0') return '127.0.0.1';
    const hostOf = (address: string) => parseAddress(address).host;
    const owner = site.members.find(({ address, labels }) =>
      [address, labels.address ?? address].map(hostOf).includes(value),
    );
    if (owner === undefined) throw refusal(`${value} is not a host in your files`);
    return hostOf(owner.address);
  }
  // A plug-in's key can have any name. A label only looks like an address.
  const looksRemote = /^\w+:\/\/|^[\w.-]+:\d{2,5}($|[;,])/.test(written) && key !== 'metricsLabel' && !isSecret(key);
  if (looksRemote || (addressKey.test(key) && !/^(true|false)$/.test(value)))
    return localAddresses(value, site, key.endsWith('Peers'));
  if (/(^|[/,])\.\.(\/|$)/.test(written)) throw refusal(`${key} leads out of the copy's folder`);
  return fillPlaceholders(written.replaceAll(/(^|,)\s*(?=\/)/g, '$1{home}/files'), values);
}

export function localSettings(settings: Settings, site: Site, values: PlaceholderValues): Settings {
  const local = ([key, value]: [string, Settings[string]]) => {
    const text = localSetting(key, String(value), site, values);
    return [key, text === String(value) ? value : text] as const;
  };
  return Object.fromEntries(Object.entries(settings).map(local));
}

function refusal(reason: string): SetupError {
  return new SetupError(
    `${reason}, and a rehearsal reaches only its local copy. Nothing was contacted. Use an address from your files, or a placeholder such as {address}, {namesrvs} or {controllers}.`,
  );
}
