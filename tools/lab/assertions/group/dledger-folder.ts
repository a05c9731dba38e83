import path from 'node:path';
import { isSettingTrue, type Settings } from '../../../base/input/settings-file.ts';

/** The folder with the data files of a broker in DLedger mode, or undefined in any other mode. */
export function dledgerFolderOf(settings: Settings, storeFolder: string): string | undefined {
  if (!isSettingTrue(settings.enableDLegerCommitLog)) return undefined;
  const { storePathDLedgerCommitLog = '', dLegerSelfId } = settings;
  return String(storePathDLedgerCommitLog) || path.join(storeFolder, `dledger-${dLegerSelfId}`, 'data');
}
