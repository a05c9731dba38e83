// `BrokerData` describes one broker group in routes and cluster information. Fields:
//   brokerAddrs {id: "ip:port"} | brokerName | cluster | enableActingMaster (release 5) | zoneName (release 5, if set)
import type { Release } from '../../base/release.ts';
import { booleanField, fieldsOf, readIntKeyedMap, textField } from './fields.ts';

export interface BrokerData {
  readonly cluster: string;
  readonly brokerName: string;
  /** Addresses by broker id. Id 0 is the master. */
  readonly brokerAddrs: ReadonlyMap<number, string>;
  readonly enableActingMaster: boolean;
  readonly zoneName: string | null;
}

/** The broker id of a master in routes and registrations. */
export const MASTER_ID = 0;

export function readBrokerData(value: unknown): BrokerData {
  const fields = fieldsOf(value, 'BrokerData');
  return {
    cluster: textField(fields, 'cluster') ?? '',
    brokerName: textField(fields, 'brokerName') ?? '',
    brokerAddrs: readIntKeyedMap(fields.brokerAddrs, 'brokerAddrs', String),
    enableActingMaster: booleanField(fields, 'enableActingMaster'),
    zoneName: textField(fields, 'zoneName'),
  };
}

/** Returns the JSON fields that `release` writes. Broker ids become unquoted keys. */
export function brokerDataFields(data: BrokerData, release: Release): object {
  const { brokerAddrs, brokerName, cluster, enableActingMaster, zoneName } = data;
  const fields = { brokerAddrs, brokerName, cluster };
  return release === 'old' ? fields : { ...fields, enableActingMaster, zoneName };
}
