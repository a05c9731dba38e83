import { gte, lt } from 'semver';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { hasEmbeddedController } from '../../../model/deployment/deployment.ts';
import { diagnosticAt, type Diagnostic } from '../rule.ts';
import { settingText } from '../../../model/deployment/shown.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import { defaultStoreOf, mayBeDefaultStore } from '../../../model/deployment/home-folder.ts';
import { markAdviceFromSource } from '../../../model/known-issues/advice-basis.ts';

/** The first release that spells `mapedFileSize…` as `mappedFileSize…`. */
const sizeKeysRenamedRelease = '4.5.2';
const sizes = [
  ['mapedFileSizeCommitLog', 'mappedFileSizeCommitLog'],
  ['mapedFileSizeConsumeQueue', 'mappedFileSizeConsumeQueue'],
] as const;

/**
 * A diagnostic about data that the new release would not find. `key` is the setting that tells the new release where it
 * is.
 */
type MovedData = Diagnostic & { readonly key: string };

/** The keys that a file must set before an upgrade from `from`, so that its server finds its data afterwards. */
export function dataKeysToSetBeforeUpgrade(file: ConfFile, from: string): string[] {
  // Upgrade plans that start from a release before 5.1.1 discard the epochs and the controllers' data, so those need no
  // keys.
  const ofController = lt(from, '5.1.1') ? [] : movedControllerDataDiagnostics(file, from);
  const ofBroker = movedDataDiagnostics(file, from).filter((diagnostic) => diagnostic.case !== 'epochs-left');
  return [...ofBroker, ...ofController].map(({ key }) => key);
}

/** Reports data that the new release expects at another path, or with another file size, than the old one used. */
export function movedDataDiagnostics(file: ConfFile, from: string): MovedData[] {
  const crosses = (release: string) => lt(from, release) && gte(file.version, release);
  const isUnset = (key: string) => (file.given(key)?.value.trim() ?? '') === '';
  const folder =
    file.role === 'broker' && !isUnset('storePathRootDir') ? file.text('storePathRootDir') : defaultStoreOf(file);
  const found: MovedData[] = [];
  const add = (name: string, unsetKey: string, text: string) =>
    found.push(orPossiblyUnset(diagnosticAt(name, file, 'storePathRootDir', text), file, unsetKey));
  // If a running broker reports possibly default paths, these paths are known to be outside its store root, even if the
  // root looks like the default store.
  const isElsewhere = !mayBeDefaultStore(file, folder) || (file.facts.possibleDefaults?.size ?? 0) > 0;
  const isMoved = file.role === 'broker' && isElsewhere && !file.flag('enableDLegerCommitLog');
  // No risk if the given store already contains its commit log.
  const hasLog = file.facts.store?.sizes.mappedFileSizeCommitLog !== undefined;
  if (isMoved && crosses('4.9.4') && isUnset('storePathCommitLog') && !hasLog)
    add(
      'queues-deleted',
      'storePathCommitLog',
      `storePathRootDir = ${folder} without storePathCommitLog: ${from} keeps the commit log in ~/store/commitlog, but ${file.version} looks for it in ${folder}/commitlog`,
    );
  // Releases before 5.0.0 have no epochs.
  if (
    isMoved &&
    crosses('5.1.1') &&
    gte(from, '5.0.0') &&
    file.flag('enableControllerMode') &&
    isUnset('storePathEpochFile')
  )
    add(
      'epochs-left',
      'storePathEpochFile',
      `storePathEpochFile is not set: ${from} keeps the file in ~/store, but ${file.version} looks for it in ${folder}`,
    );
  for (const [former, now] of file.role === 'broker' && crosses(sizeKeysRenamedRelease) ? sizes : []) {
    const line = file.facts.pairs.findLast(({ key }) => key === former);
    if (line === undefined || Number(line.value) === file.number(now)) continue;
    const diagnostic = diagnosticAt(
      'size-left',
      file,
      former,
      `${settingText(former, line.value)} takes effect in ${from}, but not in ${file.version}`,
    );
    found.push({
      ...diagnostic,
      key: now,
      remedy: markAdviceFromSource(
        `Check that the store's files have this size, and set ${settingText(now, line.value)} instead.`,
      ),
    });
  }
  return found;
}

/** Reports a controller that relies on the default folder, which was renamed in 5.2.0. */
export function movedControllerDataDiagnostics(file: ConfFile, from: string): MovedData[] {
  const key = 'controllerStorePath';
  const isOver = lt(from, '5.2.0') && gte(from, '5.0.0') && gte(file.version, '5.2.0');
  const isController = file.role === 'controller' || hasEmbeddedController(file);
  if (!isOver || !isController || (file.given(key)?.value.trim() ?? '') !== '') return [];
  const text = `${key} is not set: ${from} keeps the data in ~/DledgerController, but ${file.version} looks for it in ~/DLedgerController`;
  return [orPossiblyUnset(diagnosticAt('controller-left', file, key, text), file, key)];
}

/**
 * Adds `key` to the diagnostic. If the settings come from a running server, which does not show whether its file sets
 * `key`, the diagnostic is also reworded to ask the user to check the file.
 */
function orPossiblyUnset(diagnostic: Diagnostic, file: ConfFile, key: string): MovedData {
  const value = file.facts.possibleDefaults?.get(key);
  if (value === undefined) return { ...diagnostic, key };
  const line = settingText(key, value);
  return {
    ...diagnostic,
    key,
    text: toPrintableLine(
      `${line} may be the default of ${file.facts.from}, and ${file.version} has a different default`,
    ),
    remedy: `Check that this server's configuration file sets ${key} to the path shown, and add the line before the upgrade if it does not. To check the file, pass it together with --live.`,
  };
}
