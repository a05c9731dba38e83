import type { Cluster } from '../../../api/index.ts';
import { until } from '../../../base/waiting/until.ts';
import { ReadOnlyClient } from '../../../model/cluster/read-only-client.ts';
import { examineLiveCluster } from './examine.ts';

const deadlineMs = 60_000;

export type ExaminedCluster = Pick<Cluster, 'account' | 'namesrvAddr'>;

/**
 * The live doctor's findings as text, with a short delay before the second poll.
 * @param answerMs the response timeout
 */
export async function findings({ account, namesrvAddr }: ExaminedCluster, answerMs = 1_000): Promise<string[]> {
  await using client = new ReadOnlyClient({ account, tls: null, answerMs, perSecond: 500 });
  const namesrvAddrs = namesrvAddr.split(';');
  const examined = await examineLiveCluster({
    client,
    namesrvAddrs,
    pauseMs: 300,
    say: () => undefined,
    to: null,
    save: null,
  });
  return examined.findings.map(({ rule, caseName, file, text }) => `${rule.id}/${caseName} ${file}: ${text}`);
}

export async function untilFirstFindingIs(asked: ExaminedCluster, expected: RegExp, usual?: RegExp): Promise<void> {
  const isFirst = (found: readonly string[]) => expected.test(found.find((text) => !usual?.test(text)) ?? '');
  await until(`${expected} comes first`, () => findings(asked), isFirst, { deadlineMs });
}

export async function untilNoFindings(asked: ExaminedCluster, usual?: RegExp): Promise<void> {
  const isUsual = (found: readonly string[]) => found.every((text) => usual?.test(text));
  await until('nothing is found', () => findings(asked), isUsual, { deadlineMs });
}
