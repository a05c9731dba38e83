import { RequestCode } from '../remoting/codes.ts';
import type { RemotingClient } from '../remoting/types.ts';
import { bareCommand, call } from './call.ts';

export type ConfigOwner = 'broker' | 'namesrv' | 'controller';

const commands = {
  broker: { get: bareCommand(RequestCode.GET_BROKER_CONFIG), update: bareCommand(RequestCode.UPDATE_BROKER_CONFIG) },
  namesrv: { get: bareCommand(RequestCode.GET_NAMESRV_CONFIG), update: bareCommand(RequestCode.UPDATE_NAMESRV_CONFIG) },
  controller: {
    get: bareCommand(RequestCode.GET_CONTROLLER_CONFIG),
    update: bareCommand(RequestCode.UPDATE_CONTROLLER_CONFIG),
  },
} as const;

/** Reads and changes a running server's configuration. Each call throws `RefusedError` if the server refuses. */
export interface ConfigCalls {
  /** The settings in response order, which is sorted in release 5 and arbitrary in 4.9. */
  config(owner: ConfigOwner, address: string): Promise<ReadonlyMap<string, string>>;
  /** A key in the black list is refused with code 16, and an unknown key is ignored. */
  updateConfig(owner: ConfigOwner, address: string, key: string, value: string): Promise<void>;
}

export function createConfigCalls(remoting: RemotingClient): ConfigCalls {
  return {
    async config(owner, address) {
      const { body } = await call(remoting, address, commands[owner].get, {});
      return new Map(configLines(body?.toString('utf8') ?? ''));
    },
    async updateConfig(owner, address, key, value) {
      await call(remoting, address, commands[owner].update, {}, Buffer.from(`${key}=${value}\n`));
    },
  };
}

/** Parses plain `key=value` lines. Servers write no escapes, although Java reads the text as java.util.Properties. */
function configLines(text: string): [key: string, value: string][] {
  const lines = text.split('\n').filter((line) => line.includes('='));
  return lines.map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]);
}
