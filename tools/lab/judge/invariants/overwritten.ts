import type { SendAttempt, Delivery } from '../history/ledger.ts';

type Place = Pick<SendAttempt, 'brokerName' | 'queueId' | 'queueOffset'>;

const placeOf = ({ brokerName, queueId, queueOffset }: Place) => `${brokerName} ${queueId} ${queueOffset}`;

/**
 * Keys of acknowledged messages whose queue offset has since returned another message. Waiting for these is pointless.
 */
export function overwrittenKeys(attempts: readonly SendAttempt[], deliveries: readonly Delivery[]): Set<string> {
  const latest = new Map(deliveries.map((delivery) => [placeOf(delivery), delivery]));
  const acknowledged = new Map(
    attempts.filter(({ outcome }) => outcome === 'SEND_OK').map((attempt) => [attempt.key, attempt]),
  );
  const isOverwritten = (attempt: SendAttempt) => {
    const found = latest.get(placeOf(attempt));
    return found !== undefined && found.key !== attempt.key && found.readMs > attempt.answeredMs;
  };
  return new Set([...acknowledged.values()].filter(isOverwritten).map(({ key }) => key));
}
