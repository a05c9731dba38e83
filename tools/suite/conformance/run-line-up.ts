import { SetupError } from '../../base/errors.ts';
import type { LineUp } from '../matrix/line-up.ts';
import type { ScenarioResult } from '../report/types.ts';
import type { ConformanceRequest } from './request.ts';
import { runConformance } from './run.ts';
import type { Screen } from './output/screen.ts';
import { systemErrorText } from '../../base/system-errors.ts';

interface RunOptions
  extends Pick<ConformanceRequest, 'features' | 'tags' | 'profile' | 'seed' | 'parallel' | 'confirm'> {
  /** The name of the conformance run, nested under the parent run's. */
  readonly run: string;
  readonly stop: AbortSignal;
  readonly screen: Screen;
}

/**
 * Runs scenarios on one line-up (a combination of targets for the servers and clients), in a separate conformance run.
 * If stopped, resolves with the results so far. Throws `SetupError` if the run cannot start.
 */
export async function runLineUp(lineUp: LineUp, options: RunOptions): Promise<readonly ScenarioResult[]> {
  const { run, stop, screen, ...asked } = options;
  const { name, target, guest = null, roles, client } = lineUp;
  const request = { ...asked, target, guest, roles, client, shard: null, name: run, labDefect: null };
  await using held = new AsyncDisposableStack();
  try {
    return (await runConformance(request, { stop, screen, verbose: true, held })).scenarios;
  } catch (thrown) {
    if (thrown instanceof SetupError || systemErrorText(thrown) !== null) throw thrown;
    // Wrap the error in a `SetupError`, so that the other line-ups still run.
    throw new SetupError(`${name}: ${String(thrown)}`, { cause: thrown });
  }
}
