import { shellQuoted, switchlabCommand } from './own-command.ts';
import type { NextStep } from './result.ts';

/**
 * Suggests a test of a local copy of the user's cluster. This is the next step when the user's files and logs give no
 * answer.
 */
export function clusterTestSuggestion(folder: string, release: string | null): NextStep {
  return [
    'See what failures do to a local copy of your cluster:',
    switchlabCommand('conformance', `--cluster ${shellQuoted(folder)} --target ${release ?? 'YOUR_RELEASE'}`),
  ];
}
