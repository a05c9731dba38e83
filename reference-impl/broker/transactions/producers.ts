import type { Connection } from '../../remoting/types.ts';
import type { ProducerRegistry } from '../clients/producer-registry.ts';

export function roundRobinProducers(producers: ProducerRegistry): (group: string) => Connection | null {
  let turn = 0;
  return (group) => {
    const open = (producers.get(group) ?? []).filter(({ connection }) => !connection.closed);
    return open.length === 0 ? null : open[turn++ % open.length]!.connection;
  };
}
