import { normalizedPath } from '../../../model/deployment/place-on-machine.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { announcedAddress } from '../../../model/deployment/ports.ts';

export interface CopiedBrokerAddress {
  /** The first broker with the same address. */
  readonly first: ConfFile;
  readonly address: string;
}

const known = new WeakMap<Deployment, ReadonlyMap<ConfFile, CopiedBrokerAddress>>();

/**
 * Finds the brokers that have the same address, port and store as an earlier broker. Such a clash on one host would
 * have been noticed at the first start, so the files must have been copied between hosts. The rules then need not
 * report each port and folder separately.
 */
export function findCopiedAddresses(deployment: Deployment): ReadonlyMap<ConfFile, CopiedBrokerAddress> {
  const found = known.get(deployment) ?? find(deployment);
  known.set(deployment, found);
  return found;
}

function find({ brokers }: Deployment): ReadonlyMap<ConfFile, CopiedBrokerAddress> {
  const firsts = new Map<string, ConfFile>();
  const copies = new Map<ConfFile, CopiedBrokerAddress>();
  for (const broker of brokers) {
    const address = broker.facts.host === null ? announcedAddress(broker) : null;
    if (address === null) continue;
    const place = `${address} ${normalizedPath(broker.text('storePathRootDir'))}`;
    const first = firsts.get(place);
    if (first === undefined) firsts.set(place, broker);
    else copies.set(broker, { first, address });
  }
  return copies;
}

export function sharesCopiedAddress(a: ConfFile, b: ConfFile, deployment: Deployment): boolean {
  const copies = findCopiedAddresses(deployment);
  const [first, second] = [a, b].map((broker) => copies.get(broker)?.first ?? broker);
  return a !== b && first === second;
}
