// Chooses the events for one long-lived cluster of the failover table, and writes them as a scenario.
import path from 'node:path';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { failoverCheckStep } from '../../../lab/actions/faults/failover-check.ts';
import { recoveryCheckStep } from '../../../lab/actions/faults/recovery-check.ts';
import { unbatchedTransactionSettings } from '../../../lab/traffic/workload/kinds.ts';
import {
  type FailoverEventName,
  type MeasuredLayout,
  layoutTopologyFile,
} from '../../../model/known-issues/failovers.ts';

export interface FailoverTableLine {
  readonly layout: MeasuredLayout;
  readonly hasTypedTopics: boolean;
}

export interface PlannedEvent {
  readonly name: FailoverEventName;
  /** The event's scenario steps, each including its Gherkin keyword. */
  readonly steps: readonly string[];
}

const siteEvent = 'site east isolated, master in east';
const intoEast = 'the master is in site "east"';
const measure = 'Then the outage is measured';
const checks = [`Then ${failoverCheckStep}`, `Then ${recoveryCheckStep}`];

const actions: Readonly<Record<FailoverEventName, readonly string[]>> = {
  'master killed': ['When the master is killed', measure],
  'master paused': ['When the master is paused', measure],
  // Clients still reach a disconnected master, and lose what it acknowledges until they refresh their routes.
  'master disconnected': [
    'Given a producer that knows only the master',
    'When the master is disconnected',
    'Then that producer stops when a stock client must have found the new master',
    measure,
  ],
  [siteEvent]: ['When site "east" is disconnected', measure],
  'planned switch': ['When an operator elects an electable slave', measure],
  'master loses power': ['When the master loses power', measure],
  'rolling restart': ['When the replicas are restarted one by one', measure],
};

/**
 * Moves the master back into the site that will be cut off. The move is recorded as a separate planned switch, so that
 * its losses are not attributed to the site's failure.
 */
const moveBack: PlannedEvent = { name: 'planned switch', steps: [`Given ${intoEast}`, measure, ...checks] };

const settings = {
  // Small files roll over within minutes, as the files of a busy cluster do between two failures.
  mappedFileSizeCommitLog: '1048576',
  mappedFileSizeConsumeQueue: '60000',
  // Allow reads from slaves, because the checks compare the slaves' queues with the master's.
  slaveReadEnable: 'true',
  // The advice for every measured release includes this setting.
  timerEnableRetryUntilSuccess: 'true',
  ...unbatchedTransactionSettings,
};

/**
 * Plans up to `count` events, each for the table cell that lacks the most events at that point. A bug that stops each
 * cluster early therefore starves no cell.
 * @param postponed events that come last, because they have already stopped a cluster without filling their cell
 */
export function planEvents(
  lacking: ReadonlyMap<FailoverEventName, number>,
  count: number,
  postponed: ReadonlySet<FailoverEventName> = new Set(),
): PlannedEvent[] {
  const turns = [...lacking].flatMap(([name, left]) =>
    Array.from({ length: left }, (_, i) => ({ name, left: left - i })),
  );
  return turns
    .sort((a, b) => Number(postponed.has(a.name)) - Number(postponed.has(b.name)) || b.left - a.left)
    .slice(0, count)
    .flatMap(({ name }, i) => {
      const event = { name, steps: actions[name].concat(checks) };
      return name === siteEvent && i > 0 ? [moveBack, event] : event;
    });
}

/**
 * Returns the text of a scenario that runs these events on one cluster.
 * @param warmUpSeconds how long the workload runs before the first event
 */
export function failoverScenario(
  { layout, hasTypedTopics }: FailoverTableLine,
  events: readonly PlannedEvent[],
  warmUpSeconds: number,
): string {
  return [
    `  Scenario: failovers of one cluster with the layout ${layout}`,
    'Given brokers with the settings',
    ...Object.entries(settings).map(([key, value]) => `  | ${key} | ${value} |`),
    `And the topology ${JSON.stringify(path.join(projectRoot, layoutTopologyFile(layout)))}`,
    `And ${intoEast}`,
    'And producers that measure outages',
    `And the production workload runs${hasTypedTopics ? '' : ' without typed-topics'}`,
    `And the scenario waits for ${warmUpSeconds} s`,
    ...events.flatMap(({ steps }) => steps),
    // This must be the only step after the events, because `deriveFailoverMeasurements` finds their steps by counting
    // back from the end.
    'Then lost messages are counted, and the settings allow their loss',
  ].join('\n    ');
}
