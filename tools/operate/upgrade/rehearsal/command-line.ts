import { maskSecrets } from '../../../base/secrets.ts';
import { switchlabCommand, shellQuoted } from '../../../base/text/own-command.ts';

export function rehearsalCommand(argv: readonly string[]): string {
  return switchlabCommand('rehearse', argv.map((argument) => shellQuoted(withoutSecret(argument))).join(' '));
}

function withoutSecret(argument: string): string {
  const [, option = '', setting = ''] = /^(--set=)?(.*)$/s.exec(argument)!;
  return option + maskSecrets(setting);
}
