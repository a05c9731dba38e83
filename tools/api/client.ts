import { directDial } from '../../reference-impl/base/address.ts';
import { openClient } from './open-client.ts';
import { assertOptions, type OptionChecks, milliseconds, options as named, text } from './options.ts';
import type { Account, Client, ClientOptions } from './types.ts';

const clientOptions: OptionChecks<ClientOptions> = {
  namesrvAddr: text,
  sendTimeoutMs: milliseconds,
  account: named<Account>({ accessKey: text, secretKey: text }),
};

/** Creates a client for the cluster that these NameServers serve. It connects on first use. */
export function createClient(options: ClientOptions): Client {
  assertOptions('createClient', options, clientOptions);
  return openClient(options, directDial);
}
