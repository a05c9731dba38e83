import { RequestCode } from '../remoting/codes.ts';
import type { RemotingClient } from '../remoting/types.ts';
import { commandWithoutFields, callCommand } from './call.ts';

export type ConfigOwner = 'broker' | 'namesrv' | 'controller';

const commands = {
  broker: {
    get: commandWithoutFields(RequestCode.GET_BROKER_CONFIG),
    update: commandWithoutFields(RequestCode.UPDATE_BROKER_CONFIG),
  },
  namesrv: {
    get: commandWithoutFields(RequestCode.GET_NAMESRV_CONFIG),
    update: commandWithoutFields(RequestCode.UPDATE_NAMESRV_CONFIG),
  },
  controller: {
    get: commandWithoutFields(RequestCode.GET_CONTROLLER_CONFIG),
    update: commandWithoutFields(RequestCode.UPDATE_CONTROLLER_CONFIG),
  },
} as const;

/** Reads and changes a running server's configuration. Each call throws `RefusedError` if the server refuses. */
export interface ConfigCalls {
  /** Returns a server's settings in the order of its response, which is sorted in release 5 and arbitrary in 4.9. */
  config(owner: ConfigOwner, address: string): Promise<ReadonlyMap<string, string>>;
  /** Changes one setting. The server refuses a blacklisted key with code 16, and ignores an unknown key. */
  updateConfig(owner: ConfigOwner, address: string, key: string, value: string): Promise<void>;
}

export function createConfigCalls(remoting: RemotingClient): ConfigCalls {
  return {
    async config(owner, address) {
      const { body } = await callCommand(remoting, address, commands[owner].get, {});
      return new Map(configLines(body?.toString('utf8') ?? ''));
    },
    async updateConfig(owner, address, key, value) {
      await callCommand(remoting, address, commands[owner].update, {}, Buffer.from(`${key}=${value}\n`));
    },
  };
}

/** Parses plain `key=value` lines. Servers write no escapes, although Java reads the text as java.util.Properties. */
export function configLines(text: string): [key: string, value: string][] {
  const lines = text.split('\n').filter((line) => line.includes('='));
  return lines.map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]);
}
