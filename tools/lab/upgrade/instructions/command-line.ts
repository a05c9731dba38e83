import { shellQuotedPath, switchlabCommand } from '../../../base/text/own-command.ts';
import type { PlaceholderValues } from './placeholders.ts';

/**
 * Fills the placeholders of a plan's shell command. Each value is quoted, replacing any quotes that the plan put around
 * it. `${name}` is a shell variable, not a placeholder.
 */
export function fillCommandLine(line: string, values: PlaceholderValues): string {
  const filled = line.replaceAll(/(['"]?)(?<!\$)\{([\w.]+)\}\1/g, (whole, _, name: string) => {
    const value = values[name];
    if (value === undefined) return whole;
    return value === '$ROCKETMQ_HOME' ? value : shellQuotedPath(value);
  });
  return filled.replace(/^switchlab convert /, () => switchlabCommand('convert', '…').slice(0, -1));
}
