import { maskSecrets } from '../../../base/secrets.ts';
import { ownCommand, quoted } from '../../../base/text/own-command.ts';

/**
 * Returns the command that repeats a rehearsal, with secrets masked.
 * @param argv the rehearsal's command-line arguments
 */
export function rehearsalCommand(argv: readonly string[]): string {
  return ownCommand('rehearse', argv.map((argument) => quoted(withoutSecret(argument))).join(' '));
}

function withoutSecret(argument: string): string {
  const [, option = '', setting = ''] = /^(--set=)?(.*)$/s.exec(argument)!;
  return option + maskSecrets(setting);
}
