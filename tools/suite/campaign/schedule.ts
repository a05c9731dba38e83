import { campaignPendingSteps } from '../../lab/actions/clients/pending-messages.ts';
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
  readonly actions: readonly Action[];
}

/** The `Then` steps of every schedule. The first one clears the faults. The final audit follows automatically. */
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

export function scenarioOf(
  { group, settings, controllers = {}, from, pending, actions }: Schedule,
  title: string,
  must = finalAssertions,
): string {
  const keys = Object.entries(settings).map(([key, value]) => `      | ${key} | ${inCell(value)} |`);
  const given = keys.length === 0 ? [] : ['brokers with the settings', ...keys];
  const ofControllers = Object.entries(controllers).map(([key, value]) => `controllers with ${key}=${value}`);
  const when = actions.flatMap((action) => [
    ...(action.at === null ? [] : [`the scenario waits until ${action.at}`]),
    stepText(action),
  ]);
  const begins = from === undefined ? [] : [`servers that initially run ${JSON.stringify(from)}`];
  const waiting = pending === undefined ? [] : [pending];
  const lines = [
    ...steps('Given', [...given, ...ofControllers, ...begins, `${group}, with traffic`, settled, ...waiting]),
    ...steps('When', when),
    ...steps('Then', [...must, ...waiting.map((words) => campaignPendingSteps[words]!)]),
  ];
  return ['  @as-far-as-possible', `  Scenario: ${title}`, ...lines].join('\n');
}

function steps(keyword: string, texts: readonly string[]): string[] {
  return texts.map((text, index) =>
    text.trimStart().startsWith('|') ? text : `    ${index === 0 ? keyword : 'And'} ${text}`,
  );
}

function inCell(value: string): string {
  return value.replaceAll(/[\\|]/g, String.raw`\$&`);
}
