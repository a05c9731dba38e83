// QUERY_CORRECTION_OFFSET (308), tools -> broker: returns the slowest consumer group's offset for each queue.
//   request  ext topic!, compareGroup!, filterGroups? (joined by commas)
//   response body {"correctionOffsets":{<queueId>:<offset>}}
// Source: QueryCorrectionOffsetHeader, 4.9.7 and 5.3.3.
import { RequestCode } from '../../codes.ts';
import { defineCommand } from '../../header.ts';

export const queryCorrectionOffset = defineCommand({
  code: RequestCode.QUERY_CORRECTION_OFFSET,
  request: { topic: 'string', compareGroup: 'string', filterGroups: 'string' },
  response: {},
});
