import { gte } from 'semver';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { temporaryFolderPattern } from '../../analysis/host-folders.ts';
import { diagnosticAt, type Rule } from '../../rule.ts';
import { settingText } from '../../../../model/deployment/shown.ts';
import { controllerFolderName } from '../../../../model/deployment/home-folder.ts';

const key = 'controllerStorePath';

function findProblems(file: ConfFile) {
  const folder = file.given(key) === undefined ? '' : file.text(key).trim();
  const version = file.version;
  const isRenamed = gte(file.version, '5.2.0');
  const running = file.facts.possibleDefaults?.get(key);
  if (running !== undefined) {
    const text = `${settingText(key, running)} may be a default: check that the configuration file sets it`;
    return [diagnosticAt(isRenamed ? 'default' : 'renamed', file, key, text)];
  }
  if (folder === '') {
    if (!isRenamed)
      return [
        diagnosticAt('renamed', file, key, `${key} is not set, so ${version} keeps its log in ~/DledgerController`),
      ];
    return [diagnosticAt('default', file, key, `${key} is not set, so the log is in ~/${controllerFolderName(file)}`)];
  }
  if (temporaryFolderPattern.test(folder))
    return [diagnosticAt('temporary', file, key, `${key} = ${folder}, which a reboot or a cleanup job empties`)];
  const store = file.facts.controllerStore;
  if (store !== undefined && !store.exists) return [diagnosticAt('missing', file, key, `${store.path} does not exist`)];
  return isRenamed && /DledgerController/.test(folder)
    ? [diagnosticAt('old-spelling', file, key, `${key} = ${folder}`)]
    : [];
}

export const rule: Rule = {
  title: "A controller's data is in a permanent folder",
  cases: {
    default: {
      severity: 'warning',
      finds: 'no controllerStorePath',
      consequence:
        'Roles and epochs are stored only in the home directory of the user who starts the controller. If another user starts it, it starts without its data.',
      remedy:
        "Check where this controller's data is. For a new controller, specify a permanent folder. For an existing one, the path must point to its current data, or the controller starts empty.",
      requirement: 'CTL-CFG-05',
      proof: { scenario: 'only-controller-loses-data' },
    },
    renamed: {
      severity: 'warning',
      finds: 'no controllerStorePath before 5.2.0',
      consequence:
        'From 5.2.0 on, the default is ~/DLedgerController, with a capital L, so after the upgrade the controller starts without its data.',
      remedy: 'Check where the current folder is, and set controllerStorePath to it before the upgrade.',
      requirement: 'CTL-CFG-05',
      proof: { scenario: 'only-controller-loses-data' },
    },
    temporary: {
      severity: 'error',
      harm: 'data',
      finds: 'a controllerStorePath that a reboot or a cleanup job empties',
      consequence: 'If all controllers lose their data, they no longer know any broker, and epochs start again at 1.',
      remedy: 'Check whether the folder has data. If you only change the path, the controller starts without it.',
      procedures: { 'move-controller-data': 'To put the data on a permanent disk' },
      requirement: 'CTL-CFG-05',
      proof: { scenario: 'only-controller-loses-data' },
    },
    missing: {
      severity: 'warning',
      finds: 'a controller folder that does not exist',
      consequence:
        'The controller starts without data, and can recover it only if the other controllers still have theirs.',
      remedy: 'Check the path: the folder should be missing only before the first start.',
      requirement: 'CTL-CFG-05',
      proof: { scenario: 'controller-loses-data' },
    },
    'old-spelling': {
      severity: 'warning',
      finds: 'DledgerController in a path from 5.2.0 on',
      consequence:
        'Documentation and scripts for 5.2.0 and later use DLedgerController. A cleanup step would miss this folder, and without this line the controller starts empty.',
      remedy: 'Check whether the folder has data. If so, you can leave the path unchanged.',
      procedures: { 'move-controller-data': 'To use another folder' },
      requirement: 'CTL-UPG-09',
      reason: 'The default folder was renamed from DledgerController to DLedgerController in 5.2.0.',
      proof: { scenario: 'only-controller-loses-data' },
    },
  },
  check: ({ controllers }) => controllers.flatMap(findProblems),
};
