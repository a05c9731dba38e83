import type { ConformanceRequest } from '../request.ts';
import type { DescribedScenario } from '../selection/describe.ts';

export interface JournalRunPart {
  readonly request: ConformanceRequest;
  /** Changes when a target is rebuilt or edited. */
  readonly targetHash: string;
  readonly startedMs: number;
  /** The identity of each scenario that the run, or its shard, must finish. */
  readonly selected: readonly string[];
  /** The hash of each scenario, by `scenarioLocationKey`. */
  readonly hashes: Readonly<Record<string, string>>;
}

export type ResumedScenario = Pick<DescribedScenario, 'id' | 'uri' | 'line' | 'name' | 'steps' | 'hash'>;
