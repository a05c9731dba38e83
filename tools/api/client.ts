import { directDial } from '../../reference-impl/base/address.ts';
import { assertNodeVersion } from './node-version.ts';
import { openClient } from './open-client.ts';
import { assertValue, milliseconds, optionsOf, text } from './options.ts';
import type { Account, Client, ClientOptions } from './types.ts';

const clientOptions = optionsOf<ClientOptions>({
  namesrvAddr: text,
  sendTimeoutMs: milliseconds,
  account: optionsOf<Account>({ accessKey: text, secretKey: text }),
});

/** Creates a client for the cluster that these NameServers serve. It connects on first use. */
export function createClient(options: ClientOptions): Client {
  assertNodeVersion();
  assertValue('createClient', options, clientOptions);
  return openClient(options, directDial);
}
