import { campaignPendingSteps } from '../../lab/actions/clients/pending-messages.ts';
import type { WorkloadPart } from '../../lab/traffic/workload/kinds.ts';
import { type Action, stepText } from './action.ts';

/** A generated test case: a cluster and a sequence of actions. Actions are triggered by events, not by the clock. */
export interface Schedule {
  /** A value of {group}: "a group under three controllers". */
  readonly group: string;
  /** The brokers' settings. */
  readonly settings: Readonly<Record<string, string>>;
  readonly controllers?: Readonly<Record<string, string>>;
  /** The target that servers run until an action upgrades them. If absent, they start on the target under test. */
  readonly from?: string;
  /** Extra traffic of transactional, timer, POP or retried messages: a value of {pending}. */
  readonly pending?: string;
  /** Absent in the schedules of earlier versions. */
  readonly workload?: {
    readonly without: readonly WorkloadPart[];
    /** There is no other traffic, and so no ending. The checks between the faults take their place. */
    readonly isAlone?: true;
  };
  /** The replicas start on stores that the old release has written. */
  readonly hasOldStores?: true;
  /** The third replica, if there is one, has `asyncLearner`. */
  readonly hasLearner?: true;
  /** For a simulation: the seed of its threads, network and workload. */
  readonly seed?: number;
  readonly actions: readonly Action[];
}

/**
 * The last steps of a schedule with traffic. The first one clears the faults. The final audit follows automatically.
 */
export const finalAssertions: readonly string[] = [
  'the cluster recovers once all faults are cleared',
  'at most one broker was master in each epoch',
  'no message is lost that the settings protect',
];

/**
 * Apache RocketMQ's slaves take up to 10 s to copy the topic, and one that is elected earlier has no route. That known
 * issue would mask all others.
 */
const settled = 'every replica has the topic of the producers';

export function scenarioOf(schedule: Schedule, title: string, must = assertionsOf(schedule)): string {
  const { group, settings, controllers = {}, from, pending, workload, hasOldStores, actions } = schedule;
  const keys = Object.entries(settings).map(([key, value]) => `      | ${key} | ${inCell(value)} |`);
  const given = keys.length === 0 ? [] : ['brokers with the settings', ...keys];
  const ofControllers = Object.entries(controllers).map(([key, value]) => `controllers with ${key}=${value}`);
  const when = actions.flatMap((action) =>
    steps('When', action.at === null ? [] : [`the scenario waits until ${action.at}`]).concat(
      steps(action.kind === 'check' ? 'Then' : 'When', [stepText(action)]),
    ),
  );
  const learner = schedule.hasLearner && group.startsWith('3') ? ['the third replica with asyncLearner=true'] : [];
  const begins = from === undefined ? [] : [`servers that initially run ${JSON.stringify(from)}`];
  const waiting = pending === undefined ? [] : [pending];
  const starts = workload?.isAlone
    ? [`${group}${hasOldStores ? ', with stores of the old release' : ''}`]
    : [`${group}, with traffic`, settled];
  const without = workload?.without.length ? ` without ${workload.without.join(', ')}` : '';
  const works = workload === undefined ? [] : [`the production workload runs${without}`];
  const all = [
    ...steps('Given', [...given, ...learner, ...ofControllers, ...begins, ...starts, ...works, ...waiting]),
    ...when,
    ...steps('Then', [...must, ...waiting.map((words) => campaignPendingSteps[words]!)]),
  ];
  const lines = all.map(({ keyword, text }, i) =>
    text.trimStart().startsWith('|') ? text : `    ${all[i - 1]?.keyword === keyword ? 'And' : keyword} ${text}`,
  );
  return ['  @as-far-as-possible', `  Scenario: ${title}`, ...lines].join('\n');
}

function assertionsOf({ workload, actions }: Schedule): readonly string[] {
  if (workload === undefined) return finalAssertions;
  const check = actions.at(-1)?.kind === 'check' ? [] : [stepText({ kind: 'check' })];
  return [...check, ...finalAssertions.slice(workload.isAlone ? -1 : 1)];
}

function steps(keyword: string, texts: readonly string[]): { keyword: string; text: string }[] {
  return texts.map((text) => ({ keyword, text }));
}

function inCell(value: string): string {
  return value.replaceAll(/[\\|]/g, String.raw`\$&`);
}
