// EXCHANGE_BROKER_HA_INFO (906, release 5): a slave requests its master's HA address, or a master pushes it.
//   request  ext none, or masterAddress, masterFlushOffset, masterHaAddress
//   response ext the same three fields, if the request had none
// Source: ExchangeHAInfoRequestHeader, ExchangeHAInfoResponseHeader, 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

const fields = { masterAddress: 'string', masterFlushOffset: 'long', masterHaAddress: 'string' } as const;

export const exchangeBrokerHaInfo = defineCommand({
  code: RequestCode.EXCHANGE_BROKER_HA_INFO,
  request: fields,
  response: fields,
});
