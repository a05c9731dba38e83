import type { AdminCommand } from '../command.ts';
import { configText } from '../config-text.ts';

/** Prints the configuration (request 319) of every NameServer. */
export const getNamesrvConfig: AdminCommand = {
  name: 'getNamesrvConfig',
  description: 'Get configs of name server.',
  javaClass: 'GetNamesrvConfigCommand',
  releases: ['old', 'new'],
  options: () => [],
  async run({ operator, namesrvAddrs, print }) {
    for (const address of namesrvAddrs) print(configText(address, await operator.config('namesrv', address)));
  },
};
