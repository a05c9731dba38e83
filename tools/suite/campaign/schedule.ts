import { faultTolerantPendingSteps } from '../../lab/actions/clients/pending-messages.ts';
import type { WorkloadPart } from '../../lab/traffic/workload/kinds.ts';
import { type Action, stepText } from './action.ts';

/** A generated test case: a cluster and a sequence of actions. Actions are triggered by events, not by the clock. */
export interface Schedule {
  /** The cluster, as the `{group}` parameter of a step, such as "a group under three controllers". */
  readonly group: string;
  /** The brokers' settings. */
  readonly settings: Readonly<Record<string, string>>;
  readonly controllers?: Readonly<Record<string, string>>;
  /** The target that servers run until an action upgrades them. If absent, they start on the target under test. */
  readonly from?: string;
  /** Extra traffic of transactional, timer, POP or retried messages, as the `{pending}` parameter of a step. */
  readonly pending?: string;
  /** The production workload to run, and the parts to leave out of it. */
  readonly workload?: {
    readonly without: readonly WorkloadPart[];
    /**
     * True if the workload is the only traffic. The scenario then has no final restarts, and relies on the checks
     * between the faults instead.
     */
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
 * A step that waits for the topic to reach every replica. Apache RocketMQ's slaves take up to 10 s to copy a topic, and
 * a slave that is elected before then has no route for it. That known issue would mask all others.
 */
const topicCopiedStep = 'every replica has the topic of the producers';

export function scheduleAsScenario(schedule: Schedule, title: string, must = assertionsOf(schedule)): string {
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
    : [`${group}, with traffic`, topicCopiedStep];
  const without = workload?.without.length ? ` without ${workload.without.join(', ')}` : '';
  const works = workload === undefined ? [] : [`the production workload runs${without}`];
  const all = [
    ...steps('Given', [...given, ...learner, ...ofControllers, ...begins, ...starts, ...works, ...waiting]),
    ...when,
    ...steps('Then', [...must, ...waiting.map((words) => faultTolerantPendingSteps[words]!)]),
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
