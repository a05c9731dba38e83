// GET_BROKER_MEMBER_GROUP (901, release 5), broker -> NameServer.
//   request  ext clusterName! brokerName!
//   response body {"brokerMemberGroup":{"brokerAddrs":{id: "ip:port"},"brokerName":"b","cluster":"c"}}
// Source: GetBrokerMemberGroupRequestHeader, GetBrokerMemberGroupResponseBody, 5.3.3. Integer keys are always unquoted.
import { fieldsOf, readIntKeyedMap, parseFields, textField } from '../../bodies/fields.ts';
import { RequestCode } from '../../codes.ts';
import { writeFastjson } from '../../../base/fastjson-writer.ts';
import { defineCommand } from '../../header.ts';

export const getBrokerMemberGroup = defineCommand({
  code: RequestCode.GET_BROKER_MEMBER_GROUP,
  request: { clusterName: 'string', brokerName: 'string' },
  response: {},
});

/** The addresses of a broker group's members, by id. Empty if the NameServer does not know the group. */
export interface BrokerMemberGroup {
  readonly brokerAddrs: ReadonlyMap<number, string>;
  readonly brokerName: string;
  readonly cluster: string;
}

/** Encodes the response body. The names are echoed from the request, so they may be null. */
export function encodeBrokerMemberGroup({
  brokerAddrs,
  brokerName,
  cluster,
}: { [K in keyof BrokerMemberGroup]: BrokerMemberGroup[K] | null }): Buffer {
  return Buffer.from(writeFastjson({ brokerMemberGroup: { brokerAddrs, brokerName, cluster } }));
}

/** Throws BODY_MALFORMED. */
export function decodeBrokerMemberGroup(body: Uint8Array | null): BrokerMemberGroup {
  const group = fieldsOf(parseFields(body, 'body').brokerMemberGroup, 'brokerMemberGroup');
  return {
    brokerAddrs: readIntKeyedMap(group.brokerAddrs, 'brokerAddrs', String),
    brokerName: textField(group, 'brokerName') ?? '',
    cluster: textField(group, 'cluster') ?? '',
  };
}
