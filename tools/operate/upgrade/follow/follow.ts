import type { Interface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { t } from '../../../base/text/language.ts';
import { oneLine } from '../../../base/text/one-line.ts';
import { SetupError } from '../../../base/errors.ts';
import type { ReadOnlyClient } from '../../../model/cluster/read-only-client.ts';
import { assertListed, ClusterReader } from '../../../model/cluster/reader.ts';
import { responds, serverNamed, type Snapshot } from '../../../model/cluster/snapshot.ts';
import { uncheckedKey } from '../../../model/cluster/unchecked.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { UpgradeTracker } from './tracker.ts';
import type { OperatorMessage } from './text/operator-message.ts';
import { equalOrUnknown } from './observe/expected-state.ts';
import type { UpgradeProgress } from './progress.ts';
import { hasContainers, ServerNames } from './observe/server-names.ts';
import type { RollbackEnd } from './back/result.ts';
import { RollbackTracker } from './back/tracker.ts';

export interface FollowOptions {
  readonly client: ReadOnlyClient;
  readonly namesrvAddrs: readonly string[];
  readonly runbook: StepsFile;
  readonly progress: UpgradeProgress;
  /** Stops `follow` between two polls. */
  readonly signal: AbortSignal;
  /** Called with a line that names the servers about to be contacted, or the names assigned to containers. */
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

/** Any other line repeats the prompt: no poll can check a manual step, and the next step may stop a broker. */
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
export async function follow(options: FollowOptions): Promise<UpgradeProgress> {
  const tracker = new UpgradeTracker(options.runbook, options.progress, options.quietMs);
  await guide(tracker, options);
  return tracker.progress;
}

/** Like `follow`, for the rollback. */
export async function followBack(options: FollowOptions): Promise<RollbackEnd> {
  const tracker = new RollbackTracker(options.runbook, options.progress, options.quietMs);
  await guide(tracker, options);
  return tracker;
}

async function guide(tracker: UpgradeTracker | RollbackTracker, options: FollowOptions): Promise<void> {
  const { client, namesrvAddrs, runbook, signal, announce, say, save, everyMs = 5000 } = options;
  const controllerAddrs =
    runbook.controllers ?? runbook.servers.filter(({ role }) => role === 'controller').map(({ address }) => address);
  // Only a refused connection shows that an unlisted broker has stopped. Containers have no fixed address to try.
  const brokers = (hasContainers(runbook) ? [] : runbook.servers).flatMap(({ address, group }) =>
    group === null ? [] : [{ address, brokerName: group }],
  );
  const reader = new ClusterReader({ client, namesrvAddrs, controllerAddrs, brokers, detail: 'progress', announce });
  const names = new ServerNames(runbook, announce);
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
      say(now.atMs, { kind: 'waits', text: oneLine(t`Not checked: ${gap.subject} (${gap.what}: ${gap.reason})`) });
    previous = now;
    for (const line of tracker.update(now).messages) say(now.atMs, line);
    save(tracker.progress);
    pause = new AbortController();
    if (!isFinished())
      await delay(everyMs, undefined, { signal: AbortSignal.any([signal, pause.signal]) }).catch(() => undefined);
  }
}

function assertSameCluster({ servers, from, to }: StepsFile, now: Snapshot): void {
  assertListed(now);
  const running = servers.filter(({ name }) => responds(serverNamed(now, name)));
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
