import { lossOf } from '../report/loss.ts';
import type { ScenarioResult } from '../report/types.ts';
import type { GateCondition } from '../report/verdicts.ts';
import { isDecided } from './standing.ts';

/**
 * Returns the effect of one result on its run: it `fails` the run, leaves the outcome `open`, or `passes`. The result
 * must already have been compared with the baseline.
 */
export function gateEffect(result: ScenarioResult, failOn: readonly GateCondition[] = []): 'fails' | 'open' | 'passes' {
  const onNew = failOn.includes('new');
  const onLoss = failOn.includes('loss');
  const { verdict, published } = result;
  const change = published?.change ?? 'not-compared';
  const loss = lossOf(result).answer;
  if ((onLoss && loss === 'yes') || (onNew && change === 'new-failure')) return 'fails';
  if (verdict === 'fail' && !(onNew && change === 'unchanged')) return 'fails';
  const wasDecided = isDecided({ verdict: published?.verdict ?? 'unsupported' });
  const isOpen =
    verdict === 'inconclusive' ||
    (verdict === 'unsupported' && failOn.length > 0 && wasDecided) ||
    (onLoss && loss === 'unknown') ||
    (onNew && verdict === 'deviates' && change === 'not-compared');
  return isOpen ? 'open' : 'passes';
}
