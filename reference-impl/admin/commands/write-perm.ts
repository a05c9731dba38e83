import type { AdminContext, AdminCommand } from '../command.ts';
import { requiredOptionValue } from '../command.ts';
import { requiredOption } from '../options.ts';

const options = () => [requiredOption('b', 'brokerName', 'broker name')];

/** Removes a broker's write permission (request 205) on every NameServer. */
export const wipeWritePerm: AdminCommand = {
  name: 'wipeWritePerm',
  description: 'Wipe write perm of broker in all name server you defined in the -n param.',
  javaClass: 'WipeWritePermSubCommand',
  releases: ['old', 'new'],
  options,
  run: (context) => everyNamesrv(context, 'wipe', (address, name) => context.operator.wipeWritePerm(address, name)),
};

/** Restores a broker's write permission (request 327) on every NameServer. */
export const addWritePerm: AdminCommand = {
  name: 'addWritePerm',
  description: 'Add write perm of broker in all name server you defined in the -n param.',
  javaClass: 'AddWritePermSubCommand',
  releases: ['old', 'new'],
  options,
  run: (context) => everyNamesrv(context, 'add', (address, name) => context.operator.addWritePerm(address, name)),
};

async function everyNamesrv(
  context: AdminContext,
  verb: 'wipe' | 'add',
  change: (address: string, brokerName: string) => Promise<number>,
): Promise<void> {
  const brokerName = requiredOptionValue(context, 'b');
  for (const address of context.namesrvAddrs) {
    const text = `${verb} write perm of broker[${brokerName}] in name server[${address}]`;
    try {
      context.print(`${text} OK, ${await change(address, brokerName)}\n`);
    } catch (thrown) {
      context.print(`${text} Failed\n`);
      context.warn(thrown);
    }
  }
}
