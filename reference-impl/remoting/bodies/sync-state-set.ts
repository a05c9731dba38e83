// The `SyncStateSet` body of request codes 1001 (both directions), 1003, 1004 and 1008:
//   {"syncStateSet":[<broker id>],"syncStateSetEpoch":<int>}
// Ids are in ascending order, as small numbers are in a Java HashSet. Source:
// org.apache.rocketmq.remoting.protocol.body.SyncStateSet in 5.3.3.
import { SwitchlabError } from '../../base/errors.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { numberField, parseFields } from './fields.ts';

export interface SyncStateSet {
  readonly syncStateSet: readonly number[];
  readonly syncStateSetEpoch: number;
}

export function encodeSyncStateSet({ syncStateSet, syncStateSetEpoch }: SyncStateSet): Buffer {
  const ascending = [...syncStateSet].sort((a, b) => a - b);
  return Buffer.from(writeFastjson({ syncStateSet: ascending, syncStateSetEpoch }));
}

/** Decodes the body and removes duplicate ids. Throws BODY_MALFORMED. */
export function decodeSyncStateSet(body: Uint8Array | null): SyncStateSet {
  const fields = parseFields(body, 'SyncStateSet');
  const ids = fields.syncStateSet;
  if (!Array.isArray(ids) || !ids.every((id) => Number.isSafeInteger(id))) {
    throw new SwitchlabError('BODY_MALFORMED', 'syncStateSet is not a list of broker ids.');
  }
  return {
    syncStateSet: [...new Set(ids as number[])],
    syncStateSetEpoch: numberField(fields, 'syncStateSetEpoch', 0),
  };
}
