import { cpSync, globSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { until } from '../../../base/waiting/until.ts';
import { within } from '../../../base/waiting/within.ts';
import { ReadOnlyClient } from '../../../model/cluster/read-only-client.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import type { Machines } from '../testing/stand-ins/machines.fixture.ts';
import { follow } from './follow.ts';
import { initialProgress, progressWithDoneSteps, type UpgradeProgress } from './progress.ts';
import type { OperatorMessage } from './text/operator-message.ts';

export const deadlineMs = 30_000;

/**
 * Copies configuration files from `configs/samples` into a new folder.
 * @param pattern a glob, such as `production/{namesrv,broker-a}-*.conf`
 */
export function copySamples(pattern: string, folder: string): void {
  mkdirSync(folder);
  const samples = path.join(projectRoot, 'configs/samples');
  for (const conf of globSync(pattern, { cwd: samples }))
    cpSync(path.join(samples, conf), path.join(folder, path.basename(conf)));
}

export function withLocalAddresses(runbook: StepsFile, { addresses }: Machines): StepsFile {
  const servers = runbook.servers.map((server) => ({ ...server, address: addresses.toLocal(server.address) }));
  return { ...runbook, servers, controllers: runbook.controllers?.map((address) => addresses.toLocal(address)) };
}

export function startFollow(machines: Machines, runbook: StepsFile, progress: UpgradeProgress = initialProgress) {
  const pace = { everyMs: 200, quietMs: 1000, waitMs: deadlineMs };
  return followAt([machines.site.namesrvs[0]!.address], runbook, pace, progress);
}

interface Pace {
  readonly everyMs: number;
  readonly quietMs: number;
  /** How long the test waits for `follow` to say something, or to finish. */
  readonly waitMs: number;
  readonly log?: (line: string) => void;
}

export function followAt(
  namesrvAddrs: readonly string[],
  runbook: StepsFile,
  { everyMs, quietMs, waitMs, log }: Pace,
  progress: UpgradeProgress = initialProgress,
) {
  const lines: string[] = [];
  const ending = new AbortController();
  const client = new ReadOnlyClient({
    account: null,
    tls: null,
    answerMs: Math.max(1000, 5 * everyMs),
    perSecond: 500,
  });
  const options = {
    client,
    namesrvAddrs,
    runbook,
    signal: ending.signal,
    announce: () => undefined,
    say(_: number, { text }: OperatorMessage) {
      lines.push(text);
      log?.(text);
    },
    save: () => undefined,
    everyMs,
    quietMs,
  };
  /** Runs `follow` again with `--done` whenever it asks for that. */
  const followFrom = async (start: UpgradeProgress): Promise<UpgradeProgress> => {
    const reached = (await follow({ ...options, progress: start })).progress;
    const asked = reached.unconfirmed?.at(-1)?.number;
    return asked === undefined || ending.signal.aborted
      ? reached
      : await followFrom(progressWithDoneSteps(reached, asked));
  };
  const over = followFrom(progress);
  const says = async (wanted: RegExp) =>
    await until(
      `it says ${wanted}`,
      () => lines.join('\n'),
      (text) => wanted.test(text),
      { deadlineMs: waitMs },
    );
  const end = async () => {
    ending.abort();
    const reached = await over;
    await client[Symbol.asyncDispose]();
    return reached;
  };
  return { lines, says, over, end, finished: () => within(over, waitMs) };
}
