import { DLedgerFraming } from '../../../reference-impl/store/dledger/dledger-framing.ts';
import { entryMagic } from '../../../reference-impl/dledger/entry-format.ts';
import { entryHeaderBytes } from '../../../reference-impl/raft/entry.ts';

/** DLedger framing that also accepts the empty entry with which a leader starts its term. */
export class EntryFraming extends DLedgerFraming {
  override frameSizeAt(view: DataView, at: number, available: number): number {
    const isEmpty =
      available >= entryHeaderBytes &&
      view.getInt32(at) === entryMagic &&
      view.getInt32(at + 4) === entryHeaderBytes &&
      view.getInt32(at + 44) === 0;
    return isEmpty ? entryHeaderBytes : super.frameSizeAt(view, at, available);
  }
}
