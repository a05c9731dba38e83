import type { Random } from '../../../reference-impl/base/random.ts';
import type { FaultName } from '../../lab/faults/faults.ts';
import { type Action, allFaultedServersSubject, faultOperation } from './action.ts';

/** A placeholder in a template for any fault after which other servers take over. */
interface Loss {
  readonly kind: 'loss';
  readonly who: readonly string[];
  readonly at: string | null;
}

/**
 * A sequence of related faults. Losing data requires such sequences, and independent random choices would hardly ever
 * produce them.
 */
export interface FaultTemplate {
  readonly replicas: number;
  readonly actions: readonly (Action | Loss)[];
}

const loss = (who: readonly string[], at: string | null = null): Loss => ({ kind: 'loss', who, at });
const recovery = (who: string, at: string | null = null): Action => ({ kind: 'recovery', who, at });
const afterTraffic = '200 more messages are acknowledged';
const electing = 'an election begins';
const elected = 'another replica is elected';

export const faultTemplates: readonly FaultTemplate[] = [
  // The replica that lacks messages returns before the one that has them.
  {
    replicas: 2,
    actions: [
      loss(['a slave']),
      loss(['the master'], afterTraffic),
      recovery('the slave', electing),
      recovery(allFaultedServersSubject, elected),
    ],
  },
  {
    replicas: 2,
    actions: [
      loss(['the master']),
      loss(['the new master'], afterTraffic),
      recovery('the master before it', electing),
      recovery(allFaultedServersSubject, elected),
    ],
  },
  // The second election depends on what the controllers have persisted.
  {
    replicas: 2,
    actions: [
      loss(['the master']),
      { kind: 'restart', who: 'every controller', at: elected },
      loss(['the new master'], afterTraffic),
      recovery(allFaultedServersSubject, electing),
    ],
  },
  // Simulates the failure of one machine that hosts both the master and the leading controller. The master may return
  // before it can be replaced.
  { replicas: 2, actions: [loss(['the master', 'the leading controller']), recovery(allFaultedServersSubject)] },
  // Two replicas are cut off from the controllers and continue without the third replica, which the controllers still
  // reach.
  {
    replicas: 3,
    actions: [
      { ...faultOperation(['a slave'], 'no-controllers'), at: null },
      { ...faultOperation(['the master'], 'no-controllers'), at: null },
      recovery(allFaultedServersSubject, elected),
    ],
  },
];

/**
 * Turns a template into actions, by choosing a concrete fault for each `Loss` placeholder. One action in four skips its
 * trigger, to cover actions that come too early.
 */
export function instantiateTemplate(
  { actions }: FaultTemplate,
  pickLoss: (who: readonly string[]) => FaultName,
  random: Random,
): Action[] {
  return actions.map((action) => {
    const operation = action.kind === 'loss' ? faultOperation(action.who, pickLoss(action.who)) : action;
    return Object.assign({}, operation, { at: random.int(4) === 0 ? null : action.at });
  });
}
