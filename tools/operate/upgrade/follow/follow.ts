import type { Interface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { t } from '../../../base/text/language.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import { SetupError } from '../../../base/errors.ts';
import type { ReadOnlyClient } from '../../../model/cluster/read-only-client.ts';
import { assertBrokerListAvailable, ClusterReader } from '../../../model/cluster/reader.ts';
import { isResponding, serverNamed, type Snapshot } from '../../../model/cluster/snapshot.ts';
import { uncheckedKey } from '../../../model/cluster/unchecked.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { UpgradeTracker } from './tracker.ts';
import type { OperatorMessage } from './text/operator-message.ts';
import { addedNamesrvAddrs } from './observe/changing-namesrvs.ts';
import { equalOrUnknown } from './observe/expected-state.ts';
import type { UpgradeProgress } from './progress.ts';
import { hasContainers, ServerNameMatcher } from './observe/server-names.ts';
import type { RollbackFinalState, UpgradeFinalState } from './verdict.ts';
import { RollbackTracker } from './back/tracker.ts';

export interface FollowOptions {
  readonly client: ReadOnlyClient;
  readonly namesrvAddrs: readonly string[];
  readonly runbook: StepsFile;
  readonly progress: UpgradeProgress;
  /** Stops `follow` between two polls. */
  readonly signal: AbortSignal;
  /**
   * Receives informational lines, which name the servers that are about to be contacted, or the names assigned to
   * containers.
   */
  readonly announce: (line: string) => void;
  readonly say: (atMs: number, line: OperatorMessage) => void;
  readonly save: (progress: UpgradeProgress) => void;
  /**
   * Emits `line` when the operator answers, and `close` at the end of input. Without it, steps cannot be
   * confirmed.
   */
  readonly keyboard?: Pick<Interface, 'on'> | undefined;
  /** The pause between two polls. Default: 5000, because some requests are expensive for brokers. */
  readonly everyMs?: number;
  /** How long a commit log must stay unchanged before writes count as stopped. Default: one minute. */
  readonly quietMs?: number;
}

/**
 * Maps each accepted answer to whether it confirms the step. Any other input repeats the prompt, because no poll can
 * verify a manual step and the next step may stop a broker.
 */
const answers: ReadonlyMap<string, boolean> = new Map([
  ['', true],
  ['y', true],
  ['yes', true],
  ['n', false],
  ['no', false],
]);

/**
 * Polls a cluster until its upgrade is done, and tells the operator what to do next. Throws `SetupError` if the runbook
 * is for another cluster.
 */
export async function follow(options: FollowOptions): Promise<UpgradeFinalState> {
  const tracker = new UpgradeTracker(options.runbook, options.progress, options.quietMs);
  await guide(tracker, options);
  return tracker;
}

/**
 * Polls a cluster until its rollback is done, and tells the operator what to do next, as `follow` does for the upgrade.
 */
export async function followBack(options: FollowOptions): Promise<RollbackFinalState> {
  const tracker = new RollbackTracker(options.runbook, options.progress, options.quietMs);
  await guide(tracker, options);
  return tracker;
}

async function guide(tracker: UpgradeTracker | RollbackTracker, options: FollowOptions): Promise<void> {
  const { client, namesrvAddrs, runbook, signal, announce, say, save, everyMs = 5000 } = options;
  const controllerAddrs =
    runbook.controllers ?? runbook.servers.filter(({ role }) => role === 'controller').map(({ address }) => address);
  // Pass the runbook's brokers to the reader, because only a refused connection shows that a broker which no NameServer
  // lists has stopped. Containers are left out, since they have no fixed address to connect to.
  const brokers = (hasContainers(runbook) ? [] : runbook.servers).flatMap(({ address, group }) =>
    group === null ? [] : [{ address, brokerName: group }],
  );
  const reader = new ClusterReader({
    client,
    namesrvAddrs: [...namesrvAddrs, ...addedNamesrvAddrs(runbook)],
    controllerAddrs,
    brokers,
    detail: 'progress',
    announce,
  });
  const names = new ServerNameMatcher(runbook, announce);
  let pause = new AbortController();
  tracker.isInteractive = options.keyboard !== undefined;
  options.keyboard?.on('line', (line: string) => {
    const { prompt } = tracker;
    const isDone = answers.get(line.trim().toLowerCase());
    const isSkipped = line.trim() === 'skip' && tracker instanceof RollbackTracker && tracker.skip();
    if (isSkipped || (isDone !== undefined && tracker.answer(isDone))) pause.abort();
    else if (prompt !== null)
      say(Date.now(), { kind: 'waits', text: t`Nothing was confirmed. ${prompt} To leave, press Ctrl-C.` });
  });
  options.keyboard?.on('close', () => (tracker.isInteractive = false));
  let previous: Snapshot | null = null;
  const isFinished = () => tracker.isOver || tracker.isLeftToOperator;
  while (!isFinished() && !signal.aborted) {
    const now = await names.apply(await reader.poll(), tracker.done);
    if (previous === null) assertSameCluster(runbook, now);
    const reported = new Set(previous?.unchecked.map(uncheckedKey));
    for (const gap of now.unchecked.filter((unchecked) => !reported.has(uncheckedKey(unchecked))))
      say(now.atMs, {
        kind: 'waits',
        text: toPrintableLine(t`Not checked: ${gap.subject} (${gap.what}: ${gap.reason})`),
      });
    previous = now;
    for (const line of tracker.update(now).messages) say(now.atMs, line);
    save(tracker.progress);
    pause = new AbortController();
    if (!isFinished())
      await delay(everyMs, undefined, { signal: AbortSignal.any([signal, pause.signal]) }).catch(() => undefined);
  }
}

function assertSameCluster({ servers, from, to }: StepsFile, now: Snapshot): void {
  assertBrokerListAvailable(now);
  const running = servers.filter(({ name }) => isResponding(serverNamed(now, name)));
  if (running.length === 0) {
    const wanted = servers.map(({ address }) => address).join(', ');
    throw new SetupError(`This runbook is for another cluster: none of its servers responds here (${wanted}).`);
  }
  const other = running.find(({ name }) => {
    const { release } = serverNamed(now, name)!;
    return !equalOrUnknown(from, release) && !equalOrUnknown(to, release);
  });
  if (other === undefined) return;
  const { release } = serverNamed(now, other.name)!;
  throw new SetupError(
    `This runbook upgrades from ${from} to ${to}, but ${other.name} runs ${release}. Rehearse again with --from ${release}.`,
  );
}
