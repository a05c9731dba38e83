// Describes how the logs of replicas differ. Each description is the clause that follows "Expected that …, but".
import type { BrokerEpochs } from '../../../../reference-impl/client/broker-calls.ts';
import { listText } from '../../../base/text/list.ts';

interface Named {
  readonly name: string;
}
type Epochs = readonly { readonly epoch: number; readonly startOffset: number }[];
type History = Pick<BrokerEpochs, 'maxOffset'> & { readonly server: Named; readonly epochList: Epochs };

export function epochsText(epochs: Epochs): string {
  return epochs.map(({ epoch, startOffset }) => `epoch ${epoch} from ${startOffset}`).join(', ') || 'no epoch';
}

/**
 * Describes the replicas' epoch lists from the first entry in which they differ, and their log ends if those differ.
 */
export function describeEpochDifferences(histories: readonly History[]): string {
  const ends = histories.map(({ maxOffset }) => maxOffset);
  const endsText = describeLogEnds(histories.map(({ server }) => server))(ends);
  const lengthMax = Math.max(...histories.map(({ epochList }) => epochList.length));
  const differs = (at: number) =>
    new Set(histories.map(({ epochList }) => epochsText(epochList.slice(at, at + 1)))).size > 1;
  const from = Array.from({ length: lengthMax }, (_, at) => at).find(differs);
  if (from === undefined) return `with equal epochs ${endsText}`;
  const lists = histories.map(({ server, epochList }) => `${server.name} had ${epochsText(epochList.slice(from))}`);
  const epochs = `the epoch lists differed from entry ${from + 1} on (${lists.join('; ')})`;
  return new Set(ends).size === 1 ? epochs : `${epochs}, and ${endsText}`;
}

export function describeLogEnds(servers: readonly Named[]): (ends: readonly number[]) => string {
  return (ends) => `the logs ended at ${servers.map(({ name }, i) => `${ends[i]} on ${name}`).join(', ')}`;
}

/**
 * Returns a function that describes how the first replica's messages differ from those of the first replica that
 * disagrees with it. Each message is given as `queue/offset key`.
 */
export function describeMessageDifferences(
  servers: readonly Named[],
): (logs: readonly (readonly string[])[]) => string {
  return (logs) => {
    const other = logs.findIndex((log) => log.join() !== logs[0]!.join());
    const only = (replica: number, beside: number) => {
      const shared = new Set(logs[beside]);
      const unshared = logs[replica]!.filter((place) => !shared.has(place));
      return unshared.length === 0 ? [] : [`only ${servers[replica]!.name} returned ${listText(unshared)}`];
    };
    return [...only(0, other), ...only(other, 0)].join(', and ');
  };
}
