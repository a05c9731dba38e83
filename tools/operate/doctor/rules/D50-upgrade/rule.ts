import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { generatingReleaseOf } from '../../analysis/generated-file.ts';
import { changedDefaults, cpuDependentKeys } from './defaults.ts';
import { movedControllerDataDiagnostics, movedDataDiagnostics } from '../../analysis/moved-data.ts';

function otherDefaults(file: ConfFile, from: string): Diagnostic[] {
  const changed = changedDefaults(file, from).filter(({ key }) => file.given(key) === undefined);
  if (changed.length === 0) return [];
  const list = changed.map(({ key, before, after }) => `${key} ${before || 'unset'} → ${after || 'unset'}`);
  return [
    diagnosticAt(
      'defaults',
      file,
      changed[0]!.key,
      `from ${from} to ${file.version} these defaults change: ${list.join(', ')}`,
    ),
  ];
}

/** Reports old defaults in a file that an older release generated. They now act as explicit settings. */
function pinned(file: ConfFile, generatingRelease: string): Diagnostic[] {
  const old = changedDefaults(file, generatingRelease).filter(
    ({ key, before }) => file.given(key)?.value.trim() === before,
  );
  const [first] = old;
  if (first === undefined) return [];
  const list = old.map(({ key, before, after }) => `${key} = ${before} (now ${after || 'unset'})`).join(', ');
  const sized = cpuDependentKeys(file);
  const pools = sized.length === 0 ? '' : `, and values sized for that machine's processors: ${sized.join(', ')}`;
  const text = `release ${generatingRelease} wrote this file and included its defaults: ${list}${pools}`;
  const places = old.slice(1).map(({ key }) => file.place(key));
  return [{ ...diagnosticAt('pinned', file, first.key, text), places }];
}

function findProblems(file: ConfFile): Diagnostic[] {
  const { from } = file.facts;
  const generatingRelease = generatingReleaseOf(file);
  const pins = generatingRelease === null || generatingRelease === file.version ? [] : pinned(file, generatingRelease);
  if (from === undefined || from === file.version) return pins;
  return [
    ...movedDataDiagnostics(file, from),
    ...movedControllerDataDiagnostics(file, from),
    ...pins,
    ...otherDefaults(file, from),
  ];
}

const reason = 'The configuration classes of the two releases differ here.';
const proof = 'the lab gives every broker and controller its own folders, and sets every value that it relies on';

export const rule: Rule = {
  title: 'After an upgrade, servers find their data and keep their behaviour',
  cases: {
    'queues-deleted': {
      severity: 'error',
      harm: 'data',
      finds: 'storePathRootDir without storePathCommitLog in an upgrade from 4.9.3 or older to 4.9.4 or newer',
      consequence:
        'The broker finds no commit log, deletes every consume queue, sets the consumer offsets to 0, and reports "boot success". Its messages are no longer delivered.',
      remedy:
        "Check where the commit log is now, and set that folder before the upgrade: storePathCommitLog = /home/<user>/store/commitlog, with the home folder of the broker's user.",
      reason: 'From 4.9.4 on the default of storePathCommitLog follows storePathRootDir.',
      proof,
    },
    'epochs-left': {
      severity: 'error',
      harm: 'data',
      finds: 'controller mode without storePathEpochFile in an upgrade from 5.0.0 or 5.1.0 to 5.1.1 or newer',
      consequence:
        "The broker starts without its epochs, which it needs to find where its log diverges from a new master's.",
      remedy:
        'Look for ~/store/epochFileCheckpoint, and set storePathEpochFile to its absolute path before the upgrade.',
      reason: 'From 5.1.1 on the default of storePathEpochFile follows storePathRootDir.',
      proof,
    },
    'controller-left': {
      severity: 'error',
      harm: 'data',
      finds: 'no controllerStorePath in an upgrade from before 5.2.0 to 5.2.0 or newer',
      consequence: 'The controller starts without its data. It knows no brokers, and epochs start again at 1.',
      remedy: 'Check where the data is now, and set controllerStorePath to that folder before the upgrade.',
      reason: 'From 5.2.0 on the default folder is spelled with a capital L.',
      proof,
      leadsTo: ['D15/default'],
    },
    'size-left': {
      severity: 'error',
      harm: 'start',
      finds: 'mapedFileSize… in an upgrade from 4.5.1 or older to 4.5.2 or newer',
      consequence:
        'The new release uses its default size, and does not start if the files have a different size: "length not matched message store config value", exit code 253.',
      remedy: 'Check the size of the files, and set that size under the new key name.',
      reason: 'From 4.5.2 on the key is spelled mappedFileSize….',
      proof,
    },
    defaults: {
      severity: 'note',
      harm: 'advice',
      finds: 'defaults that the upgrade changes (--from)',
      consequence: 'Unless these keys are set, the broker behaves differently after the upgrade.',
      remedy: 'No action is needed unless you rely on an old value. In that case, set it explicitly.',
      reason,
      proof,
    },
    pinned: {
      severity: 'note',
      harm: 'advice',
      finds: 'defaults of an old release in a file that the server itself wrote',
      consequence: 'The new release keeps these values because the file sets them, although they were only defaults.',
      remedy: 'Remove the lines that you did not choose. The new defaults take effect at the next start.',
      reason: 'After a configuration update, a process writes every setting into its file.',
      proof,
    },
  },
  check: ({ files }) => files.filter(({ role }) => role !== 'proxy').flatMap(findProblems),
};
