import { shellQuoted, switchlabCommand } from './own-command.ts';
import type { NextStep } from './result.ts';

/** The next step when files and logs give no answer. */
export function clusterOffer(folder: string, release: string | null): NextStep {
  return [
    'See what failures do to a local copy of your cluster:',
    switchlabCommand('conformance', `--cluster ${shellQuoted(folder)} --target ${release ?? 'YOUR_RELEASE'}`),
  ];
}
