import { splitAddresses } from '../../base/address.ts';
import { type AdminCommand, requiredOptionValue } from '../command.ts';
import { configText } from '../config-text.ts';
import { requiredOption } from '../options.ts';

/** Prints the configuration (request 1010) of every controller given by -a. */
export const getControllerConfig: AdminCommand = {
  name: 'getControllerConfig',
  description: 'Get controller config.',
  javaClass: 'GetControllerConfigSubCommand',
  releases: ['new'],
  options: () => [
    requiredOption('a', 'controllerAddress', 'Controller address list, eg: 192.168.0.1:9878;192.168.0.2:9878'),
  ],
  async run(context) {
    for (const address of splitAddresses(requiredOptionValue(context, 'a'))) {
      context.print(configText(address, await context.operator.config('controller', address)));
    }
  },
};
