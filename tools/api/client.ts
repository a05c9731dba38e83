import { directAddressBook } from '../../reference-impl/base/address.ts';
import { assertNodeVersion } from './node-version.ts';
import { openClient } from './open-client.ts';
import { assertValue, millisecondsSchema, optionsSchema, stringSchema } from './options.ts';
import type { Account, Client, ClientOptions } from './types.ts';

const clientOptions = optionsSchema<ClientOptions>({
  namesrvAddr: stringSchema,
  sendTimeoutMs: millisecondsSchema,
  account: optionsSchema<Account>({ accessKey: stringSchema, secretKey: stringSchema }),
});

/** Creates a client for the cluster that these NameServers serve. It connects on first use. */
export function createClient(options: ClientOptions): Client {
  assertNodeVersion();
  assertValue('createClient', options, clientOptions);
  return openClient(options, directAddressBook);
}
